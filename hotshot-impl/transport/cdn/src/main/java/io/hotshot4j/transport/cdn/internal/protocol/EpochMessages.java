package io.hotshot4j.transport.cdn.internal.protocol;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import java.util.ArrayList;
import java.util.List;

/** The messages with which a client tells the server who belongs to the network. */
public final class EpochMessages {
  /**
   * The maximum bytes of encoded epoch ends (proofs of an epoch's last block) in one message. One
   * for a committee of 4,096 members fits.
   */
  public static final int MAX_PIECE_BYTES = 1 << 20;

  /** The maximum number of epoch ends (proofs of an epoch's last block) in one message. */
  public static final int MAX_PIECES = 64;

  /**
   * The maximum encoded size of an epoch end (the proof of an epoch's last block) that the server
   * accepts. It allows for more than 180,000 of the empty blocks that are certified to make that
   * block final.
   */
  public static final int MAX_END_BYTES = 16 << 20;

  private EpochMessages() {}

  /**
   * The latest epoch that a client knows. Unverified.
   *
   * @param root the hash of the block that ended the previous epoch
   * @param members the size of the epoch's committee
   */
  public record Latest(Epoch epoch, Hash root, int members) {
    public Bytes encoded() {
      return new CanonicalWriter(44).i64(epoch.value()).hash(root).i32(members).toBytes();
    }

    public static Latest decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      Latest latest =
          new Latest(
              epochFrom(reader), reader.hash(), reader.count(Committee.MAX_MEMBERS, "members"));
      reader.end();
      return latest;
    }
  }

  /**
   * Requests the epoch ends from epoch {@code from} on, skipping the first {@code offset} bytes of
   * the first one.
   */
  public record EndsRequest(Epoch from, int offset) {
    public Bytes encoded() {
      return new CanonicalWriter(12).i64(from.value()).i32(offset).toBytes();
    }

    public static EndsRequest decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      EndsRequest request =
          new EndsRequest(epochFrom(reader), reader.count(MAX_END_BYTES, "offset in an end"));
      reader.end();
      return request;
    }
  }

  /**
   * The answer to a request: consecutive encoded epoch ends, of which the first starts at the
   * requested offset.
   *
   * @param cut whether the last piece is truncated, so that the rest of that epoch end must be
   *     requested
   */
  public record Ends(List<Bytes> pieces, boolean cut) {
    public Bytes encoded() {
      CanonicalWriter writer = new CanonicalWriter(1024).u8(cut ? 1 : 0).i32(pieces.size());
      pieces.forEach(writer::bytes);
      return writer.toBytes();
    }

    public static Ends decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      boolean cut = ControlMessages.flag(reader, "cut");
      int count = reader.count(MAX_PIECES, "ends");
      List<Bytes> pieces = new ArrayList<>();
      int left = MAX_PIECE_BYTES;
      for (int i = 0; i < count; i++) {
        Bytes piece = reader.bytes(left, "length of an end");
        if (piece.isEmpty()) {
          throw new DecodeException("empty end of an epoch");
        }
        pieces.add(piece);
        left -= piece.length();
      }
      reader.end();
      if (pieces.isEmpty()) {
        throw new DecodeException("an answer needs at least one end");
      }
      return new Ends(pieces, cut);
    }
  }

  /**
   * The server's permission for a node with stored state to start before the server knows the
   * current committee.
   */
  public record Resume(Timing timing) {
    public Bytes encoded() {
      return ControlMessages.write(timing, new CanonicalWriter(64)).toBytes();
    }

    public static Resume decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      Resume resume = new Resume(ControlMessages.timingFrom(reader));
      reader.end();
      return resume;
    }
  }

  /**
   * The keys that a member asks the server to admit besides the members.
   *
   * @param epoch the latest epoch that the member knows
   */
  public record Names(Epoch epoch, List<PublicKey> keys) {
    /** The maximum number of keys: a next committee, and as many that have joined or left. */
    public static final int MAX_KEYS = 3 * Committee.MAX_MEMBERS;

    public Bytes encoded() {
      CanonicalWriter writer = new CanonicalWriter(256).i64(epoch.value()).i32(keys.size());
      keys.forEach(key -> writer.bytes(key.encoded()));
      return writer.toBytes();
    }

    public static Names decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      Epoch epoch = epochFrom(reader);
      int count = reader.count(MAX_KEYS, "keys");
      List<PublicKey> keys = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        keys.add(ControlMessages.keyFrom(reader));
      }
      reader.end();
      return new Names(epoch, keys);
    }
  }

  /**
   * The block sizes that a server relays.
   *
   * @param blockBytes the size whose frames it accepts now
   * @param mostBlockBytes the size up to which its memory lets it follow a raise, or 0 if it cannot
   *     verify the end of the latest epoch
   */
  public record Limits(int blockBytes, int mostBlockBytes) {
    public Bytes encoded() {
      return new CanonicalWriter(8).i32(blockBytes).i32(mostBlockBytes).toBytes();
    }

    public static Limits decode(Bytes body) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(body);
      Limits limits =
          new Limits(
              reader.count(Genesis.MOST_BLOCK_BYTES, "block size"),
              reader.count(Genesis.MOST_BLOCK_BYTES, "largest block size"));
      reader.end();
      return limits;
    }
  }

  private static Epoch epochFrom(CanonicalReader reader) throws DecodeException {
    long value = reader.counter("epoch");
    if (value < Epoch.FIRST.value()) {
      throw new DecodeException("epoch " + value + " is below the first epoch");
    }
    return new Epoch(value);
  }
}

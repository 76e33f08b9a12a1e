package io.hotshot4j.runtime.internal.wire;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Announcement;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Ends;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.EndsRequest;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Piece;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Ready;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Encodes {@link EpochChangeMessage}s: frame version, kind, and the canonical encoding of the
 * fields. These frames keep their format in every protocol version, because a node that lags needs
 * them to learn the version.
 */
public final class EpochChangeMessageCodec {
  private static final int READY = 19;
  private static final int ENDS_REQUEST = 20;
  private static final int ENDS = 21;

  private EpochChangeMessageCodec() {}

  /** Returns whether a frame's kind is that of an epoch message, without decoding the frame. */
  public static boolean holdsOne(Bytes frame) {
    return frame.length() > 1 && frame.get(1) >= READY && frame.get(1) <= ENDS;
  }

  /** Returns the frame of a message. */
  public static Bytes encode(EpochChangeMessage message) {
    CanonicalWriter writer = new CanonicalWriter(1024).u8(WireCodec.VERSION);
    switch (message) {
      case Ready ready -> {
        writer.u8(READY).i64(ready.next().value()).i32(ready.announcements().size());
        for (Announcement each : ready.announcements()) {
          writer.bytes(each.signer().encoded()).hash(each.committee());
          writer.i32(each.protocolVersion()).bytes(each.signature().encoded());
        }
      }
      case EndsRequest request ->
          writer.u8(ENDS_REQUEST).i64(request.from().value()).i64(request.below().value());
      case Ends ends -> {
        writer.u8(ENDS).i64(ends.latest().value()).i32(ends.pieces().size());
        ends.pieces().forEach(piece -> writer.bytes(encode(piece)));
      }
    }
    return writer.toBytes();
  }

  /**
   * Encodes a piece (all or part of the proof that an epoch has ended) as it appears within a
   * frame.
   */
  public static Bytes encode(Piece piece) {
    CanonicalWriter writer = piece.certificate().write(new CanonicalWriter(1024));
    writer.i32(piece.descending().size());
    piece.descending().forEach(leaf -> leaf.write(writer));
    piece.block().ifPresent(block -> block.write(writer));
    return writer.toBytes();
  }

  /** Returns the message of a frame, without verifying it. */
  public static EpochChangeMessage decode(Bytes frame) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(frame);
    FormatVersionReader.read(reader, "frame", WireCodec.VERSION);
    int kind = reader.u8();
    Epoch epoch = new Epoch(reader.counter("epoch"));
    EpochChangeMessage message =
        switch (kind) {
          case READY -> new Ready(epoch, announcements(reader));
          case ENDS_REQUEST -> new EndsRequest(epoch, new BlockHeight(reader.counter("height")));
          case ENDS -> new Ends(epoch, pieces(reader));
          default -> throw new DecodeException("frame kind " + kind + " is not about epochs");
        };
    reader.end();
    return message;
  }

  private static List<Announcement> announcements(CanonicalReader reader) throws DecodeException {
    List<Announcement> announcements = new ArrayList<>();
    for (int left = reader.count(Ready.MAX_ANNOUNCEMENTS, "number of announcements");
        left > 0;
        left--) {
      Bytes key = copy(reader.bytes(PeerId.MAX_LENGTH, "length of a public key"));
      if (key.isEmpty()) {
        throw new DecodeException("a public key must not be empty");
      }
      announcements.add(
          new Announcement(
              new PublicKey(key),
              reader.hash(),
              reader.count(Integer.MAX_VALUE, "protocol version"),
              new Signature(copy(reader.bytes(Signature.MAX_LENGTH, "length of a signature")))));
    }
    return announcements;
  }

  private static List<Piece> pieces(CanonicalReader reader) throws DecodeException {
    List<Piece> pieces = new ArrayList<>();
    for (int left = reader.count(Ends.MAX_PIECES, "number of ends"); left > 0; left--) {
      var piece = new CanonicalReader(copy(reader.bytes(reader.remaining(), "length of an end")));
      QuorumCertificate certificate = QuorumCertificate.read(piece);
      List<Leaf> descending = new ArrayList<>();
      for (int i = piece.count(Piece.MAX_LEAVES, "number of closing leaves"); i > 0; i--) {
        descending.add(Leaf.read(piece));
      }
      Optional<Block> block =
          piece.remaining() > 0 ? Optional.of(Block.read(piece)) : Optional.empty();
      piece.end();
      pieces.add(new Piece(certificate, descending, block));
    }
    return pieces;
  }

  /** Copies bytes, so that a retained value does not refer to the frame. */
  private static Bytes copy(Bytes bytes) {
    return Bytes.wrap(bytes.toByteArray());
  }
}

package io.hotshot4j.runtime.internal.record;

import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.runtime.internal.wire.FormatVersionReader;
import java.util.Optional;

/**
 * A snapshot of the application with the block it was taken after.
 *
 * @param block the block
 * @param proof a commit proof whose subject is this block
 * @param content the block's payload, then the application's state or, if that is streamed, its
 *     attachment (extra application data)
 * @param chunks the file with the state, if it is streamed
 */
public record SnapshotWithBlockRecord(
    Block block, CommitProof proof, Bytes content, Optional<Chunks> chunks) {
  private static final int VERSION = 1;
  private static final int STREAMED_VERSION = 2;
  private static final int ATTACHED_VERSION = 3;
  private static final int LENGTH_BYTES = 4;

  /** A complete file of chunks, and its length in bytes. */
  public record Chunks(SnapshotFileName name, long length) {}

  /** Returns the record of a streamed snapshot. */
  public static SnapshotWithBlockRecord streamed(
      Block block, CommitProof proof, Bytes payload, Chunks chunks) {
    return new SnapshotWithBlockRecord(
        block, proof, of(block, proof, payload, Bytes.EMPTY).content, Optional.of(chunks));
  }

  /**
   * Returns a copy of this streamed snapshot with an attachment: extra application data that is
   * sent along with the state. This snapshot must not have one yet.
   */
  public SnapshotWithBlockRecord with(Bytes attachment) {
    return attachment.isEmpty()
        ? this
        : new SnapshotWithBlockRecord(
            block,
            proof,
            new CanonicalWriter(content.length() + attachment.length())
                .raw(content)
                .raw(attachment)
                .toBytes(),
            chunks);
  }

  /**
   * Returns the extra application data that is sent along with a streamed snapshot's state. It is
   * usually empty.
   */
  public Bytes attachment() {
    int from = LENGTH_BYTES + block.header().payloadLength();
    return chunks.isEmpty() ? Bytes.EMPTY : content.slice(from, content.length() - from);
  }

  /**
   * Returns the record of a snapshot that is not streamed.
   *
   * @param payload the encoded payload of the block
   */
  public static SnapshotWithBlockRecord of(
      Block block, CommitProof proof, Bytes payload, Bytes state) {
    int length = Math.addExact(LENGTH_BYTES + payload.length(), state.length());
    return new SnapshotWithBlockRecord(
        block,
        proof,
        new CanonicalWriter(length).bytes(payload).raw(state).toBytes(),
        Optional.empty());
  }

  /** Returns the maximum length of the content under these limits. */
  public static long maxContentBytes(int maxBlockBytes, int maxSnapshotBytes) {
    return (long) LENGTH_BYTES + maxBlockBytes + maxSnapshotBytes;
  }

  /** The encoded payload of the block. */
  public Bytes payload() throws DecodeException {
    return new CanonicalReader(content).bytes(content.length(), "length of a payload");
  }

  /** The application's state. */
  public Bytes state() throws DecodeException {
    if (chunks.isPresent()) {
      throw new DecodeException(
          "the snapshot is streamed, so its record does not contain the state");
    }
    int from = LENGTH_BYTES + payload().length();
    return content.slice(from, content.length() - from);
  }

  /** Returns the write that starts the log at this block. The payload must be known to decode. */
  public WriteBatch beginning() {
    try {
      return new BlockLogReader.Decided(new BlockRecord(block, Optional.empty(), payload()), proof)
          .beginning();
    } catch (DecodeException e) {
      throw new IllegalStateException("cannot decode the restored snapshot", e);
    }
  }

  /** The stored form. */
  public Bytes encoded() {
    CanonicalWriter writer =
        new CanonicalWriter(1024 + content.length())
            .u8(
                chunks.isEmpty()
                    ? VERSION
                    : attachment().isEmpty() ? STREAMED_VERSION : ATTACHED_VERSION);
    proof.write(block.write(writer));
    chunks.ifPresent(file ->
        writer.u8(file.name().fetched() ? 1 : 0).i64(file.name().height()).i64(file.length()));
    return writer.raw(content).toBytes();
  }

  /** Decodes the result of {@link #encoded}. */
  public static SnapshotWithBlockRecord decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    int version = FormatVersionReader.read(reader, "snapshot record", ATTACHED_VERSION);
    Block block = Block.read(reader);
    CommitProof proof = CommitProof.read(reader);
    if (version == VERSION) {
      return new SnapshotWithBlockRecord(
          block, proof, reader.raw(reader.remaining()), Optional.empty());
    }
    int origin = reader.u8();
    if (origin > 1) {
      throw new DecodeException("unknown snapshot origin " + origin + "; expected 0 or 1");
    }
    var name =
        new SnapshotFileName(
            origin == 1, reader.counter("height"), block.header().stateCommitment());
    Chunks chunks = new Chunks(name, reader.counter("length of a snapshot"));
    Bytes payload = reader.bytes(reader.remaining(), "length of a payload");
    Bytes attachment =
        version == ATTACHED_VERSION ? reader.raw(Math.max(1, reader.remaining())) : Bytes.EMPTY;
    reader.end();
    if (payload.length() != block.header().payloadLength()) {
      throw new DecodeException("the snapshot's payload does not have the length in its header");
    }
    return streamed(block, proof, payload, chunks).with(attachment);
  }
}

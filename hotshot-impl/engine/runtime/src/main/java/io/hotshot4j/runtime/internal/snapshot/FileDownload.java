package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.support.internal.chain.SnapshotWithAttachment;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A snapshot download from one member into a file, which another member's download may extend too.
 * Each verifiable chunk is assembled from the replies (pieces) of one member, so a wrong chunk
 * shows who sent it. Memory holds one request window of pieces, and either one chunk or what
 * follows the chunks: the block's payload and the snapshot's attachment.
 */
final class FileDownload extends SnapshotDownload {
  private final ChunkFile file;
  private final PayloadCheck payloads;
  private final SpaceReclaimer spaceReclaimer;
  private long delivered;

  /** Frees disk space. */
  interface SpaceReclaimer {
    /**
     * Deletes unused files, as far as possible, until {@code missing} more bytes fit for a file
     * whose final size is {@code length}.
     */
    void make(long length, long missing) throws IOException;
  }

  FileDownload(
      SnapshotOfferingPeer candidate,
      ChunkFile file,
      SpaceReclaimer spaceReclaimer,
      PayloadCheck payloads,
      int pieceBytes,
      long queueNanos,
      long now) {
    super(
        candidate,
        candidate.offer().length() * StreamedSnapshotServer.LENGTH_UNIT,
        pieceBytes,
        queueNanos,
        now);
    this.file = file;
    this.spaceReclaimer = spaceReclaimer;
    this.payloads = payloads;
  }

  @Override
  long length() {
    return candidate().offer().length() * StreamedSnapshotServer.LENGTH_UNIT;
  }

  @Override
  long received() {
    return file.position();
  }

  /** Returns the bytes of the verified chunks that this member was the first to deliver. */
  @Override
  long delivered() {
    return delivered;
  }

  /**
   * Returns the missing bytes, based on the larger of the two downloads' offered lengths, so that
   * neither member gains by understating its length.
   */
  @Override
  long remaining(SnapshotDownload rival) {
    return Math.max(pieceBytes, Math.max(length(), rival.length()) - received());
  }

  @Override
  boolean follow(SnapshotResponse.Offer offer, long now) {
    candidate().restartWith(offer);
    return false;
  }

  @Override
  void request(long now, Consumer<SnapshotRequest> send) {
    skipTo(index(file.position()));
    super.request(now, send);
  }

  @Override
  void add(SnapshotResponse response, long now, boolean isAlone) {
    if (!response.bytes().isEmpty()
        && response.offer().orElseThrow().block().equals(candidate().offer().block())) {
      keep(response, now, isAlone);
    }
  }

  @Override
  Optional<SnapshotWithBlockRecord> advance() throws IOException, DecodeException {
    try {
      appendChunks();
      return file.isComplete() ? finish() : Optional.empty();
    } catch (DecodeException e) {
      throw new DecodeException("is invalid at offset " + file.position() + ": " + e.getMessage());
    }
  }

  private void appendChunks() throws IOException, DecodeException {
    while (!file.isComplete() && has(file.position(), ChunkFile.PREFIX_BYTES)) {
      int length = ChunkFile.chunkLength(read(file.position(), ChunkFile.PREFIX_BYTES));
      long from = file.position() + ChunkFile.PREFIX_BYTES;
      if (from + length > length()) {
        throw new DecodeException("it is longer than its offer");
      }
      if (!has(from, length)) {
        return;
      }
      spaceReclaimer.make(from + length, ChunkFile.PREFIX_BYTES + length);
      file.append(read(from, length));
      delivered += ChunkFile.PREFIX_BYTES + length;
    }
  }

  private Optional<SnapshotWithBlockRecord> finish() throws IOException, DecodeException {
    Block block = candidate().offer().block();
    Optional<Bytes> attachment = attachment(file.position() + block.header().payloadLength());
    if (attachment.isEmpty() || !has(file.position(), block.header().payloadLength())) {
      return Optional.empty();
    }
    Bytes payload = read(file.position(), block.header().payloadLength());
    if (!payloads.matches(block.header(), payload)) {
      throw new DecodeException("the payload does not match the block");
    }
    return Optional.of(
        file.finish(block, candidate().offer().proof(), payload).with(attachment.get()));
  }

  /**
   * Returns the snapshot's attachment, the unverified extra data after the block's payload (no
   * bytes if there is none), or an empty optional until it has arrived.
   */
  private Optional<Bytes> attachment(long from) throws DecodeException {
    if (length() - from < StreamedSnapshotServer.LENGTH_UNIT) {
      return Optional.of(Bytes.EMPTY);
    }
    if (!has(from, Integer.BYTES)) {
      return Optional.empty();
    }
    long start = from + Integer.BYTES;
    long max = Math.min(SnapshotWithAttachment.MAX_BYTES, length() - start);
    int length = new CanonicalReader(read(from, Integer.BYTES)).i32();
    if (length < 1 || length > max) {
      throw new DecodeException(
          "its attachment has %d bytes, but must have 1 to %d".formatted(length, max));
    }
    return has(start, length) ? Optional.of(read(start, length)) : Optional.empty();
  }

  private int index(long position) {
    return (int) (position / pieceBytes);
  }

  private boolean has(long from, int length) {
    return length == 0
        || IntStream.rangeClosed(index(from), index(from + length - 1))
            .allMatch(pieces::containsKey);
  }

  private Bytes read(long from, int length) throws DecodeException {
    byte[] bytes = new byte[length];
    for (int done = 0; done < length; ) {
      Bytes piece = Objects.requireNonNull(pieces.get(index(from + done)));
      int offset = (int) ((from + done) % pieceBytes);
      int count = Math.min(length - done, pieceBytes - offset);
      if (piece.length() < offset + count) {
        throw new DecodeException("the content ends early");
      }
      piece.slice(offset, count).copyTo(bytes, done);
      done += count;
    }
    return Bytes.wrap(bytes);
  }
}

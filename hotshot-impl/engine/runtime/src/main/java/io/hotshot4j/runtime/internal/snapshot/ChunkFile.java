package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.runtime.internal.record.SnapshotFileName;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;

/**
 * Reads or writes a file of length-prefixed snapshot chunks sequentially, in one pass. Every chunk
 * that is read or appended goes through the application's verifier. Used by one thread at a time.
 */
final class ChunkFile {
  static final int PREFIX_BYTES = Integer.BYTES;

  /**
   * The number of appended bytes after which the file is synced. One large sync at the end would
   * delay the syncs of votes.
   */
  private static final int SYNC_BYTES = 8 << 20;

  private final SnapshotFileName name;
  private final SnapshotStore store;
  private final SnapshotVerifier verifier;
  private long position;
  private long synced;
  private boolean complete;

  ChunkFile(SnapshotStore store, SnapshotFileName name, SnapshotVerifier verifier) {
    this.store = store;
    this.name = name;
    this.verifier = verifier;
  }

  /** The number of bytes that are verified. */
  long position() {
    return position;
  }

  SnapshotFileName name() {
    return name;
  }

  boolean isComplete() {
    return complete;
  }

  static int chunkLength(Bytes prefix) throws DecodeException {
    return checked(new CanonicalReader(prefix).i32());
  }

  private static int checked(int length) throws DecodeException {
    if (length < 1 || length > StreamingSnapshotApplication.MAX_CHUNK_BYTES) {
      throw new DecodeException(
          "a chunk has %d bytes, but must have 1 to %d"
              .formatted(length, StreamingSnapshotApplication.MAX_CHUNK_BYTES));
    }
    return length;
  }

  /**
   * Reads and verifies the next chunk. A failure leaves the position unchanged, so the caller can
   * {@code append} a good copy of the chunk in its place.
   */
  Bytes read() throws IOException {
    try {
      int length = chunkLength(readAt(position, PREFIX_BYTES));
      Bytes chunk = readAt(position + PREFIX_BYTES, length);
      verify(chunk);
      return chunk;
    } catch (DecodeException e) {
      throw new DamagedSnapshotException(
          "the snapshot %s is damaged at offset %d: %s".formatted(name, position, e.getMessage()),
          e);
    }
  }

  private Bytes readAt(long from, int length) throws IOException {
    try {
      return store.read(name.toString(), from, length);
    } catch (IOException e) {
      boolean isShort = store.length(name.toString()) < from + length;
      throw isShort ? new DamagedSnapshotException(e.getMessage(), e) : e;
    }
  }

  /** Writes the next chunk. Nothing changes if the verifier rejects it or space is short. */
  void append(Bytes chunk) throws IOException, DecodeException {
    long at = position;
    int length = PREFIX_BYTES + checked(chunk.length());
    SnapshotDiskSpaceCheck.require(store, at + length, length);
    verify(chunk);
    store.write(name.toString(), at, new CanonicalWriter(length).bytes(chunk).toBytes());
    if (position - synced >= SYNC_BYTES) {
      store.sync(name.toString());
      synced = position;
    }
  }

  private void verify(Bytes chunk) throws DecodeException {
    try {
      complete = verifier.accept(chunk);
    } catch (RuntimeException e) {
      // Failure policy: a verifier's exception counts as an invalid chunk. Otherwise the chunk's
      // sender could end the search.
      throw new DecodeException("the verifier failed: " + FailureText.describe(e));
    }
    position += PREFIX_BYTES + chunk.length();
  }

  /** Syncs the complete file, and returns a record that refers to it. */
  SnapshotWithBlockRecord finish(Block block, CommitProof proof, Bytes payload) throws IOException {
    store.sync(name.toString());
    return SnapshotWithBlockRecord.streamed(
        block, proof, payload, new SnapshotWithBlockRecord.Chunks(name, position));
  }
}

package io.hotshot4j.node.chain;

import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.View;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A snapshot record. It contains the state, or names a file that holds the state as length-prefixed
 * chunks.
 */
record StoredSnapshot(Bytes encoded, Block block, Optional<StoredRecords.Streamed> file) {
  interface Source {
    Bytes next() throws IOException, DecodeException;
  }

  interface Sink {
    void accept(long offset, Bytes chunk) throws IOException;
  }

  static StoredSnapshot of(Bytes encoded) {
    try {
      Optional<StoredRecords.Streamed> file = StoredRecords.streamed(encoded);
      Block block = file.isPresent() ? file.get().block() : StoredRecords.snapshot(encoded).block();
      if (block.height().value() == View.MAX_VALUE) {
        throw new DecodeException("no block can follow its height, " + block.height());
      }
      return new StoredSnapshot(encoded, block, file);
    } catch (DecodeException e) {
      throw unreadable(e);
    }
  }

  static NodeException unreadable(DecodeException e) {
    return new NodeException("the snapshot cannot be read: " + e.getMessage(), e);
  }

  /** Returns the length that a file declares for its next chunk, if a chunk can have it. */
  static int requireChunkLength(int length) throws DecodeException {
    if (length < 1 || length > StreamingSnapshotApplication.MAX_CHUNK_BYTES) {
      throw new DecodeException("a chunk cannot have " + length + " bytes");
    }
    return length;
  }

  /** Copies the chunks, if there are any, and verifies them if the application has a verifier. */
  void copyChunks(ChainToolSettings settings, Source source, Sink sink) throws IOException {
    SnapshotChunks chunks = chunks(settings, source);
    long offset = 0;
    for (Optional<Bytes> next = chunks.next(); next.isPresent(); next = chunks.next()) {
      sink.accept(offset, next.get());
      offset += Integer.BYTES + next.get().length();
    }
  }

  /** Like {@link #copyChunks}, for a reader that asks for each chunk. */
  SnapshotChunks chunks(ChainToolSettings settings, Source source) {
    long length = file.map(StoredRecords.Streamed::length).orElse(0L);
    Optional<SnapshotVerifier> verifier =
        settings.verifiers.map(each -> each.apply(block.header().stateCommitment()));
    AtomicLong offset = new AtomicLong();
    return () -> {
      if (offset.get() >= length) {
        return Optional.empty();
      }
      try {
        Bytes chunk = source.next();
        long end = offset.get() + Integer.BYTES + chunk.length();
        if (end > length
            || verifier.isPresent() && verifier.get().accept(chunk) != (end == length)) {
          throw new DecodeException("its chunks do not end at offset " + length);
        }
        offset.set(end);
        settings.progress.at("MiB of the snapshot read", end >> 20, length >> 20);
        return Optional.of(chunk);
      } catch (DecodeException e) {
        throw new NodeException(
            "the snapshot of block %s is damaged at offset %s: %s"
                .formatted(block.height(), offset, e.getMessage()),
            e);
      }
    };
  }

  /**
   * Returns the settlement tree (the Merkle tree of blocks that members sign for L1) that is
   * appended to the snapshot's state, if any. Throws unless the tree is certified.
   */
  Optional<CertifiedSettlementTree> certifiedTree(EpochHistory epochs) {
    if (file.isPresent() || !epochs.at(block.height()).hasSettlementTree()) {
      return Optional.empty();
    }
    try {
      Bytes state = StoredRecords.snapshot(encoded).state();
      return CertifiedSettlementTree.isIn(state)
          ? Optional.of(CertifiedSettlementTree.split(block, state, epochs).tree())
          : Optional.empty();
    } catch (DecodeException e) {
      throw unreadable(e);
    }
  }
}

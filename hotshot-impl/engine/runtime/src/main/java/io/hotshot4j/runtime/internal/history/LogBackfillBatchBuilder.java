package io.hotshot4j.runtime.internal.history;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.range.BlockProofDeriver;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.record.ProofRecord;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/** The lowest block of the log, and the blocks below it that the retention covers. */
final class LogBackfillBatchBuilder {
  private static final long BATCH_BYTES = 512 << 10;

  private final NodeComponents own;
  private final BlockLogReader log;
  private final SnapshotManager snapshots;
  private Block lowest;
  private Optional<CommitProof> lowestProof;

  // The added blocks that have yet to be written, in ascending order.
  private final ArrayDeque<WriteBatch.BlockRecord> blocks = new ArrayDeque<>();
  private final ArrayDeque<WriteBatch.DecidedRecord> decided = new ArrayDeque<>();
  private long batchBytes;

  /**
   * The total payload length of the blocks prepended to the log so far. The size estimate for
   * automatic retention counts all other blocks as empty.
   */
  private long payloadBytes;

  /** Searches the log, and throws if its lowest block cannot be read. */
  LogBackfillBatchBuilder(NodeComponents own, BlockLogReader log, SnapshotManager snapshots) {
    this.own = own;
    this.log = log;
    this.snapshots = snapshots;
    long last = log.lastDecided().value();
    long first = log.firstKept(1, last);
    this.lowest =
        first >= last
            ? log.last()
            : log.decided(new BlockHeight(first)).orElseThrow().record().block();
    this.lowestProof = log.readable(lowest.height()).map(BlockLogReader.Decided::proof);
  }

  long height() {
    return lowest.height().value();
  }

  /**
   * Returns whether the block recorded as the log's lowest has been pruned since. Reads the log.
   */
  boolean isPruned() {
    return !log.keeps(lowest.height());
  }

  /** Returns whether the retention requires the block below the lowest one. */
  boolean needsParent() {
    return height() > 1 && (isKeptByApplication() || isKeptByOptions(distance(0), age(), 1));
  }

  /**
   * Returns whether to report it as a loss that no member supplies the block below the lowest one.
   * It is no loss if members with the same retention have just pruned it. Automatic retention is an
   * estimate, so it gets a margin.
   *
   * @param mayExist whether a member that has not answered that it lacks the block may have it
   */
  boolean isLoss(long networkHeight, boolean mayExist) {
    long distance = distance(networkHeight);
    return isKeptByApplication()
            && (mayExist || own.history().orElseThrow().covers(distance, age()))
        || isKeptByOptions(distance, age(), 2);
  }

  /**
   * Returns whether this node must first catch up to the network's height to tell whether the
   * application still wants the blocks below the log's lowest one.
   */
  boolean awaitsHeight(long networkHeight) {
    return log.lastDecided().value() < networkHeight && isKeptByApplication();
  }

  private boolean isKeptByApplication() {
    return own.history().filter(it -> it.mayBeKept().test(lowest, log.last())).isPresent();
  }

  private boolean isKeptByOptions(long distance, long ageMillis, int margin) {
    int factor = own.options().retainedBlocks() == NodeOptions.AUTOMATIC ? margin : 1;
    return snapshots.retains(factor * distance, payloadBytes / distance(0), factor * ageMillis);
  }

  /**
   * Returns how many blocks the parent of the log's lowest block is below the latest decided one,
   * on this node or in the network.
   */
  private long distance(long networkHeight) {
    return Math.max(log.lastDecided().value(), networkHeight) - height() + 1;
  }

  private long age() {
    return log.last().header().timestampMillis() - lowest.header().timestampMillis();
  }

  /**
   * Estimates how many blocks below the log's lowest one the retention covers, assuming that they
   * were produced at the same rate as the stored ones.
   */
  long remaining() {
    long distance = distance(0);
    long low = 0;
    for (long high = height() - 1; low < high; ) {
      long middle = (low + high + 1) >>> 1;
      long further = distance + middle - 1;
      long age = (long) ((double) age() * further / distance);
      if (isKeptByOptions(further, age, 1)
          || own.history().filter(it -> it.covers(further, age)).isPresent()) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /**
   * Returns whether a verified range contains the parent of the lowest block, which authenticates
   * the range's blocks up to that parent.
   */
  boolean hasParentIn(RangeResponse range) {
    return (range.proof().isPresent() || lowestProof.isPresent())
        && range.blocks().stream().anyMatch(it -> lowest.leaf().isChildOf(it.block().leaf()));
  }

  /**
   * Adds the retained blocks of a range to the batch, from the parent of the lowest block
   * downwards, and lowers the start accordingly.
   */
  void extend(RangeResponse range) {
    for (int i = (int) (height() - 1 - BlockProofDeriver.first(range));
        i >= 0 && needsParent();
        i--) {
      RangeResponse.Entry entry = range.blocks().get(i);
      CommitProof best =
          lowestProof.isPresent()
              ? BlockProofDeriver.shortest(range, i, lowest, lowestProof.get())
              : BlockProofDeriver.of(range, i).orElseThrow();
      lowestProof = Optional.of(best);
      lowest = entry.block();
      payloadBytes += lowest.header().payloadLength();
      List<Bytes> parts = new BlockRecord(lowest, Optional.empty(), entry.payload()).parts();
      blocks.addFirst(new WriteBatch.BlockRecord(lowest.commitment(), lowest.view(), parts, true));
      Bytes proof = ProofRecord.encode(best);
      decided.addFirst(new WriteBatch.DecidedRecord(lowest.height(), lowest.commitment(), proof));
      batchBytes += proof.length() + entry.payload().length();
    }
  }

  /**
   * Returns whether another range is needed and fits in the batch. Batches are kept small, because
   * a vote may have to wait for their sync.
   */
  boolean hasRoom() {
    return batchBytes < BATCH_BYTES && needsParent();
  }

  /** Returns the records of the blocks that have been added since the last call, if any. */
  Optional<WriteBatch> takeBatch() {
    var batch = new WriteBatch(Optional.empty(), List.copyOf(blocks), List.copyOf(decided));
    blocks.clear();
    decided.clear();
    batchBytes = 0;
    return Optional.of(batch).filter(it -> !it.blocks().isEmpty());
  }
}

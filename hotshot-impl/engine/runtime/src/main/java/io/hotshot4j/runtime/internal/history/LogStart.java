package io.hotshot4j.runtime.internal.history;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.record.BlockLog;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.record.ProofRecord;
import io.hotshot4j.runtime.internal.repair.RangeProofs;
import io.hotshot4j.runtime.internal.snapshot.Snapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The lowest block of the log, and the blocks below it that the retention covers. */
final class LogStart {
  private final NodeComponents own;
  private final BlockLog log;
  private final Snapshots snapshots;
  private Block lowest;
  private Optional<CommitProof> lowestProof;

  /** The payloads of the added blocks. For automatic retention, the other blocks count as empty. */
  private long payloadBytes;

  /** Searches the log, and throws if its lowest block cannot be read. */
  LogStart(NodeComponents own, BlockLog log, Snapshots snapshots) {
    this.own = own;
    this.log = log;
    this.snapshots = snapshots;
    long last = log.lastDecided().value();
    long first = log.firstKept(1, last);
    this.lowest =
        first >= last
            ? log.last()
            : log.decided(new BlockHeight(first)).orElseThrow().record().block();
    this.lowestProof = log.readable(lowest.height()).map(BlockLog.Decided::proof);
  }

  long height() {
    return lowest.height().value();
  }

  /** Returns whether pruning has passed this block. Reads the log. */
  boolean isPruned() {
    return !log.keeps(lowest.height());
  }

  /** Returns whether the block below is retained. */
  boolean needsParent() {
    return height() > 1 && (isKeptByApplication() || isKeptByOptions(0, 1));
  }

  /**
   * Returns whether to report that no member supplies the block below. Members with the same
   * retention have just pruned it, which is no loss. Automatic retention is an estimate, so it gets
   * a margin. The application's cannot be measured, so it counts only if the block may exist.
   */
  boolean isLoss(long networkHeight, boolean mayExist) {
    return mayExist && isKeptByApplication() || isKeptByOptions(networkHeight, 2);
  }

  private boolean isKeptByApplication() {
    return own.history().filter(it -> it.test(lowest, log.last())).isPresent();
  }

  private boolean isKeptByOptions(long networkHeight, int margin) {
    Block last = log.last();
    long distance = Math.max(last.height().value(), networkHeight) - height() + 1;
    long age = last.header().timestampMillis() - lowest.header().timestampMillis();
    long blocks = own.options().retainedBlocks();
    return blocks == NodeOptions.AUTOMATIC
        ? snapshots.retainsAutomatically(margin * distance, payloadBytes / distance, margin * age)
        : distance <= blocks;
  }

  /** Returns whether a verified range has the parent, which proves all of its blocks up to that. */
  boolean hasParentIn(RangeResponse range) {
    return range.blocks().stream().anyMatch(it -> lowest.leaf().isChildOf(it.block().leaf()));
  }

  /** Moves down over the retained blocks of a range with the parent, and returns their records. */
  WriteBatch extend(RangeResponse range) {
    List<WriteBatch.BlockRecord> blocks = new ArrayList<>();
    List<WriteBatch.DecidedRecord> decided = new ArrayList<>();
    for (int i = (int) (height() - 1 - RangeExchange.first(range)); i >= 0 && needsParent(); i--) {
      RangeResponse.Entry entry = range.blocks().get(i);
      CommitProof best =
          lowestProof.isPresent()
              ? RangeProofs.shortest(range, i, lowest, lowestProof.get())
              : RangeProofs.of(range, i);
      lowest = entry.block();
      lowestProof = Optional.of(best);
      payloadBytes += lowest.header().payloadLength();
      List<Bytes> parts = new BlockRecord(lowest, Optional.empty(), entry.payload()).parts();
      blocks.add(0, new WriteBatch.BlockRecord(lowest.commitment(), lowest.view(), parts, true));
      Bytes proof = ProofRecord.encode(best);
      decided.add(0, new WriteBatch.DecidedRecord(lowest.height(), lowest.commitment(), proof));
    }
    return new WriteBatch(Optional.empty(), blocks, decided);
  }
}

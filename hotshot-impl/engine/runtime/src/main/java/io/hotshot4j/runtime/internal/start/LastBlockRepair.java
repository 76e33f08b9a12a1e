package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.blocksearch.BlockSearch;
import io.hotshot4j.runtime.internal.blocksearch.FetchedBlockChainCheck;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import java.util.Optional;
import java.util.function.LongPredicate;

/** Replaces the last decided block at a start, if the storage cannot read it. */
record LastBlockRepair(
    NodeContext node, ApplicationStartup startup, StartupLoop loop, LogSkipCheck skips) {
  /**
   * Gets the last decided block, which the storage cannot read, from other members. If they have
   * pruned it, restarts the chain at a snapshot and returns the block of that.
   *
   * @throws HotShotException if neither is available
   */
  BlockLogReader.Decided repair(BlockLogReader log, BlockHeight last, Throwable why) {
    node.reporter()
        .trouble(
            "cannot read the block at height "
                + last
                + "; requesting it from peers: "
                + FailureText.describe(why)
                + ". Check the disk, and verify the stored chain with "
                + SettingName.CHECK);
    startup.listener().listenEarly(false);
    node.lifecycle().waitFor("asking the members for the unreadable block at height " + last);
    try (var fetcher = new StartupBlockFetcher(node, loop, node::sources, last, true)) {
      var check = FetchedBlockChainCheck.of(node, log);
      BlockSearch search = fetcher.search;
      LongPredicate isPruned = now -> search.isSnapshotDue(now) || search.isOverdue(now);
      return repaired(fetcher, log, check, isPruned)
          .or(() -> snapshotAbove(log, last))
          .or(() -> repaired(fetcher, log, check, search::isOverdue))
          .or(() -> snapshotAbove(log, last))
          .orElseThrow(() -> {
            HotShotException failure = search.failure(why);
            String ignored = startup.peerSnapshots().ignoredOffer();
            return ignored.isEmpty()
                ? failure
                : new HotShotException(failure.getMessage() + ignored, why);
          });
    }
  }

  /** Waits until a member supplies a block, the storage can read it, or a condition holds. */
  private Optional<BlockLogReader.Decided> repaired(
      StartupBlockFetcher fetcher,
      BlockLogReader log,
      FetchedBlockChainCheck check,
      LongPredicate isOver) {
    BlockHeight height = fetcher.search.height;
    while (true) {
      var answer = fetcher.next(now -> isOver.test(now) || log.readable(height).isPresent());
      if (answer.isEmpty()) {
        return log.readable(height);
      }
      RangeResponse range = answer.get().range();
      if (range.proof().isPresent() && check.count(answer.get().supplier(), range) > 0) {
        SnapshotJoin.requireChild(range.blocks().getFirst().block(), skips.readableBlock(height));
        return Optional.of(JoinAtDatabaseHeight.decided(range, 0, range.proof().get()));
      }
    }
  }

  private Optional<BlockLogReader.Decided> snapshotAbove(BlockLogReader log, BlockHeight last) {
    return node.components().objectionToSnapshots().isPresent()
        ? Optional.empty()
        : startup.begin(last, false).flatMap(log::decided);
  }
}

package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import io.hotshot4j.support.internal.text.SettingName;
import java.util.Optional;

/**
 * Decides whether a log may skip to a later block. That deletes the whole log, so the retention
 * must not cover its last block. Each objection names the way on. Thread-safe.
 */
record LogSkipCheck(NodeContext node, SnapshotManager snapshots) {
  /** The last decided block; if that is unreadable, its parent, or else genesis. */
  Block readableBlock(BlockHeight last) {
    Block genesis = node.components().genesis().block();
    BlockLogReader log = new BlockLogReader(node.components().storage(), genesis);
    return log.readable(last)
        .or(() -> log.readable(new BlockHeight(Math.max(0, last.value() - 1))))
        .map(stored -> stored.record().block())
        .orElse(genesis);
  }

  /** Returns whether the log may skip to the stored snapshot. No peer reports a height for it. */
  boolean allowsStored(BlockHeight last, Block snapshot) {
    return objectionToSnapshot(last, snapshot, Long.MAX_VALUE).isEmpty();
  }

  /**
   * Returns the objection to a snapshot, if any. A snapshot lags behind the chain, so the retention
   * counts from the members' height and the current time. Otherwise a node would wait for blocks
   * that peers with the same retention have pruned.
   *
   * @param claimed the chain's height according to a source that may be faulty; it counts up to one
   *     snapshot interval above the snapshot
   */
  Optional<String> objectionToSnapshot(BlockHeight last, Block snapshot, long claimed) {
    long every = node.components().options().snapshotEvery();
    long height = snapshot.height().value();
    height += every == NodeOptions.AUTOMATIC ? 0 : Math.max(0, Math.min(every, claimed - height));
    return objection(
        last,
        snapshot,
        Math.max(height, node.sources().honestHeight(node.net().ranges()::decidedBy)),
        Math.max(snapshot.header().timestampMillis(), node.scheduling().wallMillis()),
        node.epochs().latestLimits().maxBlockBytes());
  }

  /**
   * Returns the objection to skipping from {@code last} to a block, if any, when the chain has this
   * height and time.
   *
   * @param payloadBytes the assumed payload length of the missing blocks, for automatic retention
   */
  Optional<String> objection(
      BlockHeight last, Block to, long height, long millis, long payloadBytes) {
    NodeComponents own = node.components();
    if (last.equals(BlockHeight.GENESIS) || !to.height().isAfter(last)) {
      return Optional.empty();
    }
    Block kept = readableBlock(last);
    long distance = height - last.value();
    long age = kept.height().value() == 0 ? 0 : millis - kept.header().timestampMillis();
    if (snapshots.retains(distance, payloadBytes, age)
        || own.history().stream()
            .anyMatch(it -> it.covers(distance, age) && it.mayBeKept().test(kept, to))) {
      return Optional.of(
          refusal(
              "the node's retention covers blocks that it would lose",
              "start once with a retention below %d blocks (%s)"
                  .formatted(distance, SettingName.RETENTION)));
    }
    return own.storage().canBeginAnew()
        ? Optional.empty()
        : Optional.of(
            refusal("the storage does not support beginAnew", "move it aside and use a new one"));
  }

  static String refusal(String reason, String remedy) {
    return reason
        + ". Start a member that has the missing blocks (a start from a newer database also asks"
        + " observers). If there is none, back up the storage, which may hold the only copy of its"
        + " blocks, and then "
        + remedy;
  }
}

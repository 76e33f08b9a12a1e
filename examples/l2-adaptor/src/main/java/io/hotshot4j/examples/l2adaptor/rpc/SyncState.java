package io.hotshot4j.examples.l2adaptor.rpc;

import io.hotshot4j.examples.l2adaptor.feed.Progress;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;

/** Decides whether the rollup node's last block may be shown as the latest. Thread-safe. */
final class SyncState {
  static final String BEHIND = "the rollup node is catching up with HotShot; try again later";

  /** Reads wait this long from the start of catching up, which often takes only a moment. */
  static final Duration GRACE = Duration.ofSeconds(10);

  private static final int POLL_MILLIS = 50;

  private final Progress progress;
  private final long startingBlock;
  private final Duration grace;
  private final AtomicLong highest = new AtomicLong();

  /** When reads stop waiting; empty unless one has found the node behind. */
  private volatile OptionalLong graceEnd = OptionalLong.empty();

  SyncState(Progress progress, Duration grace) {
    this.progress = progress;
    this.grace = grace;
    this.startingBlock = progress.head();
    progress.onHead(() -> {
      if (!isBehind()) {
        caughtUp();
      }
    });
  }

  /** Returns the highest block that the node has ever had. Decided blocks are never reverted. */
  long highest() {
    return highest.accumulateAndGet(progress.head(), Math::max);
  }

  private boolean isBehind() {
    long known = highest();
    return progress.stage().isEmpty() || progress.head() < known;
  }

  /** Returns why wallets should not use this adaptor, or an empty string. */
  String problem() {
    String problem = progress.problem();
    return problem.isEmpty() && isBehind() ? BEHIND : problem;
  }

  void requireCaughtUp() throws RpcError {
    while (isBehind()) {
      pause();
    }
  }

  /** Waits a moment for a node that is behind, or refuses if it has been for too long. */
  void pause() throws RpcError {
    long end = graceEnd.orElse(System.nanoTime() + grace.toNanos());
    graceEnd = OptionalLong.of(end);
    try {
      if (System.nanoTime() - end < 0) {
        Thread.sleep(POLL_MILLIS);
        return;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    throw new RpcError(RpcError.UNAVAILABLE, BEHIND);
  }

  /** Notes that the node has all known blocks. */
  void caughtUp() {
    graceEnd = OptionalLong.empty();
  }

  /** Returns the result of eth_syncing. */
  JsonNode json() {
    if (problem().isEmpty()) {
      return BooleanNode.FALSE;
    }
    long head = progress.head();
    ObjectNode json = Values.JSON.objectNode();
    json.set("startingBlock", Values.hex(Math.min(startingBlock, head)));
    json.set("currentBlock", Values.hex(head));
    return json.set("highestBlock", Values.hex(highest()));
  }
}

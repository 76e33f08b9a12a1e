package io.hotshot4j.examples.l2adaptor.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotshot4j.examples.l2adaptor.feed.Progress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Decides whether the rollup node's last block may be shown as the latest. Thread-safe. */
final class SyncState {
  static final String BEHIND = "the rollup node is catching up with HotShot; try again later";

  /** Reads wait this long after the start, when the feed usually needs only a moment. */
  private static final Duration STARTUP = Duration.ofSeconds(10);

  private static final int POLL_MILLIS = 20;

  private final Progress progress;
  private final long startingBlock;
  private final long startupEnd = System.nanoTime() + STARTUP.toNanos();
  private final AtomicLong highest = new AtomicLong();
  private volatile boolean hasCaughtUp;

  SyncState(Progress progress) {
    this.progress = progress;
    this.startingBlock = progress.head();
    progress.onHead(this::highest);
  }

  /** Returns the highest block that the node has ever had. Decided blocks are never reverted. */
  long highest() {
    return highest.accumulateAndGet(progress.head(), Math::max);
  }

  private boolean isBehind() {
    long known = highest();
    boolean behind = progress.stage().isEmpty() || progress.head() < known;
    if (!behind) {
      hasCaughtUp = true;
    }
    return behind;
  }

  /** Returns why wallets should not use this adaptor, or an empty string. */
  String problem() {
    String problem = progress.problem();
    return problem.isEmpty() && isBehind() ? BEHIND : problem;
  }

  void requireCaughtUp() throws RpcError {
    try {
      while (isBehind()) {
        if (hasCaughtUp || System.nanoTime() - startupEnd > 0) {
          throw new RpcError(RpcError.UNAVAILABLE, BEHIND);
        }
        Thread.sleep(POLL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RpcError(RpcError.UNAVAILABLE, BEHIND);
    }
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

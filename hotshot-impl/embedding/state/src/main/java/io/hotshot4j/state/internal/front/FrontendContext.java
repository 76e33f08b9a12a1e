package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.time.Duration;

/**
 * The parts of a running node. Any thread.
 *
 * @param lifetime how long this node's requests and reads may wait
 * @param pool the limits that the engine was started with
 */
public record FrontendContext<R>(
    Genesis genesis,
    Signer signer,
    StateApplication<R> application,
    HotShotNode engine,
    FrontendEnvironment scheduler,
    Duration lifetime,
    PoolLimits pool) {
  /** Estimates the time of the next block. */
  long now() {
    return Math.max(scheduler.wallMillis(), application.decided().millis());
  }

  long nextExpiry() {
    return now() + lifetime.toMillis();
  }

  long nextDueNanos() {
    return scheduler.nanoTime() + lifetime.toNanos();
  }

  /** Returns the space in a request for its length-prefixed transactions. */
  int maxCallBytes() {
    return Math.min(pool.transactionBytes(), application.currentLimits().maxBlockBytes() - 8)
        - SignedRequest.OVERHEAD;
  }
}

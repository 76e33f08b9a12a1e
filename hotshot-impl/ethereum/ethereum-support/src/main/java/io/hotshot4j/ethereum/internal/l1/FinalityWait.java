package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Waits until L1 has finalized a block, and reports the progress.
 *
 * @param limit how long one wait may take
 */
record FinalityWait(L1Client l1, Duration limit, Consumer<String> notices) {
  private static final long FIRST_POLL_MILLIS = 250;
  private static final long POLL_MILLIS = 6_000;
  private static final Duration NOTICE_INTERVAL = Duration.ofMinutes(2);

  /**
   * Returns the number of L1's finalized block once it has reached {@code block}. Failed requests
   * do not end the wait.
   *
   * @param reason what has happened in that block, as the start of a sentence
   */
  long until(long block, String reason) throws IOException, InterruptedException {
    Scheduler time = l1.scheduler();
    long start = time.nanoTime();
    Duration nextNotice = Duration.ZERO;
    while (true) {
      Duration waited = Duration.ofNanos(time.nanoTime() - start);
      boolean isOver = waited.compareTo(limit) >= 0;
      try {
        long finalized = l1.readFinalized();
        if (finalized >= block) {
          return finalized;
        }
        if (!isOver && waited.compareTo(nextNotice) >= 0) {
          notices.accept(
              "%s; waiting until L1, which has finalized block %d, finalizes block %d"
                  .formatted(reason, finalized, block));
          nextNotice = waited.plus(NOTICE_INTERVAL);
        }
      } catch (JsonException e) {
        if (isOver) {
          throw e;
        }
      }
      if (isOver) {
        throw new L1Fault(
            L1Fault.Kind.PENDING,
            ("%s, but L1 has not finalized block %d, so that can still change. An idle development"
                    + " chain needs more blocks to finalize one")
                .formatted(reason, block));
      }
      // Poll often at first, because a development chain finalizes within seconds.
      time.sleep(
          Duration.ofMillis(Math.clamp(waited.toMillis() / 4, FIRST_POLL_MILLIS, POLL_MILLIS)));
    }
  }
}

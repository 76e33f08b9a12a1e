package io.hotshot4j.engine;

import io.hotshot4j.support.internal.thread.FutureFailures;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Detects that no execution block has been decided for too long. The consensus node cannot detect
 * that, because leaders that fail to build propose empty HotShot blocks. Thread-safe.
 */
final class StallWatch {
  /**
   * How long a block may be overdue, at least, before that counts as a stall. It covers a block
   * that is dated 12 s ahead, and a few failed views.
   */
  private static final long MIN_GRACE_MILLIS = 30_000;

  private final InstantSource clock;
  private final long allowedMillis;
  private volatile long sinceMillis;
  private volatile Optional<String> buildFailure = Optional.empty();

  StallWatch(SlotSchedule pace, InstantSource clock) {
    this.clock = clock;
    this.allowedMillis = pace.idleMillis() + Math.max(MIN_GRACE_MILLIS, 3 * pace.periodMillis());
    this.sinceMillis = clock.millis();
  }

  /**
   * Restarts the stall timer. Called when the node has started, and for each decided execution
   * block.
   */
  void onProgress() {
    sinceMillis = clock.millis();
    buildFailure = Optional.empty();
  }

  void onBuildFailed(Throwable failure) {
    buildFailure =
        Optional.ofNullable(failure).map(FutureFailures::cause).map(Throwable::getMessage);
  }

  Optional<String> stall() {
    long millis = clock.millis() - sinceMillis;
    if (millis <= allowedMillis) {
      return Optional.empty();
    }
    return Optional.of(
        "no execution block has been decided for %d s; %s"
            .formatted(
                millis / 1000,
                buildFailure
                    .map(why -> "this member cannot build one: " + why)
                    .orElse("check that a quorum of members runs, and their logs")));
  }
}

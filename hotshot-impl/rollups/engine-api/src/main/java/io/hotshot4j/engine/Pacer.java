package io.hotshot4j.engine;

import io.hotshot4j.api.HotShotNode;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the consensus node to produce a block whenever an execution block is due. Every member asks,
 * so all of them start the leader's timeout at the same moment. Thread-safe.
 */
final class Pacer {
  /**
   * The most blocks that are requested in one block period. One may not be enough, because a leader
   * that cannot build proposes an empty block.
   */
  private static final int REQUESTS_PER_SLOT = 4;

  private final SlotSchedule pace;
  private final InstantSource clock;
  private final ScheduledExecutorService timer;
  private final Supplier<Optional<Tip>> decided;

  // The following fields are guarded by this. Times are the ends of slots, in Unix milliseconds.
  private @Nullable HotShotNode node;
  private long proposedUntil;
  private long slotEnd;
  private int requests;

  /**
   * Creates a pacer.
   *
   * @param decided returns the latest decided execution block, or empty while the execution client
   *     is unusable
   */
  Pacer(
      SlotSchedule pace,
      InstantSource clock,
      ScheduledExecutorService timer,
      Supplier<Optional<Tip>> decided) {
    this.pace = pace;
    this.clock = clock;
    this.timer = timer;
    this.decided = decided;
  }

  synchronized void start(HotShotNode running) {
    node = running;
    timer.execute(this::tick);
  }

  private void tick() {
    long now = clock.millis();
    var _ = timer.schedule(this::tick, pace.nextSlot(now) - now, TimeUnit.MILLISECONDS);
    consider();
  }

  /**
   * Records that an execution block has been proposed in the current block period, so that no other
   * is requested while it is undecided.
   */
  synchronized void onProposed(Tip proposed) {
    proposedUntil = Math.min(pace.due(proposed), pace.nextSlot(clock.millis()));
  }

  /**
   * Requests a block from the node if an execution block is due, or if the current leader should
   * pass its turn with an empty block; see {@link SlotSchedule#passes}.
   */
  synchronized void consider() {
    Optional<Tip> tip = decided.get();
    long now = clock.millis();
    if (node == null || tip.isEmpty()) {
      return;
    }
    if (pace.passes(tip.get(), node.status().view())) {
      node.requestBlock();
      return;
    }
    if (now < pace.due(tip.get())) {
      return;
    }
    if (slotEnd != pace.nextSlot(now)) {
      slotEnd = pace.nextSlot(now);
      requests = 0;
    }
    int allowed = now >= pace.dueIfEmpty(tip.get()) ? REQUESTS_PER_SLOT : 1;
    if (slotEnd != proposedUntil && requests < allowed) {
      requests++;
      node.requestBlock();
    }
  }
}

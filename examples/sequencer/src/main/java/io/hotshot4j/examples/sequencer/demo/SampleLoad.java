package io.hotshot4j.examples.sequencer.demo;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Submits a transaction every second, and reports the network's progress. Each request has its own
 * thread, so that a member that hangs delays nothing else.
 */
final class SampleLoad {
  private static final long TICKS_A_SECOND = Duration.ofSeconds(1).dividedBy(Polling.PAUSE);
  private static final int REPORT_SECONDS = 30;

  private final Consumer<String> out;
  private final AtomicLong reported = new AtomicLong();
  private long ticks;

  SampleLoad(List<NodeClient> members, Consumer<String> out) {
    this.out = out;
    reported.set(height(members).orElse(0));
  }

  /** Call it after each {@link Polling#pause}, with the members that are running. */
  void tick(List<NodeClient> members) {
    if (++ticks % TICKS_A_SECOND != 0) {
      return;
    }
    long second = ticks / TICKS_A_SECOND;
    if (!members.isEmpty()) {
      int which = (int) (second % members.size());
      Thread.startVirtualThread(() -> submit(members.get(which), which + 1, second));
    }
    if (second % REPORT_SECONDS == 0) {
      Thread.startVirtualThread(() -> report(members));
    }
  }

  private static void submit(NodeClient member, long namespace, long number) {
    try {
      member.submit(namespace, "sample " + number + ", " + System.nanoTime());
    } catch (DemoException _) {
      // The member is starting or stopping, or has no quorum. The report shows the effect.
    }
  }

  private void report(List<NodeClient> members) {
    OptionalLong height = height(members);
    if (height.isEmpty()) {
      out.accept("no sequencer responds; see: examples/demo status");
      return;
    }
    long blocks = height.getAsLong() - reported.getAndAccumulate(height.getAsLong(), Math::max);
    out.accept(
        blocks > 0
            ? "height %s, %s blocks in %s s".formatted(height.getAsLong(), blocks, REPORT_SECONDS)
            : "no block in %s s; more than two thirds of the sequencers must run; see: examples/demo status"
                .formatted(REPORT_SECONDS));
  }

  private static OptionalLong height(List<NodeClient> members) {
    return members.stream().flatMap(it -> it.height().stream()).mapToLong(Long::longValue).max();
  }
}

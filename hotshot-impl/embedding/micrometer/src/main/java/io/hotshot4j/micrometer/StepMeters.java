package io.hotshot4j.micrometer;

import io.hotshot4j.api.StepListener;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The histograms of the durations of a node's steps (such as building and validating), and the
 * counts of each member's votes and of transactions skipped because the application fails on them.
 * Thread-safe.
 */
final class StepMeters implements StepListener {
  /** The number of histogram buckets. Their bounds double from 125 µs to 33 s. */
  private static final int BUCKETS = 19;

  private final Map<Step, Timer> timers = new EnumMap<>(Step.class);
  private final EpochMeters members;
  private final Counter skipped;
  private final Map<Step, Counter> stoodBack = new EnumMap<>(Step.class);

  StepMeters(MeterRegistry registry, EpochMeters members) {
    this.members = members;
    skipped =
        Counter.builder("hotshot.transactions.skipped")
            .description(
                "Transactions that this member skips because its application fails on them.")
            .register(registry);
    for (Step cause : List.of(Step.SYNC, Step.SIGN, Step.VALIDATE)) {
      stoodBack.put(
          cause,
          Counter.builder("hotshot.turns.given.up")
              .description("Turns as leader that this member gave up because a step is slow.")
              .tag("step", cause.name().toLowerCase(Locale.ROOT))
              .register(registry));
    }
    Duration[] bounds =
        IntStream.range(0, BUCKETS)
            .mapToObj(i -> Duration.ofNanos(125_000L << i))
            .toArray(Duration[]::new);
    for (Step step : Step.values()) {
      timers.put(
          step,
          Timer.builder("hotshot.step")
              .description("Duration of the steps of consensus.")
              .tag("step", step.name().toLowerCase(Locale.ROOT))
              .serviceLevelObjectives(bounds)
              .register(registry));
    }
  }

  @Override
  public void onStep(Step step, long nanos) {
    Objects.requireNonNull(timers.get(step)).record(nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public void onVote(PublicKey member) {
    members.countVote(member);
  }

  @Override
  public void onSkipped(Hash transaction) {
    skipped.increment();
  }

  @Override
  public void onStoodBack(Step cause) {
    Objects.requireNonNull(stoodBack.get(cause)).increment();
  }
}

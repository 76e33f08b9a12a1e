package io.hotshot4j.program.internal.options;

import io.hotshot4j.api.Ratio;
import io.hotshot4j.api.Timing;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Durations;
import io.hotshot4j.runtime.NodeBuilder;
import io.hotshot4j.support.internal.time.BlockSpacingCodec;
import io.hotshot4j.support.internal.time.ProposeDelayCheck;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/**
 * The options for the timing of proposals and view timeouts. They belong to the relay program
 * {@code cdn-server}, and to a {@code sequencer} that runs without a relay.
 */
public final class TimingArguments {
  public static final List<String> NAMES =
      List.of(
          "--block-spacing",
          "--min-propose-time",
          "--max-propose-time",
          "--min-transactions",
          "--next-view-timeout",
          "--timeout-ratio",
          "--round-start-delay");

  /** The default average time between blocks under light load: about 1,100 blocks per minute. */
  private static final Duration DEFAULT_SPACING = Duration.ofMillis(55);

  @Option(
      names = "--block-spacing",
      paramLabel = "DURATION",
      converter = Converters.Wait.class,
      description =
          "Average time between blocks under light load, at most 1s. A transaction on an idle"
              + " network and a large block do not wait. [default: 55ms]")
  @Nullable Duration blockSpacing;

  @Option(
      names = "--min-propose-time",
      paramLabel = "DURATION",
      converter = Converters.Wait.class,
      description =
          "Minimum time that a leader waits in a view before it proposes a block with transactions."
              + " Any value, also 0s, replaces --block-spacing. [default: none]")
  @Nullable Duration minProposeTime;

  @Option(
      names = "--max-propose-time",
      paramLabel = "DURATION",
      converter = Converters.Wait.class,
      description =
          "Time after which a leader proposes even with fewer than --min-transactions. A leader"
              + " waits at most half of --next-view-timeout. [default: 30s]")
  @Nullable Duration maxProposeTime;

  @Option(
      names = "--min-transactions",
      defaultValue = "1",
      paramLabel = "COUNT",
      converter = Converters.Count.class,
      description = "Number of pending transactions that triggers a proposal. [default: 1]")
  int minTransactions;

  @Option(
      names = "--next-view-timeout",
      defaultValue = "60s",
      paramLabel = "DURATION",
      converter = Converters.Timeout.class,
      description =
          "Upper limit of the view timeout. The actual timeout adapts to the measured view duration"
              + " and is usually much shorter. [default: 60s]")
  Duration nextViewTimeout = Duration.ZERO;

  @Option(
      names = "--timeout-ratio",
      defaultValue = "11:10",
      paramLabel = "RATIO",
      converter = Converters.Factor.class,
      description =
          "Factor by which that limit grows with each failed view since the last decide, as"
              + " numerator:denominator. [default: 11:10]")
  Ratio timeoutRatio = new Ratio(1, 1);

  @Option(
      names = "--round-start-delay",
      defaultValue = "0s",
      paramLabel = "DURATION",
      converter = Converters.Wait.class,
      description = "Delay before each proposal. [default: 0s]")
  Duration roundStartDelay = Duration.ZERO;

  /**
   * Returns the timing of proposals and view timeouts.
   *
   * @throws ProgramException if two of the options contradict each other
   */
  public Timing get() {
    if (blockSpacing != null && minProposeTime != null) {
      throw new ProgramException(
          "--block-spacing and --min-propose-time exclude each other: remove one");
    }
    Duration spacing = Objects.requireNonNullElse(blockSpacing, DEFAULT_SPACING);
    if (spacing.compareTo(NodeBuilder.LONGEST_BLOCK_SPACING) > 0) {
      throw new ProgramException(
          "--block-spacing %s is longer than 1s: use --min-propose-time for a longer wait"
              .formatted(Durations.format(spacing)));
    }
    Duration least = Objects.requireNonNullElse(minProposeTime, Duration.ZERO);
    Duration most = Objects.requireNonNullElse(maxProposeTime, Timing.defaults().maxProposeTime());
    if (least.compareTo(most) > 0) {
      throw new ProgramException(
          "--min-propose-time %s is longer than --max-propose-time %s"
              .formatted(Durations.format(least), Durations.format(most)));
    }
    Timing timing =
        new Timing(nextViewTimeout, timeoutRatio, least, most, minTransactions, roundStartDelay);
    Timing spaced = minProposeTime == null ? BlockSpacingCodec.of(timing, spacing) : timing;
    // Log only a warning that the node or server will not log itself, since it does not know which
    // options were set.
    ProposeDelayCheck.warning(
            timing, blockSpacing == null ? Duration.ZERO : spacing, maxProposeTime == null)
        .filter(warning -> !ProposeDelayCheck.warning(spaced).equals(Optional.of(warning)))
        .ifPresent(LoggerFactory.getLogger(TimingArguments.class)::warn);
    return spaced;
  }
}

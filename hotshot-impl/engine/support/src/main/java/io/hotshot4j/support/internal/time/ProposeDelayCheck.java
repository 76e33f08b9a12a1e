package io.hotshot4j.support.internal.time;

import io.hotshot4j.api.Timing;
import io.hotshot4j.support.internal.text.SettingName;
import java.time.Duration;
import java.util.Optional;

/**
 * Detects a configured delay in a {@link Timing} that cannot take full effect, because the view
 * timeout limits it.
 */
public final class ProposeDelayCheck {
  private ProposeDelayCheck() {}

  /**
   * Returns a warning if a timing, or the block spacing that it carries, has a delay that cannot
   * take full effect. A maximum propose time left at its default is not checked against the view
   * timeout, because the user did not choose it.
   */
  public static Optional<String> warning(Timing given) {
    return warning(BlockSpacingCodec.withoutSpacing(given), BlockSpacingCodec.spacing(given));
  }

  /**
   * Returns a warning if the view timeout cuts the leader's propose delay short, or if the timing
   * reduces the block spacing.
   */
  public static Optional<String> warning(Timing timing, Duration spacing) {
    return warning(
        timing, spacing, timing.maxProposeTime().equals(Timing.defaults().maxProposeTime()));
  }

  /**
   * Returns a warning if the timing cuts the leader's propose delay or the spacing between blocks
   * short. {@code isDefault} means that the user left the maximum propose time unset, so it is not
   * checked against the view timeout.
   */
  public static Optional<String> warning(Timing timing, Duration spacing, boolean isDefault) {
    if (spacing.compareTo(timing.viewTimeout().dividedBy(4)) > 0) {
      return Optional.of(
          "the block spacing of %d ms is reduced to a quarter of %s. Shorten it, or raise that timeout"
              .formatted(spacing.toMillis(), SettingName.VIEW_TIMEOUT));
    }
    if (spacing.compareTo(timing.maxProposeTime()) > 0) {
      return Optional.of(
          "the block spacing of %d ms is reduced to the max propose time. Shorten it, or raise that time"
              .formatted(spacing.toMillis()));
    }
    Duration propose = isDefault ? timing.minProposeTime() : timing.maxProposeTime();
    Duration wait = propose.plus(timing.roundStartDelay());
    Duration half = timing.viewTimeout().dividedBy(2);
    if (wait.compareTo(half) <= 0) {
      return Optional.empty();
    }
    return Optional.of(
        ("the %s propose time and the round start delay add up to %d ms, but a leader waits at most"
                + " %d ms, which is half of %s. Shorten the wait, or set that timeout to twice the"
                + " wait")
            .formatted(
                isDefault ? "min" : "max",
                wait.toMillis(),
                half.toMillis(),
                SettingName.VIEW_TIMEOUT));
  }
}

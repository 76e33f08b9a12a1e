package io.hotshot4j.node.members;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns when the application names a committee or limits, which has no effect because {@link
 * Members} overrides it. The check affects no block.
 */
final class IgnoredCommitteeWarning {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(IgnoredCommitteeWarning.class);

  private volatile Optional<String> problem = Optional.empty();

  private volatile Optional<String> limitsProblem = Optional.empty();

  // The committee that the application last asked for, and the epoch of that check. Used only on
  // the application thread.
  private Optional<Committee> named = Optional.empty();
  private Epoch checkedIn = Epoch.FIRST;

  /**
   * Returns the current warning about an ignored committee or ignored limits, if any. Thread-safe.
   */
  Optional<String> problem() {
    return problem.or(() -> limitsProblem);
  }

  /**
   * Warns if the application's state newly asks for a committee other than the current one, which
   * has no effect, and clears the warning once it no longer does. A state keeps naming a committee
   * that has taken office, so replacing that committee later does not raise the warning again.
   */
  void check(Application application, StateRef state, Membership current, EpochHistory epochs) {
    Optional<Committee> now;
    try {
      checkLimits(application.limits(state), current.limits());
      now = application.committee(state);
    } catch (RuntimeException e) {
      // Failure policy: log and continue; the next block checks again. This check only warns, so it
      // must not hold up an approved change of members.
      LOG.get().debug("the application failed to name a committee or limits", e);
      return;
    }
    // In a new epoch, do not warn about a committee that has already served: after a start, a
    // restore or catching up, the state may still name one from an earlier epoch.
    boolean isNewEpoch = !current.epoch().equals(checkedIn);
    if (now.isEmpty()
        || now.get().equals(current.committee())
        || isNewEpoch && hasServed(now.get(), current, epochs)) {
      problem = Optional.empty();
    } else if (!now.equals(named)) {
      String cause =
          ("the application names %s, but only the Members extension (Rollup.members() on a rollup)"
                  + " changes this network's members; propose the change there, or have the application"
                  + " name the current members")
              .formatted(now.get());
      LOG.get().warn("ignoring a committee: {}", cause);
      problem = Optional.of(cause);
    }
    named = now;
    checkedIn = current.epoch();
  }

  private void checkLimits(Optional<BlockLimits> wanted, BlockLimits current) {
    Optional<String> cause =
        wanted
            .filter(limits -> !current.covers(limits))
            .map(limits ->
                "the application names limits of %s, but only the Members extension (Rollup.members() on a rollup) raises this network's limits; propose the change there"
                    .formatted(limits));
    if (cause.isPresent() && !cause.equals(limitsProblem)) {
      LOG.get().warn("ignoring limits: {}", cause.get());
    }
    limitsProblem = cause;
  }

  private static boolean hasServed(Committee committee, Membership current, EpochHistory epochs) {
    return Stream.iterate(Epoch.FIRST, epoch -> epoch.compareTo(current.epoch()) < 0, Epoch::next)
        .flatMap(epoch -> epochs.membership(epoch).stream())
        .anyMatch(earlier -> earlier.committee().equals(committee));
  }
}

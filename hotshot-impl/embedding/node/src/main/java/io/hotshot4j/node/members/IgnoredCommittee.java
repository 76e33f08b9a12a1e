package io.hotshot4j.node.members;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.support.internal.warmup.NodeLog;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports a committee that the application names, because {@link Members} overrides it. This
 * affects no block.
 */
final class IgnoredCommittee {
  private static final NodeLog LOG = new NodeLog(IgnoredCommittee.class);

  private volatile Optional<String> problem = Optional.empty();

  // On the application thread.
  private Optional<Committee> named = Optional.empty();
  private Epoch checkedIn = Epoch.FIRST;

  /** Any thread. */
  Optional<String> problem() {
    return problem;
  }

  /**
   * Checks the applied state. A state keeps naming a committee after it has served, so a later
   * change of members does not raise the problem again.
   */
  void check(Application application, StateRef state, Membership current, EpochHistory epochs) {
    Optional<Committee> now;
    try {
      now = application.committee(state);
    } catch (RuntimeException e) {
      // Failure policy: the next block checks again. A change that is due must not depend on this.
      LOG.get().debug("the application failed to name a committee", e);
      return;
    }
    // After a start, a restore or catching up, it may have been named in an earlier epoch.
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

  private static boolean hasServed(Committee committee, Membership current, EpochHistory epochs) {
    return Stream.iterate(Epoch.FIRST, epoch -> epoch.compareTo(current.epoch()) < 0, Epoch::next)
        .flatMap(epoch -> epochs.membership(epoch).stream())
        .anyMatch(earlier -> earlier.committee().equals(committee));
  }
}

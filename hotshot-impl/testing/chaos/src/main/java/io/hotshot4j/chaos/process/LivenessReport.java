package io.hotshot4j.chaos.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A network's liveness during one attack, as its members' probes measured it.
 *
 * @param hasQuorum whether a quorum was healthy throughout; if not, only {@code idle} is meaningful
 * @param pause longest time between two decisions at a healthy member while a transaction waited
 * @param slowest longest time from the acceptance of a transaction by a healthy member to its
 *     decision
 * @param unready longest time that {@code /readyz} of a healthy member did not say ready
 * @param idle longest time that any member said ready and decided nothing while a transaction
 *     waited
 * @param hit the results of the attacked members
 * @param limit for the pause
 */
record LivenessReport(
    boolean hasQuorum,
    Duration pause,
    Duration slowest,
    Duration unready,
    Duration idle,
    List<ProbeResult> hit,
    Duration limit) {
  /** Returns a message for each limit that was exceeded. */
  List<String> faults() {
    List<String> faults = new ArrayList<>();
    if (hasQuorum && pause.compareTo(limit) > 0) {
      faults.add("healthy members decided nothing for " + Row.seconds(pause));
    }
    if (unready.compareTo(limit) > 0) {
      faults.add("a healthy member was not ready for " + Row.seconds(unready));
    }
    // A member needs time to notice a stall.
    if (idle.compareTo(limit.multipliedBy(2)) > 0) {
      faults.add("a member reported ready but decided nothing for " + Row.seconds(idle));
    }
    return faults;
  }

  /** Returns the attacked members' responses to {@code /readyz}. */
  List<String> answers() {
    return hit.stream()
        .map(result ->
            "  node " + result.node() + " /readyz: " + String.join("; ", result.readiness()))
        .toList();
  }
}

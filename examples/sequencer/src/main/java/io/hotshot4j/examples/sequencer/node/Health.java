package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.View;
import io.hotshot4j.examples.sequencer.http.NodeGateway.Readiness;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * Derives a node's readiness, and advice for the operator, from what it decides and when. Being
 * connected is not enough. A healthy idle network decides an occasional empty block; a busy one
 * decides within seconds. A status has no history, so it must be sampled regularly. Thread-safe.
 */
final class Health {
  /** How long a node that has just started is told by others how far they are. */
  static final Duration SETTLING = Duration.ofSeconds(1);

  /** How long nothing may be decided while something waits, beside what the timing prescribes. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** More for each member: faulty leaders may have their turns one after the other. */
  private static final Duration PATIENCE_PER_MEMBER = Duration.ofMillis(200);

  /** Idle views in a row that may each take as long as a view can. */
  private static final int IDLE_VIEWS = 3;

  /** How long a node may take to get to where the network was. */
  private static final Duration LAG = Duration.ofSeconds(3);

  /** Certified blocks at the top that wait for their successors. */
  private static final long UNDECIDED_BLOCKS = 8;

  private final Timing timing;
  private final int members;
  private final Duration patience;

  // Guarded by this.
  private final Since started = new Since();
  private final Since undecided = new Since();
  private final Since waiting = new Since();
  private final Since failing = new Since();
  private final Since late = new Since();
  private final CatchUp catchUp = new CatchUp();
  private long height = -1;
  private View view = View.GENESIS;
  private long networkHeight;
  private boolean caughtUp;

  /** Of a node in a network of so many members. */
  Health(Timing timing, int members) {
    this.timing = timing;
    this.members = members;
    this.patience = PATIENCE.plus(PATIENCE_PER_MEMBER.multipliedBy(members));
  }

  /**
   * How it is now.
   *
   * @param status the node
   * @param now a clock that never goes back; only differences count
   */
  synchronized Readiness judge(NodeStatus status, long now) {
    observe(status, now);
    if (status.state() != NodeState.RUNNING) {
      return new Readiness(false, "the node is " + status.state());
    }
    if (status.rejoining().isPresent()) {
      return new Readiness(
          false,
          "joining: %s; members with intact state must be running and connected"
              .formatted(status.rejoining().get()));
    }
    if (!status.connected()) {
      return new Readiness(
          false,
          "waiting for a quorum of members, peers present: "
              + status.peersPresent()
              + status.connectionProblem().map(problem -> ", " + problem).orElse("")
              + "; start the other members, or check the network between them");
    }
    if (!caughtUp && !started.isLongerThan(SETTLING) && isNearTheTop(status)) {
      return new Readiness(false, "just started, asking the other nodes for their progress");
    }
    if (!caughtUp || late.isLongerThan(LAG)) {
      return new Readiness(
          false,
          "catching up: " + catchUp.text() + "; no action is needed while the height increases");
    }
    if (waiting.isLongerThan(patience.plus(prescribed(status)))
        || failing.isLongerThan(patience)
        || undecided.isLongerThan(timing.viewTimeout().multipliedBy(IDLE_VIEWS).plus(patience))) {
      return new Readiness(false, stall(status));
    }
    String role = status.role().name().toLowerCase(Locale.ROOT);
    return new Readiness(true, role + " in view " + status.view());
  }

  /** What to tell the log now and then of a node that is far behind. */
  synchronized Optional<String> progress() {
    return (!caughtUp || late.isLongerThan(LAG)) && catchUp.isDue()
        ? Optional.of(catchUp.text())
        : Optional.empty();
  }

  private String stall(NodeStatus status) {
    int waits = status.waitingTransactions();
    return "waiting for a quorum of members to end view "
        + status.view()
        + ": nothing was decided for "
        + undecided.duration().toSeconds()
        + " s"
        + (waits == 0
            ? ""
            : waits == 1
                ? ", 1 transaction is pending"
                : ", " + waits + " transactions are pending")
        + "; check /readyz on the other members to find those that are not participating";
  }

  private void observe(NodeStatus status, long now) {
    started.observe(true, now);
    boolean decided = status.decidedHeight().value() != height;
    height = status.decidedHeight().value();
    undecided.observe(!decided, now);
    waiting.observe(!decided && status.waitingTransactions() > 0, now);
    failing.observe(isFailing(status), now);
    view = status.view();
    boolean inTime = status.appliedHeight().value() >= networkHeight;
    if (inTime) {
      networkHeight = status.certifiedHeight().value() - UNDECIDED_BLOCKS;
    }
    late.observe(!inTime, now);
    if (isNearTheTop(status)) {
      catchUp.end();
    } else {
      catchUp.observe(status.appliedHeight().value(), status.certifiedHeight().value(), now);
    }
    caughtUp |= isNearTheTop(status) && started.isLongerThan(SETTLING);
  }

  private static boolean isNearTheTop(NodeStatus status) {
    return status.certifiedHeight().value() - status.appliedHeight().value() <= UNDECIDED_BLOCKS;
  }

  /**
   * Whether this node has given up on a view that does not end, or more views in a row have failed
   * than there can be faulty leaders.
   */
  private boolean isFailing(NodeStatus status) {
    long failed = status.view().value() - status.highQcView().value() - 1;
    return status.gaveUp() && status.view().equals(view) || failed > (members - 1) / 3 + 1;
  }

  /** How long leaders are told to wait for transactions: with one, and with the next one on it. */
  private Duration prescribed(NodeStatus status) {
    Duration wait =
        status.waitingTransactions() >= timing.minTransactions()
            ? timing.minProposeTime()
            : timing.maxProposeTime();
    Duration most = timing.viewTimeout().dividedBy(2);
    return (wait.compareTo(most) < 0 ? wait : most).plus(timing.roundStartDelay()).multipliedBy(2);
  }
}

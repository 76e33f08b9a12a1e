package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.View;
import io.hotshot4j.examples.sequencer.http.NodeGateway.Readiness;
import io.hotshot4j.support.internal.time.LongWaitLogger;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Determines a sequencer's readiness: the consensus engine must be ready, and blocks must be
 * getting decided. A healthy idle network decides an occasional empty block; a busy one decides
 * within seconds. Also measures the catch-up rate. Call {@link #judge} regularly, because the
 * engine's status has no history. Thread-safe.
 */
final class Health {
  /**
   * How long transactions may wait for a decision before the node is unready, on top of the
   * configured proposal delays.
   */
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The time added to {@link #STALL_TIMEOUT} per member, because faulty leaders may follow one
   * another.
   */
  private static final Duration STALL_TIMEOUT_PER_MEMBER = Duration.ofMillis(200);

  /** How long the height of a lagging node may stay the same before it is reported as stuck. */
  private static final Duration STANDSTILL = Duration.ofSeconds(10);

  /**
   * How many view timeouts, on top of {@link #STALL_TIMEOUT}, an idle network may go without a
   * decision before the node is unready.
   */
  private static final int IDLE_VIEWS = 3;

  private final Timing timing;
  private final IntSupplier members;

  /** The consensus engine's latest warning since it last decided a block. */
  private volatile Optional<String> trouble = Optional.empty();

  // Guarded by this.
  private final ConditionTimer undecided = new ConditionTimer();
  private final ConditionTimer waiting = new ConditionTimer();
  private final ConditionTimer failing = new ConditionTimer();
  private final ConditionTimer standing = new ConditionTimer();
  private final ConditionTimer joining = new ConditionTimer();
  private final CatchUp catchUp = new CatchUp();
  private long height = -1;
  private long applied = -1;
  private View view = View.GENESIS;

  /** Creates the check; {@code members} supplies the current size of the committee. */
  Health(Timing timing, IntSupplier members) {
    this.timing = timing;
    this.members = members;
  }

  /**
   * Samples the consensus engine's status and returns the node's readiness.
   *
   * @param node the engine
   * @param now monotonic time in nanoseconds, from any origin
   */
  synchronized Readiness judge(HotShotNode node, long now) {
    NodeReadiness engine = node.readiness();
    NodeStatus status = node.status();
    observe(status, now);
    joining.observe(engine.reason() == NodeReadiness.Reason.REJOINING, now);
    standing.observe(
        engine.reason() == NodeReadiness.Reason.CATCHING_UP
            && status.appliedHeight().value() == applied,
        now);
    applied = status.appliedHeight().value();
    if (engine.reason() == NodeReadiness.Reason.CATCHING_UP) {
      catchUp.observe(status.appliedHeight().value(), status.certifiedHeight().value(), now);
      return new Readiness(false, behind(engine, status));
    }
    catchUp.end();
    if (!engine.isReady()) {
      // Every member of a new network joins briefly, which needs no advice.
      String advice =
          joining.isLongerThan(LongWaitLogger.AT_START)
              ? "; members with intact state must be running and connected"
              : "";
      return new Readiness(false, engine.detail() + advice + warning());
    }
    Duration timeout =
        STALL_TIMEOUT.plus(STALL_TIMEOUT_PER_MEMBER.multipliedBy(members.getAsInt()));
    if (waiting.isLongerThan(timeout.plus(prescribed(status)))
        || failing.isLongerThan(timeout)
        || undecided.isLongerThan(timing.viewTimeout().multipliedBy(IDLE_VIEWS).plus(timeout))) {
      return new Readiness(false, stall(status) + warning());
    }
    return new Readiness(true, engine.detail());
  }

  /** Returns a catch-up progress line for the log, if the node is advancing and one is due. */
  synchronized Optional<String> progress() {
    return catchUp.isDue() && !standing.isLongerThan(STANDSTILL)
        ? Optional.of(catchUp.text())
        : Optional.empty();
  }

  /** Records the latest consensus warning, and clears it on a decision. Call it in event order. */
  void onEvent(NodeEvent event) {
    switch (event) {
      case NodeEvent.Trouble warning -> trouble = Optional.of(warning.what());
      case NodeEvent.BlockDecided _ -> trouble = Optional.empty();
      case NodeEvent.ViewEntered _,
          NodeEvent.ViewTimedOut _,
          NodeEvent.Equivocation _,
          NodeEvent.ForkSeen _,
          NodeEvent.ConnectionChanged _,
          NodeEvent.ChangeDue _,
          NodeEvent.EpochBegun _,
          NodeEvent.VersionUnknown _ -> {}
    }
  }

  private String warning() {
    return trouble.map(text -> "; latest warning: " + text).orElse("");
  }

  private String behind(NodeReadiness engine, NodeStatus status) {
    if (!standing.isLongerThan(STANDSTILL)) {
      return engine.detail() + catchUp.pace();
    }
    String cause =
        status.decidedHeight().isAfter(status.appliedHeight())
            ? "the blocks up to %s are decided but not applied; check the disk and the query database"
                .formatted(status.decidedHeight())
            : "no peer has supplied the next block; check /readyz and --retain on the members";
    return "behind, with no progress for %s s while %s; %s%s"
        .formatted(standing.duration().toSeconds(), engine.detail(), cause, warning());
  }

  private String stall(NodeStatus status) {
    int waits = status.waitingTransactions();
    String pending =
        waits == 1 ? ", 1 transaction is pending" : ", " + waits + " transactions are pending";
    return ("waiting for a quorum of members to end view %s: nothing was decided for %s s%s; check"
            + " /readyz on the other members to find those that are not participating")
        .formatted(status.view(), undecided.duration().toSeconds(), waits == 0 ? "" : pending);
  }

  private void observe(NodeStatus status, long now) {
    boolean decided = status.decidedHeight().value() != height;
    height = status.decidedHeight().value();
    undecided.observe(!decided, now);
    waiting.observe(!decided && status.waitingTransactions() > 0, now);
    failing.observe(isFailing(status), now);
    view = status.view();
  }

  /**
   * Returns whether this node is still in a view that it has timed out, or more consecutive views
   * have failed than faulty leaders can explain.
   */
  private boolean isFailing(NodeStatus status) {
    long failed = status.view().value() - status.highQcView().value() - 1;
    return status.gaveUp() && status.view().equals(view)
        || failed > (members.getAsInt() - 1) / 3 + 1;
  }

  /**
   * Returns the delay that the configured block timing adds to a decision: the leader's wait for
   * transactions, once for the block and once for its child.
   */
  private Duration prescribed(NodeStatus status) {
    Duration wait =
        status.waitingTransactions() >= timing.minTransactions()
            ? timing.minProposeTime()
            : timing.maxProposeTime();
    Duration most = timing.viewTimeout().dividedBy(2);
    return (wait.compareTo(most) < 0 ? wait : most).plus(timing.roundStartDelay()).multipliedBy(2);
  }
}

package io.hotshot4j.runtime.internal.health;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.runtime.internal.application.BuildOutageTracker;
import io.hotshot4j.runtime.internal.context.NodeContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Detects that a block is overdue. It must be checked regularly. Any thread. */
public final class StallDetector {
  /**
   * The time added to the stall limit for each member that may be faulty, because faulty members
   * may lead one after the other.
   */
  private static final long FAULTY_LEADER_NANOS = 3_000_000_000L;

  /**
   * The number of views that pending work may normally take. Work may arrive just after a proposal,
   * and its block is decided only by the proposal that follows that block.
   */
  private static final int VIEWS = 3;

  /** The longest view timeout that {@link Timing} allows. */
  private static final Duration LONGEST_VIEW = Duration.ofHours(1);

  private static final String CHANGE_IS_DUE = "a change of members or version is due";

  private final NodeContext node;
  private final BuildOutageTracker outage;
  private final Supplier<Optional<EpochStatus.Change>> dueChange;
  private final Predicate<EpochStatus.Change> canTakePlace;

  // Guarded by this.
  private final Wait work = new Wait();
  private final Wait idle = new Wait();
  private final Wait transactions = new Wait();
  private long requestedHeight;
  private long viewsTimedOut;
  private int waiting;

  /** The decided height when the number of waiting transactions last rose. */
  private long arrivalHeight;

  /** The height of the last applied block that has transactions. */
  private volatile long filledHeight;

  /** Measures how long something has been pending while a height has stayed the same. */
  private static final class Wait {
    private long height = -1;
    private long sinceNanos;

    long nanos(boolean isPending, long reached, long now) {
      if (!isPending || reached != height) {
        sinceNanos = now;
      }
      height = isPending ? reached : -1;
      return now - sinceNanos;
    }
  }

  /**
   * Creates the check for one node.
   *
   * @param canTakePlace whether enough members are ready for a change that is due
   */
  public StallDetector(
      NodeContext node,
      BuildOutageTracker outage,
      Supplier<Optional<EpochStatus.Change>> dueChange,
      Predicate<EpochStatus.Change> canTakePlace) {
    this.node = node;
    this.outage = outage;
    this.dueChange = dueChange;
    this.canTakePlace = canTakePlace;
  }

  /** Records that this member has requested a block above a height. */
  public synchronized void onRequested(BlockHeight decided) {
    requestedHeight = Math.max(requestedHeight, decided.value() + 1);
  }

  public void onApplied(Block block) {
    if (block.header().transactionCount() > 0) {
      filledHeight = block.height().value();
    }
  }

  /**
   * Returns the cause and the remedy of a stall: the application fails to build blocks, or a block
   * has been due for {@code limitNanos} plus a few views.
   */
  synchronized Optional<String> check(NodeStatus status, long limitNanos, long viewNanos) {
    long now = node.nanoTime();
    Timing timing = node.components().options().timing();
    Membership membership = node.epochs().current().membership();
    int faulty = (membership.committee().size() - 1) / 3;
    long pause = pause(timing, status) + node.components().pacing().spacing().toNanos();
    // A faulty leader's view and the one before it decide nothing, and each takes a block period.
    long perFault = FAULTY_LEADER_NANOS + 2 * timing.roundStartDelay().toNanos();
    long limit = limitNanos + faulty * perFault + VIEWS * (viewNanos + pause);
    long height = status.decidedHeight().value();
    Optional<EpochStatus.Change> due = dueChange.get();
    boolean areSkipped = areSkipped(status);
    boolean hasIdleBlocks = !outage.rejectsEmpty();
    boolean isAlwaysDue = hasIdleBlocks && timing.maxProposeTime().isZero();
    Optional<String> pending =
        pending(status, areSkipped, due)
            .or(() -> Optional.of("a block is due").filter(_ -> isAlwaysDue));
    Optional<String> unhurried =
        due.map(_ -> CHANGE_IS_DUE).or(() -> Optional.of(count(waiting)).filter(_ -> areSkipped));

    boolean connected = status.connected();
    long workNanos = work.nanos(connected && pending.isPresent(), height, now);
    long idleNanos = idle.nanos(connected && (hasIdleBlocks || unhurried.isPresent()), height, now);
    Optional<String> leftOut = leftOut(status, membership, limit, now);
    Optional<String> failure = outage.reason(workNanos >= limit);
    if (failure.isPresent()) {
      String waits = pending.or(() -> unhurried).map(what -> what + ", but ").orElse("");
      return Optional.of(waits + failure.get());
    }
    if (leftOut.isPresent()) {
      return leftOut;
    }
    if (workNanos >= limit) {
      return pending.map(what -> undecided(status, workNanos, what));
    }
    // Use a longer limit while views advance at the idle pace. An observer's timing need not be the
    // members', so it assumes the slowest until more views have failed than members may be faulty.
    boolean knowsPace =
        status.role() == Role.MEMBER
            || unhurried.isPresent()
            || status.consecutiveTimeouts() > faulty;
    Duration idleView = knowsPace ? timing.viewTimeout() : LONGEST_VIEW;
    return idleNanos < limit + (VIEWS + faulty) * idleView.toNanos()
        ? Optional.empty()
        : Optional.of(undecided(status, idleNanos, unhurried.orElse("an idle block is due")));
  }

  /**
   * Returns whether leaders seem to skip the waiting transactions: a few empty blocks have been
   * decided since the last one arrived.
   */
  private boolean areSkipped(NodeStatus status) {
    long height = status.decidedHeight().value();
    arrivalHeight = status.waitingTransactions() > waiting ? height : arrivalHeight;
    waiting = status.waitingTransactions();
    return waiting > 0 && height - Math.max(arrivalHeight, filledHeight) >= VIEWS;
  }

  /** Returns how long leaders are configured to wait before they propose. */
  private static long pause(Timing timing, NodeStatus status) {
    int waiting = status.waitingTransactions();
    boolean tooFew = waiting > 0 && waiting < timing.minTransactions();
    Duration wait = tooFew ? timing.maxProposeTime() : timing.minProposeTime();
    return Math.min(wait.toNanos(), timing.viewTimeout().toNanos() / 2)
        + timing.roundStartDelay().toNanos();
  }

  private Optional<String> pending(
      NodeStatus status, boolean areSkipped, Optional<EpochStatus.Change> due) {
    if (status.waitingTransactions() > 0 && !areSkipped) {
      return Optional.of(count(status.waitingTransactions()));
    }
    if (requestedHeight > status.decidedHeight().value()) {
      return Optional.of("a block was requested");
    }
    return due.filter(canTakePlace).map(_ -> CHANGE_IS_DUE);
  }

  private static String count(int pending) {
    return pending == 1 ? "1 transaction is pending" : pending + " transactions are pending";
  }

  private static String undecided(NodeStatus status, long nanos, String pending) {
    return ("nothing was decided for %d s although %s (height %s, view %s); check the readiness"
            + " and the logs of the members to find those that do not vote")
        .formatted(nanos / 1_000_000_000L, pending, status.decidedHeight(), status.view());
  }

  /**
   * Returns a stall message if payloads are dispersed and no transaction has been decided for too
   * long. Without a quorum of the DA committee, only empty blocks are decided. The same happens
   * when the application skips a transaction, which is not a stall. In that case, however, no view
   * needs to fail, and a member stops waiting for the transaction once it has led a view.
   */
  private Optional<String> leftOut(NodeStatus status, Membership membership, long limit, long now) {
    if (!membership.genesis().availability().isDispersed()) {
      return Optional.empty();
    }
    List<Member> absent =
        IntStream.range(0, membership.committee().size())
            .filter(membership.daCommittee()::contains)
            .mapToObj(membership.committee()::member)
            .filter(member -> !isPresent(member.key()))
            .toList();
    long absentStake = absent.stream().mapToLong(Member::stake).sum();
    boolean lacksQuorum =
        membership.daCommittee().totalStake() - absentStake < membership.daCommittee().quorum();
    int pending =
        lacksQuorum
            ? status.poolTransactions()
            : status.role() == Role.MEMBER ? status.waitingTransactions() : 0;
    long nanos = transactions.nanos(status.connected() && pending > 0, filledHeight, now);
    if (nanos == 0) {
      viewsTimedOut = status.viewsTimedOut();
    }
    if (nanos < limit || !lacksQuorum && status.viewsTimedOut() == viewsTimedOut) {
      return Optional.empty();
    }
    String remedy =
        lacksQuorum
            ? "the reachable members of the DA committee are not a quorum; start or replace "
                + absent.stream().limit(10).map(Member::key).toList()
            : "views time out; check the readiness and the logs of the DA committee's members";
    return Optional.of(
        "no transaction was decided for %d s although %s: %s"
            .formatted(nanos / 1_000_000_000L, count(pending), remedy));
  }

  private boolean isPresent(PublicKey member) {
    return member.equals(node.components().self())
        || node.net().peers().isPresent(member.toPeerId());
  }
}

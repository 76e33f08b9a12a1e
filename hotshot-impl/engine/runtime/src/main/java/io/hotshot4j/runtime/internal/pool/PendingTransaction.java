package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import io.hotshot4j.runtime.internal.event.StepTimer;
import org.jspecify.annotations.Nullable;

/** A transaction in the pool, and its progress towards a block. Guarded by the pool. */
final class PendingTransaction {
  /** Says which leader, if any, is expected to put the transaction into a block. */
  enum State {
    /** No leader is expected to include the transaction. Entered by {@link #release}. */
    WAITING,
    /**
     * This node, as leader, has offered the transaction to its application. Entered by {@link
     * #propose}.
     */
    PROPOSED,
    /** Forwarded to a leader that stores payloads. Entered by {@link #send}. */
    SENT,
    /**
     * Forwarded to a leader that lacks payloads, and so may have to leave the transaction out.
     * Entered by {@link #send}.
     */
    SENT_TO_BLIND
  }

  /** The {@link #checked} height of a transaction that has not left this node. */
  static final long UNSENT = Long.MAX_VALUE;

  final Transaction transaction;

  /**
   * No decided block up to this height contains the transaction. The pool compares it with the
   * payloads of the later ones.
   */
  long checked = UNSENT;

  /** The quota that it is charged to. */
  TransactionPoolPartition quota;

  /** The client or non-member that submitted it; 0 for none in particular. */
  long sender;

  private State state = State.WAITING;

  /**
   * The view for which the transaction was last selected by this node or forwarded to a leader; 0
   * only while no leader is expected to include it.
   */
  private long view;

  /** The last view whose leader was sent a copy; 0 for none. */
  long copiedUpTo;

  /** The time until which its last forward may be in transit. */
  private long inTransitUntilNanos;

  /** The members that the transaction was forwarded to, as one bit per member index modulo 64. */
  private long recipients;

  /**
   * How often the transaction was forwarded again to a member that already had it, while the link
   * had a backlog.
   */
  private int repetitions;

  /** How many leaders that could have included it have made a block without it. */
  byte misses;

  /** Whether it is in the next batch of {@link ForwardQueue}. */
  boolean queued;

  /** How often it was forwarded by this node or to it. If never, no other leader has it. */
  int forwards;

  /** Whether it has been forwarded so often that the leaders may be ignoring it. */
  boolean overdue;

  /**
   * How often this leader has left it out for lack of a payload; see {@link MissingPayloadRule}.
   */
  byte withheldTurns;

  /** Its neighbours in the {@link TransactionForwardingList} of forwarding. */
  @Nullable PendingTransaction before;

  @Nullable PendingTransaction after;

  /** Whether it has left the pool. */
  boolean removed;

  /** The number of undecided blocks that contain it. */
  int inBlocks;

  /**
   * Whether the transaction does not count as proposable, because it was offered for a block that
   * stayed empty or is being skipped, and has been in no block since.
   */
  boolean inVain;

  private boolean hasWaited;

  /** The time since its submission to this node. */
  StepTimer.Span span = StepTimer.Span.NONE;

  /** How often the application has left it out of a block that had room. */
  private int skips;

  /** The number of further turns that rank this transaction last, because it was skipped. */
  private int restingTurns;

  PendingTransaction(Transaction transaction, TransactionPoolPartition quota) {
    this.transaction = transaction;
    this.quota = quota;
  }

  int length() {
    return transaction.bytes().length();
  }

  /**
   * Records that the application skipped the transaction, and ranks it last for a number of turns.
   * The number doubles with each skip, so that only repeatedly skipped transactions wait long.
   */
  void onSkipped() {
    restingTurns = 1 << Math.min(skips++, 16);
  }

  /**
   * Records that a periodic check has found the transaction still pending, and returns whether an
   * earlier check had too.
   */
  boolean hasWaitedBefore() {
    boolean before = hasWaited;
    hasWaited = true;
    return before;
  }

  int skips() {
    return skips;
  }

  /**
   * Counts the turns since the transaction was last ranked, and returns whether it still ranks last
   * because the application has skipped it.
   */
  boolean rest(long turns) {
    boolean isResting = restingTurns >= turns;
    restingTurns = (int) Math.max(0, restingTurns - turns);
    return isResting;
  }

  State state() {
    return state;
  }

  long view() {
    return view;
  }

  /**
   * Records that this node offers the transaction to its application for the block of view {@code
   * own}.
   */
  void propose(View own) {
    state = State.PROPOSED;
    view = own.value();
  }

  /** Records that this node forwards the transaction to the leader of view {@code next}. */
  void send(View next, boolean leaderStoresPayloads) {
    state = leaderStoresPayloads ? State.SENT : State.SENT_TO_BLIND;
    view = next.value();
  }

  /**
   * Records a forward to a recipient, and estimates how long it stays in transit behind {@code
   * backlogBytes} of earlier data.
   */
  void onTransit(long recipient, long nowNanos, long backlogBytes) {
    repetitions += wasSentTo(recipient) && SlowLinkTransitTime.nanos(backlogBytes) > 0 ? 1 : 0;
    recipients |= recipient;
    inTransitUntilNanos = nowNanos + SlowLinkTransitTime.nanos(backlogBytes, repetitions);
  }

  boolean wasSentTo(long recipient) {
    return (recipients & recipient) != 0;
  }

  boolean isInTransitAt(long nanos) {
    return recipients != 0 && nanos - inTransitUntilNanos < 0;
  }

  /**
   * Returns the transaction to the waiting state, because the block it was meant for does not
   * contain it.
   */
  void release() {
    state = State.WAITING;
  }

  /**
   * Forgets that later leaders were sent copies of the transaction, and any assignment to a view
   * above {@code root}, the view of the block from which a new epoch starts. The epoch reuses those
   * views for other blocks and other leaders.
   */
  void releaseAbove(long root) {
    copiedUpTo = 0;
    if (view > root) {
      release();
      view = 0;
    }
  }
}

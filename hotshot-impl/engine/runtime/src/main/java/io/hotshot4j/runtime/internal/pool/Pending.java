package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.Transit;
import io.hotshot4j.runtime.internal.event.StepTimer;
import org.jspecify.annotations.Nullable;

/** A transaction in the pool, and its progress towards a block. Guarded by the pool. */
final class Pending {
  /** The leader that is expected to put the transaction into a block. */
  enum State {
    /** Nobody. Entered by {@link #release}. */
    WAITING,
    /** This node, whose application was offered it. Entered by {@link #propose}. */
    PROPOSED,
    /** A leader that stores payloads. Entered by {@link #send}. */
    SENT,
    /** A leader that lacks payloads, and may have to leave it out. Entered by {@link #send}. */
    SENT_TO_BLIND
  }

  final Transaction transaction;

  /** The quota that it is charged to. */
  Quota quota;

  /** The client or non-member that submitted it; 0 for none in particular. */
  long sender;

  private State state = State.WAITING;

  /** The view of the last {@link #propose} or {@link #send}; 0 only while it is waiting. */
  private long view;

  /** The last view whose leader was sent a copy; 0 for none. */
  long copiedUpTo;

  /** The time until which its last forward may be in transit. */
  private long inTransitUntilNanos;

  /** The members that were sent it, as bits at their indices modulo 64. */
  private long recipients;

  /** How often it was sent to one of them again, behind a backlog. */
  private int repetitions;

  /** How many leaders that could have included it have made a block without it. */
  byte misses;

  /** Whether it is in the next batch of {@link ForwardQueue}. */
  boolean queued;

  /** How often it was forwarded by this node or to it. If never, no other leader has it. */
  int forwards;

  /** Whether it has been forwarded so often that the leaders may be ignoring it. */
  boolean overdue;

  /** In how many of this node's turns it has been overdue. */
  byte overdueTurns;

  /** Its neighbours in the {@link ForwardOrder} of forwarding. */
  @Nullable Pending before;

  @Nullable Pending after;

  /** Whether it has left the pool. */
  boolean removed;

  /** The number of undecided blocks that contain it. */
  int inBlocks;

  /** Whether an empty block was made although it was offered, and it has been in none since. */
  boolean inVain;

  private boolean hasWaited;

  /** The time since its submission to this node. */
  StepTimer.Span span = StepTimer.Span.NONE;

  /** How often the application has left it out of a block that had room. */
  private int skips;

  /** For how many more sorts it comes last. On the application lane. */
  private int restingTurns;

  Pending(Transaction transaction, Quota quota) {
    this.transaction = transaction;
    this.quota = quota;
  }

  int length() {
    return transaction.bytes().length();
  }

  /** Doubles the penalty, so that only repeatedly skipped transactions wait long. */
  void onSkipped() {
    restingTurns = 1 << Math.min(skips++, 16);
  }

  /** Records that a periodic check has found it waiting, and returns whether one had before. */
  boolean hasWaitedBefore() {
    boolean before = hasWaited;
    hasWaited = true;
    return before;
  }

  int skips() {
    return skips;
  }

  /** Returns whether the transaction comes last in this sort, and counts the sort if so. */
  boolean takeRestingTurn() {
    boolean isResting = restingTurns > 0;
    restingTurns -= isResting ? 1 : 0;
    return isResting;
  }

  State state() {
    return state;
  }

  long view() {
    return view;
  }

  /** This node offers it to its application for the block of a view. */
  void propose(View own) {
    state = State.PROPOSED;
    view = own.value();
  }

  /** This node forwards it to the leader of a view. */
  void send(View next, boolean leaderStoresPayloads) {
    state = leaderStoresPayloads ? State.SENT : State.SENT_TO_BLIND;
    view = next.value();
  }

  /** Records a forward, which may wait behind so many bytes. */
  void onTransit(long recipient, long nowNanos, long backlogBytes) {
    repetitions += wasSentTo(recipient) && Transit.nanos(backlogBytes) > 0 ? 1 : 0;
    recipients |= recipient;
    inTransitUntilNanos = nowNanos + Transit.nanos(backlogBytes, repetitions);
  }

  boolean wasSentTo(long recipient) {
    return (recipients & recipient) != 0;
  }

  boolean isInTransitAt(long nanos) {
    return recipients != 0 && nanos - inTransitUntilNanos < 0;
  }

  /** The block of its view lacks it. */
  void release() {
    state = State.WAITING;
  }

  /** An epoch begins, and reuses the views above its root for other blocks and other leaders. */
  void releaseAbove(long root) {
    copiedUpTo = 0;
    if (view > root) {
      release();
      view = 0;
    }
  }
}

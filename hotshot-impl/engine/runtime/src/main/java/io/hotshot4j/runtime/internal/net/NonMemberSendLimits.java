package io.hotshot4j.runtime.internal.net;

import io.hotshot4j.support.internal.time.TokenBucket;
import io.hotshot4j.transport.PeerId;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits how much this node sends to non-members. They share one budget, because keys cost nothing:
 * a fixed rate, plus a fraction of the size of the decided blocks, so that an observer can follow a
 * busy network.
 *
 * <p>One answer can cost many seconds of the budget. Such an overdraft is a loan to the account (a
 * non-member, or a group of them) that asked for it. That account waits until the loan is repaid,
 * out of half of the budget and whatever the others leave unused. There is one loan at a time. Any
 * thread.
 */
public final class NonMemberSendLimits {
  static final long BYTES_PER_SECOND = 1 << 20;
  static final long BURST_BYTES = 1 << 20;

  /**
   * The overdraft above which an answer's cost becomes a debt that only its requester must wait
   * out, instead of being charged to the budget of all non-members. Snapshot chunks and ranges of
   * small blocks cost less.
   */
  private static final long LOAN_BYTES = BURST_BYTES / 2;

  /** The budget grows by one byte for this many bytes of decided payloads. */
  private static final int BLOCK_BYTES = 4;

  private static final long SECOND_NANOS = 1_000_000_000L;

  private static final long MIN_WAIT_NANOS = 1_000_000L;

  /**
   * The longest interval that one refill credits, so that multiplying it by the rate cannot
   * overflow.
   */
  private static final long MAX_NANOS = 3_600 * SECOND_NANOS;

  private volatile Set<PeerId> members;
  private final LongSupplier nanoTime;
  private final NonMemberRateAccounts accounts;

  /** The part of the budget that greetings and other unrequested messages may take. */
  private final TokenBucket unrequested;

  // Guarded by this.
  private long balance = BURST_BYTES;
  private long refilledNanos;
  private long loan;
  private @Nullable PeerId borrower;

  /** Creates the limits for all peers but these members. */
  public NonMemberSendLimits(Collection<PeerId> members, LongSupplier nanoTime) {
    this.members = Set.copyOf(members);
    this.nanoTime = nanoTime;
    this.accounts = new NonMemberRateAccounts(nanoTime);
    this.unrequested = new TokenBucket(BURST_BYTES / 4, BYTES_PER_SECOND / 4, nanoTime);
    this.refilledNanos = nanoTime.getAsLong();
  }

  /** Replaces the members. */
  public void setMembers(Collection<PeerId> peers) {
    members = Set.copyOf(peers);
  }

  /** Returns whether a peer is a non-member. */
  public boolean appliesTo(PeerId peer) {
    return !members.contains(peer);
  }

  /** Returns the {@link NonMemberRateAccounts account} that a peer's frames count against. */
  public PeerId account(PeerId peer) {
    return appliesTo(peer) ? accounts.of(peer) : peer;
  }

  /**
   * Returns the nanoseconds until the rate limit allows an answer to this requester, or an
   * estimate; 0 if it may now.
   */
  synchronized long nanosUntilAnswer(PeerId account) {
    refill();
    long owed = Math.max(1 - balance, Objects.equals(account, borrower) ? loan : 0);
    return owed <= 0 ? 0 : owed * SECOND_NANOS / BYTES_PER_SECOND + MIN_WAIT_NANOS;
  }

  /**
   * Charges the budget for an answer to an account. {@code bytes} includes other work, counted as
   * the bytes that take as long to send.
   */
  synchronized void onAnswered(PeerId account, long bytes) {
    refill();
    long overdraft = bytes - Math.max(0, balance);
    if (overdraft > LOAN_BYTES && loan == 0) {
      borrower = account;
      loan = overdraft;
      balance += overdraft;
    }
    balance -= bytes;
  }

  /** Whether a message that is not an answer to a request may be sent. */
  boolean admitsUnrequested() {
    return unrequested.nanosUntilOpen() == 0;
  }

  /** Charges for an unrequested message that was sent. */
  synchronized void onUnrequested(long bytes) {
    refill();
    unrequested.take(bytes);
    balance -= bytes;
  }

  /** Adds a fraction of a decided block's payload size to the budget. */
  public synchronized void onDecided(long payloadBytes) {
    credit(payloadBytes / BLOCK_BYTES);
  }

  private void refill() {
    long now = nanoTime.getAsLong();
    long added = Math.min(now - refilledNanos, MAX_NANOS) * BYTES_PER_SECOND / SECOND_NANOS;
    if (added > 0) {
      refilledNanos = now;
      credit(added);
    }
  }

  private void credit(long bytes) {
    long repaid = Math.min(loan, Math.max(bytes / 2, balance + bytes - BURST_BYTES));
    loan -= repaid;
    balance = Math.min(BURST_BYTES, balance + bytes - repaid);
  }
}

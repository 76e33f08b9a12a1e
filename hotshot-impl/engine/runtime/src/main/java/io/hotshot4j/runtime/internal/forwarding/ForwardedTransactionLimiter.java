package io.hotshot4j.runtime.internal.forwarding;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtime.internal.net.NonMemberRateAccounts;
import io.hotshot4j.runtime.internal.net.NonMemberSendLimits;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.transport.PeerId;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits the forwarded transactions that this node processes in a view. They cost the voting thread
 * much and their sender little, so without a limit a flood would lengthen the views. A dropped
 * transaction is forwarded again by its owner. Each member has an equal share, and all other peers
 * have one share together.
 *
 * <p>That common share is divided equally among the accounts (single non-members, or groups of
 * them) that have forwarded lately, with one portion to spare for the next. An account that stays
 * within its portion is admitted whatever the others have overdrawn. A larger forward overdraws the
 * portion, and is admitted unless the common share is overdrawn by more than one account. Any
 * thread.
 */
public final class ForwardedTransactionLimiter {
  /**
   * The budget per view of each member, and of all non-members together, in forwarded bytes plus a
   * fixed cost per transaction. It exceeds what an honest node forwards in a view, even if all its
   * transactions are short.
   */
  static final long WORK_OF_A_VIEW = 2 << 20;

  /** The fixed cost of a transaction, as the number of bytes that take as long to hash. */
  private static final int WORK_OF_A_TRANSACTION = 256;

  /**
   * The time after which the budgets are refilled although the view has not changed. A view may
   * last long, and peers forward again every second.
   */
  private static final long MAX_NANOS = 500_000_000L;

  /**
   * The maximum number of elapsed views for which budgets are refilled at once, so that the
   * calculation cannot overflow.
   */
  private static final long MAX_TURNS = 4096;

  /**
   * The period of silence after which a non-member account loses its portion of the common budget.
   */
  private static final long ACTIVE_NANOS = 10_000_000_000L;

  private final NonMemberSendLimits nonMembers;
  private final Supplier<View> currentView;
  private final LongSupplier nanoTime;

  // Guarded by this.
  private final Map<PeerId, Share> ofMembers = new HashMap<>();
  private final Share ofNonMembers = new Share();
  private final Map<PeerId, Share> ofAccounts = new LinkedHashMap<>(16, 0.75f, true);

  /** The budget of the non-member account that is overdrawn the most. */
  private Share overdrawn = new Share();

  /**
   * The cost in bytes of the forwards admitted since the last refill from non-members that stayed
   * within their portions of the budget that all non-members share.
   */
  private long withinPortions;

  private View view = View.GENESIS;
  private long begun;
  private long turn;

  /**
   * A peer's remaining budget for forwarded transactions. It is refilled in each view, and
   * periodically during a long one.
   */
  private static final class Share {
    private long left = WORK_OF_A_VIEW;
    private long turn;
    private long heardNanos;

    void refill(long perTurn, long now) {
      left = Math.min(perTurn, left + (now - turn) * perTurn);
      turn = now;
    }
  }

  /** Creates the limit for one node. */
  public ForwardedTransactionLimiter(
      NonMemberSendLimits nonMembers, Supplier<View> currentView, LongSupplier nanoTime) {
    this.nonMembers = nonMembers;
    this.currentView = currentView;
    this.nanoTime = nanoTime;
    this.begun = nanoTime.getAsLong();
  }

  /**
   * Returns whether a peer's forwarded transactions are within its budget, and charges them if so.
   * Reads only the number of transactions.
   *
   * @param transactions an encoded payload
   */
  public boolean admit(PeerId from, Bytes transactions) throws DecodeException {
    int count =
        transactions.isEmpty()
            ? 0
            : new CanonicalReader(transactions)
                .count(TransactionPool.MAX_FORWARDED, "number of transactions");
    if (count > 0 && count >= transactions.length() / Integer.BYTES) {
      throw new DecodeException(
          "%d forwarded transactions do not fit in %d bytes"
              .formatted(count, transactions.length()));
    }
    return take(from, transactions.length() + (long) WORK_OF_A_TRANSACTION * count);
  }

  private synchronized boolean take(PeerId from, long work) {
    View current = currentView.get();
    long now = nanoTime.getAsLong();
    if (!current.equals(view) || now - begun >= MAX_NANOS) {
      turn += Math.clamp(current.value() - view.value(), 1, MAX_TURNS);
      view = current;
      begun = now;
      withinPortions = 0;
    }
    if (nonMembers.appliesTo(from)) {
      return takeCommon(active(nonMembers.account(from), now), work);
    }
    Share share = ofMembers.computeIfAbsent(from, _ -> new Share());
    share.refill(WORK_OF_A_VIEW, turn);
    if (share.left <= 0) {
      return false;
    }
    share.left -= work; // A member may overdraw its share once, and has to make up for that.
    return true;
  }

  private boolean takeCommon(Share portion, long work) {
    long perTurn = WORK_OF_A_VIEW / (ofAccounts.size() + 1);
    portion.refill(perTurn, turn);
    overdrawn.refill(perTurn, turn);
    ofNonMembers.refill(WORK_OF_A_VIEW, turn);
    if (work <= portion.left && withinPortions + work <= WORK_OF_A_VIEW) {
      withinPortions += work;
    } else if (portion.left <= 0 || ofNonMembers.left - Math.min(0, overdrawn.left) <= 0) {
      return false;
    }
    portion.left -= work;
    ofNonMembers.left -= work;
    overdrawn = portion.left < overdrawn.left ? portion : overdrawn;
    return true;
  }

  /**
   * Returns a non-member's portion of the budget that all non-members share, and drops the portions
   * of those that have stopped forwarding.
   */
  private Share active(PeerId account, long now) {
    Share portion = ofAccounts.computeIfAbsent(account, _ -> new Share());
    portion.heardNanos = now;
    Iterator<Share> eldest = ofAccounts.values().iterator();
    while (now - eldest.next().heardNanos >= ACTIVE_NANOS
        || ofAccounts.size() > NonMemberRateAccounts.MAX_ACCOUNTS) {
      eldest.remove();
    }
    return portion;
  }
}

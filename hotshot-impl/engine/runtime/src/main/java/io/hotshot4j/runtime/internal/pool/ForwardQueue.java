package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.InFlightBytesEstimator;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import io.hotshot4j.runtime.internal.pool.PendingTransaction.State;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Selects the transactions of this node's clients that are forwarded to the next proposer. {@link
 * #isDue} is the rule for sending one again; besides, all are sent again each second that a view
 * lasts. Neither happens to a transaction that {@linkplain #isInTransit may be in transit}. A
 * {@linkplain LaggingLeaderForwardLimiter lagging} proposer gets only a few.
 *
 * <p>A view has a budget of bytes. A forwarded transaction moves to the end of the queue, so one
 * that no leader takes does not block the others. The first one of a view is sent whatever its
 * length, or a node that never leads could not get a long one decided. Guarded by the pool.
 */
final class ForwardQueue {
  static final int BUDGET_BYTES = WireLimits.FORWARD_BYTES - 4;

  /**
   * The number of blocks that may leave out a forwarded transaction before it is no longer resent
   * immediately. Unlimited resends would cause empty blocks at full speed.
   */
  private static final int MAX_MISSES = 2;

  /**
   * The number of views for which a node that does not receive payloads with their blocks resends a
   * transaction only to the DA committee. Such a node learns late which transactions a block
   * contains.
   */
  private static final int VIEWS_UNTIL_RETRIEVED = 8;

  /**
   * A transaction counts as overdue (leaders may be ignoring it) once its number of forwards
   * reaches the committee size plus this.
   */
  private static final int SPARE_FORWARDS = 16;

  /**
   * The limit on the bytes of forwarded, undecided transactions. Above it, a node sends no extra
   * copies to later leaders, and a member outside the DA committee forwards no new transactions.
   */
  private static final int MAX_SHARED_BYTES = 4 * BUDGET_BYTES;

  /**
   * After this many forwards, a leader proposes a transaction although it exceeds the leader's
   * adaptive limit on the payload size.
   */
  private static final int FORWARDS_BEYOND_WINDOW = 3;

  private final PoolLimits limits;
  private final LongSupplier nanoTime;
  private Membership membership;
  private LaggingLeaderForwardLimiter lagging;

  /** Whether this node gets payloads with their blocks, as the DA committee does. */
  private boolean seesPayloads;

  /** The index of the next proposer. */
  private int leader;

  /** Whether the next proposer stores payloads, and so knows what the latest blocks contain. */
  private boolean toKeeper;

  /** The next proposer, as a bit for {@link PendingTransaction#wasSentTo}. */
  private long recipient;

  /** The number of own transactions that other nodes have too. */
  private int shared;

  private long sharedBytes;

  /** A lower bound for the checked heights of those transactions. */
  private long lowestChecked = PendingTransaction.UNSENT;

  /** The bytes of forwards and copies that a slow link would still have to send. */
  private final InFlightBytesEstimator sent = new InFlightBytesEstimator(1);

  /** The last large transaction that was sent to the same member again, while it is pending. */
  private @Nullable PendingTransaction repeated;

  private long repeatedNanos;

  /** Whether this node leads views without seeing payloads. */
  private boolean leadsBlind;

  /**
   * The number of transactions of this node's clients that have been forwarded so often that
   * leaders may be ignoring them.
   */
  private int overdue;

  private boolean newlyOverdue;

  /** All pending transactions of this node's clients, in forwarding order. */
  private final TransactionForwardingList order = new TransactionForwardingList();

  private List<PendingTransaction> batch = new ArrayList<>();
  private int batchBytes;
  private View view = View.GENESIS;
  private boolean forwarding;
  private int budget;

  /**
   * The last view that failed or took too long. Transactions sent for this view or an earlier one
   * are due to be sent again.
   */
  private long lastFailed;

  /**
   * The highest view for which a transaction was forwarded or copied. Blocks of later views need no
   * scan of the pool, which speeds up catching up.
   */
  private long lastForwarded;

  /** The last view for which this node selected transactions itself. */
  private long lastOwn;

  /** The highest view whose block is known to be empty. */
  private long lastEmpty;

  private volatile boolean hasBatch;

  /**
   * Whether a transaction has been held back since the last {@link #onRepeat}, because the next
   * proposer lags and its forwarding limit is reached.
   */
  private volatile boolean withholds;

  /** Whether new transactions overtake those that have been sent several times. */
  private boolean prefersNew;

  ForwardQueue(
      PoolLimits limits, Membership membership, boolean seesPayloads, LongSupplier nanoTime) {
    this.limits = limits;
    this.nanoTime = nanoTime;
    onEpoch(membership, seesPayloads);
  }

  /** Starts collecting the transactions to forward to a view's leader, unless that is this node. */
  void onNextProposer(View next, boolean forward) {
    if (next.equals(view) && forward == forwarding) {
      return;
    }
    view = next;
    forwarding = forward;
    leader = membership.leader(next).index();
    recipient = 1L << (leader % Long.SIZE);
    toKeeper =
        !membership.genesis().availability().isDispersed()
            || membership.daCommittee().contains(leader);
    begin();
    for (PendingTransaction each = order.first();
        forward && each != null && budget > 0;
        each = each.after) {
      if (each.inBlocks == 0 && isDue(each)) {
        add(each);
      }
    }
  }

  /**
   * Switches to a new epoch, and forgets what was forwarded for views after the block from which it
   * starts. The epoch reuses those views, and their blocks are abandoned.
   */
  void onEpoch(Membership next, boolean seesPayloads) {
    long root = next.root().view().value();
    membership = next;
    lagging = new LaggingLeaderForwardLimiter(next);
    leader = 0;
    this.seesPayloads = seesPayloads;
    view = View.GENESIS;
    lastFailed = Math.min(lastFailed, root);
    lastEmpty = Math.min(lastEmpty, root);
    for (PendingTransaction each = order.first(); each != null; each = each.after) {
      each.releaseAbove(root);
    }
  }

  private void begin() {
    budget = BUDGET_BYTES;
    clear();
  }

  private void clear() {
    batch.forEach(each -> each.queued = false);
    batch = new ArrayList<>();
    batchBytes = 0;
    hasBatch = false;
  }

  /**
   * Returns whether the next proposer needs a transaction. It does not while an earlier leader is
   * still expected to include it, or while it has a copy.
   */
  private boolean isDue(PendingTransaction pending) {
    // Resend what was sent for any view up to the last failed one, because a failed view can also
    // cause the blocks of earlier views to be abandoned.
    return pending.state() == State.WAITING
        || pending.view() <= lastFailed
        || view.value() > Math.max(pending.view() + viewsToWait(pending), pending.copiedUpTo);
  }

  private int viewsUntilSeen() {
    return seesPayloads ? 1 : VIEWS_UNTIL_RETRIEVED;
  }

  /**
   * Returns the number of views to wait before resending a transaction, which is how long this node
   * would need to see it in a block.
   */
  private int viewsToWait(PendingTransaction pending) {
    return switch (pending.state()) {
      case WAITING -> 0;
      case PROPOSED -> 1;
      case SENT -> toKeeper ? 1 : viewsUntilSeen();
      case SENT_TO_BLIND -> toKeeper ? 0 : viewsUntilSeen();
    };
  }

  /**
   * Marks a transaction as copied to the leaders up to a view. Returns false if it needs no copy,
   * if copies would add much to a backlog, or if leaders keep answering it with empty blocks, which
   * copies would then cause without end.
   */
  boolean copy(@Nullable PendingTransaction pending, View last) {
    if (pending == null || pending.inBlocks > 0 || pending.copiedUpTo == last.value()) {
      return false;
    }
    if (isLarge(pending) || backlog() > MAX_SHARED_BYTES) {
      return false;
    }
    if (pending.misses >= MAX_MISSES && lastEmpty >= view.value() - 1) {
      return false;
    }
    pending.copiedUpTo = last.value();
    lastForwarded = Math.max(lastForwarded, pending.copiedUpTo);
    return true;
  }

  /**
   * Counts an extra copy of forwarded transactions, for a later leader, against that member's
   * forwarding limit. Returns false, without counting, if the member lags and has reached the
   * limit.
   */
  boolean admitCopy(int member, int bytes) {
    if (!hasRoom(member, 0)) {
      return false;
    }
    long now = nanoTime.getAsLong();
    lagging.onSent(member, bytes, now);
    sent.add(bytes, now);
    return true;
  }

  private boolean hasRoom(int member, int queuedBytes) {
    return !lagging.lags(member) || lagging.hasRoom(member, queuedBytes, nanoTime.getAsLong());
  }

  /**
   * Records that a view's leader has proposed transactions, so that it no longer counts as lagging.
   */
  void onProposed(View made) {
    lagging.onProposed(made);
  }

  /** A view has ended without a block. */
  void onViewFailed(View failed) {
    lastFailed = Math.max(lastFailed, failed.value());
    lagging.onViewFailed(failed);
  }

  /** A transaction is offered to this node's application for the block of a view. */
  void onSelected(PendingTransaction pending, View own) {
    pending.propose(own);
    lastOwn = own.value();
  }

  void onEmptyBlock(View made) {
    if (made.value() == lastOwn) {
      lastForwarded = Math.max(lastForwarded, lastOwn);
    }
    lastEmpty = Math.max(lastEmpty, made.value());
    onMissed(made);
  }

  /**
   * Resends the transactions that were sent for view {@code made} but are not in its block, which
   * is now known. They are resent at once, because the network may be idle now.
   */
  void onMissed(View made) {
    if (made.value() > lastForwarded || view.value() - made.value() > viewsUntilSeen()) {
      return;
    }
    for (PendingTransaction each = order.first(); each != null; each = each.after) {
      if (each.view() == made.value() && mayMiss(each, made) && !isDue(each)) {
        if (each.state() != State.SENT_TO_BLIND) {
          each.misses++;
        }
        each.release();
        if (forwarding && view.isAfter(made)) {
          add(each);
        }
      } else if (each.view() < made.value() && made.value() <= each.copiedUpTo) {
        each.copiedUpTo = 0; // This leader did not keep its copy, so the next may not have either.
        if (forwarding && each.inBlocks == 0 && isDue(each)) {
          add(each);
        }
      }
    }
  }

  /**
   * Returns whether a transaction that missed the block of view {@code made} may be resent at once,
   * which {@code MAX_MISSES} limits. One extra miss is allowed if this node's own application built
   * an empty block: transactions are not copied to the leaders after this node, so the next one
   * lacks it.
   */
  private boolean mayMiss(PendingTransaction pending, View made) {
    return pending.state() == State.PROPOSED
        ? made.value() == lastEmpty && pending.misses <= MAX_MISSES
        : pending.misses < MAX_MISSES;
  }

  /**
   * The view has lasted a second: sends everything again, in case a frame was lost. Returns whether
   * a transaction has to wait, because it may be in transit.
   */
  boolean onRepeat() {
    withholds = false;
    if (!forwarding) {
      lastFailed = Math.max(lastFailed, view.value() - 1);
      return false;
    }
    begin();
    boolean waits = false;
    for (PendingTransaction each = order.first(); each != null && budget > 0; each = each.after) {
      if (each.inBlocks == 0) {
        add(each);
        waits = waits || isInTransit(each);
      }
    }
    return waits;
  }

  /** One of this node's clients has submitted a transaction. */
  void onOwned(PendingTransaction added) {
    PendingTransaction overtaken = order.firstNotEarly();
    if (prefersNew && overtaken != null && overtaken.forwards > MAX_MISSES) {
      order.addEarly(added, overtaken);
    } else {
      order.addLast(added);
    }
    if (added.forwards > 0) {
      countShared(added, 1);
    }
    if (forwarding && budget > 0 && added.inBlocks == 0) {
      add(added);
    }
  }

  /** A transaction of this node's clients has left the pool. */
  void onRemoved(PendingTransaction removed) {
    order.remove(removed);
    repeated = repeated == removed ? null : repeated;
    overdue -= removed.overdue ? 1 : 0;
    if (removed.forwards > 0) {
      countShared(removed, -1);
    }
  }

  private void countShared(PendingTransaction pending, int sign) {
    shared += sign;
    sharedBytes += sign * pending.length();
    lowestChecked =
        shared == 0 ? PendingTransaction.UNSENT : Math.min(lowestChecked, pending.checked);
  }

  void preferNew() {
    prefersNew = true;
  }

  void setLeadsBlind(boolean blind) {
    leadsBlind = blind;
  }

  /**
   * Returns whether a transaction may be forwarded. A member that leads without seeing payloads
   * cannot propose what it has forwarded, because an unseen block may contain it. It therefore
   * forwards no more than another leader's pool keeps, and proposes the rest of a backlog itself.
   */
  private boolean mayForward(PendingTransaction pending) {
    return !leadsBlind
        || pending.forwards > 0
        || sharedBytes < MAX_SHARED_BYTES
            && shared < ForwardQuotas.count(limits, membership.committee().size());
  }

  /**
   * Returns whether a large, repeatedly forwarded transaction is withheld from the next proposer
   * because that is outside the DA committee. Such leaders propose no forwarded transactions while
   * they lack payloads, and more forwards would only delay the payloads. A DA member does not need
   * those leaders, because it leads views itself. A lone transaction still goes to every leader,
   * because the network may be idle.
   */
  private boolean staysInDaCommittee(PendingTransaction pending) {
    return !toKeeper
        && shared > 1
        && seesPayloads
        && isLarge(pending)
        && pending.forwards >= FORWARDS_BEYOND_WINDOW;
  }

  /**
   * Returns a height up to which no block contains a transaction of this node's clients that other
   * nodes have too.
   */
  long lowestChecked() {
    return lowestChecked;
  }

  /**
   * Returns whether, since the last call, a transaction has reached the number of forwards that
   * suggests that leaders ignore it.
   */
  boolean takeOverdue() {
    boolean was = newlyOverdue;
    newlyOverdue = false;
    return was;
  }

  boolean hasOverdue() {
    return overdue > 0;
  }

  private void add(PendingTransaction pending) {
    int length = Payload.encodedLength(pending.transaction);
    if (!pending.queued
        && (length <= budget || budget == BUDGET_BYTES)
        && mayForward(pending)
        && !staysInDaCommittee(pending)
        && !isInTransit(pending)) {
      if (!hasRoom(leader, batchBytes)) {
        withholds = true;
        return;
      }
      pending.queued = true;
      batchBytes += length;
      batch.add(pending);
      budget -= length;
      hasBatch = true;
    }
  }

  /**
   * Returns whether resending a transaction has to wait because its previous forward may be in
   * transit. A small transaction waits only before it goes to the same member again. A large one
   * waits before it goes to any member, and longer for the same one, so that the others are tried
   * too.
   */
  private boolean isInTransit(PendingTransaction pending) {
    if (!pending.wasSentTo(recipient)) {
      return isLarge(pending) && pending.isInTransitAt(nanoTime.getAsLong());
    }
    return pending.isInTransitAt(nanoTime.getAsLong() - SlowLinkTransitTime.nanos(pending.length()))
        || isLarge(pending) && isRepeating();
  }

  /**
   * Returns whether the last large transaction that was resent to the same member may still be in
   * transit. Such resends go one at a time, because together they would fill the link again.
   */
  private boolean isRepeating() {
    return repeated != null
        && repeated.inBlocks == 0
        && nanoTime.getAsLong() - repeatedNanos < SlowLinkTransitTime.nanos(repeated.length(), 1);
  }

  /**
   * Returns whether this leader omits one of its clients' transactions from its own block and
   * relies on forwarding it, which costs its link one copy instead of one per member. It does so
   * for the first few forwards if the transaction exceeds {@code window}, the current limit on the
   * payload size, and during the first forward if the transaction is large and there is a backlog.
   */
  boolean leavesToForwarding(PendingTransaction pending, View own, int window) {
    if (pending.length() > window) {
      // A member that also leads the next view proposes the transaction itself, because it may have
      // few occasions to forward.
      return pending.forwards < FORWARDS_BEYOND_WINDOW
          && membership.leader(own).index() != membership.leader(own.next()).index();
    }
    return isLarge(pending)
        && sharedBytes > PoolLimits.MAX_TRANSACTION_BYTES
        && pending.forwards == 1
        && pending.isInTransitAt(nanoTime.getAsLong());
  }

  /** Returns the forwarded bytes that are undecided and may still be in transit. */
  private long backlog() {
    return Math.min(sharedBytes, sent.at(nanoTime.getAsLong()));
  }

  private static boolean isLarge(PendingTransaction pending) {
    return pending.length() > BUDGET_BYTES;
  }

  boolean withholds() {
    return withholds;
  }

  boolean hasBatch() {
    return hasBatch;
  }

  /**
   * Returns the batch, without the transactions that have got into a block, and marks it as sent.
   *
   * @param decided the height of the last decided block
   * @param resent receives each transaction that a leader has had before
   */
  List<Transaction> take(long decided, Consumer<PendingTransaction> resent) {
    int enough = membership.committee().size() + SPARE_FORWARDS;
    long now = nanoTime.getAsLong();
    List<Transaction> taken = new ArrayList<>(batch.size());
    for (PendingTransaction each : batch) {
      if (!each.removed && each.inBlocks == 0 && mayForward(each)) {
        if (each.view() > 0) {
          resent.accept(each);
        }
        if (each.forwards == 0) {
          each.checked = decided; // Only this node's blocks could contain it, and it has those.
          countShared(each, 1);
        }
        each.forwards = Math.min(each.forwards + 1, enough);
        if (each.forwards == enough && !each.overdue) {
          each.overdue = true;
          overdue++;
          newlyOverdue = true;
        }
        if (isLarge(each) && each.wasSentTo(recipient)) {
          repeated = each;
          repeatedNanos = now;
        }
        each.send(view, toKeeper);
        lagging.onSent(leader, Payload.encodedLength(each.transaction), now);
        each.onTransit(recipient, now, Math.min(sharedBytes, sent.add(each.length(), now)));
        lastForwarded = Math.max(lastForwarded, view.value());
        order.remove(each);
        order.addLast(each);
        taken.add(each.transaction);
      }
    }
    clear();
    return taken;
  }
}

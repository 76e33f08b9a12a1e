package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What goes to the next proposer: of each view at most a budget of bytes, once and then every
 * second that the view lasts. Own transactions take turns: whoever was forwarded goes behind all
 * others, so one that no proposer takes keeps none from its turn. The first of a view goes whatever
 * its length, or a node that never leads could not get a long one decided. It says what waits; when
 * that is sent is not its affair. Guarded by the pool.
 */
final class ForwardQueue {
  static final int BUDGET_BYTES = WireLimits.FORWARD_BYTES - 4;

  /** More often, and what no leader takes could keep empty blocks coming at full speed. */
  private static final int MOST_MISSES = 2;

  /**
   * A node that does not get payloads with their blocks learns late what is in them. For this many
   * views it forwards a transaction again only to the DA committee.
   */
  private static final int VIEWS_ON_THE_WAY_UNSEEN = 8;

  /** A transaction is overdue after this many forwards beyond one for each member. */
  private static final int SPARE_FORWARDS = 16;

  /** The most bytes that a member outside the DA committee has with other leaders at a time. */
  private static final int MOST_SHARED_BYTES = 4 * BUDGET_BYTES;

  private final PoolLimits limits;
  private Membership membership;
  private int viewsOnTheWay;

  /** Whether the next proposer stores payloads, and so knows what the latest blocks contain. */
  private boolean toKeeper;

  /** The number of own transactions that other nodes have too. */
  private int shared;

  private long sharedBytes;

  /** Whether this node leads views without seeing payloads. */
  private boolean leadsBlind;

  /** The number of own transactions that are overdue. */
  private int overdue;

  private boolean newlyOverdue;

  /** All own transactions. */
  private final Order order = new Order();

  private List<Pending> waiting = new ArrayList<>();
  private View view = View.GENESIS;
  private boolean forwarding;
  private int budget;

  /** What was given for this view or one before is not trusted to be in a block. */
  private long lastFailed;

  /** Nothing was forwarded for a later view, so catching up need not look through the pool. */
  private long lastForwarded;

  /** The last view for which this node selected transactions itself. */
  private long lastOwn;

  /** The highest view whose block is known to be empty. */
  private long lastEmpty;

  private volatile boolean isWaiting;

  ForwardQueue(PoolLimits limits, Membership membership, boolean seesPayloads) {
    this.limits = limits;
    this.membership = membership;
    onEpoch(membership, seesPayloads);
  }

  /** Another view, perhaps with another proposer. */
  void onNextProposer(View next, boolean forward) {
    if (next.equals(view) && forward == forwarding) {
      return;
    }
    view = next;
    forwarding = forward;
    toKeeper =
        !membership.genesis().availability().isDispersed()
            || membership.daCommittee().contains(membership.leader(next).index());
    begin();
    for (Pending each = order.first(); forward && each != null && budget > 0; each = each.after) {
      if (each.inBlocks == 0 && !isOnItsWay(each)) {
        add(each);
      }
    }
  }

  /** An epoch begins. It reuses the views above its root, whose blocks are abandoned. */
  void onEpoch(Membership next, boolean seesPayloads) {
    long root = next.root().view().value();
    membership = next;
    viewsOnTheWay = seesPayloads ? 1 : VIEWS_ON_THE_WAY_UNSEEN;
    view = View.GENESIS;
    lastFailed = Math.min(lastFailed, root);
    lastEmpty = Math.min(lastEmpty, root);
    for (Pending each = order.first(); each != null; each = each.after) {
      each.copiedUpTo = 0;
      each.givenFor = each.givenFor > root ? 0 : each.givenFor;
    }
  }

  private void begin() {
    budget = BUDGET_BYTES;
    clear();
  }

  private void clear() {
    waiting.forEach(each -> each.queued = false);
    waiting = new ArrayList<>();
    isWaiting = false;
  }

  /**
   * Whether an earlier proposer was recently given it, or the proposer of this view has a copy. It
   * is then most likely in a block that this node has not validated or received yet, or soon will
   * be. It is forwarded again later if it is still waiting.
   */
  private boolean isOnItsWay(Pending pending) {
    int views = 1;
    if (pending.forwarded && !toKeeper) {
      views = viewsOnTheWay;
    } else if (pending.forwarded && !pending.givenToKeeper) {
      views = 0; // That leader may have had to leave it out.
    }
    // A view that failed may take the blocks before with it.
    return pending.givenFor > lastFailed
        && pending.givenFor != pending.missed
        && (pending.givenFor >= view.value() - views || pending.copiedUpTo >= view.value());
  }

  /**
   * Marks a transaction as copied to the leaders up to a view. Returns false if it needs no copy,
   * or if leaders keep answering it with empty blocks, which copies would then cause without end.
   */
  boolean copy(@Nullable Pending pending, View last) {
    if (pending == null || pending.inBlocks > 0 || pending.copiedUpTo == last.value()) {
      return false;
    }
    if (pending.misses >= MOST_MISSES && lastEmpty >= view.value() - 1) {
      return false;
    }
    pending.copiedUpTo = last.value();
    lastForwarded = Math.max(lastForwarded, pending.copiedUpTo);
    return true;
  }

  /** What its proposer was given came to nothing. */
  void onViewFailed(View failed) {
    lastFailed = Math.max(lastFailed, failed.value());
  }

  /** A transaction is offered to this node's application for the block of a view. */
  void onSelected(Pending pending, View own) {
    pending.givenFor = own.value();
    pending.forwarded = false;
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
   * The block of a view lacks whatever was forwarded for it and is still here. That goes on at
   * once, for the network may be idle now.
   */
  void onMissed(View made) {
    if (made.value() > lastForwarded || view.value() - made.value() > viewsOnTheWay) {
      return;
    }
    for (Pending each = order.first(); each != null; each = each.after) {
      if (each.givenFor == made.value() && mayMiss(each, made) && isOnItsWay(each)) {
        each.missed = each.givenFor;
        if (each.givenToKeeper || !each.forwarded) {
          each.misses++; // Other leaders leave out valid transactions too.
        }
        if (forwarding && view.isAfter(made)) {
          add(each);
        }
      } else if (each.givenFor < made.value() && made.value() <= each.copiedUpTo) {
        each.copiedUpTo = 0; // This leader did not keep its copy, so the next may not have either.
        if (forwarding && each.inBlocks == 0 && !isOnItsWay(each)) {
          add(each);
        }
      }
    }
  }

  /**
   * Copies stop at this node's own turn. If its application then builds an empty block, the next
   * leader has nothing, so that miss is allowed once beyond the limit.
   */
  private boolean mayMiss(Pending pending, View made) {
    return pending.forwarded
        ? pending.misses < MOST_MISSES
        : made.value() == lastEmpty && pending.misses <= MOST_MISSES;
  }

  /** The view lasts: what still waits goes to the same proposer again, should it have been lost. */
  void onRepeat() {
    if (!forwarding) {
      lastFailed = Math.max(lastFailed, view.value() - 1); // What was given has taken too long.
      return;
    }
    begin();
    for (Pending each = order.first(); each != null && budget > 0; each = each.after) {
      if (each.inBlocks == 0) {
        add(each);
      }
    }
  }

  /** A transaction is this node's to get decided from now on. */
  void onOwned(Pending added) {
    order.addLast(added);
    if (added.forwards > 0) {
      countShared(added, 1);
    }
    if (forwarding && budget > 0 && added.inBlocks == 0) {
      add(added);
    }
  }

  /** One of those has left the pool. */
  void onRemoved(Pending removed) {
    order.remove(removed);
    overdue -= removed.overdue ? 1 : 0;
    if (removed.forwards > 0) {
      countShared(removed, -1);
    }
  }

  private void countShared(Pending pending, int sign) {
    shared += sign;
    sharedBytes += sign * pending.length();
  }

  void setLeadsBlind(boolean blind) {
    leadsBlind = blind;
  }

  /**
   * A member that lacks payloads cannot propose what it has forwarded. So it forwards no more than
   * a leader keeps, and proposes the rest of a backlog itself.
   */
  private boolean mayForward(Pending pending) {
    return !leadsBlind
        || pending.forwards > 0
        || sharedBytes < MOST_SHARED_BYTES
            && shared < ForwardQuotas.count(limits, membership.committee().size());
  }

  /** Returns whether another leader may propose one of this node's transactions. */
  boolean hasShared() {
    return shared > 0;
  }

  /**
   * Returns whether this leader proposes a forwarded transaction at the risk of a duplicate. The
   * other leaders may refuse it. One turn is left for finding it in older payloads.
   */
  boolean givesUpOn(Pending pending) {
    if (pending.forwards >= overdueForwards() && pending.overdueTurns < 2) {
      pending.overdueTurns++;
    }
    return pending.overdueTurns == 2;
  }

  private int overdueForwards() {
    return membership.committee().size() + SPARE_FORWARDS;
  }

  /** Returns whether a transaction has become overdue since the last call. */
  boolean takeOverdue() {
    boolean was = newlyOverdue;
    newlyOverdue = false;
    return was;
  }

  boolean hasOverdue() {
    return overdue > 0;
  }

  private void add(Pending pending) {
    int length = Payload.encodedLength(pending.transaction);
    if (!pending.queued && (length <= budget || budget == BUDGET_BYTES) && mayForward(pending)) {
      pending.queued = true;
      waiting.add(pending);
      budget -= length;
      isWaiting = true;
    }
  }

  boolean isWaiting() {
    return isWaiting;
  }

  /**
   * What is on its way from here on: all that waits, but for what was decided or put into a block
   * meanwhile.
   *
   * @param inVain told what a proposer has had before
   */
  List<Transaction> take(Consumer<Pending> inVain) {
    int enough = overdueForwards();
    List<Transaction> taken = new ArrayList<>(waiting.size());
    for (Pending each : waiting) {
      if (!each.removed && each.inBlocks == 0 && mayForward(each)) {
        if (each.givenFor > 0) {
          inVain.accept(each);
        }
        if (each.forwards == 0) {
          countShared(each, 1);
        }
        each.forwards = Math.min(each.forwards + 1, enough);
        if (each.forwards == enough && !each.overdue) {
          each.overdue = true;
          overdue++;
          newlyOverdue = true;
        }
        each.givenToKeeper = toKeeper;
        each.givenFor = view.value();
        each.forwarded = true;
        lastForwarded = Math.max(lastForwarded, each.givenFor);
        order.remove(each);
        order.addLast(each);
        taken.add(each.transaction);
      }
    }
    clear();
    return taken;
  }
}

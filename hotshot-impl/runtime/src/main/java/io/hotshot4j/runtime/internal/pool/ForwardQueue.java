package io.hotshot4j.runtime.internal.pool;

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
   * A network with nothing to do stops so many views above its last block of transactions. One that
   * goes on soon comes back to the leader who was given it, and both might propose it.
   */
  private static final int VIEWS_UNTIL_IDLE = 2;

  /** After so many forwards, a member proposes a transaction even if that may duplicate it. */
  private static final int MOST_TRUSTED_FORWARDS = 4;

  private int viewsOnTheWay;
  private @Nullable Proposers proposers;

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

  /**
   * Another view, perhaps with another proposer.
   *
   * @return transactions that count as decided from now on
   */
  List<Pending> onNextProposer(View next, boolean forward) {
    if (next.equals(view) && forward == forwarding) {
      return List.of();
    }
    view = next;
    forwarding = forward;
    begin();
    List<Pending> decided = new ArrayList<>();
    for (Pending each = order.first(); forward && each != null && budget > 0; each = each.after) {
      if (each.inBlocks > 0 || isOnItsWay(each, view)) {
        continue;
      }
      if (proposers != null && each.forwarded && each.givenFor > lastFailed) {
        proposers.count(each);
        if (proposers.isEnough(each)) {
          decided.add(each);
          continue;
        }
      }
      if (proposers == null || !proposers.include(view, each)) {
        add(each);
      }
    }
    return decided;
  }

  /**
   * An epoch begins. It reuses the views above its root, whose blocks are abandoned.
   *
   * @param views for how many views a forwarded transaction may be in a block unseen
   * @param counting counts the proposers of a transaction, if the node never learns what is decided
   */
  void onEpoch(View rootView, int views, @Nullable Proposers counting) {
    long root = rootView.value();
    viewsOnTheWay = views;
    proposers = counting;
    view = View.GENESIS;
    lastFailed = Math.min(lastFailed, root);
    lastEmpty = Math.min(lastEmpty, root);
    for (Pending each = order.first(); each != null; each = each.after) {
      each.proposers = 0;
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
  boolean isOnItsWay(Pending pending, View next) {
    int views = pending.forwarded ? viewsOnTheWay : 1;
    // A view that failed may take the blocks before with it.
    return pending.givenFor > lastFailed
        && pending.givenFor != pending.missed
        && (pending.givenFor >= next.value() - views || pending.copiedUpTo >= next.value());
  }

  /**
   * Whether a member that does not see payloads leaves a transaction out of its own block, because
   * an earlier leader has probably included it. Leaders that drop it must not delay it for ever.
   */
  boolean isLeftToOthers(Pending pending, View own) {
    return pending.forwarded
        && isOnItsWay(pending, own)
        && (proposers != null || pending.forwards < MOST_TRUSTED_FORWARDS);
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
   * once, for the network may be idle now. Not where proposers are counted: each of them needs its
   * time, or a transaction could be late for all.
   */
  void onMissed(View made) {
    if (proposers != null
        || made.value() > lastForwarded
        || view.value() - made.value() > Math.min(viewsOnTheWay, VIEWS_UNTIL_IDLE)) {
      return;
    }
    for (Pending each = order.first(); each != null; each = each.after) {
      if (each.givenFor == made.value() && mayMiss(each, made) && isOnItsWay(each, view)) {
        each.missed = each.givenFor;
        each.misses++;
        if (forwarding && view.isAfter(made)) {
          add(each);
        }
      } else if (each.givenFor < made.value() && made.value() <= each.copiedUpTo) {
        each.copiedUpTo = 0; // This leader did not keep its copy, so the next may not have either.
        if (forwarding && each.inBlocks == 0 && !isOnItsWay(each, view)) {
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
    if (forwarding && budget > 0 && added.inBlocks == 0) {
      add(added);
    }
  }

  /** One of those has left the pool. */
  void onRemoved(Pending removed) {
    order.remove(removed);
  }

  private void add(Pending pending) {
    int length = Payload.encodedLength(pending.transaction);
    if (!pending.queued && (length <= budget || budget == BUDGET_BYTES)) {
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
    List<Transaction> taken = new ArrayList<>(waiting.size());
    for (Pending each : waiting) {
      if (!each.removed && each.inBlocks == 0) {
        if (each.givenFor > 0) {
          inVain.accept(each);
        }
        if (each.givenFor != view.value() && each.forwards < MOST_TRUSTED_FORWARDS) {
          each.forwards++;
        }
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

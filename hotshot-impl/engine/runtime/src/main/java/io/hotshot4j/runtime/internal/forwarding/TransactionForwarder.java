package io.hotshot4j.runtime.internal.forwarding;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.internal.BlockPacing;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.runtime.internal.loop.Timers;
import io.hotshot4j.runtime.internal.pool.AdaptivePayloadLimit;
import io.hotshot4j.runtime.internal.pool.OutgoingForward;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.runtime.internal.verify.EpochContext;
import io.hotshot4j.transport.PeerId;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the pool to the replica. It tells the replica when there is enough to propose, and
 * forwards transactions to the next proposer. A submission wakes the replica only if one of the two
 * is due.
 */
public final class TransactionForwarder {
  private static final long REPEAT_NANOS = 1_000_000_000L;

  /** Transactions that arrive within this time after a forward are batched into one frame. */
  static final long GATHER_NANOS = 1_000_000L;

  private final TransactionPool pool;
  private final BiConsumer<PeerId, TransactionForward> network;
  private final LaterLeaderForwarder copies;
  private final PeerId self;
  private final int minTransactions;
  private volatile BlockLimits limits;
  private final boolean isSpaced;
  private final LongSupplier nanoTime;
  private final Runnable repeated;
  private View open = View.GENESIS;
  private PeerId proposer;
  private volatile boolean repeating;
  private Timers.@Nullable Timer gathered;
  private volatile boolean gathering;
  private volatile int announced;

  /** Blocks are wanted until this height is decided, as if transactions were waiting. */
  private long requestedHeight;

  private volatile boolean requesting;
  private volatile boolean canBuild = true;
  private volatile boolean canLead = true;

  /**
   * Creates the forwarder of a node.
   *
   * @param network sends to a peer
   * @param minTransactions the number of transactions that is enough to propose a block
   * @param isSpaced whether the replica limits its rate of blocks. Large blocks are exempt, so the
   *     replica is then also told when the pool holds enough for a large block
   * @param repeated called at most once a second, when transactions are forwarded again
   */
  public TransactionForwarder(
      Membership membership,
      TransactionPool pool,
      BiConsumer<PeerId, TransactionForward> network,
      PeerId self,
      int minTransactions,
      boolean isSpaced,
      LongSupplier nanoTime,
      Runnable repeated) {
    this.pool = pool;
    this.network = network;
    this.copies = new LaterLeaderForwarder(membership, self, pool, network, nanoTime);
    this.self = self;
    this.minTransactions = minTransactions;
    this.limits = membership.limits();
    this.isSpaced = isSpaced;
    this.nanoTime = nanoTime;
    this.repeated = repeated;
    this.proposer = self;
    pool.window().setMinTransactions(minTransactions);
    pool.setLeads(
        membership.committee().members().stream()
            .anyMatch(each -> each.key().toPeerId().equals(self)));
  }

  /**
   * Returns the window that limits the size of this leader's blocks. The caller must report the
   * outcome of this leader's payloads to it.
   */
  public AdaptivePayloadLimit window() {
    return pool.window();
  }

  /** Sets the leader to forward to. On the replica thread. */
  public void onNextProposer(View view, PeerId leader) {
    gathering = gathering && leader.equals(proposer);
    open = view;
    proposer = leader;
    pool.onNextProposer(view, !leader.equals(self));
  }

  /** The views from {@code first} until {@code next} have failed. On the replica thread. */
  public void onViewsFailed(View first, View next) {
    pool.onViewFailed(first);
    // Only the first and last views are reported: this node has no block of the views between them.
    pool.onViewFailed(new View(next.value() - 1));
  }

  /**
   * Switches to a new epoch, and resets the announced transaction count, because the new replica
   * has not been told about the pool. Runs on the replica thread.
   */
  public void onEpoch(EpochContext next) {
    limits = next.membership().limits();
    copies.onEpoch(next.membership());
    pool.onEpoch(next.membership(), next.assignment().storesPayloads());
    pool.setLeads(next.assignment().self() >= 0);
    announced = 0;
    proposer = self;
  }

  /** Asks for blocks up to a height, even if there are no transactions. On the replica thread. */
  public void requestUpTo(long height) {
    requestedHeight = Math.max(requestedHeight, height);
  }

  /**
   * Ends the request made with {@code requestUpTo} once its height is decided, and keeps it active
   * until then. Runs on the replica thread.
   */
  public void onDecided(BlockHeight height) {
    if (requesting != (height.value() < requestedHeight)) {
      requesting = !requesting;
    }
  }

  /**
   * Limits this member's demand for blocks, which could otherwise cause new blocks endlessly.
   *
   * @param canBuildNow if false, the member demands no blocks for the application's own pool, so
   *     that the application catches up
   * @param canLeadSoon if false, the member demands no blocks at all, because it would never learn
   *     that leaders skip one of its transactions
   */
  public void setAbility(boolean canBuildNow, boolean canLeadSoon) {
    canBuild = canBuildNow;
    canLead = canLeadSoon;
  }

  /** Tells the pool that the block of a view has no transactions. Runs on the replica thread. */
  public void onEmptyBlock(View view) {
    pool.onEmptyBlock(view);
  }

  /** Whether the replica thread has to look at the pool. Any thread. */
  public boolean isDue() {
    return (pool.hasForwards() && !gathering)
        || (pool.withholdsForwards() && !repeating)
        || enough() != announced;
  }

  /**
   * Returns the transaction count to announce to the replica: capped at {@code minTransactions}, or
   * {@code Integer.MAX_VALUE} if there is enough for a large block. The replica needs no more
   * precise count.
   */
  private int enough() {
    if (!canLead) {
      return 0;
    }
    int count = pool.proposable() + (canBuild && pool.hasHeldBack() ? 1 : 0);
    if (isSpaced && count >= minTransactions && isLarge(count)) {
      return Integer.MAX_VALUE;
    }
    return requesting ? minTransactions : Math.min(count, minTransactions);
  }

  /**
   * Returns whether {@code count} transactions make a large block, by number or by size. The size
   * is estimated from the pool's average transaction length.
   */
  private boolean isLarge(int count) {
    return BlockPacing.isLarge(limits, count, 0)
        || BlockPacing.isLarge(limits, 0, pool.bytes() * count / Math.max(count, pool.size()));
  }

  /**
   * Tells the replica if the number of proposable transactions has changed, and forwards those that
   * are due. On the replica thread, between the replica's inputs.
   */
  public void flush(Consumer<Input> replica, Timers timers) {
    // Read again after each change, because a concurrent submitter compares with the old count.
    for (int now = enough(); now != announced; now = enough()) {
      announced = now;
      replica.accept(new Input.PoolChanged(now));
    }
    if (!gathering && pool.hasForwards()) {
      OutgoingForward forward = pool.takeForwards();
      if (!forward.transactions().isEmpty()) {
        network.accept(proposer, forward.message());
        copies.add(proposer, forward.transactions());
        gather(timers);
        repeatLater(timers);
      }
    }
    if (pool.withholdsForwards()) {
      repeatLater(timers);
    }
    copies.flush(open, timers);
  }

  /**
   * Holds back further forwards for {@code GATHER_NANOS}, so that they are batched. The timer need
   * not flush, because every iteration of the replica's loop ends with a flush.
   */
  private void gather(Timers timers) {
    if (gathered != null) {
      timers.cancel(gathered);
    }
    gathering = true;
    gathered = timers.set(nanoTime.getAsLong() + GATHER_NANOS, () -> gathering = false);
  }

  /**
   * Schedules pending transactions to be forwarded again in a second, unless that is already
   * scheduled. An idle view can last half a minute, and a lost transaction must not wait for its
   * end.
   */
  private void repeatLater(Timers timers) {
    if (!repeating) {
      repeating = true;
      timers.set(
          nanoTime.getAsLong() + REPEAT_NANOS,
          () -> {
            repeating = false;
            if (pool.repeatForwards()) {
              repeatLater(timers);
            }
            repeated.run();
          });
    }
  }
}

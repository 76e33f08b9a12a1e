package io.hotshot4j.runtime.internal.loop;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.core.Input;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Delays this member's vote while its application is behind the chain, so that blocks get fewer and
 * larger. It withholds the application's validation result for the proposal from the replica, whose
 * view does not time out during a validation. The network waits only if a quorum needs the vote:
 * the delay ends with the view. On the replica thread, unless a method says otherwise.
 */
public final class VoteBackpressure {
  /** The number of stored blocks that the application may be behind without a delay. */
  static final int MAX_LAG = 4;

  /**
   * A vote waits at most until the application has applied this many more blocks, so that its lag
   * shrinks while the chain goes on.
   */
  private static final int MAX_AWAITED = 2;

  /** An application is catching up once blocks have waited for it without a pause for this long. */
  private static final long BEHIND_NANOS = 1_000_000_000L;

  /** An application that is more blocks behind than this is far behind. */
  private static final int NEAR_BLOCKS = 1_000;

  private final ReplicaLoop loop;
  private final LongSupplier nanoTime;
  private final long patienceNanos;
  private volatile long stored;
  private volatile long applied;

  /** The applied and the stored height when this member last asked the others to wait. */
  private long askedHeight;

  private long askedStored;

  private volatile long behindSinceNanos;

  /** When the application began the block that it is applying. */
  private volatile long busySinceNanos;

  /** The proposal of the current view, once the replica has asked for its validation. */
  private @Nullable Block proposal;

  private volatile @Nullable Withheld withheld;

  private record Withheld(Input verdict, long untilHeight, Timers.Timer timer) {}

  /**
   * Creates the delay. A vote stops waiting once the application has spent a quarter of {@code
   * viewTimeout} on one block.
   */
  public VoteBackpressure(
      ReplicaLoop loop, LongSupplier nanoTime, Duration viewTimeout, BlockHeight applied) {
    this.loop = loop;
    this.nanoTime = nanoTime;
    this.patienceNanos = viewTimeout.toNanos() / 4;
    this.applied = applied.value();
    askedHeight = applied.value();
  }

  /** The blocks up to this height can be applied. On the application lane. */
  public void onStored(BlockHeight height) {
    if (stored <= applied) {
      behindSinceNanos = nanoTime.getAsLong();
      busySinceNanos = behindSinceNanos;
    }
    stored = height.value();
  }

  /** The blocks up to this height are applied. On the application lane. */
  public void onApplied(BlockHeight height) {
    busySinceNanos = nanoTime.getAsLong();
    applied = height.value();
    if (withheld != null) {
      loop.execute(this::releaseIfApplied);
    }
  }

  /** Records that the replica has asked the application to validate a proposal. */
  public void onProposal(Block block) {
    release();
    proposal = block;
  }

  /**
   * Releases any withheld validation result and forgets the proposal, because a new view begins.
   */
  public void onViewEntered() {
    release();
    proposal = null;
  }

  /** Returns whether the application has not caught up for a quarter of the view timeout. */
  public boolean staysBehind() {
    return stored > applied && nanoTime.getAsLong() - behindSinceNanos >= patienceNanos;
  }

  /**
   * Returns whether the other members should wait for this one's next turn as leader, so that its
   * application catches up: it has been behind for a while, and has advanced since this method last
   * returned true. Without that wait, they make blocks as fast as it applies them.
   *
   * @param farBlocks the number of blocks between two requests of an application that is far
   *     behind, because the waits slow the network for as long as it replays
   */
  public boolean asksForWait(int farBlocks) {
    long height = applied;
    boolean asks =
        height > askedHeight
            && stored > height
            && nanoTime.getAsLong() - behindSinceNanos >= BEHIND_NANOS
            && (stored - height <= NEAR_BLOCKS || stored - askedStored >= farBlocks);
    askedHeight = asks ? height : askedHeight;
    askedStored = asks ? stored : askedStored;
    return asks;
  }

  /**
   * Passes a proposal's validation result to the replica, or withholds it for a while to delay the
   * vote if the application is behind.
   */
  public void onVerdict(Input input) {
    long due = busySinceNanos + patienceNanos;
    if (proposal == null
        || !input.equals(new Input.Validated(proposal.commitment(), true))
        || stored - applied <= MAX_LAG
        || due - nanoTime.getAsLong() <= 0) {
      loop.step(input);
      return;
    }
    proposal = null;
    long until = Math.min(stored - MAX_LAG, applied + MAX_AWAITED);
    withheld = new Withheld(input, until, loop.timers().set(due, this::release));
    releaseIfApplied();
  }

  private void releaseIfApplied() {
    Withheld current = withheld;
    if (current != null && applied >= current.untilHeight()) {
      release();
    }
  }

  private void release() {
    Withheld current = withheld;
    if (current != null) {
      withheld = null;
      loop.timers().cancel(current.timer());
      loop.step(current.verdict());
    }
  }
}

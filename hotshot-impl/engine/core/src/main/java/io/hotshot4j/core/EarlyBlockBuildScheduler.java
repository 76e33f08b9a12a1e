package io.hotshot4j.core;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.TraceEvent.EntryReason;
import io.hotshot4j.core.internal.BlockPacing;
import io.hotshot4j.core.tree.Entry;
import java.util.Optional;

/**
 * Overlaps views under load. The next leader builds its block and sends the payload as soon as it
 * has voted for the parent, while the other votes are still being stored, signed and sent. The
 * proposal still waits for the certificate, so no safety rule is affected. If another parent is
 * certified, the payload is wasted.
 *
 * <p>Under light load, or if leaders are configured to wait, a block is built only when it can be
 * proposed, because transactions that arrive in between would wait an extra view. All nodes must
 * agree on the load, because they forward transactions to the first leader that has not built its
 * block. So the load counts as high if the parent is {@linkplain BlockPacing#isLarge large}.
 */
final class EarlyBlockBuildScheduler {
  private final ReplicaState state;
  private final boolean leadersWait;

  /**
   * The first view whose block may not have been built yet. Transactions are forwarded to its
   * leader.
   */
  private View open = View.GENESIS;

  private boolean passedOver;
  private View view = View.GENESIS;
  private Hash parent = Hash.ZERO;
  private boolean making;
  private Optional<BlockHeader> sent = Optional.empty();

  EarlyBlockBuildScheduler(ReplicaState state) {
    this.state = state;
    Timing timing = state.config.timing();
    leadersWait = !timing.minProposeTime().isZero() || !timing.roundStartDelay().isZero();
  }

  // ---------------------------------------------------------------- the next proposer

  /**
   * Updates the leader to which transactions are forwarded, at the start of a view. After a failed
   * view, that is the current leader again, because a block that it built early is useless.
   */
  void onViewEntered(EntryReason reason) {
    boolean failed = reason == EntryReason.TC || reason == EntryReason.JOIN || passedOver;
    passedOver = false;
    openFrom(failed ? state.view() : View.max(open, state.view()));
  }

  /**
   * Redirects forwarded transactions to the next view's leader, now that this view has its
   * proposal. Under load, that leader builds its block early, so other nodes forward to the one
   * after it.
   */
  void onProposal(Block block) {
    View next = state.view().next();
    openFrom(View.max(open, isLoaded(block) && maySkip(next) ? next.next() : next));
  }

  /**
   * Returns whether forwards may skip the leader of a view. They never skip a DA member for a
   * leader that lacks payloads and so cannot propose them. That would repeat in every round for as
   * long as the preceding leader has a backlog.
   */
  private boolean maySkip(View next) {
    return !state.leads(next)
        && (!state.leaderStoresPayloads(next) || state.leaderStoresPayloads(next.next()));
  }

  /** Skips the next proposer, which has not proposed the transactions that it was sent. */
  void passOver() {
    passedOver = true;
    openFrom(open.next());
  }

  /**
   * Directs forwarded transactions to the leader of view {@code first}. Uses the following view
   * instead if this member is that leader and cannot propose, because it may have done so before it
   * lost its safety record.
   */
  private void openFrom(View first) {
    open = state.leads(first) && !first.isAfter(state.record.floor()) ? first.next() : first;
    state.emit(new Effect.NextProposer(open, state.leaders.leader(open)));
  }

  private boolean isLoaded(Block block) {
    BlockHeader header = block.header();
    return !leadersWait
        && !state.ending.closesAfter(block)
        && BlockPacing.isLarge(
            state.membership.limits(), header.transactionCount(), header.payloadLength());
  }

  // ---------------------------------------------------------------- the block of the next view

  /** Starts to build the next view's block if this member leads it and voted for a large parent. */
  void consider(int pending) {
    View next = state.view().next();
    if (pending == 0
        || view.equals(next)
        || !state.leads(next)
        || state.standsBack
        || !state.record.lastVotedView().equals(state.view())
        || state.hasGivenUp()) {
      return;
    }
    state
        .record
        .lastVote()
        .flatMap(vote -> state.tree.find(vote.leaf()))
        .filter(entry -> entry.verdict() == Entry.Verdict.ACCEPTED)
        .map(Entry::block)
        .filter(this::isLoaded)
        .ifPresent(voted -> make(next, voted));
  }

  private void make(View next, Block voted) {
    view = next;
    parent = voted.commitment();
    making = true;
    sent = Optional.empty();
    state.build(next, voted);
  }

  /** Sends the payload of a built block, if this class requested it. */
  void onBuilt(View of, Hash on, BlockHeader header) {
    if (!isMaking(of, on)) {
      return;
    }
    making = false;
    if (header.payloadLength() > 0 && !state.view().isAfter(of)) {
      sent = Optional.of(header);
      state.disseminate(of, header);
      openFrom(View.max(open, of.next()));
    }
  }

  private boolean isFor(View of, Hash on) {
    return view.equals(of) && parent.equals(on);
  }

  /** Whether the block for this view and parent is still being built. */
  boolean isMaking(View of, Hash on) {
    return making && isFor(of, on);
  }

  /**
   * Returns the header of the block built early for this view and parent, if its payload has been
   * sent.
   */
  Optional<BlockHeader> sent(View of, Hash on) {
    return isFor(of, on) ? sent : Optional.empty();
  }

  /** Discards the early block, because another one is built for the current view. */
  void forget() {
    making = false;
    sent = Optional.empty();
  }
}

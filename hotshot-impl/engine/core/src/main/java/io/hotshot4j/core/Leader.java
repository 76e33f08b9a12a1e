package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.TraceEvent.EntryReason;
import io.hotshot4j.core.safety.Unsigned.UnsignedProposal;
import java.util.Optional;

/** Proposes one block in each view that this member leads, and chooses its time and parent. */
final class Leader {
  /** The progress of the current view's proposal. */
  private enum Stage {
    WAITING,
    DELAYING,
    BUILDING,
    DONE
  }

  private final ReplicaState state;
  private final BlockSynchronizer synchronizer;
  private final ProposalDueTime time;
  private final EarlyBlockBuildScheduler pipeline;
  private Stage stage = Stage.DONE;
  private long delayedUntil;
  private QuorumCertificate justify;

  Leader(ReplicaState state, BlockSynchronizer synchronizer, ProposalDueTime time) {
    this.state = state;
    this.synchronizer = synchronizer;
    this.time = time;
    this.pipeline = new EarlyBlockBuildScheduler(state);
    this.justify = state.record.highQc();
  }

  /**
   * Resets the progress of proposing for a new view. {@link #consider} proposes later, once the
   * replica has decided the blocks that the current input makes final.
   */
  void onViewEntered(EntryReason reason) {
    pipeline.onViewEntered(reason);
    stage = state.hasYetToPropose() ? Stage.WAITING : Stage.DONE;
  }

  /**
   * Makes the following leader the target of forwarded transactions. Called when an observer has
   * waited too long for the current target to propose them.
   */
  void passOver() {
    pipeline.passOver();
  }

  /** Handles the proposal of the current view. */
  void onProposal(Block block) {
    pipeline.onProposal(block);
  }

  /** Whether this member has yet to propose, and the application is validating the parent. */
  boolean isValidating() {
    return stage == Stage.WAITING && synchronizer.isValidating(state.record.highQc().leaf());
  }

  /** Whether the application is building the block of the current view. */
  boolean isBuilding() {
    return stage == Stage.BUILDING;
  }

  /** Whether this view's proposal carries the highest certificate to all nodes, or will do so. */
  boolean isProposing() {
    return stage == Stage.BUILDING
        || state.record.lastProposedView().equals(state.view())
            && justify.view().equals(state.record.highQc().view());
  }

  /** Proposes if the proposal is due and its parent is known; called whenever either may change. */
  void consider() {
    pipeline.consider(time.pending());
    if (stage == Stage.DONE || stage == Stage.BUILDING || !mayPropose()) {
      return;
    }
    QuorumCertificate highQc = state.record.highQc();
    if (!state.view().follows(highQc.view()) && state.openingTc().isEmpty()) {
      return;
    }
    Optional<Block> parent = synchronizer.judged(highQc);
    if (parent.isEmpty()) {
      return;
    }
    if (state.ending.closesAfter(parent.get())) {
      stage = Stage.BUILDING;
      justify = highQc;
      propose(state.view(), highQc.leaf(), BlockHeader.closing());
      return;
    }
    if (stage == Stage.WAITING) {
      long due = time.proposeNanos();
      if (due > state.now) {
        state.setTimer(TimerKind.PROPOSE, due);
        return;
      }
      stage = Stage.DELAYING;
      delayedUntil = time.delayedUntilNanos();
    }
    if (delayedUntil > state.now) {
      state.setTimer(TimerKind.PROPOSE, delayedUntil);
      return;
    }
    stage = Stage.BUILDING;
    justify = highQc;
    Optional<BlockHeader> sent = pipeline.sent(state.view(), highQc.leaf());
    if (sent.isPresent()) {
      propose(state.view(), highQc.leaf(), sent.get());
    } else if (!pipeline.isMaking(state.view(), highQc.leaf())) {
      pipeline.forget();
      state.build(state.view(), parent.get());
    }
  }

  /**
   * Proposes a built block, unless it was built ahead of the time to propose, or its view has ended
   * or timed out.
   */
  void onBuilt(View view, Hash parent, BlockHeader header) {
    pipeline.onBuilt(view, parent, header);
    propose(view, parent, header);
  }

  private boolean mayPropose() {
    return state.self.isPresent() && !state.hasGivenUp();
  }

  private void propose(View view, Hash parent, BlockHeader header) {
    if (stage != Stage.BUILDING
        || !view.equals(state.view())
        || !parent.equals(justify.leaf())
        || !mayPropose()) {
      return;
    }
    stage = Stage.DONE;
    Optional<Block> extended = state.tree.block(parent);
    if (extended.isEmpty()) {
      return;
    }
    Block block = Block.extending(extended.get().leaf(), view, state.epoch(), header);
    Optional<TimeoutCertificate> evidence =
        view.follows(justify.view()) ? Optional.empty() : state.openingTc();
    if (header.payloadLength() > 0 && pipeline.sent(view, parent).isEmpty()) {
      state.disseminate(view, header);
    }
    state.attest(
        state.record.withProposal(view, block.commitment()),
        new UnsignedProposal(view, block, justify, evidence),
        Recipients.EVERYONE);
  }
}

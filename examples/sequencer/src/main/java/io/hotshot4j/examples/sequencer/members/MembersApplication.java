package io.hotshot4j.examples.sequencer.members;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.query.store.SequencerApplication;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds changes of members to the application that orders transactions. That one judges payloads and
 * the block tree, and this one the application's part of headers.
 */
public class MembersApplication implements DispersedApplication {
  private static final Logger LOG = LoggerFactory.getLogger(MembersApplication.class);

  /** The state after an undecided block; the inner one is the tree or the executor's. */
  private record State(@Nullable Object inner, MembersState members) {}

  private final SequencerApplication blocks;
  private final StoredMembers stored;
  private final Members members;
  private EpochHistory epochs;

  /** It is ahead of the applied blocks while those below a snapshot are replayed. */
  private StoredMembers.At decided;

  private boolean isRestored;

  /** Creates the application of a node that takes no snapshots. */
  public MembersApplication(
      Genesis genesis, SequencerApplication blocks, StoredMembers stored, Members members) {
    this.blocks = blocks;
    this.stored = stored;
    this.members = members;
    this.epochs = new Epochs(genesis, Ed25519.quorumScheme());
    this.decided = new StoredMembers.At(0, MembersState.of(genesis));
  }

  @Override
  public final void setEpochHistory(EpochHistory history) {
    epochs = history;
    blocks.setEpochHistory(history);
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    BlockHeight height = blocks.onStart(lastDecided);
    if (height.value() == 0) {
      resume(new StoredMembers.At(0, MembersState.of(epochs.latest().genesis())));
    } else if (!isRestored || decided.height() != height.value()) {
      try {
        resume(stored.atOrAfter(height.value(), blocks.treeRoot(), epochs));
      } catch (DecodeException e) {
        throw new ProgramException(
            ("cannot tell which change of members is due, because %s: restore the state directory"
                    + " from a backup, or start with an empty one and the same key")
                .formatted(e.getMessage()),
            e);
      }
    }
    return height;
  }

  private void resume(StoredMembers.At at) {
    decided = at;
    members.applied(epochs, at.state(), 0);
  }

  /** Returns the snapshot of the tree at an applied block and the members' state. */
  final Bytes snapshotOf(Block at, Bytes tree) throws DecodeException {
    return at.height().value() == decided.height()
        ? MembersSnapshot.of(tree, decided.state())
        : stored.snapshot(at, tree, epochs);
  }

  final MembersState verified(Block at, Bytes snapshot) throws DecodeException {
    return MembersSnapshot.read(at, snapshot, epochs);
  }

  final void restored(Block at, MembersState state) {
    isRestored = true;
    decided = new StoredMembers.At(at.height().value(), state);
    members.applied(epochs, state, at.header().timestampMillis());
  }

  @Override
  public final Optional<Committee> committee(StateRef after) {
    return membersOf(after).due().map(change -> change.roster().committee());
  }

  private MembersState membersOf(StateRef state) {
    return state.reference() instanceof State known ? known.members() : decided.state();
  }

  static StateRef innerOf(StateRef state) {
    return new StateRef(
        state.commitment(), state.reference() instanceof State known ? known.inner() : null);
  }

  static StateRef combined(StateRef inner, MembersState members) {
    return new StateRef(inner.commitment(), new State(inner.reference(), members));
  }

  /** Applies a validation to the parent's state, unless a snapshot has the block's already. */
  final MembersState membersAfter(
      Block block, StateRef parentState, UnaryOperator<MembersState> validation) {
    MembersState parent = membersOf(parentState);
    return block.height().value() <= decided.height() && parent == decided.state()
        ? parent
        : validation.apply(parent);
  }

  /** Builds the payload and its state commitment. */
  CompletionStage<BlockDraft> draft(BuildContext context, BlockStamp stamp) {
    return blocks.build(context);
  }

  @Override
  public final CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    MembersState parent = membersOf(context.parentState());
    Bytes part = stamp.end().map(parent::ending).orElseGet(() -> members.partAfter(parent, stamp));
    return draft(
            new BuildContext(
                context.view(),
                context.parent(),
                innerOf(context.parentState()),
                context.pending(),
                context.maxTransactions(),
                context.maxPayloadBytes(),
                context.timeLeft()),
            stamp)
        .thenApply(draft -> new BlockDraft(draft.payload(), draft.stateCommitment(), part));
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    String orderError = NamespaceTree.orderError(block.payload());
    return orderError.isEmpty()
        ? validateHeader(block.block(), block.parentState())
        : CompletableFuture.completedStage(Verdict.reject(orderError));
  }

  @Override
  public final CompletionStage<Verdict> validateHeader(Block block, StateRef parentState) {
    Verdict verdict = blocks.treeVerdict(block, innerOf(parentState));
    if (verdict instanceof Verdict.Accepted accepted) {
      StateRef tree = accepted.state();
      boolean repeatsState = tree.commitment().equals(parentState.commitment());
      try {
        MembersState after =
            membersAfter(block, parentState, parent -> parent.validate(block, repeatsState));
        verdict = Verdict.accept(combined(tree, after));
      } catch (ChangeException e) {
        verdict = Verdict.reject(String.valueOf(e.getMessage()));
      }
    }
    return CompletableFuture.completedStage(verdict);
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    apply(block.block());
    return blocks.onDecide(block);
  }

  @Override
  public final CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
    apply(block);
    return blocks.onDecideHeader(block, proof);
  }

  private void apply(Block block) {
    if (block.height().value() > decided.height()) {
      MembersState before = decided.state();
      MembersState after = before.apply(block);
      decided = new StoredMembers.At(block.height().value(), after);
      if (after != before && !after.latest().equals(before.latest())) {
        after.latest().ifPresent(change -> log(block, change, after.due().isPresent()));
      }
      members.applied(epochs, after, block.header().timestampMillis());
    }
  }

  private static void log(Block block, MembersState.Complete change, boolean isDue) {
    LOG.info(
        "block {} has change {}, which names {}",
        block.height(),
        change.terms().number(),
        isDue ? change.roster().committee() : "the current members");
  }

  @Override
  public final CompletionStage<Void> onPayload(BlockHeight height, Payload payload) {
    return blocks.onPayload(height, payload);
  }

  @Override
  public final List<BlockHeight> missingPayloads(int most) {
    return blocks.missingPayloads(most);
  }

  @Override
  public final Payload effective(Payload payload) {
    return blocks.effective(payload);
  }

  @Override
  public final Hash commit(Payload payload) {
    return blocks.commit(payload);
  }

  @Override
  public Optional<String> unreadyReason() {
    return blocks.unreadyReason();
  }

  @Override
  public long quotaKey(Transaction transaction) {
    return blocks.quotaKey(transaction);
  }

  @Override
  public Optional<String> objectionTo(Transaction transaction) {
    return blocks.objectionTo(transaction);
  }
}

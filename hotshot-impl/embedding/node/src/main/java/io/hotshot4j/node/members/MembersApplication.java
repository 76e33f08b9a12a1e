package io.hotshot4j.node.members;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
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
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.support.internal.chain.ForwardingApplication;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Wraps an application to add changes of members. The wrapped application validates payloads and
 * state commitments. This wrapper validates the membership data in headers and, through {@link
 * L1EntryInclusionRules}, the L1 content. The engine uses the methods for dispersed payloads only
 * in a network that has them.
 */
class MembersApplication extends ForwardingApplication implements DispersedApplication {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(MembersApplication.class);

  /** The state after the latest applied block, and its timestamp if known. */
  record Applied(EpochHistory epochs, MembersState state, long timeMillis) {}

  /**
   * The node's services to the application.
   *
   * @param nextPart gives the application's part of a header that does not end the epoch
   * @param requireSupported throws unless this node votes for a change from one roster to another
   */
  record Host(
      Genesis genesis,
      Verifier verifier,
      ChainFormat format,
      MembersStateLoader stored,
      Consumer<Applied> onApplied,
      BiFunction<MembersState, BlockStamp, Bytes> nextPart,
      Optional<L1Source> l1,
      BiConsumer<Roster, Roster> requireSupported,
      IgnoredCommitteeWarning ignored) {}

  /** The state after an undecided block. */
  private record State(@Nullable Object inner, MembersState members) {}

  private final Application inner;
  private final Host host;
  private final L1EntryInclusionRules l1;
  private EpochHistory epochs;

  /**
   * The members' state after the latest decided block that was processed. It is ahead of the
   * applied blocks while those below a snapshot are replayed.
   */
  private volatile MembersStateLoader.StateAtHeight decided;

  private volatile boolean isRestored;

  /**
   * Whether {@link #needsPayload} has been called. Stays false if an outer wrapper does not forward
   * the engine's calls.
   */
  private volatile boolean isAskedForNeeds;

  private long decidedAtStart;

  MembersApplication(Application inner, Host host) {
    super(inner);
    this.inner = inner;
    this.host = host;
    this.l1 = new L1EntryInclusionRules(host.genesis(), host.l1());
    host.format().requireSupport(inner);
    this.epochs = new Epochs(host.genesis(), Ed25519.quorumScheme());
    this.decided =
        new MembersStateLoader.StateAtHeight(0, MembersState.of(host.genesis(), host.format()));
  }

  /** Returns empty, because a start rebuilds the members' state from a snapshot or the blocks. */
  @Override
  public final Optional<BlockHeight> durableHeight() {
    return Optional.empty();
  }

  @Override
  public final void setEpochHistory(EpochHistory history) {
    epochs = history;
    inner.setEpochHistory(history);
  }

  @Override
  public final BlockHeight onStart(BlockHeight lastDecided) {
    l1.requireCapacity(epochs.latest());
    decidedAtStart = lastDecided.value();
    BlockHeight height = inner.onStart(lastDecided);
    if (height.value() == 0) {
      resume(
          new MembersStateLoader.StateAtHeight(0, MembersState.of(host.genesis(), host.format())),
          0);
    } else if (!isRestored || decided.height() != height.value()) {
      try {
        resume(host.stored().atOrAfter(height.value(), epochs), 0);
      } catch (DecodeException e) {
        throw new NodeException(
            ("cannot tell which change of members is due, because %s: check the disk. If the block"
                    + " is lost, restore the data directory from a backup, or start with an empty one and the same key")
                .formatted(e.getMessage()),
            e);
      }
    }
    return height;
  }

  private void resume(MembersStateLoader.StateAtHeight at, long timeMillis) {
    decided = at;
    l1.onDecided(at.state().position());
    host.onApplied().accept(new Applied(epochs, at.state(), timeMillis));
  }

  /**
   * Returns the membership state after an applied block. The block must not be a fallback block (an
   * empty one that the engine has built in place of the application).
   */
  final MembersState stateAt(Block at) throws DecodeException {
    MembersStateLoader.StateAtHeight last = decided;
    return at.height().value() == last.height() ? last.state() : host.stored().stateAt(at, epochs);
  }

  final EpochHistory epochs() {
    return epochs;
  }

  final void restored(Block at, MembersState state) {
    isRestored = true;
    resume(
        new MembersStateLoader.StateAtHeight(at.height().value(), state),
        at.header().timestampMillis());
  }

  @Override
  public final Optional<Committee> committee(StateRef after) {
    if (after.reference() == null) {
      host.ignored().check(inner, after, decided.state().membership(), epochs);
    }
    return membersOf(after).due().map(change -> change.roster().committee());
  }

  @Override
  public final Optional<BlockLimits> limits(StateRef after) {
    return membersOf(after).dueLimits();
  }

  private MembersState membersOf(StateRef state) {
    return state.reference() instanceof State known ? known.members() : decided.state();
  }

  private static StateRef innerOf(StateRef state) {
    return new StateRef(
        state.commitment(), state.reference() instanceof State known ? known.inner() : null);
  }

  static DecidedBlock innerOf(DecidedBlock block) {
    return new DecidedBlock(
        block.block(), block.payload(), block.proof(), block.state().map(state -> innerOf(state)));
  }

  @Override
  public final CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    MembersState parent = membersOf(context.parentState());
    Bytes part =
        stamp.end().map(parent::ending).orElseGet(() -> host.nextPart().apply(parent, stamp));
    BuildContext whole =
        new BuildContext(
            context.view(),
            context.parent(),
            innerOf(context.parentState()),
            context.pending(),
            context.maxTransactions(),
            context.maxPayloadBytes(),
            context.timeLeft());
    L1EntryInclusionRules.Plan plan = l1.plan(whole, parent, stamp.end().isPresent());
    boolean mustBeEmpty = stamp.end().isPresent() && parent.membership().hasSettlementTree();
    return inner
        .build(plan.rest(), stamp)
        .thenApply(
            draft -> plan.complete(withPart(mustBeEmpty ? emptied(draft, whole) : draft, part)));
  }

  /**
   * Returns the draft without its transactions, in case the application has ignored that an epoch's
   * last block must be empty with a DA committee, from protocol version 3 on (rule W1 in
   * doc/spec/committee.md). Otherwise the engine would substitute its own empty block, which lacks
   * the next members' addresses, so the epoch could never end.
   */
  private BlockDraft emptied(BlockDraft draft, BuildContext context) {
    if (draft.payload().transactions().isEmpty()) {
      return draft;
    }
    // In BLOCK_TREE, keep the draft's state commitment: it is a Merkle root of earlier blocks, so
    // dropping the payload does not change it. Otherwise repeat the parent's, which the engine
    // corrects.
    Hash state =
        host.format() == ChainFormat.BLOCK_TREE
            ? draft.stateCommitment()
            : context.parentState().commitment();
    return new BlockDraft(Payload.EMPTY, state, Bytes.EMPTY);
  }

  private BlockDraft withPart(BlockDraft draft, Bytes part) {
    Bytes both = host.format().join(part, draft.header());
    return new BlockDraft(draft.payload(), draft.stateCommitment(), both);
  }

  @Override
  public final CompletionStage<Verdict> validate(ProposedBlock proposed) {
    return validate(
        proposed.block(),
        proposed.payload(),
        proposed.parentState(),
        false,
        parent -> inner.validate(new ProposedBlock(proposed.block(), proposed.payload(), parent)));
  }

  @Override
  public final CompletionStage<Verdict> validateForVote(ProposedBlock proposed, VoteContext vote) {
    return validate(
        proposed.block(),
        proposed.payload(),
        proposed.parentState(),
        true,
        parent ->
            inner.validateForVote(
                new ProposedBlock(proposed.block(), proposed.payload(), parent), vote));
  }

  @Override
  public final CompletionStage<Verdict> validateHeader(Block block, StateRef parentState) {
    if (!isAskedForNeeds
        && host.genesis().availability().isDispersed()
        && host.format().announcesEntry(block.header())) {
      return CompletableFuture.failedStage(
          new IllegalStateException(
              "the block's L1 entry would go unchecked: a wrapper of the application does not forward its need for payloads"));
    }
    return validate(
        block, null, parentState, false, parent -> dispersed().validateHeader(block, parent));
  }

  @Override
  public final boolean needsPayload(BlockHeader header) {
    isAskedForNeeds = true;
    return host.format().announcesEntry(header)
        || inner instanceof DispersedApplication && dispersed().needsPayload(header);
  }

  /**
   * Validates a block's membership data and L1 content, then lets the application validate the
   * block. The membership checks come first, because the application's stage may complete on
   * another thread.
   */
  private CompletionStage<Verdict> validate(
      Block block,
      @Nullable Payload payload,
      StateRef parentState,
      boolean isForVote,
      Function<StateRef, CompletionStage<Verdict>> application) {
    MembersState parent = membersOf(parentState);
    MembersState after;
    try {
      // Skip the membership checks if the membership state, loaded from a snapshot, already
      // includes this block.
      after =
          block.height().value() <= decided.height() && parent == decided.state()
              ? parent
              : validated(block, payload, parent, parentState.commitment());
    } catch (ChangeException e) {
      return CompletableFuture.completedStage(Verdict.reject(String.valueOf(e.getMessage())));
    }
    // Note whether the block is already decided. The application may accept such a block without
    // validating it, so it need not confirm the header's L1 position.
    boolean isDecided = block.height().value() <= Math.max(decidedAtStart, decided.height());
    if (isForVote && after.due().isPresent() && !after.due().equals(parent.due())) {
      try {
        host.requireSupported().accept(parent.roster(), after.due().get().roster());
      } catch (ChangeException e) {
        // Fail instead of rejecting: this node does not vote for the block, but it is valid if
        // others certify it.
        return CompletableFuture.failedStage(e);
      }
    }
    return application
        .apply(innerOf(parentState))
        .thenApply(verdict -> {
          if (!(verdict instanceof Verdict.Accepted accepted)) {
            return verdict;
          }
          return !isDecided && host.format().hasUncheckedPosition(block.header(), accepted.state())
              ? Verdict.reject("the application has not validated the header's L1 position")
              : Verdict.accept(combined(accepted.state(), after));
        });
  }

  private MembersState validated(
      Block block, @Nullable Payload payload, MembersState parent, Hash parentState) {
    boolean isFallback = host.format().isFallback(block, parentState);
    MembersState after = parent.validate(block, isFallback, host.verifier());
    Optional<L1Position> named = HeaderPart.position(host.format(), block.header());
    Optional<String> objection = l1.objectionTo(block, payload, parent, isFallback, named);
    if (objection.isPresent()) {
      throw ChangeException.invalid(objection.get());
    }
    if (payload != null
        && host.format().announcesEntry(block.header())
        && !effective(payload).equals(payload)) {
      throw ChangeException.invalid(
          "the application would discard transactions of a block with an L1 entry");
    }
    return after.at(named);
  }

  private static StateRef combined(StateRef inner, MembersState members) {
    return new StateRef(inner.commitment(), new State(inner.reference(), members));
  }

  @Override
  public final CompletionStage<Void> onDecide(DecidedBlock block) {
    apply(block.block());
    return inner.onDecide(innerOf(block));
  }

  @Override
  public final CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
    apply(block);
    return dispersed().onDecideHeader(block, proof);
  }

  private void apply(Block block) {
    if (block.height().value() > decided.height()) {
      MembersState before = decided.state();
      MembersState after = before.apply(block);
      if (after != before && !after.latest().equals(before.latest())) {
        after.latest().ifPresent(change -> log(block, change, after.due().isPresent()));
      }
      if (before.position().isEmpty() && after.position().isPresent()) {
        LOG.get()
            .info(
                "block {} has the first L1 batch, so the chain follows L1 from now on",
                block.height());
      }
      resume(
          new MembersStateLoader.StateAtHeight(block.height().value(), after),
          block.header().timestampMillis());
    }
  }

  private static void log(Block block, MembersState.Complete change, boolean isDue) {
    LOG.get()
        .info(
            "block {} has change {}, which names {}",
            block.height(),
            change.descriptor().number(),
            isDue ? change.descriptor().subject(change.roster()) : "the current members");
  }

  // ---------------------------------------------------------------- left to the application

  private DispersedApplication dispersed() {
    return (DispersedApplication) inner;
  }

  @Override
  public final CompletionStage<Void> onPayload(BlockHeight height, Payload payload) {
    return dispersed().onPayload(height, payload);
  }

  @Override
  public final List<BlockHeight> missingPayloads(int most) {
    return inner instanceof DispersedApplication ? dispersed().missingPayloads(most) : List.of();
  }

  @Override
  public final Payload effective(Payload payload) {
    return inner instanceof DispersedApplication ? dispersed().effective(payload) : payload;
  }

  @Override
  public final Optional<String> objectionTo(Transaction transaction) {
    Optional<String> reserved = l1.objectionToSubmitted(transaction);
    return reserved.isPresent() ? reserved : inner.objectionTo(transaction);
  }

  @Override
  public final Optional<String> objectionToPending(Transaction transaction) {
    return l1.objectionToPending(transaction).or(() -> inner.objectionToPending(transaction));
  }
}

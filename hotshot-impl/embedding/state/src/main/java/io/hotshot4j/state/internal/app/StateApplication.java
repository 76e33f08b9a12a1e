package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.state.internal.exec.BlockContext;
import io.hotshot4j.state.internal.exec.BlockExecutor;
import io.hotshot4j.state.internal.exec.CallResult;
import io.hotshot4j.state.internal.exec.CommitteeTable;
import io.hotshot4j.state.internal.exec.ExecutedRequest;
import io.hotshot4j.state.internal.exec.ExecutionVersions;
import io.hotshot4j.state.internal.exec.ReadOnlyStateView;
import io.hotshot4j.state.internal.exec.SpeculativeState;
import io.hotshot4j.state.internal.exec.UnsupportedVersionFailure;
import io.hotshot4j.state.internal.receipt.ReceiptLog;
import io.hotshot4j.state.internal.store.BackendException;
import io.hotshot4j.state.internal.store.StateVersion;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.internal.trie.SnapshotChunkVerifier;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.typed.Query;
import io.hotshot4j.support.internal.text.FailureStackLog;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs a state machine as the engine's application.
 *
 * <p>If the node has lost its consensus storage, the stored state is ahead of the chain. It is then
 * kept, and blocks are skipped until the chain reaches it and confirms it.
 */
public final class StateApplication<R> implements StreamingSnapshotApplication {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(StateApplication.class);

  /**
   * Validation waits while more than this many decided blocks are unapplied, so that speculative
   * states do not pile up.
   */
  static final int MAX_UNAPPLIED = 8;

  /** The running node. */
  public interface Host<R> {
    /** Returns the height up to which blocks are decided. */
    BlockHeight decidedHeight();

    /** Estimates the time of the next block. */
    long nowMillis();

    /** Reports an applied block. Must not block. */
    void onApplied(Block block, List<ExecutedRequest<R>> executed);

    /** Reports that the blocks up to this one were skipped with a snapshot. Must not block. */
    void onRestored(Block block);
  }

  private final SpeculativeExecutor<R> speculation;
  private final RequestQuarantine quarantine;
  private final L1EntrySelector l1;
  private final RulesUpgradeProposer upgradeProposer = new RulesUpgradeProposer();
  private final BlockReporter reporter = new BlockReporter();
  private final HookFailures hookFailures = new HookFailures();
  private final CallCounts callCounts = new CallCounts();
  private final DisagreementReporter disagreements = new DisagreementReporter(reporter);
  private final FailureStackLog stacks = new FailureStackLog();
  private final StateMachine<R> machine;
  private final Verifier verifier;
  private final VersionedStore versions;
  private final ReceiptLog receipts;
  private final RequestSignatureCache signatures;
  private final RequestAdmission requestAdmission;
  private final DecidedStateReader<R> decided;
  private final LongSupplier nanoTime;
  private final ArrayDeque<Runnable> postponed = new ArrayDeque<>();
  private final InitialStatePeerCheck initialStateCheck;
  private final InitialStateBuilder initial;
  private final ActiveExecutionVersions regime;
  private volatile @Nullable EpochHistory epochs;
  private volatile @Nullable Host<R> host;
  private volatile @Nullable ReadAhead readAhead;
  private volatile boolean isAhead;

  /** The number of calls and L1 messages in the blocks that this instance has applied. */
  private long appliedCalls;

  /** Finds this application's data in a header. */
  private Function<BlockHeader, Bytes> ownData = BlockHeader::application;

  /** Whether the network has the Members extension, which all of its nodes must agree on. */
  private boolean hasMembers;

  /** The file for the report of a block, by its height. */
  private Map<BlockHeight, Path> reports = Map.of();

  /**
   * Opens the state in a backend, which may be empty.
   *
   * @throws HotShotException if the backend cannot be used
   */
  public StateApplication(
      StateMachine<R> machine,
      StateBackend backend,
      Genesis genesis,
      CryptoSuite crypto,
      long cacheBytes,
      LongSupplier nanoTime) {
    this.versions = new VersionedStore(backend, genesis, crypto.signer().publicKey(), cacheBytes);
    this.verifier = crypto.verifier();
    this.signatures = new RequestSignatureCache(genesis, verifier, this::onVerified);
    this.l1 = new L1EntrySelector(nanoTime);
    this.quarantine = new RequestQuarantine(l1, nanoTime);
    this.requestAdmission =
        new RequestAdmission(
            machine,
            versions,
            signatures,
            this::regime,
            this::objectionTo,
            quarantine::isHeavy,
            nanoTime);
    SpeculativeExecutor.RunFactory<R> runs =
        (parent, blockContext, interrupts) ->
            new BlockExecutor<>(
                    machine,
                    verifier,
                    parent,
                    blockContext,
                    () -> blockContext.missedLeaders(Objects.requireNonNull(epochs)),
                    hasMembers,
                    interrupts)
                .reportingTo(reporter.current(), stacks);
    this.speculation =
        new SpeculativeExecutor<>(
            runs,
            versions,
            signatures,
            requestAdmission,
            quarantine,
            l1,
            upgradeProposer,
            nanoTime);
    this.decided = new DecidedStateReader<>(versions);
    this.machine = machine;
    this.initialStateCheck = new InitialStatePeerCheck(genesis, machine.machineVersion());
    this.receipts = new ReceiptLog(versions.records(), decided.height());
    this.nanoTime = nanoTime;
    this.initial =
        new InitialStateBuilder(
            machine, verifier, genesis, versions, InitialStateBuilder.PART_BYTES);
    regime =
        new ActiveExecutionVersions(
            versions,
            initial.isMissing()
                ? ExecutionVersions.of(genesis)
                : ExecutionVersions.of(versions.current().trie()));
  }

  /**
   * Computes and stores the initial state if the stored state is at height 0. If this is not
   * called, the node does it at startup when necessary.
   */
  public void initialize() {
    initial.create();
  }

  /**
   * Declares that the network uses the Members extension, which shares block headers with this
   * application and alone changes the members. The function extracts this application's data from a
   * header. Call it before the node starts.
   */
  public void readHeadersWith(Function<BlockHeader, Bytes> ownData) {
    this.ownData = ownData;
    hasMembers = true;
  }

  /**
   * Enables the receipt log with this size limit in bytes, and sets a listener for new receipts.
   * Call it before the node starts.
   */
  public void keepReceipts(long bytes, Runnable listener) {
    receipts.open(bytes, listener);
  }

  /**
   * Returns the log of block receipts, or empty while the stored state is ahead of this node's
   * chain, and so may belong to another chain. Thread-safe.
   */
  public Optional<ReceiptLog> confirmedReceipts() {
    return isAhead ? Optional.empty() : Optional.of(receipts);
  }

  /** Sets the node that is notified of applied blocks and restored snapshots. Thread-safe. */
  public void attach(Host<R> running) {
    host = running;
  }

  /** Answers a query on a view of the decided state. Any thread. */
  public <A> A answer(StateView state, Query<A> query) {
    return ((ReadOnlyStateView) state).answer(machine, query);
  }

  /** Executes a call on a view of the decided state, and discards its writes. Any thread. */
  public CallResult<R> simulate(
      StateView state, BlockContext blockContext, PublicKey client, Transaction call) {
    return simulation(((ReadOnlyStateView) state).trie(), blockContext, () -> false)
        .simulate(client, call);
  }

  private BlockExecutor<R> simulation(Trie parent, BlockContext next, BooleanSupplier isAbandoned) {
    return new BlockExecutor<>(machine, verifier, parent, next, List::of, hasMembers, isAbandoned);
  }

  /** Returns the number of calls and L1 messages that this instance has applied. */
  public long appliedCalls() {
    return appliedCalls;
  }

  /**
   * Migrates the state to the machine's own version without any block, after which it is only fit
   * to be discarded.
   *
   * @throws HotShotException if the migration or a hook of the new version fails
   */
  public void migrateScratchState(LongConsumer onStep) {
    TrialMigration.run(
        machine,
        versions,
        Objects.requireNonNull(epochs).at(decided.height().next()),
        (parent, next) -> simulation(parent, next, () -> false),
        onStep);
  }

  /** Enables {@link ReadAhead}, which runs only if the node has spare threads. */
  public void enableReadAhead() {
    readAhead = new ReadAhead(this::mayReadAhead, this::simulateAhead);
  }

  private void onVerified(SignedRequest request) {
    ReadAhead enabled = readAhead;
    if (enabled != null) {
      enabled.offer(request, requestAdmission.spareWorkers());
    }
  }

  private boolean mayReadAhead(SignedRequest request) {
    return !isAhead
        && !regime().isMigrating()
        && regime().objectionTo(request).isEmpty()
        && !request.isExpiredAt(decided.millis())
        && !quarantine.isSuspect(request);
  }

  private void simulateAhead(SignedRequest request, Transaction call, BooleanSupplier isAbandoned) {
    if (requestAdmission.check(request.client(), List.of(call)).getFirst().isAccepted()) {
      try (VersionedStore.Pin pin = versions.pin()) {
        StateVersion at = pin.version();
        Membership members = Objects.requireNonNull(epochs).at(at.height().next());
        View view = members.root().view().next();
        var next = new BlockContext(at.leaf(), at.height().next(), at.millis(), members, view);
        simulation(at.trie(), next, isAbandoned).simulate(request.client(), call);
      }
    }
  }

  public DecidedStateReader<R> decided() {
    return decided;
  }

  /** Returns the rules and the version that are in force after the applied block. Any thread. */
  public ExecutionVersions regime() {
    return regime.get();
  }

  /**
   * Returns whether this node's state machine implements the version of the next upgrade.
   * Thread-safe.
   */
  public boolean implementsNext(ExecutionVersions current) {
    return current.next().machineVersion() <= machine.machineVersion();
  }

  /**
   * Returns whether this node has a later machine than the one in force, or its operator has
   * approved later state rules. Thread-safe.
   */
  public boolean awaitsUpgrade() {
    ExecutionVersions current = regime();
    return machine.machineVersion() > current.machineVersion()
        || upgradeProposer.approvedRules() > current.rules();
  }

  public CallCounts callCounts() {
    return callCounts;
  }

  public HookFailures hookFailures() {
    return hookFailures;
  }

  public DisagreementReporter disagreements() {
    return disagreements;
  }

  public BlockReporter reporter() {
    return reporter;
  }

  /** Writes a report when the block at a height is validated. Call it before the first block. */
  public void reportAt(BlockHeight height, Path file) {
    reports = Map.of(height, file);
  }

  public RulesUpgradeProposer switches() {
    return upgradeProposer;
  }

  public L1EntrySelector l1() {
    return l1;
  }

  public RequestAdmission admissions() {
    return requestAdmission;
  }

  public RequestSignatureCache signatures() {
    return signatures;
  }

  /** Returns the number of undecided blocks whose states are kept. */
  int undecidedStates() {
    return speculation.size();
  }

  /** Returns why blocks with a request have failed, if they have. Any thread. */
  public Optional<String> quarantined(SignedRequest request) {
    return quarantine.cause(request.id());
  }

  /** Writes nothing more to the backend. Any thread. */
  public void close() {
    versions.close();
    receipts.close();
  }

  /**
   * Returns a message for the operator while the stored state is ahead of this node's chain, and so
   * is not yet known to belong to it; otherwise empty. Thread-safe.
   */
  public Optional<String> doubt() {
    return isAhead
        ? Optional.of(
            ("the state at height %s in %s is ahead of this node's chain, and waits for the network"
                    + " to confirm it; check that the members are reachable, and that the database"
                    + " belongs to this network")
                .formatted(decided.height(), versions))
        : Optional.empty();
  }

  /**
   * Returns why the state must not be read, if so: the initial state may differ from the network's,
   * or a snapshot has brought the state of a later version of the machine. Any thread.
   */
  public Optional<String> objectionToReads() {
    return outdated()
        .map(Throwable::getMessage)
        .or(() -> initialStateCheck.doubt(decided.height()));
  }

  /** Returns why this node cannot execute the next block, if it lacks the code. Any thread. */
  public Optional<UnsupportedVersionFailure> outdated() {
    try {
      regime().requireImplementedBy(machine, decided.height());
      return Optional.empty();
    } catch (UnsupportedVersionFailure e) {
      return Optional.of(e);
    }
  }

  @Override
  public void setEpochHistory(EpochHistory history) {
    epochs = history;
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    LOG.get()
        .info(
            "the state in {} is at height {}, and the chain at {}",
            versions,
            decided.height(),
            lastDecided);
    if (lastDecided.equals(BlockHeight.GENESIS)) {
      initialize(); // Only at height 0: at a later height, a snapshot may replace the state.
    }
    isAhead = decided.height().isAfter(lastDecided);
    decided.resumeAt(lastDecided);
    l1.onDecided(versions.current().trie(), regime());
    return isAhead ? lastDecided : decided.height();
  }

  @Override
  public Optional<BlockHeight> durableHeight() {
    return Optional.of(versions.recoverableHeight());
  }

  /**
   * Keeps the blocks above the last flush, so that a restart need not restore a snapshot. A backend
   * without blocks starts faster from one.
   */
  @Override
  public Optional<BlockHeight> oldestNeededBlock() {
    return durableHeight().filter(it -> it.isAfter(BlockHeight.GENESIS));
  }

  @Override
  public Optional<Hash> stateCommitmentAtStart() {
    initialize();
    return isAhead ? Optional.empty() : Optional.of(versions.current().trie().commitment());
  }

  @Override
  public Optional<Committee> committee(StateRef after) {
    return trieAfter(after).flatMap(CommitteeTable::named);
  }

  @Override
  public Optional<BlockLimits> limits(StateRef after) {
    return trieAfter(after).flatMap(CommitteeTable::namedLimits);
  }

  /** Returns the state after a block, or empty while the stored one is ahead of the chain. */
  private Optional<Trie> trieAfter(StateRef after) {
    if (after.reference() instanceof Trie trie) {
      return Optional.of(trie);
    }
    return isAhead ? Optional.empty() : Optional.of(versions.current().trie());
  }

  /** Returns the limits of the epoch of the next block to be applied. Any thread. */
  public BlockLimits currentLimits() {
    return Objects.requireNonNull(epochs).at(decided.height().next()).limits();
  }

  @Override
  public Optional<Duration> validationSpread() {
    return Optional.of(ValidationBudget.SPREAD);
  }

  @Override
  public Optional<Screening> screening() {
    return Optional.of(requestAdmission);
  }

  /**
   * Returns why a transaction must not enter the pool, if it is malformed, wrongly signed, expired
   * or expires too far ahead. Does not call the state machine's {@code check}, whose refusals are
   * not permanent.
   */
  @Override
  public Optional<String> objectionTo(Transaction transaction) {
    return objection(transaction, _ -> false);
  }

  @Override
  public Optional<String> objectionToPending(Transaction transaction) {
    Predicate<SignedRequest> hasRun = request -> decided.trace(request).executed().isPresent();
    return requestAdmission.objectionToPending(transaction, () -> objection(transaction, hasRun));
  }

  private Optional<String> objection(Transaction transaction, Predicate<SignedRequest> hasRun) {
    try {
      SignedRequest request = signatures.open(transaction);
      if (request.isExpiredAt(decided.millis())) {
        return Optional.of(request + " has expired");
      }
      Host<R> node = host;
      // Reject a request with a distant expiry: it will become valid, but must not occupy the pool
      // until then.
      if (node != null
          && request.isPrematureAt(node.nowMillis() + SignedRequest.MAX_LIFETIME_MILLIS)) {
        return Optional.of(request + " expires too far in the future");
      }
      return hasRun.test(request) ? Optional.of(request + " has been executed") : Optional.empty();
    } catch (DecodeException e) {
      return Optional.of("not a valid request: " + e.getMessage());
    }
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    Block parent = context.parent();
    Epoch epoch = parent.leaf().epoch();
    Membership members = membership(parent.header().end().isPresent() ? epoch.next() : epoch);
    BlockContext blockContext =
        new BlockContext(
            parent.commitment(),
            parent.height().next(),
            stamp.timestampMillis(),
            members,
            context.view());
    try {
      initialStateCheck.requireMaySupport(blockContext.height());
      return CompletableFuture.completedStage(
          speculation.build(blockContext, context, stamp.end().isPresent()));
    } catch (DecodeException | HotShotException e) {
      upgradeProposer.onFailed(blockContext.height(), e);
      return CompletableFuture.failedStage(e);
    }
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock proposed) {
    return validate(proposed, Optional.empty());
  }

  @Override
  public CompletionStage<Verdict> validateForVote(ProposedBlock proposed, VoteContext vote) {
    return validate(proposed, Optional.of(vote));
  }

  private CompletionStage<Verdict> validate(ProposedBlock proposed, Optional<VoteContext> vote) {
    if (mustWait(proposed.block())) {
      CompletableFuture<Void> applied = new CompletableFuture<>();
      postponed.add(() -> applied.complete(null));
      return applied.thenCompose(_ -> validate(proposed, vote));
    }
    try {
      vote.ifPresent(_ -> initialStateCheck.requireMaySupport(proposed.block().height()));
      Trie after =
          proposed.block().commitment().equals(versions.current().leaf())
              ? versions.current().trie()
              : execute(proposed.block(), proposed.payload(), vote).trie();
      initialStateCheck.onExecuted(proposed.block(), after.commitment());
      return CompletableFuture.completedStage(
          Verdict.accept(new StateRef(after.commitment(), after)));
    } catch (DecodeException e) {
      return CompletableFuture.completedStage(Verdict.reject(String.valueOf(e.getMessage())));
    } catch (HotShotException e) {
      upgradeProposer.onFailed(proposed.block().height(), e);
      return CompletableFuture.failedStage(doubt().map(HotShotException::new).orElse(e));
    }
  }

  private boolean mustWait(Block block) {
    long limit = decided.height().value() + MAX_UNAPPLIED;
    Host<R> node = host;
    return block.height().value() > limit && node != null && node.decidedHeight().value() > limit;
  }

  private SpeculativeState<R> execute(Block block, Payload payload, Optional<VoteContext> vote)
      throws DecodeException {
    // Create the initial state if it is missing. stateCommitmentAtStart normally does that, but a
    // wrapping application may not forward that call.
    initialize();
    Leaf leaf = block.leaf();
    long millis = block.header().timestampMillis();
    BlockContext blockContext =
        new BlockContext(
            leaf.parent(), leaf.height(), millis, membership(leaf.epoch()), leaf.view());
    ValidationBudget budget = vote.map(it -> new ValidationBudget(it, nanoTime)).orElse(null);
    StackOverflowRetry.Execution<SpeculativeState<?>> again =
        () -> speculation.execute(block, blockContext, payload, ownData, null);
    Path report = reports.get(leaf.height());
    if (report != null) {
      reporter.write(block, again, report);
      reports = Map.of();
    }
    Consumer<Boolean> onVerdict =
        agrees -> {
          if (!agrees) {
            reporter.onDisputed(block, again);
          }
          if (budget != null) {
            disagreements.onProposal(
                block,
                payload,
                agrees,
                nanoTime.getAsLong(),
                () -> speculation.repeat(block, blockContext, payload, ownData));
          }
        };
    try {
      SpeculativeState<R> after =
          speculation.execute(block, blockContext, payload, ownData, budget);
      onVerdict.accept(after.trie().commitment().equals(block.header().stateCommitment()));
      return after;
    } catch (DecodeException e) {
      onVerdict.accept(false);
      throw e;
    }
  }

  private Membership membership(Epoch epoch) {
    return Objects.requireNonNull(epochs).membership(epoch).orElseThrow();
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock decision) {
    Block block = decision.block();
    try {
      if (block.height().isAfter(decided.height())) {
        apply(decision);
      } else if (block.height().equals(decided.height())) {
        confirm(block.commitment());
        // Refresh what is derived from the state: a snapshot restore may have replaced the state
        // and then failed before doing so.
        onChanged(regime());
      }
      return CompletableFuture.completedStage(null);
    } catch (BackendException e) {
      return CompletableFuture.failedStage(
          new HotShotException(
              "Cannot apply the block at height %s, which a restart will try again: %s"
                  .formatted(block.height(), e.getMessage()),
              e));
    } catch (HotShotException e) {
      return CompletableFuture.failedStage(e);
    }
  }

  /**
   * Throws unless the stored state results from the block with this hash, which the network has
   * decided at the state's height.
   */
  private void confirm(Hash leaf) {
    if (!leaf.equals(versions.current().leaf())) {
      throw new HotShotException(
          ("The state at height %s in %s belongs to another chain: it follows block %s, but the"
                  + " network has decided %s. It is unchanged. Keep it, and give this node an empty database")
              .formatted(decided.height(), versions, versions.current().leaf(), leaf));
    }
    isAhead = false;
  }

  private void apply(DecidedBlock decision) {
    Block block = decision.block();
    confirm(block.leaf().parent());
    SpeculativeState<R> layer =
        DivergenceDetector.check(block, () -> execute(block, decision.payload(), Optional.empty()));
    upgradeProposer.onDecided(layer);
    hookFailures.add(layer.failedHooks());
    for (ExecutedRequest<R> request : layer.executed()) {
      appliedCalls += request.results().size();
      request.results().forEach(callCounts::add);
    }
    appliedCalls += layer.delivery().map(it -> it.batch().messages().size()).orElse(0);
    decided.remember(layer.executed());
    ExecutionVersions before = regime();
    regime.expect(block.height(), layer.regime());
    receipts.append(
        decision.payload(),
        layer,
        records ->
            versions.commit(decision, layer.trie(), layer.replaced(), layer.writes(), records));
    speculation.prune();
    signatures.onApplied(decision.payload());
    reporter.onApplied(block.height());
    if (layer.delivery().isPresent() || !regime().equals(before) || l1.awaitsOperators()) {
      onChanged(before);
    }
    onProgress(node -> node.onApplied(block, layer.executed()));
    regime().requireImplementedBy(machine, block.height());
  }

  private void onChanged(ExecutionVersions before) {
    if (!regime().equals(before)) {
      LOG.get().info("in force after height {}: {}", decided.height(), regime());
    }
    l1.onDecided(versions.current().trie(), regime());
  }

  private void onProgress(Consumer<Host<R>> report) {
    Optional.ofNullable(host).ifPresent(report);
    for (int left = postponed.size(); left > 0; left--) {
      postponed.remove().run();
    }
  }

  @Override
  public SnapshotChunks openSnapshot(DecidedBlock at) throws IOException {
    if (isAhead) {
      throw new IOException("the stored state is already at height " + decided.height());
    }
    // Start flushing the state to the backend, because the log is pruned only up to the lower of
    // the snapshot's height and the flushed height.
    versions.beginFlush();
    return decided.openSnapshot();
  }

  @Override
  public long snapshotBytes() {
    return 2 * versions.current().trie().size(); // Hashes about double the size of accounts.
  }

  @Override
  public SnapshotVerifier snapshotVerifier(Hash stateCommitment) {
    return new SnapshotChunkVerifier(stateCommitment);
  }

  @Override
  public CompletionStage<Void> restore(Block at, SnapshotChunks chunks) {
    ExecutionVersions before = regime();
    try {
      if (at.height().isAfter(decided.height())) {
        regime.expect(at.height(), ExecutionVersions.FIRST);
        versions.restore(
            at,
            chunks,
            node -> ExecutionVersions.in(node).ifPresent(it -> regime.expect(at.height(), it)));
        receipts.skipTo(at.height());
        speculation.clear();
        isAhead = false;
        try {
          onChanged(before);
        } finally {
          // Report the restore even if onChanged fails to read the state: waiting requests may have
          // run in the skipped blocks.
          onProgress(node -> node.onRestored(at));
        }
      } else if (at.height().equals(decided.height())) {
        confirm(at.commitment());
        onChanged(before);
      }
      return CompletableFuture.completedStage(null);
    } catch (IOException | DecodeException | HotShotException e) {
      return CompletableFuture.failedStage(e);
    }
  }
}

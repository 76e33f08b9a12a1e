package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Rules;
import io.hotshot4j.l1.internal.L1Step;
import io.hotshot4j.state.internal.trie.SubtreeRef;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.trie.TrieNodeLoader;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.WorkLimits;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.support.internal.text.FailureStackLog;
import io.hotshot4j.support.internal.thread.Workers;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Executes one block. The caller has verified the signatures of its requests. */
public final class BlockExecutor<R> {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(BlockExecutor.class);

  /**
   * The rejection reason for a request that has no effect because the header skips its calls. It
   * mentions the {@code Members} extension, because a node without that extension misreads the
   * extension's part of a header as calls to skip.
   */
  private static final String SKIPPED =
      "has no effect, because the block's header skips calls of it. Either the leader is faulty, or"
          + " the network uses the extension Members, as every rollup does, and this node does not";

  /**
   * A block with requests removes up to this many expired ones from the state's table of executed
   * requests, and 2 more for each that it adds.
   */
  private static final int MIN_PRUNED = 64;

  /**
   * No call begins once a block has written this many bytes, which bounds the memory that its
   * changes take until it is applied.
   */
  private static final long FULL_BYTES = 8 << 20;

  private final StateMachine<R> machine;
  private final Verifier keys;
  private final BlockContext blockContext;
  private final Supplier<List<Proposer>> missedLeaders;
  private final Trie parent;
  private final WriteOverlay state;
  private final ExecutionVersions regime;
  private final WorkLimits limits;
  private final WorkMeter meter;
  private final WritableStore store;
  private final List<ExecutedRequest<R>> executed = new ArrayList<>();
  private final List<String> failedHooks = new ArrayList<>(0);
  private final OutputHash outputs = new OutputHash();

  /** Encodes the results of calls, if the commitment covers them. */
  private final Optional<Codec<R>> resultCodec;

  /** The number of steps that are part of the block so far. */
  private int steps;

  private int callsLeft;
  private long work;
  private long bytesBeforeCalls;

  /** The events of {@code beginBlock} or of the migration step; null until that has run. */
  private @Nullable List<Event> beginEvents;

  private Optional<DeliveredL1Batch> deliveredBatch = Optional.empty();
  private ExecutionVersions nextRegime;
  private long lastMessage;
  private @Nullable BlockReport report;
  private @Nullable FailureStackLog stacks;
  private Workers workers = Workers.NONE;

  /** The values that the last request has read, if the machine has postponed all its calls. */
  private Optional<List<Bytes>> postponedReads = Optional.empty();

  /**
   * The facts that a step knows of its block. {@code onRead} learns that it depends on the block.
   */
  private record Info(
      Runnable onRead,
      BlockHeight height,
      Instant time,
      Proposer proposer,
      Committee committee,
      BlockLimits limits,
      Supplier<List<Proposer>> missed,
      Optional<PublicKey> sender,
      Optional<Hash> requestId,
      Optional<L1Message> l1Message)
      implements BlockInfo {
    @Override
    public BlockHeight height() {
      onRead.run();
      return height;
    }

    @Override
    public Instant time() {
      onRead.run();
      return time;
    }

    @Override
    public Proposer proposer() {
      onRead.run();
      return proposer;
    }

    @Override
    public Committee committee() {
      onRead.run();
      return committee;
    }

    @Override
    public BlockLimits limits() {
      onRead.run();
      return limits;
    }

    @Override
    public List<Proposer> missedLeaders() {
      onRead.run();
      return missed.get();
    }

    @Override
    public PublicKey client() {
      return sender.orElseThrow(() -> new IllegalStateException("only a call has a client"));
    }

    /** Returns only the height, because the text of a lambda differs between nodes. */
    @Override
    public String toString() {
      return "block " + height();
    }
  }

  /** A method of the state machine. */
  private interface Step<T> {
    Outcome<T> run(BlockInfo block) throws Exception;
  }

  /**
   * Prepares a block, without executing anything yet.
   *
   * @param hasMembers whether the network has the Members extension
   * @param isAbandoned asked every few store operations; if true, the execution ends with {@link
   *     ExecutionAbandoned}
   * @throws UnsupportedVersionFailure if the block needs a later version of the machine
   */
  public BlockExecutor(
      StateMachine<R> machine,
      Verifier keys,
      Trie parent,
      BlockContext blockContext,
      Supplier<List<Proposer>> missedLeaders,
      boolean hasMembers,
      BooleanSupplier isAbandoned) {
    this.machine = machine;
    this.keys = keys;
    this.blockContext = blockContext;
    this.parent = parent;
    this.regime = ExecutionVersions.of(parent);
    regime.requireImplementedBy(machine, new BlockHeight(blockContext.height().value() - 1));
    this.nextRegime = regime;
    this.limits = regime.limits(machine);
    this.resultCodec = regime.resultCodec(machine);
    this.state = new WriteOverlay(parent);
    this.missedLeaders = () -> state.fromBase(missedLeaders);
    this.meter = new WorkMeter(isAbandoned);
    this.store =
        new WritableStore(
            state,
            blockContext.epoch().genesis(),
            blockContext.height(),
            blockContext.millis(),
            meter,
            new CommitteeTable(state, blockContext.epoch(), keys, hasMembers),
            regime);
    this.callsLeft = regime.isMigrating() ? 0 : blockContext.epoch().limits().maxTransactions();
  }

  /**
   * Computes the initial state. Passes a trie to {@code store} after each {@code partBytes} of
   * writes and at the end, with the nodes that it replaces in the one before.
   */
  public static Trie genesis(
      StateMachine<?> machine,
      Verifier keys,
      Genesis genesis,
      TrieNodeLoader nodes,
      long partBytes,
      BiConsumer<Trie, List<SubtreeRef>> store) {
    ExecutionVersions regime = ExecutionVersions.of(genesis);
    regime.requireImplementedBy(machine, BlockHeight.GENESIS);
    WriteOverlay state = new WriteOverlay(new Trie(nodes, null));
    state.storeInParts(partBytes, store);
    regime.writeTo(state);
    CommitteeTable committees = new CommitteeTable(state, Membership.of(genesis), keys, false);
    WritableStore initialStore =
        new WritableStore(
            state, genesis, BlockHeight.GENESIS, 0, new WorkMeter(() -> false), committees, regime);
    regime.call(() -> {
      machine.genesis(initialStore);
      return true;
    });
    state.requireHealthy();
    List<SubtreeRef> replaced = new ArrayList<>();
    Trie initial = state.finish(replaced::add, Workers.NONE);
    store.accept(initial, replaced);
    return initial;
  }

  /** Sets the receivers of this block's steps and their failures. Call it before any step. */
  public BlockExecutor<R> reportingTo(@Nullable BlockReport steps, FailureStackLog failures) {
    report = steps;
    stacks = failures;
    if (steps != null) {
      steps.beginAttempt();
    }
    return this;
  }

  private <T> CallResult<T> reported(
      Object what, @Nullable Transaction call, CallResult<T> result) {
    if (stacks != null && result.thrown() != null && !(result.thrown() instanceof WorkMeter.Stop)) {
      stacks.log(
          () -> " in %s at height %s".formatted(what, blockContext.height()), result.thrown());
    }
    if (report != null) {
      report.step(what, call, result, state.writesSinceBegin(), regime.hasFourthRules());
    }
    return result;
  }

  /** Adds the outputs of the next step that is part of the block to their hash. */
  private void addOutputs(Bytes result, List<Event> events) {
    if (regime.hasFourthRules()) {
      outputs.add(blockContext.height(), steps++, result, events);
    }
  }

  /** Switches to the next version after this block, as the members' consent would. */
  public void switchToNextVersion() {
    nextRegime = regime.next();
  }

  /** Switches to other state rules after this block, or returns why it cannot. */
  public Optional<String> switchRules(int rules) {
    if (!MemberUpgradeOrSkipConsent.allowRules(
        rules, parent, blockContext.millis(), blockContext.epoch().committee())) {
      return Optional.of(
          "no quorum has approved a switch to state rules %s from %s".formatted(rules, regime));
    }
    nextRegime = new ExecutionVersions(rules, regime.machineVersion(), false);
    return Optional.empty();
  }

  /**
   * Executes the block's batch of L1 messages, before any request. If the batch is invalid here,
   * returns the reason and changes nothing. The block's limits never hold a message back.
   *
   * @throws NodeLocalFailure if a message fails in a way that other nodes may not share. After any
   *     exception, this executor is unusable
   */
  public Optional<String> deliver(L1Entry entry) {
    begin();
    if (!regime.allowsEntries()) {
      return Optional.of("a block cannot have an L1 entry under " + regime);
    }
    // Pass false for endsEpoch: SpeculativeExecutor has already rejected L1 messages in an epoch's
    // last block, before running any of the state machine's code.
    L1Step step =
        new L1Step(L1ProgressTable.position(state), blockContext.epoch().committee(), false);
    Optional<String> objection =
        step.objectionTo(entry, new L1Rules(blockContext.epoch().genesis(), keys));
    if (objection.isEmpty()) {
      L1Batch batch = entry.batch();
      L1ProgressTable.advance(state, batch.position());
      List<CallResult<?>> results = new ArrayList<>();
      for (L1Message message : batch.messages()) {
        String what = "L1 message " + message.index();
        CallResult<?> result = reported(what, null, deliver(what, message));
        results.add(result.withoutEncoding());
        // A failed deposit's result holds its refund, which is no event of the machine.
        boolean isRefunded = message.gwei() > 0 && result.thrown() != null;
        addOutputs(result.encoded(), isRefunded ? List.of() : result.events());
      }
      deliveredBatch = Optional.of(new DeliveredL1Batch(batch, results));
    }
    return objection;
  }

  /** Lets {@link #finish} hash the block's writes on a pool, and returns this executor. */
  public BlockExecutor<R> hashingOn(Workers pool) {
    workers = pool;
    return this;
  }

  /** Returns the index of the last message whose delivery has begun. */
  public long lastMessage() {
    return lastMessage;
  }

  private CallResult<?> deliver(String what, L1Message message) {
    lastMessage = message.index();
    state.begin(); // A message that is skipped must not report the writes of the step before.
    if (L1ProgressTable.takeSkip(state, message.index())) {
      return fail(message, new HotShotException("the operators have agreed to fail this message"));
    }
    Optional<L1Calls<?, R>> calls = L1Calls.of(message, machine, regime, blockContext);
    return calls.isPresent() ? runAsCall(what, message, calls.get()) : runHandler(what, message);
  }

  /**
   * Runs a message as its sender's call. It fails as a signed call would, so what it has kept
   * stays: otherwise a caller could try again for free by going through L1.
   */
  private CallResult<R> runAsCall(String what, L1Message message, L1Calls<?, R> calls) {
    CallResult<R> result =
        run(
            what,
            info(
                Optional.of(new PublicKey(message.sender())),
                Optional.empty(),
                Optional.of(message)),
            Math.min(limits.perCall(), limits.perMessage()),
            block -> calls.execute(store, message, block),
            resultCodec);
    work = WorkMeter.sum(work, meter.used());
    if (result.status() != CallResult.Status.DONE) {
      L1ProgressTable.addFailure(state, message.index(), blockContext.height());
    }
    return result.status() == CallResult.Status.LATER
        ? CallResult.refused("the call is postponed, but a message cannot wait; send it again")
        : result;
  }

  private CallResult<Boolean> runHandler(String what, L1Message message) {
    CallResult<Boolean> result =
        run(
            what,
            hookInfo(),
            regime.hasThirdRules() ? limits.perMessage() : limits.perCall(),
            block -> {
              if (message.gwei() > 0) {
                store.account.credit(message.gwei());
              }
              machine.onL1Message(store, message, block);
              return Outcome.done(true);
            });
    work = WorkMeter.sum(work, meter.used());
    if (result.thrown() == null) {
      if (meter.used() > limits.perMessage()) {
        store.count(OperationRefusedByRules3.MESSAGE_WORK);
      }
      return result;
    }
    // An Error from the handler fails the block, not the message. Unlike a call, a message cannot
    // be sent again, so a bug must not consume it.
    if (result.thrown() instanceof Error error && !(error instanceof WorkMeter.Stop)) {
      throw new NodeLocalFailure(
          "onL1Message has thrown %s for %s at height %s"
              .formatted(error, what, blockContext.height()),
          error);
    }
    // A failed message has no effect, even on writes that it marked with keep().
    state.rollBack(true);
    return fail(message, result.thrown());
  }

  private CallResult<Boolean> fail(L1Message message, Throwable cause) {
    L1ProgressTable.addFailure(state, message.index(), blockContext.height());
    CallResult<Boolean> failed = CallResult.threw(cause);
    return message.gwei() > 0
        ? DeliveredL1Batch.refunded(failed, store.account.refund(message))
        : failed;
  }

  /**
   * Executes a request, or returns why it cannot come next in this block and changes nothing.
   *
   * @param skips asked before each call, by its index, whether to postpone it
   * @throws NodeLocalFailure if the JVM fails to execute it. After any exception, this executor is
   *     unusable
   */
  public Optional<String> add(SignedRequest request, IntPredicate skips) {
    begin();
    postponedReads = Optional.empty();
    Optional<String> objection = regime.objectionTo(request).or(() -> objection(request));
    if (objection.isPresent()) {
      return objection;
    }
    Info info = callInfo(request.client(), request.id());
    state.trackReads();
    long workBefore = work;
    List<CallResult<R>> results = new ArrayList<>(request.calls().size());
    boolean isSettled = request.calls().isEmpty();
    boolean hasSkipped = false;
    for (Transaction call : request.calls()) {
      boolean hasRoom = !isFull();
      boolean isSkipped = hasRoom && skips.test(results.size());
      hasSkipped |= isSkipped;
      CallResult<R> result =
          hasRoom && !isSkipped
              ? execute(request, call, info)
              : CallResult.of(CallResult.Status.LATER);
      results.add(result);
      isSettled |= result.status() != CallResult.Status.LATER;
    }
    Optional<List<Bytes>> reads = state.takeReads();
    if (!isSettled) {
      postponedReads = hasSkipped ? Optional.empty() : reads;
      work = workBefore;
      return Optional.of(hasSkipped ? SKIPPED : "is postponed by the state machine");
    }
    callsLeft -= results.size();
    for (int i = 0; i < results.size(); i++) {
      addOutputs(results.get(i).encoded(), results.get(i).events());
      results.set(i, results.get(i).withoutEncoding());
    }
    ExecutedRequest<R> done = new ExecutedRequest<>(request.id(), blockContext.height(), results);
    executed.add(done);
    ExecutedRequestTable.add(state, request, done, regime);
    if (MemberUpgradeOrSkipConsent.completesSwitch(
        request, state, regime, blockContext.epoch().committee())) {
      nextRegime = regime.next();
    }
    MemberUpgradeOrSkipConsent.completedSkip(
            request, state, regime, blockContext.epoch().committee())
        .ifPresent(index -> L1ProgressTable.addSkip(state, index));
    return Optional.empty();
  }

  /**
   * Returns why the machine has postponed the request that {@link #add} has just refused, unless
   * that has another reason, or depends on the block, a scan or too much of the state.
   */
  public Optional<PostponementCause> lastPostponement() {
    return postponedReads.flatMap(keys -> PostponementCause.of(keys, state, regime));
  }

  /** Returns whether the request with this cause would be postponed again if it came next. */
  public boolean wouldPostpone(PostponementCause cause) {
    return cause.holdsIn(state, regime);
  }

  /** Executes a call as the first of this block, which is then discarded. It logs nothing. */
  public CallResult<R> simulate(PublicKey client, Transaction call) {
    WorkLimits own = machine.workLimits(regime.machineVersion());
    try {
      run("beginBlock", hookInfo(), own.perBlock(), this::beginBlock);
      return run(
          "the call",
          callInfo(client, Hash.ZERO),
          own.perCall(),
          block -> machine.execute(store, call, block),
          resultCodec);
    } catch (NodeLocalFailure e) {
      return CallResult.threw(e);
    } finally {
      state.close();
    }
  }

  private Outcome<Boolean> beginBlock(BlockInfo block) throws Exception {
    machine.beginBlock(store, block);
    return Outcome.done(true);
  }

  private Optional<String> objection(SignedRequest request) {
    if (request.isExpiredAt(blockContext.millis())) {
      return Optional.of("has expired");
    }
    if (request.isPrematureAt(blockContext.millis())) {
      return Optional.of("expires too far in the future");
    }
    if (!hasRoomFor(request.calls().size())) {
      return Optional.of("exceeds the block's limit on transactions or writes");
    }
    return state.get(ExecutedRequestTable.key(request)).map(_ -> "has been executed before");
  }

  private Info hookInfo() {
    return info(Optional.empty(), Optional.empty(), Optional.empty());
  }

  private Info callInfo(PublicKey client, Hash request) {
    return info(Optional.of(client), Optional.of(request), Optional.empty());
  }

  private Info info(
      Optional<PublicKey> client, Optional<Hash> request, Optional<L1Message> message) {
    return new Info(
        state::dependOnAll,
        blockContext.height(),
        store.time(),
        blockContext.proposer(),
        blockContext.epoch().committee(),
        blockContext.epoch().limits(),
        missedLeaders,
        client,
        request,
        message);
  }

  private CallResult<R> execute(SignedRequest request, Transaction call, Info info) {
    CallResult<R> result =
        run(
            request,
            info,
            limits.perCall(),
            block -> machine.execute(store, call, block),
            resultCodec);
    work = WorkMeter.sum(work, meter.used());
    return reported(request, call, result);
  }

  private <T> CallResult<T> run(Object what, Info info, long workLimit, Step<T> step) {
    return run(what, info, workLimit, step, Optional.empty());
  }

  private <T> CallResult<T> run(
      Object what, Info info, long workLimit, Step<T> step, Optional<Codec<T>> codec) {
    store.begin(info.sender(), workLimit);
    CallResult<T> result;
    try {
      meter.charge(WorkMeter.CALL);
      Outcome<T> outcome = regime.call(() -> step.run(info));
      meter.requireNotStopped();
      result = CallResult.of(Objects.requireNonNull(outcome, "execute returned null"), codec);
    } catch (Throwable e) {
      // Failure policy: what the machine's own code throws is an outcome, the same on every node.
      NodeLocalFailure.throwIfCauseOf(e, what, blockContext.height());
      result = CallResult.threw(e);
    }
    try {
      state.requireHealthy();
    } catch (VirtualMachineError | LinkageError e) {
      // Failure policy: the same as if the machine had not caught this error of a read.
      NodeLocalFailure.throwIfCauseOf(e, what, blockContext.height());
    }
    if (meter.hasAbandoned()) {
      throw new ExecutionAbandoned(
          "%s at height %s has taken too long".formatted(what, blockContext.height()));
    }
    return result.with(store.end(result.status()));
  }

  /**
   * Runs the state machine's {@code beginBlock}, or a step of the migration, unless that has
   * already run, and returns its events.
   */
  public List<Event> begin() {
    if (beginEvents == null) {
      beginEvents = regime.isMigrating() ? migrate() : hook("beginBlock", this::beginBlock);
      addOutputs(Bytes.EMPTY, beginEvents);
      bytesBeforeCalls = state.bytesWritten();
    }
    return beginEvents;
  }

  private List<Event> hook(String name, Step<Boolean> hook) {
    CallResult<Boolean> result = run(name, hookInfo(), limits.perBlock(), hook);
    if (result.thrown() != null) {
      failedHooks.add(
          name + " has failed at height " + blockContext.height() + ": " + result.reason());
      LOG.get()
          .warn(
              "the state machine's {} has failed at height {}, and its writes are"
                  + " discarded: {}. Correct this hook in a new version of the state machine",
              name,
              blockContext.height(),
              result.reason());
    }
    return reported(name, null, result).events();
  }

  /**
   * Runs one step of the state machine's migration and returns its events. If the step fails, this
   * throws, so that the block is not decided: corrected code could not replay it.
   */
  private List<Event> migrate() {
    CallResult<Boolean> result;
    try {
      result =
          run(
              "migrate",
              hookInfo(),
              limits.perBlock(),
              block -> Outcome.done(machine.migrate(store, block)));
    } catch (NodeLocalFailure e) {
      // Rethrow as a NodeLocalFailure, because a decided block is then tried again with a larger
      // stack.
      throw new NodeLocalFailure(
          String.valueOf(e.getMessage()), new MigrationFailedException(regime, blockContext, e));
    }
    if (result.thrown() != null) {
      throw new MigrationFailedException(regime, blockContext, result.thrown());
    }
    nextRegime =
        new ExecutionVersions(
            regime.rules(), regime.machineVersion(), !Objects.equals(result.result(), true));
    return reported("migrate", null, result).events();
  }

  /** Returns whether the block's limits allow a request with this many calls to begin. */
  public boolean hasRoomFor(int calls) {
    return calls <= callsLeft && !isFull();
  }

  private boolean isFull() {
    return state.bytesWritten() - bytesBeforeCalls >= FULL_BYTES;
  }

  /**
   * Returns whether the calls so far have reached the block's work limit. Members do not vote for a
   * block that begins another call after that. The limit has no effect on the state, so versions
   * that count work differently still agree on decided blocks.
   */
  public boolean isOverLimit() {
    return regime.rules() > 1 && work >= limits.perBlock();
  }

  /**
   * Runs the state machine's {@code endBlock} unless a migration is under way, prunes expired
   * requests, and returns the state after the block.
   */
  public SpeculativeState<R> finish() {
    List<Event> first = begin();
    List<Event> last =
        regime.isMigrating()
            ? List.of()
            : hook(
                "endBlock",
                block -> {
                  machine.endBlock(store, block);
                  return Outcome.done(true);
                });
    addOutputs(Bytes.EMPTY, last);
    Hash outputHash = outputs.finish();
    if (!outputHash.equals(Hash.ZERO)) {
      state.set(KeySpace.OUTPUTS.prefix(), Optional.of(Bytes.wrap(outputHash.toByteArray())));
    }
    if (!executed.isEmpty()) {
      ExecutedRequestTable.prune(state, blockContext.millis(), MIN_PRUNED + 2 * executed.size());
    }
    if (!nextRegime.equals(regime)) {
      nextRegime.writeTo(state);
    }
    List<SubtreeRef> replaced = new ArrayList<>();
    return new SpeculativeState<>(
        blockContext,
        state.finish(replaced::add, workers),
        replaced,
        state.writes(),
        executed,
        first,
        deliveredBatch,
        last,
        failedHooks,
        nextRegime,
        store.tolerated);
  }
}

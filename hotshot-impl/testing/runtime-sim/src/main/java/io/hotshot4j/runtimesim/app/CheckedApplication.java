package io.hotshot4j.runtimesim.app;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.ProposerSchedule;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtimesim.app.History.Objection;
import io.hotshot4j.runtimesim.app.History.Seen;
import io.hotshot4j.support.internal.chain.ForwardingApplication;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Passes a node's calls on to the embedder's application and checks the answers. Stages are awaited
 * while virtual time stands still, so the application's own threads cannot change a run.
 */
class CheckedApplication extends ForwardingApplication implements DurableApplication {
  private static final long PATIENCE_SECONDS = 20;

  final Member<?> member;
  final History history;
  private final Application application;

  /** The rule that a different state after the next block would violate. */
  Rule nextBlock = Rule.SAME_STATE;

  /** The height of a block that the state already includes, or 0. */
  private long repeated;

  CheckedApplication(Application application, Member<?> member, History history) {
    super(application);
    this.application = application;
    this.member = member;
    this.history = history;
  }

  /**
   * Returns a view that is a {@link DurableApplication} only if the wrapped application is. A node
   * takes an empty {@code durableState} for an empty database.
   */
  final Application withInterfacesOfInner() {
    Class<?>[] kinds =
        Stream.of(
                Application.class,
                DurableApplication.class,
                SnapshotApplication.class,
                StreamingSnapshotApplication.class)
            .filter(kind -> kind.isInstance(this) && kind.isInstance(application))
            .toArray(Class<?>[]::new);
    InvocationHandler forward =
        (_, method, arguments) -> {
          try {
            return method.invoke(this, arguments);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        };
    return (Application) Proxy.newProxyInstance(getClass().getClassLoader(), kinds, forward);
  }

  @Override
  public void setProposerSchedule(ProposerSchedule proposers) {
    call(
        "setProposerSchedule",
        member.height(),
        () -> {
          application.setProposerSchedule(proposers);
          return true;
        });
  }

  @Override
  public void setEpochHistory(EpochHistory epochs) {
    call(
        "setEpochHistory",
        member.height(),
        () -> {
          application.setEpochHistory(epochs);
          return true;
        });
  }

  @Override
  public Optional<Committee> committee(StateRef after) {
    return call("committee", member.height(), () -> application.committee(after));
  }

  @Override
  public Optional<BlockLimits> limits(StateRef after) {
    return call("limits", member.height(), () -> application.limits(after));
  }

  @Override
  public Optional<DurableState> durableState() {
    return call("durableState", member.height(), ((DurableApplication) application)::durableState);
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    long stored = lastDecided.value();
    long kept = call("onStart", stored, () -> application.onStart(lastDecided).value());
    member.note("onStart(" + stored + ") returns " + kept);
    if (kept > stored) {
      member.broke(Rule.A4, kept, "onStart returned more than the " + stored + " decided blocks");
    }
    nextBlock = member.hasRestarted() ? Rule.A4 : Rule.SAME_STATE;
    // The state may be one block ahead of the answer: A4 lets that block come again.
    Seen<Object> ahead = history.states.get(kept + 1);
    boolean isAhead = ahead != null && ahead.value().equals(call("state", kept, member::state));
    repeated = isAhead ? kept + 1 : 0;
    if (!isAhead) {
      compareState(nextBlock, "onStart", kept);
    }
    member.reached(kept);
    return new BlockHeight(kept);
  }

  @Override
  public Optional<Hash> stateCommitmentAtStart() {
    return call("stateCommitmentAtStart", member.height(), application::stateCommitmentAtStart);
  }

  @Override
  public Hash commit(Payload payload) {
    return call("commit", member.height(), () -> application.commit(payload));
  }

  @Override
  public long quotaKey(Transaction transaction) {
    return call("quotaKey", member.height(), () -> application.quotaKey(transaction));
  }

  @Override
  public Optional<String> objectionTo(Transaction transaction) {
    return objection("objectionTo", transaction, application::objectionTo);
  }

  @Override
  public Optional<String> objectionToPending(Transaction transaction) {
    return objection("objectionToPending", transaction, application::objectionToPending);
  }

  private Optional<String> objection(
      String method, Transaction transaction, Function<Transaction, Optional<String>> question) {
    Optional<String> answer = call(method, member.height(), () -> question.apply(transaction));
    answer.ifPresent(reason ->
        history.objections.putIfAbsent(
            transaction, new Seen<>(member.index(), new Objection(member.highest(), reason))));
    return answer;
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    long height = context.parent().height().value() + 1;
    beforeBlock(context.parent().commitment(), context.view());
    BlockDraft draft = result("build", height, () -> application.build(context, stamp));
    history.drafts.put(context.view(), new Seen<>(member.index(), draft));
    requireNoRepeats(context, draft);
    boolean hasExecuted = !draft.stateCommitment().equals(context.parentState().commitment());
    return member.afterExecuting(hasExecuted ? draft.payload().transactions() : List.of(), draft);
  }

  /** Only the clients' transactions count, because an application may repeat its own on purpose. */
  private void requireNoRepeats(BuildContext context, BlockDraft draft) {
    Set<Transaction> own = new HashSet<>(draft.payload().transactions());
    own.retainAll(history.submitted);
    context.pending().forEach(own::remove);
    ProposedBlock ancestor = history.proposed.get(context.parent().commitment());
    while (ancestor != null && ancestor.block().height().value() > member.height()) {
      for (Transaction each : ancestor.payload().transactions()) {
        if (own.contains(each)) {
          member.broke(
              Rule.OWN_POOL,
              context.parent().height().value() + 1,
              "build repeats %s of the undecided block %s\nselect transactions with BlockStamp.withoutUndecided"
                  .formatted(each, ancestor.block().height()));
        }
      }
      ancestor = history.proposed.get(ancestor.block().leaf().parent());
    }
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock proposed) {
    return validate(proposed, application::validate);
  }

  @Override
  public CompletionStage<Verdict> validateForVote(ProposedBlock proposed, VoteContext vote) {
    return validate(proposed, block -> application.validateForVote(block, vote));
  }

  private CompletionStage<Verdict> validate(
      ProposedBlock proposed, Function<ProposedBlock, CompletionStage<Verdict>> asked) {
    history.proposed.put(proposed.block().commitment(), proposed);
    if (proposed.block().height().value() == repeated) {
      beforeBlock(proposed.block().leaf().parent(), proposed.block().view());
      return asked.apply(proposed); // Not on its parent's state, so A1 does not apply.
    }
    // Asking twice tells a verdict that varies from one that is always wrong.
    compareVerdict(proposed, asked);
    Verdict verdict = compareVerdict(proposed, application::validate);
    Block block = proposed.block();
    Hash claimed = block.header().stateCommitment();
    Seen<BlockDraft> built = history.drafts.get(block.view());
    // A block other than the draft is the empty one of a late leader, which may be rejected.
    BlockDraft content = new BlockDraft(proposed.payload(), claimed, block.header().application());
    // The leader corrects a draft that has the parent's commitment, so any state will do.
    boolean corrected =
        claimed.equals(proposed.parentState().commitment()) && stateOf(verdict).isPresent();
    if (built != null
        && !corrected
        && built.value().equals(content)
        && !stateOf(verdict).equals(Optional.of(claimed))) {
      member.broke(
          built.node() == member.index() ? Rule.A3 : Rule.A1,
          block.height().value(),
          "node %d built the block with state %s\nnode %d %s"
              .formatted(built.node(), claimed, member.index(), describe(verdict)));
    }
    return member.afterExecuting(proposed.payload().transactions(), verdict);
  }

  private Verdict compareVerdict(
      ProposedBlock proposed, Function<ProposedBlock, CompletionStage<Verdict>> asked) {
    long height = proposed.block().height().value();
    beforeBlock(proposed.block().leaf().parent(), proposed.block().view());
    Verdict verdict = result("validate", height, () -> asked.apply(proposed));
    Seen<Verdict> first =
        history.verdicts.putIfAbsent(
            proposed.block().commitment(), new Seen<>(member.index(), verdict));
    if (first != null && !stateOf(first.value()).equals(stateOf(verdict))) {
      member.broke(
          Rule.A1,
          height,
          "node %d %s\nnode %d then %s"
              .formatted(first.node(), describe(first.value()), member.index(), describe(verdict)));
    }
    return verdict;
  }

  private static Optional<Hash> stateOf(Verdict verdict) {
    return verdict instanceof Verdict.Accepted accepted
        ? Optional.of(accepted.state().commitment())
        : Optional.empty();
  }

  private static String describe(Verdict verdict) {
    return verdict instanceof Verdict.Rejected rejected
        ? "rejected the block: " + rejected.reason()
        : "accepted the block with state " + stateOf(verdict).orElseThrow();
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    long height = block.height().value();
    beforeBlock(block.block().leaf().parent(), block.view());
    result("onDecide", height, () -> application.onDecide(block).thenApply(_ -> true));
    compareState(nextBlock, "onDecide", height);
    nextBlock = Rule.SAME_STATE;
    for (Transaction transaction : block.transactions()) {
      Seen<Objection> objection = history.objections.get(transaction);
      if (objection != null && objection.value().height() < height) {
        member.broke(
            Rule.A6,
            height,
            "the block contains %s\nnode %d rejected it at height %d: %s"
                .formatted(
                    transaction,
                    objection.node(),
                    objection.value().height(),
                    objection.value().reason()));
      }
      history.decided.add(transaction);
    }
    member.applied(block);
    return member.afterCommit();
  }

  /** Called before each call that may execute a block. */
  void beforeBlock(Hash parent, View view) {}

  final void onRestored(long height) {
    compareState(Rule.A5, "restore", height);
    nextBlock = Rule.A5;
    history.restores++;
    member.reached(height);
  }

  final void compareState(Rule rule, String method, long height) {
    Object state = call("state", height, member::state);
    Seen<Object> first = history.states.putIfAbsent(height, new Seen<>(member.index(), state));
    if (first != null && !first.value().equals(state)) {
      member.broke(
          rule,
          height,
          "after %s its state is %s\nthe first state seen at this height, on node %d, was %s"
              .formatted(method, state, first.node(), first.value()));
    }
  }

  final <T> T result(String method, long height, Supplier<CompletionStage<T>> stage) {
    return call(
        method,
        height,
        () -> stage.get().toCompletableFuture().get(PATIENCE_SECONDS, TimeUnit.SECONDS));
  }

  final <T> T call(String method, long height, Callable<T> call) {
    try {
      return Objects.requireNonNull(call.call(), "the result is null");
    } catch (Exception | AssertionError e) {
      // Failure policy: recorded here, because a node only logs most failures of its application.
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      Throwable cause = e instanceof ExecutionException ? e.getCause() : e;
      String what =
          e instanceof TimeoutException
              ? " did not complete within " + PATIENCE_SECONDS + " s"
              : " failed: " + cause;
      member.broke(Rule.NO_FAILURE, height, method + what, cause);
      throw new IllegalStateException(method + what, cause);
    }
  }
}

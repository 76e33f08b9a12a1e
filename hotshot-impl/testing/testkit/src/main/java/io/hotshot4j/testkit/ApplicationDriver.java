package io.hotshot4j.testkit;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Drives an application through a chain, as an engine would. */
final class ApplicationDriver {
  /** A block with what it is judged on, and the driver that made it. */
  record Step(Block block, Payload payload, StateRef parentState, ApplicationDriver leader) {
    Step on(StateRef state) {
      return new Step(block, payload, state, leader);
    }

    Rule.Subject subject() {
      return new Rule.Subject(block.height().value(), payload.transactions());
    }
  }

  private final Application application;
  private final Waiting waiting;
  private final KitChain chain;
  private UnaryOperator<List<Transaction>> pool = UnaryOperator.identity();
  private List<Payload> undecided = List.of();
  private Block parent;
  private StateRef state;
  private Optional<NextEpoch> end = Optional.empty();
  private long views = 1;
  private long millis = 1_000;

  /** The blocks that this driver built and that some node has accepted. */
  private final Set<Hash> accepted = new HashSet<>();

  /** From a genesis that names the application's initial state. */
  ApplicationDriver(KitChain chain, Application application, Hash initialState, Waiting waiting) {
    this.chain = chain;
    this.application = chain.scheduled(application);
    this.waiting = waiting;
    this.parent = chain.genesis().withInitialState(initialState).block();
    this.state = StateRef.of(initialState);
    application.onStart(BlockHeight.GENESIS);
  }

  /** Passes the transactions for each draft to a function, which returns those that are pending. */
  void offerTo(UnaryOperator<List<Transaction>> ownPool) {
    pool = ownPool;
  }

  /** Builds the next blocks on one that is accepted, but not decided yet. */
  void extend(Step step, StateRef after) {
    parent = step.block();
    state = after;
    undecided = List.of(step.payload());
  }

  /** Sets how many views and milliseconds lie between a parent and the blocks built on it. */
  void pace(long viewsApart, long millisApart) {
    views = viewsApart;
    millis = millisApart;
  }

  /** The blocks that are built from now on end the epoch. */
  void endEpochWith(NextEpoch next) {
    end = Optional.of(next);
  }

  private View view() {
    return new View(parent.view().value() + views);
  }

  private long timestampMillis() {
    return parent.header().timestampMillis() + millis;
  }

  /** These transactions in the next block. */
  Rule.Subject subject(List<Transaction> transactions) {
    return new Rule.Subject(parent.height().value() + 1, transactions);
  }

  Application application() {
    return application;
  }

  StateRef state() {
    return state;
  }

  Step build(List<Transaction> pending) {
    return propose(
        draft(pending, Genesis.DEFAULT_MAX_TRANSACTIONS, Genesis.DEFAULT_MAX_BLOCK_BYTES));
  }

  /** As on a leader, a draft with the parent's commitment gets the one that validate returns. */
  Step propose(BlockDraft draft) {
    Step step = step(draft);
    return draft.stateCommitment().equals(state.commitment())
            && judge(step) instanceof Verdict.Accepted trial
        ? step(new BlockDraft(draft.payload(), trial.state().commitment(), draft.header()))
        : step;
  }

  BlockDraft draft(List<Transaction> pending, int maxTransactions, int maxBytes) {
    BuildContext context =
        new BuildContext(
            view(),
            parent,
            state,
            pool.apply(pending),
            maxTransactions,
            maxBytes,
            Duration.ofSeconds(10));
    BlockStamp stamp = chain.stamp(context, timestampMillis(), end, undecided);
    return result("build", subject(pending), () -> application.build(context, stamp));
  }

  /** The block of a draft on the last decided one. */
  Step step(BlockDraft draft) {
    chain.add(parent.leaf());
    Payload payload = draft.payload();
    BlockHeader header =
        new BlockHeader(
            application.commit(payload),
            payload.encoded().length(),
            payload.transactions().size(),
            Hash.ZERO,
            timestampMillis(),
            draft.stateCommitment(),
            draft.header());
    Block block =
        Block.extending(parent.leaf(), view(), Epoch.FIRST, end.map(header::ending).orElse(header));
    return new Step(block, payload, state, this);
  }

  /** An empty block with the parent's state commitment. */
  Step unchanged() {
    return step(BlockDraft.of(Payload.EMPTY, state));
  }

  Verdict judge(Step step) {
    ProposedBlock proposed =
        new ProposedBlock(step.block(), step.payload(), localState(step.parentState()));
    return result("validate", step.subject(), () -> application.validate(proposed));
  }

  /** Another node's references mean nothing here. */
  private StateRef localState(StateRef given) {
    return given.commitment().equals(state.commitment()) && given.reference() != null
        ? state
        : given;
  }

  /** Whether it is submitted now or waits already. */
  Optional<String> objectionTo(Transaction transaction) {
    try {
      return application
          .objectionTo(transaction)
          .or(() -> application.objectionToPending(transaction));
    } catch (RuntimeException e) {
      // Failure policy: as on a node, the transaction is not admitted.
      return Optional.of(e.toString());
    }
  }

  /** Validates a built block, which must be accepted with the state in its header. */
  StateRef accept(Step step) {
    Verdict verdict = judge(step);
    Set<Hash> acceptedBefore = step.leader().accepted;
    if (verdict instanceof Verdict.Accepted valid && confirms(verdict, step)) {
      acceptedBefore.add(step.block().commitment());
      requireSameFromHeader(step, verdict);
      return valid.state();
    }
    boolean varies = acceptedBefore.contains(step.block().commitment());
    throw (varies ? Rule.A1 : Rule.A3)
        .violated(
            culprit(step),
            "the block was %s with state %s\n  validate then %s"
                .formatted(
                    varies ? "accepted" : "built",
                    step.block().header().stateCommitment(),
                    verdict instanceof Verdict.Rejected rejected
                        ? "rejected it: " + rejected.reason()
                        : outcome(verdict)),
            null);
  }

  /** Voters validate such a block with its payload, and other nodes from its header. */
  private void requireSameFromHeader(Step step, Verdict withPayload) {
    if (application instanceof DispersedApplication dispersed
        && dispersed.needsPayload(step.block().header())) {
      Verdict fromHeader =
          result(
              "validateHeader",
              step.subject(),
              () -> dispersed.validateHeader(step.block(), localState(step.parentState())));
      Rule.A1.requireEqual(
          outcome(withPayload),
          outcome(fromHeader),
          step.subject(),
          "the verdict of validateHeader on a block that needs its payload");
    }
  }

  private static boolean confirms(Verdict verdict, Step step) {
    return verdict instanceof Verdict.Accepted valid
        && valid.state().commitment().equals(step.block().header().stateCommitment());
  }

  /**
   * Builds ever longer parts of a block that is not confirmed, and returns the transaction with
   * which that begins. Returns all transactions if no single one is to blame.
   */
  private Rule.Subject culprit(Step step) {
    List<Transaction> all = step.payload().transactions();
    if (!step.leader().parent.equals(parent)) {
      return step.subject();
    }
    try {
      for (int count = 0; count <= all.size(); count++) {
        Step part = step.leader().build(all.subList(0, count));
        if (!confirms(judge(part), part)) {
          return count == 0 ? step.subject() : subject(List.of(all.get(count - 1)));
        }
      }
      return step.subject();
    } catch (AssertionError _) {
      // Failure policy: a further defect must not hide the one that is being reported.
      return step.subject();
    }
  }

  DecidedBlock decide(Step step, StateRef after) {
    parent = step.block();
    state = after;
    undecided = List.of();
    DecidedBlock decided = decided(step);
    // Every other block comes with its state, as a node gives some with and some without.
    Optional<StateRef> given = Optional.of(after).filter(_ -> decided.height().value() % 2 == 0);
    apply(
        application, new DecidedBlock(decided.block(), decided.payload(), decided.proof(), given));
    return decided;
  }

  void again(Step step) {
    DecidedBlock block = decided(step);
    result("the repeated onDecide", step.subject(), () -> application.onDecide(block));
  }

  /** Gives a decided block to any node's application. */
  void apply(Application node, DecidedBlock block) {
    result("onDecide", subject(block), () -> node.onDecide(block));
  }

  static Rule.Subject subject(DecidedBlock block) {
    return new Rule.Subject(block.height().value(), block.transactions());
  }

  private <T> T result(String method, Rule.Subject subject, Supplier<CompletionStage<T>> call) {
    try {
      return waiting.result(method, call.get());
    } catch (AssertionError e) {
      throw Rule.NO_FAILURE.violated(subject, String.valueOf(e.getMessage()), e);
    } catch (RuntimeException e) {
      // Failure policy: throwing means the same as a failed stage.
      throw Rule.NO_FAILURE.violated(subject, method + " failed: " + e, e);
    }
  }

  static String outcome(Verdict verdict) {
    return verdict instanceof Verdict.Accepted accepted
        ? "accepted, state " + accepted.state().commitment()
        : "rejected";
  }

  private static DecidedBlock decided(Step step) {
    Block child =
        Block.extending(
            step.block().leaf(),
            step.block().view().next(),
            Epoch.FIRST,
            step.leader().chain.genesis().header());
    QuorumCertificate qc =
        new QuorumCertificate(
            child.commitment(), child.view(), Epoch.FIRST, SignerSet.of(0), Bytes.EMPTY);
    return new DecidedBlock(
        step.block(),
        step.payload(),
        new CommitProof(List.of(step.block().leaf()), child.leaf(), qc));
  }

  /** Checks a commitment reported at startup as a node does. A4 allows that of the next block. */
  static void requireStateAt(
      BlockHeight resumed, Hash reported, Hash initial, List<DecidedBlock> chain) {
    List<Hash> states = new ArrayList<>(List.of(initial));
    chain.forEach(block -> states.add(block.block().header().stateCommitment()));
    int height = (int) resumed.value();
    boolean undeclared = height == 0 && initial.equals(Hash.ZERO);
    Rule.A4.require(
        undeclared
            || states.subList(height, Math.min(height + 2, states.size())).contains(reported),
        new Rule.Subject(height, List.of()),
        "stateCommitmentAtStart returned "
            + reported
            + ", but the chain has "
            + states.get(height));
  }
}

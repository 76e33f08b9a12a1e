package io.hotshot4j.testkit;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Checks an {@link Application} against rules A1 to A4, A6 and related requirements. */
public abstract class ApplicationTck extends ApplicationFixture {
  private static final int BLOCKS = 8;
  private static final int PER_BLOCK = 5;

  /**
   * Returns a new application in its initial state. Each call represents a different node.
   *
   * @throws Exception to fail the test
   */
  protected abstract Application application() throws Exception;

  /** Returns a transaction that your application accepts, distinct for each number. */
  protected Transaction transaction(int number) {
    return Transaction.ofUtf8("transaction " + number);
  }

  /**
   * Returns the application's state after the decided blocks, as a value with {@code equals}.
   * Exclude anything sent to other systems. By default, states are not compared.
   */
  protected Object state(Application application) {
    return "";
  }

  /**
   * Returns the same node's application after a restart, with only its durable state. By default,
   * no state survives.
   *
   * @throws Exception to fail the test
   */
  protected Application restarted(Application application) throws Exception {
    return application();
  }

  private ApplicationDriver driver() throws Exception {
    return drive(application());
  }

  private Application fresh() throws Exception {
    return known().scheduled(application());
  }

  private void requireSameState(
      Rule rule,
      ApplicationDriver expected,
      ApplicationDriver actual,
      ApplicationDriver.Step step,
      String what) {
    rule.requireEqual(
        state(expected.application()), state(actual.application()), step.subject(), what);
  }

  private static void requireSameVerdict(
      ApplicationDriver one, ApplicationDriver other, ApplicationDriver.Step step) {
    Rule.A1.requireEqual(
        ApplicationDriver.outcome(one.judge(step)),
        ApplicationDriver.outcome(other.judge(step)),
        step.subject(),
        "the verdict of another node");
  }

  /** Both nodes validate and apply a block, and must end in the same state. */
  private void decideOnBoth(
      ApplicationDriver leader, ApplicationDriver follower, ApplicationDriver.Step step) {
    StateRef own = leader.accept(step);
    StateRef others = follower.accept(step);
    leader.decide(step, own);
    follower.decide(step, others);
    requireSameState(Rule.SAME_STATE, leader, follower, step, "the state of another node");
  }

  private List<Transaction> transactions(int from, int count) {
    return IntStream.range(from, from + count).mapToObj(this::transaction).toList();
  }

  private List<Transaction> ofBlock(int block) {
    return transactions(block * PER_BLOCK, PER_BLOCK);
  }

  @Test
  @DisplayName("the commitment depends only on the payload, on every node and thread")
  void commitmentIsAFunctionOfThePayload() throws Exception {
    Application one = fresh();
    Application other = fresh();
    List<Payload> payloads = new ArrayList<>(List.of(Payload.EMPTY));
    for (int block = 0; block < BLOCKS; block++) {
      payloads.add(Payload.of(ofBlock(block)));
    }
    List<Hash> expected = payloads.stream().map(one::commit).toList();
    new Waiting(patience())
        .inParallel(
            "committing",
            "tck-commit-",
            _ -> {
              for (int i = 0; i < payloads.size(); i++) {
                Payload payload = payloads.get(i);
                Rule.Subject subject = Rule.Subject.ofPayload(payload.transactions());
                Hash actual;
                try {
                  actual = other.commit(payload);
                } catch (RuntimeException e) {
                  // Failure policy: reported with the payload.
                  throw Rule.NO_FAILURE.violated(subject, "commit failed: " + e, e);
                }
                Rule.COMMITMENT.requireEqual(
                    expected.get(i), actual, subject, "the commitment on another node and thread");
              }
            });
  }

  @Test
  @DisplayName("different payloads have different commitments")
  void otherPayloadsHaveOtherCommitments() throws Exception {
    Application application = fresh();
    List<Transaction> all = transactions(0, 3);
    Hash commitment = application.commit(Payload.of(all));
    BiConsumer<String, List<Transaction>> differs =
        (change, other) ->
            Rule.COMMITMENT.require(
                !application.commit(Payload.of(other)).equals(commitment),
                Rule.Subject.ofPayload(all),
                change + " did not change the commitment");
    differs.accept("removing the last transaction", all.subList(0, 2));
    differs.accept("removing all transactions", List.of());
    differs.accept("reordering", List.of(all.get(2), all.get(1), all.get(0)));
    differs.accept("replacing a transaction", List.of(all.get(0), transaction(7), all.get(2)));
  }

  @Test
  @DisplayName("A3: a built block is valid on the leader and on every other node")
  void builtBlocksAreValid() throws Exception {
    ApplicationDriver leader = driver();
    ApplicationDriver follower = driver();
    for (int block = 0; block < BLOCKS; block++) {
      decideOnBoth(leader, follower, leader.build(ofBlock(block)));
    }
  }

  @Test
  @DisplayName("A3: build, validate and onDecide agree on each block's timestamp and proposer")
  void timeAndProposerComeFromTheBlock() throws Exception {
    // Timestamps may repeat or jump, and failed views separate the proposer from the height.
    long[] millis = {1_700_000_000_123L, 1, 0, 86_400_000, 999, 0};
    long[] views = {2, 1, 3, 4, 1, 2};
    ApplicationDriver leader = driver();
    ApplicationDriver replaying = driver();
    for (int block = 0; block < millis.length; block++) {
      leader.pace(views[block], millis[block]);
      ApplicationDriver.Step step = leader.build(ofBlock(block));
      replaying.apply(replaying.application(), leader.decide(step, leader.accept(step)));
      requireSameState(
          Rule.SAME_STATE, leader, replaying, step, "the state of a node that only applies blocks");
    }
  }

  @Test
  @DisplayName("A1: a block always gets the same verdict, whatever was validated in between")
  void validationIsDeterministic() throws Exception {
    ApplicationDriver one = driver();
    ApplicationDriver other = driver();
    for (int block = 0; block < BLOCKS; block++) {
      ApplicationDriver.Step step = one.build(ofBlock(block));
      ApplicationDriver.Step sibling = one.build(transactions(1000 + block * PER_BLOCK, 2));
      one.accept(step);
      one.accept(sibling);
      other.accept(sibling);
      decideOnBoth(one, other, step);
    }
  }

  @Test
  @DisplayName("validation has no side effects: only decided blocks change the state")
  void judgingHasNoEffect() throws Exception {
    ApplicationDriver busy = driver();
    ApplicationDriver quiet = driver();
    for (int block = 0; block < BLOCKS; block++) {
      for (int i = 0; i < 3; i++) {
        ApplicationDriver.Step sibling = busy.build(transactions(2000 + 10 * block + i, 1));
        busy.accept(sibling);
        requireSameState(
            Rule.SAME_STATE, quiet, busy, sibling, "the state after validating an undecided block");
      }
      decideOnBoth(quiet, busy, quiet.build(ofBlock(block)));
    }
  }

  @Test
  @DisplayName("B-33, A-05: every payload gets a verdict, and the same one on every node")
  void garbageGetsAVerdict() throws Exception {
    ApplicationDriver one = driver();
    ApplicationDriver other = driver();
    Random random = new Random(2);
    for (int i = 0; i < 200; i++) {
      Payload garbage = garbage(random);
      Bytes header = random.nextInt(4) > 0 ? Bytes.EMPTY : Bytes.ofUtf8("header");
      requireSameVerdict(
          one, other, one.step(new BlockDraft(garbage, one.state().commitment(), header)));
    }
  }

  private static Payload garbage(Random random) {
    List<Transaction> garbage = new ArrayList<>();
    for (int n = random.nextInt(4); n >= 0; n--) {
      byte[] bytes = new byte[random.nextInt(40)];
      random.nextBytes(bytes);
      garbage.add(Transaction.of(Bytes.wrap(bytes)));
    }
    return Payload.of(garbage);
  }

  /** About a {@link DispersedApplication} only. */
  @Test
  @DisplayName("a built payload is fully effective, and effective is the same on every node")
  void payloadsCountTheSameEverywhere() throws Exception {
    ApplicationDriver leader = driver();
    if (leader.application() instanceof DispersedApplication one
        && fresh() instanceof DispersedApplication other) {
      Payload built = leader.build(ofBlock(0)).payload();
      Rule.EFFECTIVE.requireEqual(
          built,
          other.effective(built),
          leader.subject(built.transactions()),
          "the effective part of a built payload");
      Random random = new Random(3);
      for (int i = 0; i < 200; i++) {
        Payload garbage = garbage(random);
        Rule.EFFECTIVE.requireEqual(
            one.effective(garbage),
            other.effective(garbage),
            leader.subject(garbage.transactions()),
            "the effective part on another node");
      }
    }
  }

  @Test
  @DisplayName("the empty block of a leader whose build failed gets a verdict")
  void emptyBlockGetsAVerdict() throws Exception {
    ApplicationDriver one = driver();
    ApplicationDriver other = driver();
    requireSameVerdict(one, other, one.unchanged());
  }

  @Test
  @DisplayName("A1: a leader can take the state of its empty block from validate")
  void emptyBlockGetsItsStateFromValidate() throws Exception {
    ApplicationDriver leader = driver();
    ApplicationDriver follower = driver();
    decideOnBoth(leader, follower, leader.build(ofBlock(0)));
    // An application may reject all such blocks; its late leaders then lose their views.
    if (leader.judge(leader.unchanged()) instanceof Verdict.Accepted trial) {
      Hash state = trial.state().commitment();
      ApplicationDriver.Step empty = leader.step(new BlockDraft(Payload.EMPTY, state, Bytes.EMPTY));
      Rule.A1.requireEqual(
          ApplicationDriver.outcome(trial),
          ApplicationDriver.outcome(leader.judge(empty)),
          empty.subject(),
          "the state must not depend on the block's hash or state commitment, but the verdict on"
              + " the empty block with the commitment that validate returned");
      decideOnBoth(leader, follower, empty);
      decideOnBoth(leader, follower, leader.build(ofBlock(1)));
    }
  }

  @Test
  @DisplayName("the empty block of a leader whose build is late is also valid on the genesis")
  void emptyBlockIsValidOnGenesis() throws Exception {
    if (!initialState().equals(Hash.ZERO) && fresh() instanceof DurableApplication durable) {
      Rule.INITIAL_STATE.require(
          durable.durableState().isPresent(),
          new Rule.Subject(0, List.of()),
          "the genesis declares a state, but durableState reports none, so a node cannot tell an"
              + " empty database from the agreed one; report the initial state at height 0");
    }
    ApplicationDriver one = driver();
    Verdict first = one.judge(one.unchanged());
    ApplicationDriver.Step step = one.build(ofBlock(0));
    one.decide(step, one.accept(step));
    // An application may reject empty blocks, or change its state in them.
    if (one.judge(one.unchanged()) instanceof Verdict.Accepted later
        && later.state().commitment().equals(one.state().commitment())) {
      Rule.INITIAL_STATE.require(
          first instanceof Verdict.Accepted accepted
              && (accepted.state().commitment().equals(initialState()) || dependsOnTime(first)),
          new Rule.Subject(1, List.of()),
          "the state before the first block differs from the genesis; set it with"
              + " Genesis.withInitialState, and override initialState() in this test");
    }
  }

  /** Whether the verdict on an empty first block changes with its timestamp and proposer. */
  private boolean dependsOnTime(Verdict first) throws Exception {
    ApplicationDriver later = driver();
    later.pace(2, 1_700_000_000_123L);
    return !ApplicationDriver.outcome(later.judge(later.unchanged()))
        .equals(ApplicationDriver.outcome(first));
  }

  @Test
  @DisplayName("B-33: a header with a false state commitment is not confirmed")
  void stateIsNotTakenFromTheHeader() throws Exception {
    ApplicationDriver leader = driver();
    ApplicationDriver follower = driver();
    ApplicationDriver.Step honest = leader.build(ofBlock(0));
    Hash lie = Statements.hash(0x5a);
    ApplicationDriver.Step lying =
        leader.step(new BlockDraft(honest.payload(), lie, honest.block().header().application()));
    Verdict verdict = follower.judge(lying);
    Rule.SAME_STATE.require(
        !(verdict instanceof Verdict.Accepted accepted)
            || !accepted.state().commitment().equals(lie),
        lying.subject(),
        "validate returned the header's false state commitment instead of computing the state");
  }

  @Test
  @DisplayName("build respects its limits and works without pending transactions")
  void buildKeepsItsLimits() throws Exception {
    ApplicationDriver leader = driver();
    for (int count : new int[] {0, 1, PER_BLOCK}) {
      for (int most : new int[] {PER_BLOCK, 100}) {
        int bytes = 4 + transactions(0, count).stream().mapToInt(Payload::encodedLength).sum();
        BlockDraft draft = leader.draft(transactions(0, count), most, bytes);
        int built = draft.payload().transactions().size();
        Rule.Subject subject = leader.subject(draft.payload().transactions());
        Rule.LIMITS.require(
            built <= most, subject, built + " transactions exceed the limit of " + most);
        int length = draft.payload().encoded().length();
        Rule.LIMITS.require(
            length <= bytes, subject, length + " bytes exceed the limit of " + bytes);
        Rule.LIMITS.require(
            draft.header().length() <= BlockHeader.MAX_APPLICATION_BYTES,
            subject,
            "the application header is longer than "
                + BlockHeader.MAX_APPLICATION_BYTES
                + " bytes");
      }
    }
  }

  @Test
  @DisplayName("an own pool does not repeat the transactions of an undecided parent")
  void undecidedTransactionsAreNotRepeated() throws Exception {
    ApplicationDriver leader = driver();
    ApplicationDriver.Step parent = leader.build(ofBlock(0));
    StateRef after = leader.accept(parent);
    leader.extend(parent, after);
    List<Transaction> repeated =
        new ArrayList<>(
            leader
                .draft(List.of(), Genesis.DEFAULT_MAX_TRANSACTIONS, Genesis.DEFAULT_MAX_BLOCK_BYTES)
                .payload()
                .transactions());
    repeated.retainAll(parent.payload().transactions());
    leader.decide(parent, after);
    // An application may put the same transaction into every block on purpose.
    repeated.removeAll(
        leader
            .draft(List.of(), Genesis.DEFAULT_MAX_TRANSACTIONS, Genesis.DEFAULT_MAX_BLOCK_BYTES)
            .payload()
            .transactions());
    Rule.OWN_POOL.require(
        repeated.isEmpty(),
        leader.subject(repeated),
        "build repeats transactions until onDecide removes them; select them with BlockStamp.withoutUndecided");
  }

  @Test
  @DisplayName("A6: rejections are permanent")
  void objectionsAreForEver() throws Exception {
    ApplicationDriver leader = driver();
    List<Transaction> all = new ArrayList<>(transactions(0, BLOCKS * PER_BLOCK));
    all.addAll(List.of(Transaction.of(Bytes.EMPTY), Transaction.ofUtf8("of no application")));
    Map<Transaction, String> refused = new LinkedHashMap<>();
    for (int block = 0; block < BLOCKS; block++) {
      String when = " after " + block + " blocks";
      for (Transaction each : all) {
        Optional<String> objection = leader.objectionTo(each);
        if (objection.isPresent()) {
          refused.putIfAbsent(each, "rejected" + when + " (" + objection.get() + ")");
        } else {
          Rule.A6.require(
              !refused.containsKey(each),
              leader.subject(List.of(each)),
              "a transaction was " + refused.get(each) + " but is admitted" + when);
        }
      }
      List<Transaction> pending = new ArrayList<>(refused.keySet());
      pending.addAll(ofBlock(block));
      ApplicationDriver.Step step = leader.build(pending);
      for (Transaction each : step.payload().transactions()) {
        Rule.A6.require(
            !refused.containsKey(each),
            leader.subject(List.of(each)),
            "a transaction was " + refused.get(each) + " but is in a block built" + when);
      }
      leader.decide(step, leader.accept(step));
    }
  }

  @Test
  @DisplayName("A4: the last block may be delivered again after a crash")
  void lastBlockMayComeAgain() throws Exception {
    ApplicationDriver plain = driver();
    ApplicationDriver crashed = driver();
    for (int block = 0; block < BLOCKS; block++) {
      ApplicationDriver.Step step = plain.build(ofBlock(block));
      StateRef state = plain.accept(step);
      plain.decide(step, state);
      StateRef own = crashed.accept(step);
      crashed.decide(step, own);
      crashed.again(step);
      crashed.again(step);
      requireSameState(Rule.A4, plain, crashed, step, "the state after onDecide was repeated");
    }
  }

  @Test
  @DisplayName("A4, C-24: a restarted application reports its height and resumes from it")
  void restartedApplicationGoesOn() throws Exception {
    ApplicationDriver plain = driver();
    List<DecidedBlock> chain = new ArrayList<>();
    for (int block = 0; block < BLOCKS; block++) {
      ApplicationDriver.Step step = plain.build(ofBlock(block));
      chain.add(plain.decide(step, plain.accept(step)));
    }
    for (int crash = 0; crash <= BLOCKS; crash++) {
      Application before = fresh();
      before.onStart(BlockHeight.GENESIS);
      chain.subList(0, crash).forEach(block -> plain.apply(before, block));
      Application after = known().scheduled(restarted(before));
      BlockHeight resumed = after.onStart(new BlockHeight(crash));
      Rule.Subject last =
          new Rule.Subject(crash, crash == 0 ? List.of() : chain.get(crash - 1).transactions());
      Rule.A4.require(
          resumed.value() <= crash,
          last,
          "onStart returned " + resumed + ", above the last decided height");
      Optional<Hash> reported = after.stateCommitmentAtStart();
      if (reported.isPresent()) {
        ApplicationDriver.requireStateAt(
            resumed, reported.get(), initialState(), chain.subList(0, crash));
      }
      // Once more the last one it has, then what it has not.
      int from = (int) Math.max(0, resumed.value() - 1);
      chain.subList(from, BLOCKS).forEach(block -> plain.apply(after, block));
      Rule.A4.requireEqual(
          state(plain.application()),
          state(after),
          last,
          "after a crash at this height, the state at height " + BLOCKS);
    }
  }

  @Test
  @DisplayName("after a restart, a block is validated without the earlier state references")
  void judgesWithoutReferences() throws Exception {
    ApplicationDriver plain = driver();
    for (int block = 0; block < BLOCKS; block++) {
      ApplicationDriver.Step step = plain.build(ofBlock(block));
      StateRef state = plain.accept(step);
      Verdict verdict = plain.judge(step.on(StateRef.of(step.parentState().commitment())));
      Rule.A1.requireEqual(
          ApplicationDriver.outcome(Verdict.accept(state)),
          verdict instanceof Verdict.Rejected rejected
              ? "rejected: " + rejected.reason()
              : ApplicationDriver.outcome(verdict),
          step.subject(),
          "without a reference to the parent's state, the verdict");
      plain.decide(step, state);
    }
  }

  @Test
  @DisplayName("a new application starts at the genesis")
  void startsAtGenesis() throws Exception {
    for (long decided : new long[] {0, 5}) {
      BlockHeight resumed = fresh().onStart(new BlockHeight(decided));
      Rule.A4.require(
          resumed.value() <= decided,
          new Rule.Subject(decided, List.of()),
          "onStart of a new application returned " + resumed + ", above the last decided height");
    }
  }
}

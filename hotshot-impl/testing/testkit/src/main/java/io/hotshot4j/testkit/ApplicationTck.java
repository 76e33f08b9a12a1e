package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Checks an {@link Application} against rules A1 to A4, A6 and related requirements. */
public abstract class ApplicationTck {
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

  /**
   * Returns the commitment to the state before the first block, which your networks pass to {@code
   * Genesis.withInitialState}. The default is {@link Hash#ZERO}.
   */
  protected Hash initialState() {
    return Hash.ZERO;
  }

  /** Returns the time limit for one call. */
  protected Duration patience() {
    return Duration.ofSeconds(20);
  }

  private ApplicationDriver driver() throws Exception {
    return new ApplicationDriver(application(), initialState(), new Waiting(patience()));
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
    Application one = application();
    Application other = application();
    List<Payload> payloads = new ArrayList<>();
    for (int block = 0; block < BLOCKS; block++) {
      payloads.add(Payload.of(ofBlock(block)));
    }
    List<Hash> expected = payloads.stream().map(one::commit).toList();
    AtomicInteger wrong = new AtomicInteger();
    new Waiting(patience())
        .inParallel(
            "committing",
            "tck-commit-",
            i -> {
              if (!payloads.stream().map(other::commit).toList().equals(expected)) {
                wrong.incrementAndGet();
              }
            });
    assertEquals(0, wrong.get());
    assertEquals(one.commit(Payload.EMPTY), other.commit(Payload.EMPTY));
  }

  @Test
  @DisplayName("different payloads have different commitments")
  void otherPayloadsHaveOtherCommitments() throws Exception {
    Application application = application();
    List<Transaction> all = new ArrayList<>(transactions(0, 3));
    Hash commitment = application.commit(Payload.of(all));
    assertNotEquals(
        commitment,
        application.commit(Payload.of(all.subList(0, 2))),
        "removing a transaction did not change the commitment");
    assertNotEquals(
        commitment, application.commit(Payload.EMPTY), "the empty payload has the same commitment");
    java.util.Collections.reverse(all);
    assertNotEquals(
        commitment,
        application.commit(Payload.of(all)),
        "reordering did not change the commitment");
    all.set(1, transaction(7));
    assertNotEquals(
        commitment,
        application.commit(Payload.of(all)),
        "replacing a transaction did not change the commitment");
  }

  @Test
  @DisplayName("A3: a built block is valid on the leader and on every other node")
  void builtBlocksAreValid() throws Exception {
    ApplicationDriver leader = driver();
    ApplicationDriver follower = driver();
    for (int block = 0; block < BLOCKS; block++) {
      ApplicationDriver.Step step = leader.build(ofBlock(block));
      StateRef own = leader.accept(step);
      StateRef others = follower.accept(step);
      assertEquals(own.commitment(), others.commitment(), "block " + block);
      assertEquals(step.block().header().stateCommitment(), own.commitment(), "block " + block);
      leader.decide(step, own);
      follower.decide(step, others);
    }
    assertEquals(state(leader.application()), state(follower.application()));
  }

  @Test
  @DisplayName("A1: a block always gets the same verdict, whatever was validated in between")
  void validationIsDeterministic() throws Exception {
    ApplicationDriver one = driver();
    ApplicationDriver other = driver();
    for (int block = 0; block < BLOCKS; block++) {
      ApplicationDriver.Step step = one.build(ofBlock(block));
      ApplicationDriver.Step sibling = one.build(transactions(1000 + block * PER_BLOCK, 2));
      StateRef first = one.accept(step);
      one.accept(sibling);
      assertEquals(
          first.commitment(),
          one.accept(step).commitment(),
          "the state after validating the block again");
      other.accept(sibling);
      StateRef afterwards = other.accept(step);
      assertEquals(
          first.commitment(),
          afterwards.commitment(),
          "the state after validating in another order");
      one.decide(step, first);
      other.decide(step, afterwards);
    }
    assertEquals(state(one.application()), state(other.application()));
  }

  @Test
  @DisplayName("validation has no side effects: only decided blocks change the state")
  void judgingHasNoEffect() throws Exception {
    ApplicationDriver busy = driver();
    ApplicationDriver quiet = driver();
    for (int block = 0; block < BLOCKS; block++) {
      for (int i = 0; i < 3; i++) {
        busy.accept(busy.build(transactions(2000 + 10 * block + i, 1)));
      }
      ApplicationDriver.Step step = quiet.build(ofBlock(block));
      quiet.decide(step, quiet.accept(step));
      busy.decide(step, busy.accept(step));
    }
    assertEquals(state(quiet.application()), state(busy.application()));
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
      ApplicationDriver.Step step =
          one.step(new BlockDraft(garbage, one.state().commitment(), header));
      assertEquals(
          ApplicationDriver.outcome(one.judge(step)), ApplicationDriver.outcome(other.judge(step)));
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
        && application() instanceof DispersedApplication other) {
      Payload built = leader.build(ofBlock(0)).payload();
      assertEquals(built, other.effective(built), "the effective part of another node's payload");
      Random random = new Random(3);
      for (int i = 0; i < 200; i++) {
        Payload garbage = garbage(random);
        assertEquals(one.effective(garbage), other.effective(garbage));
      }
    }
  }

  @Test
  @DisplayName("the empty block of a leader whose build failed gets a verdict")
  void emptyBlockGetsAVerdict() throws Exception {
    ApplicationDriver one = driver();
    ApplicationDriver other = driver();
    ApplicationDriver.Step empty = one.unchanged();
    assertEquals(
        ApplicationDriver.outcome(one.judge(empty)), ApplicationDriver.outcome(other.judge(empty)));
  }

  @Test
  @DisplayName("the empty block of a leader whose build is late is also valid on the genesis")
  void emptyBlockIsValidOnGenesis() throws Exception {
    ApplicationDriver one = driver();
    Verdict first = one.judge(one.unchanged());
    ApplicationDriver.Step step = one.build(ofBlock(0));
    one.decide(step, one.accept(step));
    // An application may do without such blocks, but then everywhere.
    if (one.judge(one.unchanged()) instanceof Verdict.Accepted) {
      assertEquals(
          "accepted, state " + initialState(),
          ApplicationDriver.outcome(first),
          "The state before the first block differs from the genesis; set it with"
              + " Genesis.withInitialState, and override initialState() in this test");
    }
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
    assertTrue(
        !(verdict instanceof Verdict.Accepted accepted)
            || !accepted.state().commitment().equals(lie),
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
        assertTrue(built <= most, built + " transactions exceed the limit of " + most);
        int length = draft.payload().encoded().length();
        assertTrue(length <= bytes, length + " bytes exceed the limit of " + bytes);
        assertTrue(draft.header().length() <= BlockHeader.MAX_APPLICATION_BYTES);
      }
    }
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
          assertNull(
              refused.get(each),
              () -> each.utf8() + " was rejected earlier but is admitted" + when);
        }
      }
      List<Transaction> pending = new ArrayList<>(refused.keySet());
      pending.addAll(ofBlock(block));
      ApplicationDriver.Step step = leader.build(pending);
      for (Transaction each : step.payload().transactions()) {
        assertNull(
            refused.get(each), () -> each.utf8() + " was rejected but is in a block built" + when);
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
      assertEquals(state(plain.application()), state(crashed.application()), "block " + block);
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
      Waiting waiting = new Waiting(patience());
      Application before = application();
      before.onStart(BlockHeight.GENESIS);
      for (DecidedBlock block : chain.subList(0, crash)) {
        waiting.result("onDecide", before.onDecide(block));
      }
      Application after = restarted(before);
      BlockHeight resumed = after.onStart(new BlockHeight(crash));
      assertTrue(
          resumed.value() <= crash,
          "onStart returned " + resumed + ", above the last decided height " + crash);
      // Once more the last one it has, then what it has not.
      int from = (int) Math.max(0, resumed.value() - 1);
      for (DecidedBlock block : chain.subList(from, BLOCKS)) {
        waiting.result("onDecide", after.onDecide(block));
      }
      assertEquals(
          state(plain.application()), state(after), "the state after a crash at height " + crash);
    }
  }

  @Test
  @DisplayName("after a restart, a block is validated without the earlier state references")
  void judgesWithoutReferences() throws Exception {
    ApplicationDriver plain = driver();
    for (int block = 0; block < BLOCKS; block++) {
      ApplicationDriver.Step step = plain.build(ofBlock(block));
      StateRef state = plain.accept(step);
      ApplicationDriver.Step forgotten = step.on(StateRef.of(step.parentState().commitment()));
      Verdict verdict = plain.judge(forgotten);
      assertInstanceOf(Verdict.Accepted.class, verdict, () -> "the verdict was " + verdict);
      assertEquals(
          state.commitment(), ((Verdict.Accepted) verdict).state().commitment(), "block " + block);
      plain.decide(step, state);
    }
  }

  @Test
  @DisplayName("a new application starts at the genesis")
  void startsAtGenesis() throws Exception {
    assertEquals(BlockHeight.GENESIS, application().onStart(BlockHeight.GENESIS));
    assertTrue(application().onStart(new BlockHeight(5)).value() <= 5);
  }
}

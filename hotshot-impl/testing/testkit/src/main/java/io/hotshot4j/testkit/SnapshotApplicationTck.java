package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Checks a {@link SnapshotApplication} against rule A5, and its behaviour after a restore. {@link
 * ApplicationTck} covers the other rules, so run both kits.
 */
public abstract class SnapshotApplicationTck extends ApplicationFixture {
  private static final int BLOCKS = 8;
  static final int PER_BLOCK = 5;

  /** The height of an application that has fallen behind. */
  static final int BEHIND = 2;

  /** The height of the snapshot that it is offered. */
  static final int OFFERED = 5;

  /** Bounds the run time for large snapshots. */
  private static final int MAX_POSITIONS = 256;

  /**
   * Returns a new application in its initial state. Each call represents a different node.
   *
   * @throws Exception to fail the test
   */
  protected abstract SnapshotApplication application() throws Exception;

  /** Returns the full state after the decided blocks, as an immutable value with {@code equals}. */
  protected abstract Object state(Application application);

  /** Returns a transaction that changes the state. They are applied in order, from number 0. */
  protected Transaction transaction(int number) {
    return Transaction.ofUtf8("transaction " + number);
  }

  /**
   * Returns the same node's application after a restart, with only its durable state. By default,
   * no state survives.
   *
   * @throws Exception to fail the test
   */
  protected SnapshotApplication restarted(Application application) throws Exception {
    return application();
  }

  @Test
  @DisplayName("a snapshot gives another node the state after its block")
  void roundTrip() throws Exception {
    for (Checkpoint each : chain(PER_BLOCK)) {
      SnapshotApplication fresh = fresh();
      assertEquals(
          Optional.of(each.commitment()),
          fresh.snapshotCommitment(each.block(), each.snapshot()),
          "the result of snapshotCommitment at " + each);
      assertEquals(each.commitment(), restore(fresh, each), "the result of restore at " + each);
      fresh.onStart(each.block().height());
      assertEquals(each.state(), state(fresh), "the state restored at " + each);
    }
  }

  @Test
  @DisplayName("after a restore, onStart returns the snapshot's height")
  void startsAtTheSnapshot() throws Exception {
    Checkpoint offered = chain(PER_BLOCK).get(OFFERED - 1);
    for (int stored : new int[] {OFFERED, BLOCKS}) {
      SnapshotApplication fresh = fresh();
      restore(fresh, offered);
      assertEquals(offered.block().height(), fresh.onStart(new BlockHeight(stored)));
    }
  }

  @Test
  @DisplayName("a restored application validates, applies and takes snapshots like the others")
  void goesOnAlike() throws Exception {
    List<Checkpoint> chain = chain(PER_BLOCK);
    SnapshotApplication restored = fresh();
    restore(restored, chain.get(OFFERED - 1));
    restored.onStart(new BlockHeight(OFFERED));
    follow(restored, chain.subList(OFFERED, BLOCKS));

    Checkpoint last = chain.get(BLOCKS - 1);
    Bytes own = result("snapshot", restored.snapshot(last.decided()));
    assertEquals(
        last.commitment(),
        result("restore", fresh().restore(last.block(), own)),
        "the snapshot of a restored application");
  }

  @Test
  @DisplayName("a restore on a running node replaces the whole state")
  void replacesTheStateOfARunningNode() throws Exception {
    List<Checkpoint> chain = chain(PER_BLOCK);
    Checkpoint offered = chain.get(OFFERED - 1);
    SnapshotApplication behind = behind(chain);
    restore(behind, offered);
    assertEquals(offered.state(), state(behind), "the state restored at " + offered);
    follow(behind, chain.subList(OFFERED, BLOCKS));
  }

  @Test
  @DisplayName("A4: after a restore and a restart, onStart returns the height of the kept state")
  void restartAfterRestore() throws Exception {
    List<Checkpoint> chain = chain(PER_BLOCK);
    SnapshotApplication before = fresh();
    restore(before, chain.get(OFFERED - 1));
    SnapshotApplication after = known().scheduled(restarted(before));
    long kept = after.onStart(new BlockHeight(OFFERED)).value();
    assertTrue(
        kept <= OFFERED, "onStart returned " + kept + ", above the last decided height " + OFFERED);
    if (kept < OFFERED) {
      restore(after, chain.get(OFFERED - 1));
    }
    follow(after, chain.subList(OFFERED, BLOCKS));
  }

  @Test
  @DisplayName("A5: random bytes leave the state unchanged")
  void garbageLeavesTheState() throws Exception {
    Map<String, Bytes> garbage = new LinkedHashMap<>();
    Random random = new Random(5);
    for (int length = 1; length <= MAX_POSITIONS; length++) {
      byte[] bytes = new byte[length];
      random.nextBytes(bytes);
      garbage.put(length + " random bytes", Bytes.wrap(bytes));
    }
    offer(chain(PER_BLOCK), garbage);
  }

  @Test
  @DisplayName("A5: a truncated snapshot leaves the state unchanged")
  void truncatedSnapshotLeavesTheState() throws Exception {
    List<Checkpoint> chain = chain(PER_BLOCK);
    Bytes whole = chain.get(OFFERED - 1).snapshot();
    Map<String, Bytes> truncated = new LinkedHashMap<>();
    for (int length : positions(whole)) {
      truncated.put("the first " + length + " bytes of a snapshot", whole.slice(0, length));
    }
    offer(chain, truncated);
  }

  @Test
  @DisplayName("A5: an altered snapshot never gives a different state with the same commitment")
  void alteredSnapshotLeavesTheState() throws Exception {
    List<Checkpoint> chain = chain(PER_BLOCK);
    Bytes whole = chain.get(OFFERED - 1).snapshot();
    Map<String, Bytes> altered = new LinkedHashMap<>();
    for (int position : positions(whole)) {
      byte[] bytes = whole.toByteArray();
      bytes[position] ^= 1;
      altered.put("a snapshot with a bit flipped in byte " + position, Bytes.wrap(bytes));
    }
    offer(chain, altered);
  }

  @Test
  @DisplayName("A5: a snapshot of another height or chain leaves the state unchanged")
  void foreignSnapshotLeavesTheState() throws Exception {
    List<Checkpoint> chain = chain(PER_BLOCK);
    Map<String, Bytes> foreign = new LinkedHashMap<>();
    foreign.put("the snapshot of the previous block", chain.get(OFFERED - 2).snapshot());
    foreign.put("the snapshot of the next block", chain.get(OFFERED).snapshot());
    foreign.put("a snapshot of another chain", chain(PER_BLOCK - 2).get(OFFERED - 1).snapshot());
    offer(chain, foreign);
  }

  /**
   * Offers wrong snapshots to an application that is behind, which then has to follow the chain.
   */
  private void offer(List<Checkpoint> chain, Map<String, Bytes> snapshots) throws Exception {
    Checkpoint offered = chain.get(OFFERED - 1);
    Object before = chain.get(BEHIND - 1).state();
    assertNotEquals(before, offered.state(), "transaction(number) must change state(...)");
    SnapshotApplication behind = behind(chain);
    for (Map.Entry<String, Bytes> each : snapshots.entrySet()) {
      boolean passesCheck = passesCheck(behind, offered, each.getValue());
      assertEquals(before, state(behind), "the state after snapshotCommitment");
      if (confirms(behind, offered, each.getValue())) {
        // An encoding may have bytes without meaning, so other bytes may hold the right state.
        assertEquals(
            offered.state(),
            state(behind),
            "restore returned the header's commitment for " + each.getKey());
        behind = behind(chain);
      } else {
        assertFalse(
            passesCheck,
            "snapshotCommitment returned the header's commitment for " + each.getKey());
        assertEquals(before, state(behind), "the state after rejecting " + each.getKey());
      }
    }
    follow(behind, chain.subList(BEHIND, BLOCKS));
  }

  /** Returns whether snapshotCommitment returns the header's commitment. */
  private static boolean passesCheck(
      SnapshotApplication application, Checkpoint at, Bytes snapshot) {
    try {
      return application
          .snapshotCommitment(at.block(), snapshot)
          .equals(Optional.of(at.commitment()));
    } catch (DecodeException | RuntimeException _) {
      return false;
    }
  }

  /** Whether restore answers the header's commitment. A node takes any failure for a refusal. */
  private boolean confirms(SnapshotApplication application, Checkpoint at, Bytes snapshot) {
    CompletionStage<Hash> answer;
    try {
      answer = application.restore(at.block(), snapshot);
    } catch (RuntimeException _) {
      return false;
    }
    return result("restore", answer.handle((hash, _) -> at.commitment().equals(hash)));
  }

  /** Every index of a short snapshot; evenly spaced ones of a long one, with the first and last. */
  private static int[] positions(Bytes snapshot) {
    int count = Math.min(snapshot.length(), MAX_POSITIONS);
    return IntStream.range(0, count)
        .map(i -> (int) (i * (snapshot.length() - 1L) / Math.max(1, count - 1)))
        .toArray();
  }

  List<Checkpoint> chain(int perBlock) throws Exception {
    SnapshotApplication application = application();
    ApplicationDriver leader = drive(application);
    List<Checkpoint> chain = new ArrayList<>();
    for (int first = 0; chain.size() < BLOCKS; first += perBlock) {
      ApplicationDriver.Step step =
          leader.build(
              IntStream.range(first, first + perBlock).mapToObj(this::transaction).toList());
      DecidedBlock decided = leader.decide(step, leader.accept(step));
      Object state = state(application);
      assumeTrue(
          application.canSnapshot(decided.block()),
          "this test needs canSnapshot to allow each of its blocks");
      Bytes snapshot = result("snapshot", application.snapshot(decided));
      assertEquals(state, state(application), "the state after taking a snapshot");
      chain.add(new Checkpoint(step.parentState().commitment(), decided, state, snapshot));
    }
    return chain;
  }

  SnapshotApplication behind(List<Checkpoint> chain) throws Exception {
    SnapshotApplication application = fresh();
    application.onStart(BlockHeight.GENESIS);
    follow(application, chain.subList(0, BEHIND));
    return application;
  }

  void follow(Application application, List<Checkpoint> blocks) {
    for (Checkpoint each : blocks) {
      Payload payload = each.decided().payload();
      ProposedBlock proposed = new ProposedBlock(each.block(), payload, StateRef.of(each.parent()));
      assertEquals(
          ApplicationDriver.outcome(Verdict.accept(StateRef.of(each.commitment()))),
          ApplicationDriver.outcome(result("validate", application.validate(proposed))),
          "the verdict at " + each);
      result(
          "onDecide",
          application.onDecide(new DecidedBlock(each.block(), payload, each.decided().proof())));
      assertEquals(each.state(), state(application), "the state at " + each);
    }
  }

  private SnapshotApplication fresh() throws Exception {
    return known().scheduled(application());
  }

  private Hash restore(SnapshotApplication application, Checkpoint at) {
    return result("restore at " + at, application.restore(at.block(), at.snapshot()));
  }

  private <T> T result(String what, CompletionStage<T> stage) {
    return new Waiting(patience()).result(what, stage);
  }

  /** A block, the commitment to its parent's state, and the state and snapshot after it. */
  record Checkpoint(Hash parent, DecidedBlock decided, Object state, Bytes snapshot) {
    Block block() {
      return decided.block();
    }

    Hash commitment() {
      return block().header().stateCommitment();
    }

    @Override
    public String toString() {
      return "height " + decided.height().value();
    }
  }
}

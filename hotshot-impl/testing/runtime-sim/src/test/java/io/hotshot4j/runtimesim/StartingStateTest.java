package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a starting node takes its state from, on a chain whose genesis declares one. */
class StartingStateTest {
  private static final int MEMBER = 0;
  private static final int OBSERVER = 1;

  private final QuietNetwork network = new QuietNetwork(1, 2, 1, Availability.ALL, 3);
  private PrunedCounter member = new PrunedCounter();

  private static class EmptyDatabase extends PrunedCounter implements DurableApplication {
    @Override
    public Optional<DurableState> durableState() {
      return Optional.empty();
    }
  }

  private static final class EmptyWithSnapshots extends PrunedCounter.Whole
      implements DurableApplication {
    @Override
    public Optional<DurableState> durableState() {
      return Optional.empty();
    }
  }

  @BeforeEach
  void declareAState() {
    network.genesis = network.genesis.withInitialState(PrunedCounter.commitment(0));
  }

  @AfterEach
  void close() {
    network.close();
  }

  /** Returns the refusal, if there is one. */
  private Optional<String> start(int node, PrunedCounter application) {
    QuietNetwork.Machine machine = network.machine(node);
    machine.kill();
    machine.application = Optional.of(application);
    machine.mayBeRefused = true;
    machine.start();
    network.require("the start", () -> machine.node != null || machine.failure != null);
    member = node == MEMBER ? application : member;
    return Optional.ofNullable(machine.failure).map(Throwable::getMessage);
  }

  private void assertStarts(int node, PrunedCounter application) {
    assertEquals(Optional.empty(), start(node, application));
  }

  private void assertRefused(int node, PrunedCounter application, String why) {
    Optional<String> refusal = start(node, application);
    assertTrue(refusal.orElse("").contains(why), refusal::toString);
  }

  private void decide(int transactions) {
    for (long count = member.count + transactions; member.count < count; ) {
      long next = member.count + 1;
      network.submit(MEMBER);
      network.require("a decision", () -> member.count == next);
    }
  }

  private long takeSnapshot() {
    var taken = network.node(MEMBER).takeSnapshot().toCompletableFuture();
    network.require("a snapshot", taken::isDone);
    return taken.join().value();
  }

  private boolean hasPruned() {
    return network.node(MEMBER).decided(new BlockHeight(1)).isEmpty();
  }

  @Test
  void anEmptyDatabaseIsRefusedAtTheFirstStartAndAtALaterOne() {
    assertRefused(MEMBER, new EmptyDatabase(), "durableState reports none");
    assertStarts(MEMBER, new PrunedCounter());
    decide(2);
    assertRefused(OBSERVER, new EmptyDatabase(), "durableState reports none");
    assertRefused(MEMBER, new EmptyDatabase(), "durableState reports none");
  }

  @Test
  void anEmptyDatabaseStartsIfTheGenesisDeclaresNoState() {
    network.genesis = network.genesis.withInitialState(Hash.ZERO);
    assertStarts(MEMBER, new EmptyDatabase());
  }

  @Test
  void anEmptyDatabaseStartsOnlyOnceThereIsASnapshot() {
    assertStarts(MEMBER, new PrunedCounter.Whole());
    decide(2);
    assertRefused(OBSERVER, new EmptyWithSnapshots(), "can also start from a snapshot");
    takeSnapshot();
    for (int node : new int[] {OBSERVER, MEMBER}) {
      var restored = new EmptyWithSnapshots();
      assertStarts(node, restored);
      assertEquals(2, restored.count);
    }
  }

  @Test
  void anApplicationThatHasTheFirstStateOutsideItsDatabaseReplays() {
    assertStarts(MEMBER, new PrunedCounter());
    decide(2);
    var replaying =
        new EmptyDatabase() {
          @Override
          public Optional<Hash> stateCommitmentAtStart() {
            return Optional.of(commitment(count));
          }
        };
    assertStarts(OBSERVER, replaying);
    network.require("the replay", () -> replaying.count == 2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theStoredSnapshotReplacesAReplayUnlessTheApplicationNeedsTheBlocks(boolean needsBlocks) {
    assertStarts(MEMBER, new PrunedCounter.Whole());
    decide(2);
    long snapshot = takeSnapshot();
    decide(1);
    var restarted =
        new PrunedCounter.Whole() {
          long first = Long.MAX_VALUE;

          @Override
          public Optional<BlockHeight> oldestNeededBlock() {
            return Optional.of(new BlockHeight(needsBlocks ? snapshot : snapshot + 1));
          }

          @Override
          public CompletionStage<Void> onDecide(DecidedBlock block) {
            first = Math.min(first, block.height().value());
            return super.onDecide(block);
          }
        };
    assertStarts(MEMBER, restarted);
    assertEquals(needsBlocks ? 1 : snapshot + 1, restarted.first);
    assertEquals(3, restarted.count);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewArchiveStartsFromASnapshotOnlyIfNoMemberHasTheBlocks(boolean isPruned) {
    NodeOptions archiving = network.options;
    network.options = archiving.withSnapshotEvery(10).withRetainedBlocks(isPruned ? 4 : 1_000);
    assertStarts(MEMBER, new PrunedCounter.Whole());
    decide(40);
    assertEquals(isPruned, hasPruned());
    network.options = archiving;
    network.machine(OBSERVER).history = Optional.of((_, _) -> true);
    var archive = new PrunedCounter.Whole();
    assertStarts(OBSERVER, archive);
    network.require("the catch-up", () -> archive.count == 40);
    assertEquals(isPruned, network.node(OBSERVER).decided(new BlockHeight(1)).isEmpty());
  }

  /** The file may be damaged, or come from a backup that nothing has verified. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStreamedSnapshotOfAnEarlierRunIsVerifiedBeforeTheLogIsPruned(boolean isIntact) {
    assertStarts(MEMBER, new PrunedCounter.Streamed(0));
    decide(5);
    takeSnapshot();
    network.options = network.options.withSnapshotEvery(1_000).withRetainedBlocks(0);
    var reading =
        new PrunedCounter.Streamed(0) {
          @Override
          public SnapshotVerifier snapshotVerifier(Hash stateCommitment) {
            return super.snapshotVerifier(isIntact ? stateCommitment : Hash.ZERO);
          }
        };
    // It has its state, so that the start does not read the snapshot.
    network.kill(MEMBER);
    reading.height = member.height;
    reading.count = member.count;
    assertStarts(MEMBER, reading);
    decide(1);
    network.run(Duration.ofSeconds(40));
    decide(1);
    assertEquals(isIntact, hasPruned());
  }
}

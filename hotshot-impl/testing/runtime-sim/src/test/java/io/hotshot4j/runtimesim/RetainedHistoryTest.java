package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.node.Preparation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that begins at a snapshot fetches the retained blocks below it while it votes. */
@Tag("slow")
class RetainedHistoryTest extends HistoryFixture {
  @Test
  void aMemberVotesWhileItFetchesAndShowsItsProgress() {
    begin(LONG, LONG, LONG);
    startEmpty(NEW, LONG);
    stallFill();
    underLoad(() -> readiness().reason() == NodeReadiness.Reason.RETRIEVING);
    assertTrue(readiness().detail().endsWith("down to height " + lowest(NEW)));
    network.kill(2);
    network.decide(0);
    assertFalse(readiness().isReady());
    alter((_, range) -> Optional.of(range));
    underLoad(() -> readiness().isReady());
    assertEquals(1, lowest(NEW));
  }

  @ParameterizedTest(name = "after a restart: {0}")
  @ValueSource(booleans = {false, true})
  void aMemberGivesUpAndTriesAgainWhenAnotherOneConnects(boolean restarts) {
    leavesAt = 0;
    begin(100, 100, LONG);
    network.kill(2);
    network.start(NEW);
    troubles = network.troublesOf(NEW);
    awaitChain();
    underLoad(() -> readiness().isReady());
    network.run(Duration.ofMinutes(3));
    assertEquals(1, losses().size());
    if (restarts) {
      assertRestartsWithoutFetching();
    }
    assertTrue(readiness().detail().endsWith("blocks below height " + lowest(NEW)));
    network.machine(2).start();
    network.require("the connection", () -> network.node(NEW).status().peersPresent() == 3);
    assertFalse(readiness().isReady());
    network.require("readiness", () -> readiness().isReady());
    assertEquals(1, lowest(NEW));
    assertFalse(readiness().detail().contains("retained"));
  }

  /** A backup has neither the safety record nor the marker of a fill. */
  @Test
  void aMemberOnABackupFromDuringItsFillContinuesThat() {
    begin(LONG, LONG, LONG);
    startEmpty(NEW, LONG);
    interruptFill();
    var files = network.machine(NEW).copyDisk().contents();
    assertTrue(files.keySet().removeIf(name -> name.contains("snapshot-history")));
    network.machine(NEW).replaceDisk(Platter.of(files));
    network.machine(NEW).ledger = network.new SnapshotLedger();
    network.preparation = Preparation.REJOIN;
    alter((_, range) -> Optional.of(range));
    network.start(NEW);
    underLoad(() -> readiness().isReady());
    assertEquals(1, lowest(NEW));
  }

  @Test
  void anOrdinaryRestartFetchesNothing() {
    network.machine(NEW).history = Optional.of((_, _) -> true);
    fallBehind(150, 0);
    awaitChain();
    assertRestartsWithoutFetching();
  }

  @Test
  void aStorageThatCannotPrependIsReported() {
    network.machine(NEW).storageWrapper =
        storage ->
            new ForwardingStorage(storage) {
              @Override
              public boolean canPrepend() {
                return false;
              }
            };
    fallBehind(150);
    awaitChain();
    assertEquals(1, losses().size());
    assertTrue(losses().getFirst().contains("canPrepend"), troubles::toString);
    assertRestartsWithoutFetching();
    assertTrue(readiness().detail().contains("lacks the retained blocks"), readiness()::toString);
  }

  private void assertRestartsWithoutFetching() {
    network.kill(NEW);
    network.start(NEW);
    assertFalse(network.runUntil(() -> !isFilled(NEW), Duration.ofSeconds(10)));
    assertTrue(readiness().isReady());
  }

  @Test
  void onlyTheOwnRetentionIsFetchedAndNothingByAnObserver() {
    begin(LONG, LONG, LONG);
    startEmpty(NEW, 100);
    startEmpty(OBSERVER, 100);
    awaitFill(NEW);
    awaitFill(OBSERVER);

    assertTrue(lowest(NEW) >= snapshotOf(NEW) - 100);
    assertHoldsFrom(network.node(NEW).status().decidedHeight().value() - 100);
    assertEquals(snapshotOf(OBSERVER), lowest(OBSERVER));
  }

  @Test
  void automaticRetentionCoversAShortChain() {
    begin(LONG, LONG, LONG);
    startEmpty(NEW, NodeOptions.AUTOMATIC);
    assertHoldsFrom(1);
  }

  @ParameterizedTest(name = "at range {0}")
  @ValueSource(ints = {1, 3, 5})
  void aFillContinuesAfterALossOfPower(int range) {
    begin(LONG, LONG, LONG);
    startEmpty(NEW, LONG);
    network.require("the ranges", () -> ranges >= range);
    assertFalse(isFilled(NEW));
    network.machine(NEW).losePower();
    network.machine(NEW).start();
    assertHoldsFrom(1);
  }

  @Test
  void aMemberThatMissesTheSnapshotsAtItsStartFetchesTheBlocksLater() {
    begin(150, 150, 150);
    network.net.tap = (_, to, frame) -> Optional.of(frame).filter(_ -> to != NEW);
    startEmpty(NEW, 150);
    awaitStart(NEW);
    alter((_, range) -> Optional.of(range));
    network.decide(0);
    network.require("the chain", () -> network.node(NEW).status().appliedHeight().value() > height);
    awaitFill(NEW); // The retention moves on with the blocks that are decided meanwhile.
    assertHoldsFrom(network.node(0).status().decidedHeight().value() - 150);
  }

  @Test
  void aMemberThatHasFallenBehindFetchesTheBlocksBelowItsSnapshot() {
    fallBehind(150);
    awaitChain();
    assertHoldsUpToTheTip();
    assertEquals(List.of(), losses());
  }

  @ParameterizedTest(name = "the application retains them: {0}")
  @ValueSource(booleans = {true, false})
  void aSnapshotReplacesNoRetainedBlocksUntilTheRetentionIsShortened(boolean byApplication) {
    network.machine(NEW).history = Optional.of((_, _) -> byApplication);
    fallBehind(byApplication ? 150 : LONG);
    network.submit(0);
    network.run(Duration.ofMinutes(2));
    assertEquals(1, lowest(NEW));
    assertTrue(network.node(NEW).status().decidedHeight().value() < 30);
    assertTrue(troubles.toString().contains("start once with a retention below"), "" + troubles);

    network.kill(NEW);
    network.machine(NEW).history = Optional.empty();
    network.options = network.options.withRetainedBlocks(150);
    network.start(NEW);
    awaitChain();
  }

  /** The members have pruned the next block, but their snapshot is within the retention. */
  @Test
  void aMemberWithTheRetentionOfTheOthersTakesASnapshotThatLagsBehindThem() {
    snapshotEvery = 140;
    blocks = 230; // The chain goes on while the member searches, and must not reach 280.
    fallBehind(150);
    network.submit(0);
    network.require("the chain", () -> network.node(NEW).status().appliedHeight().value() > height);
    assertTrue(network.node(0).status().decidedHeight().value() < 2 * snapshotEvery);
  }

  @Test
  void anUnreadableLastBlockDoesNotCostTheRetainedOnes() {
    fallBehind(LONG);
    long last = network.node(NEW).status().decidedHeight().value();
    network.kill(NEW);
    network.machine(NEW).storageWrapper =
        storage ->
            new ForwardingStorage(storage) {
              @Override
              public Optional<StoredBlock> decided(BlockHeight at) {
                if (at.value() == last) {
                  throw new UncheckedIOException(new IOException("bad sector"));
                }
                return super.decided(at);
              }
            };
    network.machine(NEW).mayBeRefused = true;
    network.machine(NEW).start();
    network.require("the refusal", () -> network.machine(NEW).failure != null);
    String refusal = String.valueOf(network.machine(NEW).failure);
    assertTrue(refusal.contains("retention covers"), refusal);
    network.machine(NEW).storageWrapper = storage -> storage;
    network.start(NEW);
    assertEquals(1, lowest(NEW));
  }

  @Test
  void aMemberWithASafetyRecordContinuesItsFillAfterACrash() {
    fallBehind(150);
    interruptFill();
    alter((_, range) -> Optional.of(range));
    network.start(NEW);
    awaitChain();
    assertHoldsUpToTheTip();
  }

  @Test
  void aMemberWithASafetyRecordStartsWithoutItsPeers() {
    fallBehind(150);
    interruptFill();
    network.kill(0, 1, 2);
    network.machine(NEW).start();
    assertTrue(network.runUntil(() -> isStarted(NEW), Duration.ofSeconds(1)));
    assertTrue(lowest(NEW) < height - 32);
    alter((_, range) -> Optional.of(range));
    network.run(Duration.ofMinutes(1));
    network.start(0, 1, 2);
    network.require("the reconnection", () -> network.node(NEW).status().connected());
    awaitChain();
    assertHoldsUpToTheTip();
  }

  @Test
  void aForcedRejoinDoesNotWaitForTheRestOfAFill() {
    network.setStakes(1, 1, 1, 2);
    begin(LONG, LONG, LONG);
    startEmpty(NEW, LONG);
    interruptFill();
    network.kill(0, 1, 2);
    network.machine(NEW).isForced = true;
    network.machine(NEW).start();
    assertTrue(network.runUntil(() -> isStarted(NEW), Duration.ofMinutes(2)));
  }

  @ParameterizedTest(name = "retention {0}")
  @ValueSource(longs = {LONG, NodeOptions.AUTOMATIC})
  void retainedBlocksThatNoMemberHasAreReported(long retention) {
    fallBehind(retention, 0);
    awaitChain();
    assertEquals(1, losses().size());
    assertTrue(
        losses().getFirst().contains("below height " + lowest(NEW) + ":"), troubles::toString);
  }

  @ParameterizedTest(name = "a member is silent: {0}")
  @ValueSource(booleans = {true, false})
  void blocksThatTheApplicationRetainsAreReported(boolean isSilent) {
    network.machine(NEW).history = Optional.of((_, _) -> true);
    fallBehind(150, 0);
    alter((from, range) -> Optional.of(range).filter(_ -> !isSilent || from != 2));
    awaitChain();
    assertEquals(1, losses().size());
  }

  @Test
  void aNewDiskFetchesFourThousandBlocksASecondAndShowsTheTimeLeft() {
    blocks = 6_000;
    begin(LONG, LONG, LONG);
    network.net.setAddedLatencyNanos(47_500_000);
    startEmpty(NEW, LONG);
    network.require("a range", () -> isStarted(NEW) && has(NEW, snapshotOf(NEW) - 1));
    long began = network.millis();
    network.require("a third", () -> has(NEW, height * 2 / 3));
    network.require("the time left", () -> readiness().detail().contains(" s left: down to"));
    awaitFill(NEW);
    long perSecond = 1_000 * height / (network.millis() - began);
    System.out.println(perSecond + " blocks a second");
    assertTrue(perSecond >= 4_000, perSecond + " blocks a second");
    assertHoldsFrom(1);
  }

  private boolean has(int node, long at) {
    return network.node(node).decided(new BlockHeight(at)).isPresent();
  }

  /** Release 6 could leave a log in which many blocks have only a descendant's proof. */
  @Test
  void blocksWithoutAProofOfTheirOwnAreSupplied() {
    IntStream.range(0, NEW).forEach(i -> network.machine(i).storageWrapper = this::withoutProofs);
    begin(LONG, LONG, LONG);
    startEmpty(NEW, LONG);
    assertHoldsFrom(1);
    DecidedBlock stored = network.node(NEW).decided(new BlockHeight(30)).orElseThrow();
    assertTrue(stored.proof().fits(stored.block()));
  }

  private ConsensusStorage withoutProofs(ConsensusStorage storage) {
    return new ForwardingStorage(storage) {
      @Override
      public Optional<StoredBlock> decided(BlockHeight at) {
        Optional<StoredBlock> above = super.decided(new BlockHeight(200));
        return at.value() < 20 || above.isEmpty() || at.value() >= 200
            ? super.decided(at)
            : super.decided(at).map(it -> new StoredBlock(it.block(), above.get().proof()));
      }
    };
  }

  @Test
  void aMemberOfALaterEpochThanTheSnapshotsFetchesTheBlocks() {
    snapshotEvery = 256;
    begin(LONG, LONG, LONG);
    network.start(NEW);
    network.machine(OBSERVER).ledger = network.new SnapshotLedger();
    network.start(OBSERVER);
    network.name(network.committee(0, 1, 2, 3, 4));
    underLoad(() -> network.epoch(0) > 1 && network.epoch(OBSERVER) > 1);
    network.kill(OBSERVER);
    network.run(Duration.ofSeconds(5));
    // The end of the epoch arrives after the snapshot.
    List<Runnable> held = new ArrayList<>();
    network.net.tap =
        (from, to, frame) -> {
          if (to != OBSERVER || !EpochChangeMessageCodec.holdsOne(Bytes.wrap(frame))) {
            return Optional.of(frame);
          }
          held.add(() -> network.net.carry(from, to, frame));
          return Optional.empty();
        };
    startEmpty(OBSERVER, LONG);
    network.require("the restore", () -> !network.machine(OBSERVER).ledger.blocks.isEmpty());
    network.run(Duration.ofMillis(200));
    alter((_, range) -> Optional.of(range));
    held.forEach(Runnable::run);
    awaitStart(OBSERVER);
    underLoad(() -> network.node(OBSERVER).readiness().isReady());
    assertEquals(256, snapshotOf(OBSERVER));
    assertEquals(1, lowest(OBSERVER));
  }

  @Test
  void aStoredSnapshotThatTheApplicationRejectsAllowsNoPruning() {
    begin(LONG, LONG, LONG);
    var ledger = new Unrestorable();
    network.preparation = Preparation.NONE;
    network.options = network.options.withRetainedBlocks(10);
    network.machine(OBSERVER).ledger = ledger;
    network.machine(OBSERVER).start();
    network.require("the restore", () -> ledger.restored.getNumberOfDependents() > 0);
    network.kill(OBSERVER);
    network.machine(OBSERVER).ledger = new Unrestorable().failing();
    network.start(OBSERVER);
    underLoad(() -> network.node(OBSERVER).status().appliedHeight().value() > height + 40);
    assertEquals(1, lowest(OBSERVER));
  }

  @Test
  void aFillThatFailsIsReportedAndTheMemberContinues() {
    network.machine(NEW).history =
        Optional.of((_, _) -> {
          throw new IllegalStateException("no database");
        });
    fallBehind(150, 0);
    awaitChain();
    assertEquals(1, losses().size());
    assertTrue(losses().getFirst().contains("no database"), troubles::toString);
  }

  @Test
  void aFailureInTheMiddleOfEachRangeEndsTheFillToo() {
    begin(LONG, LONG, LONG);
    var isBroken = new AtomicBoolean(true);
    network.machine(NEW).history =
        Optional.of((block, _) -> {
          if (isBroken.get() && block.height().value() == 100) {
            throw new IllegalStateException("no such row");
          }
          return true;
        });
    startEmpty(NEW, LONG);
    assertTrue(network.runUntil(() -> isFilled(NEW), Duration.ofMinutes(1)));
    ranges = 0;
    network.run(Duration.ofMinutes(2));
    assertTrue(ranges <= 4, ranges + " ranges");
    isBroken.set(false);
    network.run(Duration.ofMinutes(1));
    assertHoldsFrom(1);
  }

  /** Takes no snapshot, and completes no restore. */
  private final class Unrestorable extends QuietNetwork.Ledger implements SnapshotApplication {
    final CompletableFuture<Hash> restored = new CompletableFuture<>();

    Unrestorable() {
      network.super();
    }

    Unrestorable failing() {
      restored.completeExceptionally(new IllegalArgumentException("not a state"));
      return this;
    }

    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      return CompletableFuture.failedStage(new IllegalStateException("no snapshot"));
    }

    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
      return Optional.of(Hash.of(snapshot.toByteArray()));
    }

    @Override
    public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
      return restored;
    }
  }
}

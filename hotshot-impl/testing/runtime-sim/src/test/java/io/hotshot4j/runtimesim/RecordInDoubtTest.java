package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.node.Preparation;
import io.hotshot4j.support.internal.chain.NoSkipAheadStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules M1 to M5, for a log that was found behind its database. The seed is 1. */
@Tag("slow")
class RecordInDoubtTest {
  private static final int SELF = 3;
  private static final Hash STATE = Hash.of(ByteBuffer.allocate(Hash.LENGTH).putLong(1).array());

  private QuietNetwork network = new QuietNetwork(1, 4, 4, Availability.ALL, 3);
  private LongFunction<Database> databases = Database::new;
  private boolean reportsState = true;

  /** A ledger whose database is only a height. Height 0 is an empty database. */
  private class Database extends QuietNetwork.Ledger implements DurableApplication {
    long height;

    Database(long height) {
      network.super();
      this.height = height;
    }

    @Override
    public Optional<DurableState> durableState() {
      return height == 0 || !reportsState ? Optional.empty() : at(height);
    }

    @Override
    public BlockHeight onStart(BlockHeight lastDecided) {
      return new BlockHeight(height);
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context) {
      return super.build(context).thenApply(it -> new BlockDraft(it.payload(), STATE, Bytes.EMPTY));
    }

    @Override
    public CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
      height = block.height().value();
      return super.onDecideHeader(block, proof);
    }
  }

  private final class SnapshotDatabase extends Database implements SnapshotApplication {
    SnapshotDatabase(long height) {
      super(height);
    }

    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      return CompletableFuture.completedStage(Bytes.EMPTY);
    }

    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
      return Optional.of(STATE);
    }

    @Override
    public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
      height = at.height().value();
      return CompletableFuture.completedStage(STATE);
    }
  }

  private static Optional<DurableState> at(long height) {
    return Optional.of(new DurableState(new BlockHeight(height), STATE));
  }

  @AfterEach
  void close() {
    network.close();
  }

  private QuietNetwork.Machine self() {
    return network.machine(SELF);
  }

  private long height(int node) {
    return ((Database) network.machine(node).ledger).height;
  }

  private void prepare(Preparation preparation) {
    network.preparation = preparation;
  }

  private void begin(int... nodes) {
    Arrays.stream(nodes).forEach(node -> network.machine(node).ledger = databases.apply(0));
    network.start(nodes);
    decide();
  }

  private void decide() {
    IntStream.range(0, 4).forEach(_ -> network.decide(0));
    network.run(Duration.ofMillis(500));
  }

  /** Leaves one member behind, and halts the network by stopping another. Returns the height. */
  private long haltWithSelfBehind() {
    begin(0, 1, 2, SELF);
    network.kill(SELF);
    decide();
    network.kill(2);
    return height(0);
  }

  /** Restarts a node on a database after a power failure, and returns its refusal, or "". */
  private String restart(int node, long height) {
    QuietNetwork.Machine machine = network.machine(node);
    machine.losePower();
    machine.mayBeRefused = true;
    machine.ledger = databases.apply(height);
    machine.start();
    network.require("the start", () -> machine.node != null || machine.failure != null);
    return machine.node != null ? "" : String.valueOf(machine.failure);
  }

  private void start(int node, long height) {
    assertEquals("", restart(node, height));
  }

  private void assertRefused(int node, long height, String reason) {
    String refusal = restart(node, height);
    assertTrue(refusal.contains(reason), refusal);
  }

  /** Starts a node with an extension that rules out a database ahead of the log. */
  private void refuse(int node, long height) {
    network.machine(node).storageWrapper =
        storage -> new NoSkipAheadStorage(storage, new Database(height), "Extension");
    assertRefused(node, height, "the storage is now marked");
    network.machine(node).storageWrapper = UnaryOperator.identity();
  }

  private void assertSignsNothingOn(long height) {
    List<Object> signed = new ArrayList<>();
    self().onSigned = signed::add;
    start(SELF, height);
    network.submit(0);
    network.run(Duration.ofSeconds(10));
    assertEquals(List.of(), signed);
    assertTrue(network.node(SELF).status().rejoining().isPresent());
  }

  @ParameterizedTest
  @EnumSource(names = {"MARK", "NEW_KEY", "NONE"})
  void aRefusalIsRememberedWithAnyDatabaseUntilARejoin(Preparation preparation) {
    long newer = haltWithSelfBehind();
    long own = height(SELF);
    prepare(preparation);
    refuse(SELF, newer);
    assertSignsNothingOn(own);
    assertSignsNothingOn(0);

    network.start(2);
    decide();
    network.require("the rejoin", () -> network.node(SELF).status().rejoining().isEmpty());
    decide();
    network.kill(2);
    start(SELF, height(SELF));
    decide();
  }

  @Test
  void theRefusalOfAnApplicationWithoutDurableStateIsRememberedAndNamesTheStatement() {
    reportsState = false;
    long newer = haltWithSelfBehind();
    long own = height(SELF);
    String refusal = restart(SELF, newer);
    assertTrue(refusal.contains("but the storage ends at"), refusal);
    assertSignsNothingOn(0);

    Hash standIn = network.genesis.hash();
    assertTrue(refusal.endsWith("height " + newer + " and commitment " + standIn), refusal);
    self().intactStorage = Optional.of(new DurableState(new BlockHeight(newer), standIn));
    start(SELF, own);
    decide();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anUnreadableSnapshotIsReplacedButHidesNoDatabase(boolean isDurable) {
    reportsState = isDurable;
    databases = SnapshotDatabase::new;
    network.options = network.options.withSnapshotEvery(1).withRetainedBlocks(1_000);
    long newer = haltWithSelfBehind();
    network.options = network.options.withRetainedBlocks(1);
    long ahead = height(SELF) + 2;
    self().storageWrapper = RecordInDoubtTest::withUnreadableSnapshot;
    assertSignsNothingOn(ahead);
    assertTrue(self().ledger.blocks.headMap(ahead + 1, true).isEmpty(), "a snapshot is restored");
    assertTrue(height(SELF) >= newer);
    self().storageWrapper = UnaryOperator.identity();
    assertSignsNothingOn(0);

    Hash commitment = isDurable ? STATE : network.genesis.hash();
    self().intactStorage = Optional.of(new DurableState(new BlockHeight(ahead), commitment));
    start(SELF, height(SELF));
    decide();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anUnreadableSnapshotDoesNotCostARetainedLog(boolean isDurable) {
    reportsState = isDurable;
    databases = SnapshotDatabase::new;
    network.options = network.options.withSnapshotEvery(1);
    haltWithSelfBehind();
    long own = height(SELF);
    self().storageWrapper = RecordInDoubtTest::withUnreadableSnapshot;
    if (isDurable) {
      assertSignsNothingOn(own + 2);
      assertEquals(own + 3, self().ledger.blocks.firstKey(), "a snapshot is restored");
    } else {
      assertRefused(SELF, own + 2, "retention covers");
      assertSignsNothingOn(own);
    }
    assertTrue(network.node(SELF).decided(new BlockHeight(1)).isPresent());
  }

  private static ConsensusStorage withUnreadableSnapshot(ConsensusStorage storage) {
    return new ForwardingStorage(storage) {
      @Override
      public RecoveredState recover() throws IOException {
        RecoveredState state = super.recover();
        keepSnapshot(Bytes.ofHex("ff"));
        return state;
      }
    };
  }

  @Test
  void theRefusalForADaCommitteeIsRemembered() {
    network = new QuietNetwork(1, 4, 4, new Availability(4), 3);
    assertRefused(SELF, haltWithSelfBehind(), "the storage is now marked");
    assertSignsNothingOn(0);
  }

  @ParameterizedTest
  @EnumSource(names = {"MARK", "NEW_KEY"})
  void membersThatWereRefusedWithoutRecordsStartNoChainOnEmptyDatabases(Preparation preparation) {
    prepare(preparation);
    IntStream.range(0, 4).forEach(node -> refuse(node, 7));
    for (int restarts = 0; restarts < 2; restarts++) {
      IntStream.range(0, SELF).forEach(node -> start(node, 0));
      assertSignsNothingOn(0);
    }
  }

  @Test
  void aLateFirstStartIsStillPossibleAfterARefusal() {
    begin(0, 1, 2);
    network.kill(2);
    prepare(Preparation.NONE);
    refuse(SELF, height(0));
    assertSignsNothingOn(height(0));
    prepare(Preparation.MARK);
    start(SELF, height(SELF));
    decide();
  }

  @Test
  void aPowerFailureAfterAnyWriteLeavesTheMark() {
    long newer = haltWithSelfBehind();
    List<Platter> disks = new ArrayList<>();
    self().storageWrapper = storage -> copyingAfterEachWrite(storage, disks);
    start(SELF, newer);
    self().storageWrapper = UnaryOperator.identity();
    assertTrue(disks.size() >= 2, "the mark and the block are written");
    for (Platter disk : List.copyOf(disks)) {
      self().replaceDisk(disk);
      // An empty database needs the whole log, which only the first write is sure to leave.
      assertSignsNothingOn(disk.equals(disks.getFirst()) ? 0 : newer);
    }
  }

  private ConsensusStorage copyingAfterEachWrite(ConsensusStorage storage, List<Platter> disks) {
    return new ForwardingStorage(storage) {
      @Override
      public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
        return super.append(batch, durability).thenRun(() -> disks.add(self().copyDisk()));
      }

      @Override
      public CompletionStage<Void> beginAnew(WriteBatch batch) {
        return super.beginAnew(batch).thenRun(() -> disks.add(self().copyDisk()));
      }
    };
  }

  @Test
  void theStatementLetsThreeOfFourContinue() {
    long newer = haltWithSelfBehind();
    self().intactStorage = at(newer);
    start(SELF, newer);
    self().intactStorage = Optional.empty();
    start(SELF, newer);
    decide();
  }

  @Test
  void theStatementMayFollowAStartWithoutIt() {
    long newer = haltWithSelfBehind();
    assertSignsNothingOn(newer);
    self().intactStorage =
        Optional.of(new DurableState(new BlockHeight(newer), network.genesis.hash()));
    assertSignsNothingOn(newer);
    self().intactStorage = at(newer);
    start(SELF, newer);
    decide();
  }

  @Test
  void aForgottenStatementClearsNoLaterMarkEvenWithItsOwnDatabase() {
    long first = haltWithSelfBehind();
    Platter unmarked = self().copyDisk();
    refuse(SELF, first);
    Platter marked = self().copyDisk();
    self().intactStorage = at(first);
    start(SELF, first);
    decide();
    long later = height(SELF);
    for (Platter old : List.of(unmarked, marked)) {
      self().replaceDisk(old);
      refuse(SELF, later);
      assertSignsNothingOn(first);
    }
  }

  @Test
  void aStatementForAHigherCopyDoesNotCoverAnotherDatabaseAheadOfTheLog() {
    long newer = haltWithSelfBehind();
    refuse(SELF, newer + 100);
    // A rollback to this marked storage, with the statement still set, looks the same.
    self().intactStorage = at(newer + 100);
    assertSignsNothingOn(newer);
    self().intactStorage = at(newer + 100);
    start(SELF, height(SELF));
    decide();
  }

  @Test
  void aRefusalLeavesAnImportedStorageWithoutAKey() {
    Bytes imported =
        StoredRecords.withoutMemory(network.genesis, Optional.empty()).safetyRecord().orElseThrow();
    List<Bytes> written = new ArrayList<>();
    self().storageWrapper =
        storage ->
            new NoSkipAheadStorage(
                holding(imported, storage, written), new Database(7), "Extension");
    assertRefused(SELF, 7, "keeps state of its own");
    assertTrue(written.stream().allMatch(imported::equals), written::toString);
  }

  /** Returns a storage that reports a safety record, and collects those that are written. */
  private static ConsensusStorage holding(
      Bytes record, ConsensusStorage storage, List<Bytes> written) {
    return new ForwardingStorage(storage) {
      @Override
      public RecoveredState recover() throws IOException {
        RecoveredState state = super.recover();
        return new RecoveredState(
            Optional.of(record), state.undecided(), state.lastDecided(), state.notes());
      }

      @Override
      public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
        batch.safetyRecord().ifPresent(written::add);
        return super.append(batch, durability);
      }
    };
  }

  @Test
  void aStatementThatTheLogRefutesClearsNothing() {
    begin(0, 1, SELF);
    Platter old = self().copyDisk();
    decide();
    self().replaceDisk(old);
    self().intactStorage = at(height(0));
    assertRefused(SELF, height(0), "the storage has been rolled back");
    self().intactStorage = Optional.empty();
    assertSignsNothingOn(height(0));
  }

  @Test
  void theStatementNeedsARecord() {
    long newer = haltWithSelfBehind();
    self().intactStorage = at(newer);
    prepare(Preparation.REJOIN);
    assertRefused(SELF, newer, "no safety record to keep");
    self().intactStorage = Optional.empty();
    assertSignsNothingOn(0);

    self().intactStorage = at(newer);
    prepare(Preparation.MARK);
    assertRefused(SELF, 0, "no safety record to keep");
    for (long height : new long[] {0, newer}) {
      self().wipe();
      assertRefused(SELF, height, "no safety record to keep");
    }
  }

  @Test
  void aMarkedRecordStillBelongsToItsKey() {
    refuse(SELF, haltWithSelfBehind());
    network.machine(2).replaceDisk(self().copyDisk());
    assertRefused(2, 0, "Each member needs its own storage");
  }

  @Test
  void aJointRecoveryCountsMarkedRecordsAsLost() {
    begin(0, 1, 2, SELF);
    long last = height(0);
    NodeStatus status = network.node(0).status();
    var plan = new RecoveryPlan(status.decidedHeight(), status.decidedLeaf(), List.of(), false);
    network.kill(0, 1, 2, SELF);
    IntStream.range(1, 4).forEach(node -> refuse(node, last + 1));
    IntStream.range(0, 4).forEach(node -> network.machine(node).recovery = Optional.of(plan));
    IntStream.range(0, 4).forEach(node -> start(node, 0));
    network.run(Duration.ofSeconds(10));
    String detail = network.node(0).readiness().detail();
    assertTrue(detail.contains("intact safety records have a stake of 1"), detail);

    network.machine(1).intactStorage = at(last + 1);
    start(1, 0);
    decide();
    start(SELF, 0);
    assertFalse(network.node(SELF).status().rejoining().isPresent());
  }

  @Test
  void aForcedRejoinClearsTheMark() {
    network = new QuietNetwork(1, 2, 2, Availability.ALL, 3);
    begin(0, 1);
    refuse(1, height(1) + 1);
    network.machine(1).isForced = true;
    start(1, 0);
    decide();
    network.machine(1).isForced = false;
    start(1, 0);
    decide();
  }
}

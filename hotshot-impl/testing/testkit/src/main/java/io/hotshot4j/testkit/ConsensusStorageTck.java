package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Checks the contract of {@link ConsensusStorage} on a medium that does not fail. {@link
 * CrashingStorageTck} covers crashes and I/O errors.
 */
public abstract class ConsensusStorageTck {
  private final List<ConsensusStorage> opened = new ArrayList<>();

  /**
   * Opens the storage without recovering it. All calls in one test must use the same location, and
   * each test a new one.
   *
   * @throws Exception to fail the test
   */
  protected abstract ConsensusStorage open() throws Exception;

  /** Returns the time limit for one operation. */
  protected Duration patience() {
    return Duration.ofSeconds(20);
  }

  private Waiting waiting() {
    return new Waiting(patience());
  }

  private ConsensusStorage opened() throws Exception {
    ConsensusStorage storage = open();
    opened.add(storage);
    return storage;
  }

  private ConsensusStorage recovered() throws Exception {
    ConsensusStorage storage = opened();
    storage.recover();
    return storage;
  }

  private void append(ConsensusStorage storage, WriteBatch batch) {
    waiting().append(storage, batch);
  }

  private RecoveredState reopen(ConsensusStorage storage) throws Exception {
    storage.close();
    return opened().recover();
  }

  @AfterEach
  void closeAll() {
    opened.forEach(ConsensusStorage::close);
  }

  @Test
  @DisplayName("a new storage is empty")
  void startsEmpty() throws Exception {
    ConsensusStorage storage = opened();
    RecoveredState state = storage.recover();
    assertEquals(Optional.empty(), state.safetyRecord());
    assertEquals(List.of(), state.undecided());
    assertEquals(Optional.empty(), state.lastDecided());
    assertEquals(Optional.empty(), storage.decided(new BlockHeight(1)));
    assertEquals(Optional.empty(), storage.block(Records.leaf(1)));
  }

  @Test
  @DisplayName("A-03: acknowledged writes survive closing and reopening")
  void acknowledgedStateComesBack() throws Exception {
    ConsensusStorage storage = recovered();
    waiting().appendSteps(storage, 1, 20);
    storage.close();
    ConsensusStorage again = opened();
    RecoveredState state = again.recover();
    assertEquals(Optional.of(Records.safety(20)), state.safetyRecord());
    assertEquals(List.of(Records.block(20)), state.undecided());
    assertEquals(Optional.of(new BlockHeight(19)), state.lastDecided());
    expectDecided(again, 1, 19);
  }

  @Test
  @DisplayName("A-03: the last safety record wins, even if it is longer or shorter")
  void safetyRecordIsReplaced() throws Exception {
    ConsensusStorage storage = recovered();
    append(storage, WriteBatch.ofSafetyRecord(Records.safety(1)));
    append(storage, WriteBatch.ofSafetyRecord(Bytes.wrap(new byte[100_000])));
    append(storage, WriteBatch.ofSafetyRecord(Records.safety(3)));
    assertEquals(Optional.of(Records.safety(3)), reopen(storage).safetyRecord());
  }

  @Test
  @DisplayName("a block is readable in one piece once its append completes")
  void blockIsReadableOnceAcknowledged() throws Exception {
    ConsensusStorage storage = recovered();
    for (long number = 1; number <= 20; number++) {
      append(storage, Records.vote(number));
      assertEquals(
          Optional.of(Records.block(number)), storage.block(Records.leaf(number)), "block");
    }
  }

  @Test
  @DisplayName("a decided block is readable by height when its append completes")
  void decisionIsReadableOnceAcknowledged() throws Exception {
    ConsensusStorage storage = recovered();
    for (long number = 1; number <= 20; number++) {
      append(storage, Records.step(number));
      expectDecided(storage, 1, number - 1);
      assertEquals(
          Optional.empty(),
          storage.decided(new BlockHeight(number)),
          "readable before it was decided");
    }
  }

  @Test
  @DisplayName("one batch can decide several consecutive blocks")
  void oneBatchDecidesSeveral() throws Exception {
    ConsensusStorage storage = recovered();
    append(
        storage,
        new WriteBatch(
            Optional.empty(),
            List.of(Records.record(1), Records.record(2), Records.record(3)),
            List.of(Records.decision(1, 1), Records.decision(2, 2))));
    expectDecided(storage, 1, 2);
    RecoveredState state = reopen(storage);
    assertEquals(Optional.of(new BlockHeight(2)), state.lastDecided());
    assertEquals(List.of(Records.block(3)), state.undecided());
  }

  @Test
  @DisplayName("a decision that is repeated after a restart is ignored")
  void repeatedDecisionIsIgnored() throws Exception {
    try (ConsensusStorage storage = recovered()) {
      waiting().appendSteps(storage, 1, 3);
    }
    ConsensusStorage again = recovered();
    append(again, Records.decide(1));
    append(again, Records.decide(3));
    append(again, Records.decide(2));

    expectDecided(again, 1, 3);
    assertEquals(Optional.of(new BlockHeight(3)), reopen(again).lastDecided());
  }

  @Test
  @DisplayName("undecided blocks are recovered in view order")
  void undecidedBlocksAreInOrderOfViews() throws Exception {
    ConsensusStorage storage = recovered();
    for (long number : new long[] {3, 1, 12, 2}) {
      append(storage, Records.vote(number));
    }
    assertEquals(
        List.of(Records.block(1), Records.block(2), Records.block(3), Records.block(12)),
        reopen(storage).undecided());
  }

  @Test
  @DisplayName("a second record for a leaf is ignored")
  void secondRecordForALeafIsIgnored() throws Exception {
    ConsensusStorage storage = recovered();
    append(storage, Records.vote(1));
    append(storage, Records.only(1, 9, Bytes.ofUtf8("another")));
    assertEquals(Optional.of(Records.block(1)), storage.block(Records.leaf(1)));
    assertEquals(List.of(Records.block(1)), reopen(storage).undecided());
  }

  @Test
  @DisplayName("a superseding record replaces the earlier one, decided or not")
  void supersedingRecordTakesThePlace() throws Exception {
    ConsensusStorage storage = recovered();
    append(storage, Records.vote(1));
    append(storage, Records.vote(2));
    append(storage, Records.vote(3));
    append(storage, Records.decide(1));
    Bytes first = supersede(storage, 1);
    Bytes second = supersede(storage, 2);
    append(storage, Records.decide(2));
    assertEquals(Optional.of(first), storage.block(Records.leaf(1)));
    assertEquals(first, storage.decided(new BlockHeight(1)).orElseThrow().block());
    assertEquals(second, storage.decided(new BlockHeight(2)).orElseThrow().block());
    storage.close();
    ConsensusStorage again = recovered();
    assertEquals(first, again.decided(new BlockHeight(1)).orElseThrow().block());
    assertEquals(second, again.decided(new BlockHeight(2)).orElseThrow().block());
    assertEquals(Optional.of(Records.block(3)), again.block(Records.leaf(3)));
  }

  private Bytes supersede(ConsensusStorage storage, int number) throws Exception {
    Bytes later = Bytes.ofUtf8("later " + number);
    append(
        storage,
        WriteBatch.ofBlock(
            new WriteBatch.BlockRecord(
                Records.leaf(number), new View(number), List.of(later), true)));
    return later;
  }

  @Test
  @DisplayName("an invalid batch fails atomically and permanently")
  void impossibleBatchFailsWhole() throws Exception {
    ConsensusStorage storage = recovered();
    append(storage, Records.vote(1));
    append(storage, Records.decide(1));
    WriteBatch gap =
        new WriteBatch(
            Optional.of(Records.safety(7)),
            List.of(Records.record(7)),
            List.of(Records.decision(3, 7)));
    expectFailure("deciding height 3 after height 1", storage, gap);
    expectFailure("an append after a failed one", storage, Records.vote(2));
    RecoveredState state = reopen(storage);
    assertEquals(Optional.of(Records.safety(1)), state.safetyRecord());
    assertEquals(List.of(), state.undecided());
    assertEquals(Optional.of(new BlockHeight(1)), state.lastDecided());
  }

  @Test
  @DisplayName("deciding a block that was never stored fails")
  void decisionWithoutBlockFails() throws Exception {
    expectFailure("deciding a block that is not stored", recovered(), Records.decide(1));
  }

  @Test
  @DisplayName("stages complete in call order, whatever their durability")
  void stagesCompleteInOrder() throws Exception {
    ConsensusStorage storage = recovered();
    List<Long> order = Collections.synchronizedList(new ArrayList<>());
    List<CompletionStage<Void>> stages = new ArrayList<>();
    List<Long> expected = new ArrayList<>();
    for (long number = 1; number <= 200; number++) {
      long own = number;
      Durability durability = number % 3 == 0 ? Durability.SYNCED : Durability.BUFFERED;
      stages.add(storage.append(Records.step(number), durability).thenRun(() -> order.add(own)));
      expected.add(number);
    }
    for (CompletionStage<Void> stage : stages) {
      waiting().result("an append", stage);
    }
    assertEquals(expected, order);
  }

  @Test
  @DisplayName("close flushes buffered writes")
  void closeFlushes() throws Exception {
    ConsensusStorage storage = recovered();
    for (long number = 1; number <= 50; number++) {
      storage.append(Records.step(number), Durability.BUFFERED);
    }
    RecoveredState state = reopen(storage);
    assertEquals(Optional.of(Records.safety(50)), state.safetyRecord());
    assertEquals(Optional.of(new BlockHeight(49)), state.lastDecided());
  }

  @Test
  @DisplayName("pruning keeps the safety record, the last decision and everything not below it")
  void pruningSparesWhatIsNeeded() throws Exception {
    ConsensusStorage storage = recovered();
    waiting().appendSteps(storage, 1, 9);
    append(storage, Records.vote(10));
    storage.prune(new View(9), new BlockHeight(6));
    append(storage, Records.vote(11));
    expectDecided(storage, 6, 8);
    storage.close();
    ConsensusStorage again = opened();
    RecoveredState state = again.recover();
    assertEquals(Optional.of(Records.safety(11)), state.safetyRecord());
    assertEquals(Optional.of(new BlockHeight(8)), state.lastDecided());
    assertTrue(
        state.undecided().containsAll(List.of(Records.block(10), Records.block(11))),
        () -> "an undecided block is missing: " + state.undecided());
    expectDecided(again, 6, 8);
    append(again, Records.decide(9));
    expectDecided(again, 9, 9);
  }

  @Test
  @DisplayName("beginAnew, if supported, restarts the chain at any height and deletes older blocks")
  void chainBeginsAnew() throws Exception {
    ConsensusStorage storage = recovered();
    if (!storage.canBeginAnew()) {
      waiting().failure("an unsupported beginAnew", storage.beginAnew(Records.beginning(1)));
      return;
    }
    waiting().appendSteps(storage, 1, 9);
    append(storage, Records.vote(60));
    waiting().result("beginAnew", storage.beginAnew(Records.beginning(50)));
    expectBegunAt50(storage);
    append(storage, Records.beginning(51));
    storage.close();
    ConsensusStorage again = opened();
    RecoveredState state = again.recover();
    assertEquals(Optional.of(Records.safety(60)), state.safetyRecord());
    assertEquals(Optional.of(new BlockHeight(51)), state.lastDecided());
    assertEquals(List.of(Records.block(60)), state.undecided());
    expectBegunAt50(again);
    expectDecided(again, 51, 51);
    waiting().failure("beginAnew below the last block", again.beginAnew(Records.beginning(51)));
  }

  @Test
  @DisplayName("older blocks are kept if the storage can prepend them")
  void olderBlocksArePrepended() throws Exception {
    ConsensusStorage storage = recovered();
    if (!storage.canPrepend()) {
      return;
    }
    append(storage, Records.beginning(20));
    storage.prune(new View(20), new BlockHeight(20));
    append(storage, Records.older(15, 19));
    append(storage, Records.older(10, 14));
    append(storage, Records.older(5, 8));
    storage.prune(new View(20), new BlockHeight(3));
    append(storage, Records.beginning(21));
    expectDecided(storage, 10, 21);
    storage.close();
    ConsensusStorage again = opened();
    assertEquals(Optional.of(new BlockHeight(21)), again.recover().lastDecided());
    expectDecided(again, 10, 21);
    assertEquals(Optional.empty(), again.decided(new BlockHeight(8)), "a block below a gap");
  }

  private static void expectBegunAt50(ConsensusStorage storage) {
    expectDecided(storage, 50, 50);
    assertEquals(Optional.of(Records.block(60)), storage.block(Records.leaf(60)));
    for (long height : new long[] {1, 8, 9, 30, 49}) {
      assertEquals(Optional.empty(), storage.decided(new BlockHeight(height)), "height " + height);
      assertEquals(Optional.empty(), storage.block(Records.leaf(height)), "block " + height);
    }
  }

  @Test
  @DisplayName("the latest snapshot is returned intact, or snapshots are never stored")
  void latestSnapshotIsKept() throws Exception {
    ConsensusStorage storage = recovered();
    assertEquals(Optional.empty(), storage.snapshot(), "no snapshot was stored yet");
    storage.keepSnapshot(Records.snapshot(1));
    boolean keeps = storage.snapshot().isPresent();
    for (long number = 1; number <= 3; number++) {
      Optional<Bytes> latest = keeps ? Optional.of(Records.snapshot(number)) : Optional.empty();
      storage.keepSnapshot(Records.snapshot(number));
      append(storage, Records.step(number));
      assertEquals(latest, storage.snapshot());
      storage.close();
      storage = opened();
      assertEquals(Optional.of(Records.safety(number)), storage.recover().safetyRecord());
      assertEquals(latest, storage.snapshot(), "the snapshot after closing and reopening");
    }
  }

  @Test
  @DisplayName("a snapshot store, if there is one, keeps, overwrites and deletes files")
  void snapshotFilesAreKept() throws Exception {
    try (ConsensusStorage storage = recovered()) {
      SnapshotStoreChecks.write(storage);
    }
    SnapshotStoreChecks.expectAll(recovered());
  }

  @Test
  @DisplayName("ends, if they are kept, are returned in order and are never deleted")
  void endsAreKeptForever() throws Exception {
    try (ConsensusStorage storage = recovered()) {
      EpochChecks.keepEnds(storage, waiting());
    }
    EpochChecks.expectEnds(recovered());
  }

  @Test
  @DisplayName("blocks of a new epoch may have the views of undecided or pruned earlier blocks")
  void viewsRepeatInANewEpoch() throws Exception {
    try (ConsensusStorage storage = recovered()) {
      EpochChecks.crossBoundary(storage, waiting());
    }
    ConsensusStorage again = opened();
    EpochChecks.expectNewEpoch(again, again.recover());
  }

  @Test
  @DisplayName("C-13: a location cannot be opened twice")
  void placeIsOpenAtMostOnce() throws Exception {
    recovered();
    IOException refusal =
        assertThrows(IOException.class, () -> opened().recover(), "a second open");
    assertTrue(
        refusal.getMessage() != null && !refusal.getMessage().isBlank(),
        "the error has no message");
  }

  @Test
  @DisplayName("A-07: appends fail before recovery and after close")
  void appendsOnlyWhileOpen() throws Exception {
    ConsensusStorage early = opened();
    expectRefusal("an append before recovery", early);
    // That failure is final as any other.
    early.close();
    ConsensusStorage storage = recovered();
    append(storage, Records.vote(1));
    storage.close();
    expectRefusal("an append after close", storage);
    assertEquals(Optional.of(Records.safety(1)), opened().recover().safetyRecord());
  }

  @Test
  @DisplayName("A-07: close works twice, without recovery and from another thread")
  void closeIsIdempotent() throws Exception {
    opened().close();
    ConsensusStorage storage = recovered();
    append(storage, Records.vote(1));
    waiting().returns("close on another thread", storage::close);
    storage.close();
    assertEquals(Optional.of(Records.safety(1)), opened().recover().safetyRecord());
  }

  @Test
  @DisplayName("a 4 MiB record is returned byte for byte")
  void largeBlocksComeBack() throws Exception {
    byte[] payload = new byte[4 << 20];
    new java.util.Random(5).nextBytes(payload);
    ConsensusStorage storage = recovered();
    append(storage, Records.only(1, 1, Records.block(1), Bytes.wrap(payload)));
    storage.close();
    ConsensusStorage again = recovered();
    Bytes block = again.block(Records.leaf(1)).orElseGet(() -> fail("the block is missing"));
    int head = Records.block(1).length();
    assertEquals(head + payload.length, block.length());
    assertEquals(Bytes.wrap(payload), block.slice(head, payload.length));
  }

  @Test
  @DisplayName("concurrent reads see a block either complete or not at all")
  void readsOverlapAppends() throws Exception {
    ConsensusStorage storage = recovered();
    AtomicReference<String> wrong = new AtomicReference<>("");
    Waiting.Worker reader =
        Waiting.Worker.start(
            "tck-reader",
            () -> {
              for (long height = 1; height <= 100 && !Thread.currentThread().isInterrupted(); ) {
                Optional<StoredBlock> block = storage.decided(new BlockHeight(height));
                if (block.isPresent() && !block.get().equals(Records.stored(height))) {
                  wrong.set("height " + height + ": " + block.get());
                  return;
                }
                height += block.isPresent() ? 1 : 0;
              }
            });
    for (long number = 1; number <= 101; number++) {
      storage.append(Records.step(number), Durability.BUFFERED);
    }
    append(storage, Records.vote(102));
    try {
      waiting().ends("reading all appended blocks", reader);
    } finally {
      reader.thread().interrupt();
    }
    assertEquals("", wrong.get());
  }

  private void expectFailure(String what, ConsensusStorage storage, WriteBatch batch) {
    waiting().failure(what, storage.append(batch, Durability.SYNCED));
  }

  private void expectRefusal(String what, ConsensusStorage storage) {
    CompletionStage<Void> stage;
    try {
      stage = storage.append(Records.vote(9), Durability.SYNCED);
    } catch (IllegalStateException _) {
      return;
    }
    waiting().failure(what, stage);
  }

  private static void expectDecided(ConsensusStorage storage, long from, long to) {
    for (long height = from; height <= to; height++) {
      assertEquals(
          Optional.of(Records.stored(height)),
          storage.decided(new BlockHeight(height)),
          "height " + height);
      Hash leaf = Records.leaf(height);
      assertEquals(Optional.of(Records.block(height)), storage.block(leaf), "block " + height);
    }
  }
}

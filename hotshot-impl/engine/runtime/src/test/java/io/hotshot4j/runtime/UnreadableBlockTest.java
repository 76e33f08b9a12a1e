package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.storage.internal.DiskStorage;
import io.hotshot4j.storage.internal.LocalDisk;
import io.hotshot4j.storage.internal.shared.StorageView;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** C-05: a member cannot read some of its blocks, and the others have them or a snapshot. */
@Execution(ExecutionMode.CONCURRENT)
class UnreadableBlockTest {
  private static final int SELF = 3;
  private static final int STORED = 8;
  private static final int LENGTH = 14;

  private final TestNetwork network =
      TestNetwork.of(4).with(TestNetwork.OPTIONS.withRetainedBlocks(100));
  private final List<Tally.State> states = new ArrayList<>();
  private final History history = history(network, LENGTH, states);
  private final List<ScriptedPeer<Message>> others = new ArrayList<>();
  private final Set<Integer> requested = ConcurrentHashMap.newKeySet();
  private Tally tally = new Tally();

  // What the other members have.
  private volatile int keptFrom = 1;
  private volatile int answersUpTo = Integer.MAX_VALUE;
  private volatile int snapshotAt;

  private static History history(TestNetwork network, int length, List<Tally.State> into) {
    into.add(Tally.State.EMPTY);
    return new History(
        network.genesis,
        network.keys,
        Math.min(3, network.genesis.committee().size()),
        length,
        "true",
        payload -> {
          into.add(into.getLast().after(payload));
          return into.getLast().commitment();
        });
  }

  @AfterEach
  void close() {
    network.close();
    others.forEach(ScriptedPeer::close);
  }

  /** With the decided blocks and one undecided block. */
  private <S extends ConsensusStorage> S filled(S storage) throws IOException {
    history(network, STORED, new ArrayList<>()).writeTo(storage, SELF, STORED);
    return storage;
  }

  private static UncheckedIOException badSector() {
    return new UncheckedIOException(new IOException("bad sector"));
  }

  private static ConsensusStorage unreadable(ConsensusStorage storage, LongPredicate heights) {
    return new ForwardingStorage(storage) {
      @Override
      public Optional<StoredBlock> decided(BlockHeight height) {
        Optional<StoredBlock> stored = super.decided(height);
        if (stored.isPresent() && heights.test(height.value())) {
          throw badSector();
        }
        return stored;
      }
    };
  }

  private HotShotNode start(ConsensusStorage storage, int applied) {
    for (int member = others.size(); member < SELF; member++) {
      others.add(new ScriptedPeer<>(network, member, Message.class, this::answer));
    }
    if (snapshotAt > STORED) {
      // A snapshot above the log replaces only blocks that are no longer retained.
      network.with(TestNetwork.OPTIONS.withRetainedBlocks(2));
    }
    tally.state = states.get(applied);
    tally.height = applied;
    HotShotNode node = network.builder(SELF).application(tally).storage(storage).start();
    network.nodes.put(SELF, node);
    assertTrue(tally.height >= STORED, "the start waits for the replay");
    return node;
  }

  private void assertCatchesUp(int restoredAt) {
    Await.until(() -> "height " + tally.height, () -> tally.height == LENGTH);
    assertEquals(states.get(LENGTH), tally.state);
    assertEquals(restoredAt, tally.restoredAt);
  }

  private Optional<Message> answer(Message message) {
    if (message instanceof RangeRequest request && request.from().value() <= answersUpTo) {
      int from = (int) request.from().value();
      requested.add(from);
      boolean has = from >= keptFrom && from <= LENGTH;
      return Optional.of(
          new RangeResponse(
              new BlockHeight(LENGTH),
              IntStream.rangeClosed(from, has ? LENGTH : 0)
                  .mapToObj(i -> new RangeResponse.Entry(history.block(i), history.payload(i)))
                  .toList(),
              has ? Optional.of(history.proof(LENGTH)) : Optional.empty()));
    }
    if (message instanceof BlockRequest request
        && request.leaf().equals(history.block(STORED + 2).commitment())) {
      return Optional.of(
          new BlockResponse(
              history.block(STORED + 2),
              history.proof(STORED).childQc(),
              history.payload(STORED + 2)));
    }
    return message instanceof SnapshotRequest request
        ? Optional.of(snapshotAt == 0 ? SnapshotResponse.NONE : chunk(request))
        : Optional.empty();
  }

  private SnapshotWithBlockRecord snapshot(int height) {
    return SnapshotWithBlockRecord.of(
        history.block(height),
        history.proof(height),
        history.payload(height),
        states.get(height).snapshot());
  }

  private SnapshotResponse chunk(SnapshotRequest request) {
    SnapshotWithBlockRecord record = snapshot(snapshotAt);
    Bytes content = record.content();
    int from = request.chunk() * SnapshotResponse.MAX_CHUNK_BYTES;
    int length = Math.min(SnapshotResponse.MAX_CHUNK_BYTES, content.length() - from);
    return new SnapshotResponse(
        Optional.of(
            new SnapshotResponse.Offer(
                record.block(), record.proof(), content.length(), Sha256.hash(content))),
        request.chunk(),
        content.slice(from, request.isForOffer() ? 0 : length));
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 0", "5, 5, 2", "8, 8, 0", "8, 8, 8", "1, 8, 0"})
  void membersSupplyThemAtTheStart(int from, int to, int applied) throws IOException {
    start(unreadable(filled(MemoryStorage.create()), h -> h >= from && h <= to), applied);
    assertCatchesUp(0);
  }

  @Test
  void aSuppliedBlockIsNotVerifiedOnTheReplicaThread() throws IOException {
    Set<String> threads = ConcurrentHashMap.newKeySet();
    tally =
        new Tally() {
          @Override
          public Hash commit(Payload payload) {
            if (payload.equals(Payload.of(List.of(Transaction.ofUtf8("true transaction 5"))))) {
              threads.add(Thread.currentThread().getName());
            }
            return super.commit(payload);
          }
        };
    start(unreadable(filled(MemoryStorage.create()), h -> h == 5), 2);
    assertCatchesUp(0);
    assertFalse(threads.isEmpty());
    assertTrue(threads.stream().noneMatch(it -> it.contains("replica")), threads.toString());
  }

  @Test
  @Tag("slow")
  void theDuplicateFilterGetsTheBlocksAtAndBelowAnUnreadableOne() throws IOException {
    ConsensusStorage storage =
        new ForwardingStorage(unreadable(filled(MemoryStorage.create()), h -> h == 5)) {
          @Override
          public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
            Hash fifth = history.block(5).commitment();
            if (batch.blocks().stream().anyMatch(block -> block.leaf().equals(fifth))) {
              answersUpTo = Integer.MAX_VALUE; // The block has arrived, and is being stored.
            }
            return super.append(batch, durability);
          }
        };
    answersUpTo = STORED; // The node catches up only after the fetch in the background.
    HotShotNode node = start(storage, STORED);
    assertCatchesUp(0);
    for (int height : new int[] {4, 5}) {
      Transaction again = Transaction.ofUtf8("true transaction " + height);
      assertEquals(SubmitResult.DUPLICATE, node.submit(again).toCompletableFuture().join());
    }
  }

  @Test
  void anUndecidedRecordThatCannotBeDecodedIsSkipped() throws IOException {
    ConsensusStorage storage =
        new ForwardingStorage(filled(MemoryStorage.create())) {
          @Override
          public RecoveredState recover() throws IOException {
            RecoveredState state = super.recover();
            return new RecoveredState(
                state.safetyRecord(),
                List.of(Bytes.ofUtf8("junk")),
                state.lastDecided(),
                List.of());
          }
        };
    start(storage, STORED);
    assertCatchesUp(0);
  }

  @Test
  @Tag("slow")
  void aPayloadThatCannotBeDecodedIsFetchedWhenItsBlockIsDecided() throws IOException {
    Hash damaged = history.block(STORED + 1).commitment();
    ConsensusStorage storage =
        new ForwardingStorage(filled(MemoryStorage.create())) {
          @Override
          public Optional<Bytes> block(Hash leaf) {
            if (leaf.equals(damaged)) {
              keptFrom = 1; // Not earlier, or the block would be decided from a range.
            }
            return super.block(leaf)
                .map(bytes -> leaf.equals(damaged) ? bytes.slice(0, bytes.length() - 1) : bytes);
          }
        };
    keptFrom = Integer.MAX_VALUE;
    start(storage, STORED);
    decideTheUndecidedBlock();
    assertCatchesUp(0);
  }

  /** Sends the certificate of the block's child, which the node then fetches. */
  private void decideTheUndecidedBlock() {
    others.getFirst().say(new Certificates(history.proof(STORED + 1).childQc(), Optional.empty()));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, STORED})
  void aFlippedBitInTheFileIsRepaired(int height, @TempDir Path directory) throws IOException {
    filled(FileStorage.open(directory));
    Path log = directory.resolve("log-0000000000000001");
    byte[] bytes = Files.readAllBytes(log);
    bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("transaction " + height)] ^= 1;
    Files.write(log, bytes);
    HotShotNode node = start(FileStorage.open(directory), 0);
    assertCatchesUp(0);
    assertEquals(
        history.block(height), node.decided(new BlockHeight(height)).orElseThrow().block());
  }

  @ParameterizedTest
  @CsvSource({"false, 1000000", "true, 1000000", "false, 1000", "true, 1000"})
  @Tag("slow")
  void aRunningNodeRepairsAnOldBlockDurably(
      boolean inProof, long segmentBytes, @TempDir Path directory) throws IOException {
    filled(DiskStorage.open(LocalDisk.open(directory), segmentBytes, () -> 7));
    DiskStorage storage = DiskStorage.open(LocalDisk.open(directory), segmentBytes, () -> 7);
    HotShotNode node = start(storage, STORED);
    assertCatchesUp(0);
    BlockHeight height = new BlockHeight(3);
    List<BlockHeight> damaged = List.of(height, height.next());
    for (BlockHeight each : damaged) {
      StoredBlock stored = storage.decided(each).orElseThrow();
      damage(directory, (inProof ? stored.proof() : stored.block()).toByteArray());
    }

    for (BlockHeight each : damaged) {
      assertThrows(UncheckedIOException.class, () -> node.decided(each));
      Await.until(
          "it is repaired", () -> !new BlockLogReader(storage, history.block(1)).isDamaged(each));
    }
    // The members' proof leads through all their blocks, but this one ends at the next intact
    // block.
    assertEquals(inProof ? 3 : 1, node.decided(height).orElseThrow().proof().path().size());
    node.close();
    assertIntact(directory, height);
    try (var indexes = Files.newDirectoryStream(directory, "*.index")) {
      for (Path index : indexes) {
        Files.delete(index);
      }
    }
    assertIntact(directory, height);
  }

  private static void damage(Path directory, byte[] record) throws IOException {
    try (var logs = Files.newDirectoryStream(directory, "log-*[0-9]")) {
      for (Path log : logs) {
        int at =
            Files.readString(log, StandardCharsets.ISO_8859_1)
                .indexOf(new String(record, StandardCharsets.ISO_8859_1));
        if (at >= 0) {
          try (var file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(at);
            file.write(~record[0]);
          }
        }
      }
    }
  }

  private static void assertIntact(Path directory, BlockHeight height) throws IOException {
    try (StorageView view = StorageView.open(directory)) {
      view.checkLog(_ -> {});
      assertTrue(view.decided(height).isPresent());
    }
  }

  @ParameterizedTest
  @CsvSource({"3, 6", "3, 11", "8, 11"})
  @Tag("slow")
  void aSnapshotReplacesABlockThatMembersHavePruned(int height, int snapshot) throws IOException {
    keptFrom = snapshot;
    snapshotAt = snapshot;
    start(unreadable(filled(MemoryStorage.create()), h -> h == height), 0);
    assertCatchesUp(snapshot);
  }

  @Test
  @Tag("slow")
  void aBlockIsStillRepairedForAReaderAfterASnapshotHasCoveredIt() throws IOException {
    keptFrom = snapshotAt = 6;
    Set<Long> damaged = ConcurrentHashMap.newKeySet();
    damaged.add(3L);
    HotShotNode node = start(unreadable(filled(MemoryStorage.create()), damaged::contains), 0);
    assertCatchesUp(6);
    requested.clear();

    damaged.add(6L);
    assertThrows(UncheckedIOException.class, () -> node.decided(new BlockHeight(6)));

    Await.until("the block is requested", () -> requested.contains(6));
  }

  @Test
  @Tag("slow")
  void aSnapshotThatFailsTheCheckIsNeitherStoredNorRestored() throws IOException {
    MemoryStorage storage = filled(MemoryStorage.create());
    List<Optional<Bytes>> stored = new CopyOnWriteArrayList<>();
    tally =
        new Tally() {
          @Override
          public CompletionStage<Void> checkSnapshot(Block at, Bytes snapshot) {
            stored.add(Assertions.assertDoesNotThrow(storage::snapshot));
            return stored.size() < 3
                ? CompletableFuture.failedStage(new IOException("forged"))
                : CompletableFuture.allOf();
          }
        };
    keptFrom = 11;
    snapshotAt = 11;
    start(unreadable(storage, h -> h == STORED), 0);
    assertCatchesUp(11);
    assertEquals(Collections.nCopies(3, Optional.empty()), stored);
    assertEquals(1, tally.restores.get());
  }

  @Test
  @Tag("slow")
  void theOwnSnapshotReplacesItIfMembersHaveNone() throws IOException {
    MemoryStorage storage = filled(MemoryStorage.create());
    storage.recover();
    storage.keepSnapshot(snapshot(6).encoded());
    storage.close();
    keptFrom = 6;
    start(unreadable(storage, h -> h == 3), 0);
    assertCatchesUp(6);
  }

  /** The node has decided the later blocks, which wait for the payload in memory. */
  @Test
  @Tag("slow")
  void decisionsAboveTheSnapshotAreKept() throws IOException {
    Hash damaged = history.block(STORED + 1).commitment();
    ConsensusStorage storage =
        new ForwardingStorage(filled(MemoryStorage.create())) {
          @Override
          public Optional<Bytes> block(Hash leaf) {
            if (leaf.equals(damaged)) {
              throw badSector();
            }
            return super.block(leaf);
          }
        };
    keptFrom = STORED + 2;
    snapshotAt = 11;
    start(storage, STORED);
    decideTheUndecidedBlock();
    assertCatchesUp(11);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void withoutOtherMembersTheErrorSaysWhatToDo(int height) throws IOException {
    try (TestNetwork alone = TestNetwork.of(1)) {
      MemoryStorage storage = MemoryStorage.create();
      history(alone, 2, new ArrayList<>()).writeTo(storage, 0, 2);
      NodeBuilder builder =
          alone.builder(0).application(tally).storage(unreadable(storage, h -> h == height));
      String message =
          String.valueOf(assertThrows(HotShotException.class, builder::start).getMessage());
      assertTrue(
          message.matches("Cannot read the block at height " + height + ".*bad sector.*backup"),
          message);
    }
  }
}

package io.hotshot4j.state.internal.receipt;

import static io.hotshot4j.state.internal.app.Driver.mentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.app.TestBackend;
import io.hotshot4j.state.internal.store.BackendBatchSettings;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.CallPage;
import io.hotshot4j.state.receipt.CallReceipt;
import io.hotshot4j.state.receipt.CallReceipt.Status;
import io.hotshot4j.state.receipt.PastCall;
import io.hotshot4j.state.receipt.ReceiptUnavailableException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Receipts in a backend: content, retention, restarts, gaps and damage. */
class ReceiptLogTest {
  private static final long LARGE = 1 << 30;

  private final TestBackend backend = new TestBackend();
  private Driver node = new Driver(0, backend, Driver.GENESIS);

  private void start(long limit) {
    node.application.close();
    Driver next = new Driver(0, backend, Driver.GENESIS);
    next.tip = node.tip;
    next.application.keepReceipts(limit, () -> {});
    node = next;
  }

  private ReceiptLog log() {
    return node.application.confirmedReceipts().orElseThrow();
  }

  private static ReceiptReader from(long height) {
    return new ReceiptReader(new BlockHeight(height), new ReentrantLock());
  }

  @Test
  void anEventWhoseTypeIsTooLongIsDamage() {
    Bytes encoded =
        new CanonicalWriter(96).i64(0).i32(1).bytes(Bytes.ofUtf8("x".repeat(65))).i32(0).toBytes();
    DecodeException refusal =
        assertThrows(DecodeException.class, () -> ReceiptCodec.decode(new BlockHeight(1), encoded));
    assertEquals("the type of an event may have at most 64 bytes, not 65", refusal.getMessage());
  }

  /** Decides a block whose one call has about this length and begins with the block's height. */
  private void grow(int length) {
    node.next(node.request(call(node.tip.height().value() + 1, length)));
  }

  private static String call(long height, int length) {
    return "add a " + height + " " + "x".repeat(length);
  }

  /** Requires the reader to deliver everything up to the tip, and then to wait. */
  private void requireRest(ReceiptReader reader) throws IOException {
    for (long height = reader.height(); height <= node.tip.height().value(); height++) {
      BlockReceipt receipt = reader.poll(log()).orElseThrow();
      assertEquals(height, receipt.height().value());
      assertTrue(receipt.calls().getFirst().transaction().utf8().startsWith(call(height, 0)));
    }
    assertEquals(Optional.empty(), reader.poll(log()));
  }

  private void requireUnavailable(ReceiptReader reader, long oldest, String... parts) {
    var failure = assertThrows(ReceiptUnavailableException.class, () -> reader.poll(log()));
    assertEquals(oldest, failure.oldestAvailable().value());
    mentions(failure, parts);
  }

  private SortedMap<Long, Bytes> stored() {
    return backend.records.subMap(ReceiptLogEntry.ALL.first(), ReceiptLogEntry.ALL.last());
  }

  private List<Long> range(long from, long upTo, int limit) throws IOException {
    return new ReceiptRanges()
        .page(log(), new BlockHeight(from), new BlockHeight(upTo), limit).stream()
            .map(it -> it.height().value())
            .toList();
  }

  @Test
  void aRangeEndsAtItsLimitAtTheHeightOrBeforeAGap() throws IOException {
    start(LARGE);
    for (int i = 0; i < 5; i++) {
      grow(10);
    }
    assertEquals(List.of(1L, 2L), range(0, 5, 2));
    assertEquals(List.of(3L, 4L), range(3, 4, 10));
    assertEquals(List.of(), range(6, 5, 10));
    assertEquals(List.of(), range(1L << 40, 5, 10));

    backend.records.put(ReceiptLogEntry.id(3), Bytes.ofUtf8("damaged"));
    assertEquals(List.of(1L, 2L), range(1, 5, 10));
    var gap = assertThrows(ReceiptUnavailableException.class, () -> range(3, 5, 10));
    assertEquals(4, gap.oldestAvailable().value());
  }

  @Test
  void aSearchReadsOnlyTheBlocksOfItsCallsAndThoseThatAreNew() throws IOException {
    start(LARGE);
    List<Bytes> ids = new ArrayList<>();
    CallSearch search = new CallSearch();
    AtomicInteger reads = new AtomicInteger();
    backend.onRead = reads::incrementAndGet;
    for (int height = 1; height <= 70; height++) {
      grow(ReceiptLogEntry.INLINE_BYTES); // Its receipt takes a read of its own.
      PastCall call = (PastCall) from(height).poll(log()).orElseThrow().calls().getFirst();
      ids.add(Bytes.wrap(call.id().toByteArray()));
      int wanted = height * 2 / 3;
      reads.set(0);

      CallPage page = search.page(log(), node.tip.height(), ids.get(wanted), Optional.empty(), 9);

      assertEquals(List.of(wanted + 1L), heights(page));
      assertTrue(reads.get() <= 4, "two entries and two receipts, not " + reads + " reads");
    }
  }

  @Test
  void everySearchReportsAGapInBlocksThatItHasNeverRead() throws IOException {
    start(LARGE);
    for (int i = 0; i < 5; i++) {
      grow(10);
    }
    Bytes client = from(1).poll(log()).orElseThrow().calls().getFirst().client().encoded();
    backend.records.put(ReceiptLogEntry.id(3), Bytes.ofUtf8("damaged"));
    CallSearch search = new CallSearch();

    for (Bytes subject : List.of(client, Bytes.EMPTY, client)) {
      CallPage page = search.page(log(), node.tip.height(), subject, Optional.empty(), 9);
      assertEquals(subject.isEmpty() ? List.of() : List.of(5L, 4L), heights(page));
      assertEquals(4, page.oldest().value());
    }
  }

  private static List<Long> heights(CallPage page) {
    return page.calls().stream().map(call -> call.height().value()).toList();
  }

  @Test
  void receiptsAreReadAndPrunedBeforeTheyReachTheBackend() throws IOException {
    start(20_000);
    VersionedStore versions = node.application.decided().versions();
    versions.writeBehind(BackendBatchSettings.of(60_000), () -> {});
    for (int i = 0; i < 30; i++) {
      grow(6_000);
      requireRest(from(log().oldest()));
    }
    versions.flush();
    start(20_000);
    requireRest(from(27));
    assertEquals(2 * 4, stored().size());
  }

  @Test
  void aReceiptHasEachCallWithItsOutcomeAndEvents() throws IOException {
    start(LARGE);
    String[] calls = {
      "add a 1", "emit x 1; emit y 2", "emit z 3; never", "await b", "u".repeat(2000)
    };
    node.next(
        node.request(), node.request(calls), node.request("emit fee 4; keep; emit z 5; never"));
    BlockReceipt block = from(0).poll(log()).orElseThrow();
    assertEquals(Instant.ofEpochMilli(node.millis), block.time());
    assertEquals(
        List.of(
            Status.DONE,
            Status.DONE,
            Status.REFUSED,
            Status.POSTPONED,
            Status.THREW,
            Status.REFUSED),
        block.calls().stream().map(CallReceipt::status).toList());
    assertEquals(
        List.of(0, 2, 0, 0, 0, 1), block.calls().stream().map(it -> it.events().size()).toList());
    assertEquals(
        List.of("x1", "y2", "fee4"),
        block.events().stream().map(it -> it.type() + it.data().utf8()).toList());
    assertEquals(Optional.empty(), block.calls().get(1).reason());
    assertEquals(Optional.of("as asked"), block.calls().get(2).reason());
    assertEquals(1024, block.calls().get(4).reason().orElseThrow().length());
    assertEquals(Transaction.ofUtf8("await b"), block.calls().get(3).transaction());
    assertEquals(Driver.signer(9).publicKey(), block.calls().get(5).client());
    assertEquals(2, block.calls().get(5).sequence());
  }

  @Test
  void onlyDecidedBlocksHaveReceiptsAndEmptyOnesToo() throws IOException {
    start(LARGE);
    node.validate(node.build(node.tip, node.request("emit lost 1"))).toCompletableFuture().join();
    ReceiptReader reader = from(1);
    assertEquals(Optional.empty(), reader.poll(log()));
    node.next();
    assertEquals(List.of(), reader.poll(log()).orElseThrow().calls());
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(longs = {1, 2, 3})
  void keepsExactlyTheLatestReceiptsThroughRestartsAndFailedWrites(long seed) throws IOException {
    Random random = new Random(seed);
    long limit = 20_000L << 2 * seed;
    start(limit);
    ReceiptReader live = from(1);
    List<Long> costs = new ArrayList<>();
    for (int height = 1; height <= 120; height++) {
      int[] lengths = {
        0, 0, 0, 0, 0, ReceiptLogEntry.INLINE_BYTES - 200, 20_000, ReceiptLogEntry.PART_BYTES - 200
      };
      Transaction request =
          node.request(call(height, lengths[random.nextInt(8)] + random.nextInt(60)));
      DecidedBlock block = node.build(node.tip, request);
      if (random.nextInt(8) == 0) {
        backend.writesLeft = 0;
        Driver.failure(node.application.onDecide(block), "disk full");
        start(limit); // The engine stops after a failed block.
      }
      if (random.nextInt(8) == 0) {
        start(limit);
      }
      node.decide(block);
      requireRest(live);
      costs.add(184L + request.bytes().length());
      int oldest = height;
      long kept = costs.get(height - 1);
      for (; oldest > 1 && kept < limit; oldest--) {
        kept += costs.get(oldest - 2);
      }
      assertEquals(oldest, log().oldest(), "seed " + seed);
      long bytes = stored().values().stream().mapToLong(Bytes::length).sum();
      assertEquals(kept - 107L * (height - oldest + 1), bytes, "seed " + seed);
    }
    start(limit);
    requireRest(from(log().oldest()));
    requireUnavailable(from(1), log().oldest(), "height 1;", "is " + log().oldest());
  }

  @Test
  void aLargeReceiptDisplacesManySmallOnesAndALowerLimitTakesEffectGradually() {
    start(50_000);
    for (int i = 0; i < 100; i++) {
      node.next();
    }
    grow(50_000);
    assertEquals(101, log().oldest());
    for (int i = 0; i < 100; i++) {
      node.next();
    }
    start(1);
    node.next();
    assertTrue(log().oldest() < 150);
    node.next();
    node.next();
    node.next();
    assertEquals(1, stored().size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSnapshotEndsTheLogEvenIfTheNodeCrashesAfterIt(boolean crashes) throws IOException {
    start(LARGE);
    Driver source = new Driver(1);
    node.decide(source.next(source.request(call(1, 9000))));
    ReceiptReader waiting = from(1);
    requireRest(waiting);
    source.next();
    source.next();
    node.restore(source).toCompletableFuture().join();
    if (crashes) {
      start(LARGE);
    }
    requireUnavailable(waiting, 4, "height 2;", "snapshot");
    grow(0);
    requireRest(from(4));
    assertEquals(1, stored().size());
  }

  @Test
  void aStateWithoutReceiptsGetsThemFromItsNextBlock() throws IOException {
    start(LARGE);
    grow(9000);
    // An earlier release leaves the stored receipts alone, and adds none.
    Map<Long, Bytes> old = new TreeMap<>(stored());
    start(0);
    grow(0);
    assertEquals(Map.of(), stored());
    backend.records.putAll(old);
    start(LARGE);
    requireUnavailable(from(1), 3, "without receipts");
    grow(9000);
    requireRest(from(3));
    assertEquals(2, stored().size());
  }

  @Test
  void aReceiptThatIsPrunedWhileItIsReadIsNotReportedAsDamage() throws IOException {
    start(10_000);
    grow(0);
    grow(5000);
    ReceiptReader reader = from(1);
    assertTrue(reader.poll(log()).isPresent());
    grow(20_000);
    requireUnavailable(reader, 3, "oldest available");
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 20, 52, 60})
  void damageFailsTheReaderButNotTheNode(int at) throws IOException {
    for (int length : new int[] {100, 5000}) {
      start(12_000);
      grow(length);
      long height = node.tip.height().value();
      grow(0);
      long id = at == 60 && length > 100 ? stored().lastKey() : ReceiptLogEntry.id(height);
      byte[] record = Objects.requireNonNull(stored().remove(id)).toByteArray();
      if (at >= 0) {
        record[at] ^= 1;
        stored().put(id, Bytes.wrap(record));
      }
      start(12_000);
      requireUnavailable(from(height), height + 1, "is damaged", "the test database");
      requireRest(from(height + 1));
      grow(12_000);
      assertEquals(2, stored().size());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRecordThatTheDatabaseReportsAsCorruptCostsOnlyItsReceipt(boolean isPart)
      throws IOException {
    start(12_000);
    grow(0);
    grow(5000);
    grow(0);
    backend.corrupt = isPart ? ReceiptLogEntry.partId(0) : ReceiptLogEntry.id(2);
    ReceiptReader reader = from(1);
    assertTrue(reader.poll(log()).isPresent());
    requireUnavailable(reader, 3, "is damaged");
    grow(12_000);
    assertEquals(2, stored().size());
    backend.corrupt = ReceiptLogEntry.id(4);
    start(12_000);
    grow(0);
    requireRest(from(5));
  }

  @Test
  void aBlockKeepsAllItsEventsEvenBeyondTheLimitOfTheLog() throws IOException {
    start(LARGE);
    node.next(node.request(Collections.nCopies(68, "flood").toArray(String[]::new)));
    grow(0);
    assertEquals(68, from(1).poll(log()).orElseThrow().events().size());
    requireRest(from(2));
  }

  @Test
  void waitsForTheNextRunOnceItsOwnHasEnded() throws IOException {
    start(LARGE);
    grow(0);
    grow(0);
    ReceiptReader reader = from(1);
    node.application.close();
    assertEquals(Optional.empty(), reader.poll(log()));
    start(LARGE);
    requireRest(reader);
  }

  @Test
  void receiptsAreWithheldUntilTheChainConfirmsTheState() throws IOException {
    start(LARGE);
    DecidedBlock block = node.next(node.request(call(1, 0)));
    start(LARGE);
    node.application.onStart(BlockHeight.GENESIS);
    assertEquals(Optional.empty(), node.application.confirmedReceipts());
    node.decide(block);
    requireRest(from(1));
  }
}

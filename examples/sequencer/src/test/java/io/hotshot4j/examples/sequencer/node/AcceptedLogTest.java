package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.examples.sequencer.node.OneByOne.accept;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.internal.db.QueryDatabase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A log that is not closed before the file is opened again belongs to a process that was killed.
 */
class AcceptedLogTest {
  /** Allows a file of two segments. */
  private static final PoolLimits SMALL = new PoolLimits(100, 1 << 20, 1 << 20);

  @TempDir private Path directory = Path.of(".");

  private final Set<Hash> decided = new HashSet<>();
  private final List<Transaction> pool = new ArrayList<>();
  private int room = Integer.MAX_VALUE;
  private int lookups;

  private AcceptedLog open(PoolLimits limits, Predicate<Hash> isDecided) {
    pool.clear();
    AcceptedLog log = AcceptedLog.open(file(), limits, isDecided);
    log.follow(hash -> pool.stream().anyMatch(each -> each.hash().equals(hash)));
    return log;
  }

  private AcceptedLog open(PoolLimits limits) {
    return open(limits, hash -> ++lookups > 0 && decided.contains(hash));
  }

  private AcceptedLog open() {
    return open(PoolLimits.defaults());
  }

  private Path file() {
    return directory.resolve("accepted.log");
  }

  private SubmitResult offer(Transaction transaction) {
    if (pool.size() >= room) {
      return SubmitResult.POOL_FULL;
    }
    pool.add(transaction);
    return SubmitResult.ACCEPTED;
  }

  private void add(AcceptedLog log, Transaction... transactions) {
    for (Transaction transaction : transactions) {
      assertEquals(SubmitResult.ACCEPTED, accept(log, transaction, this::offer));
    }
    assertTrue(log.commit());
  }

  private List<Transaction> stored() throws IOException {
    List<Transaction> all = new ArrayList<>();
    AcceptedLog.read(file(), PoolLimits.defaults(), all::add);
    return all;
  }

  /** Four of them fill a segment. */
  private static Transaction large(int number) {
    return transaction(number, "x".repeat(500_000));
  }

  @Test
  void opensWithoutTheQueryDatabaseButResubmitsNothingUntilItAnswers() {
    Transaction first = transaction(1, "a");
    Transaction second = transaction(1, "b");
    add(open(), first, second);
    AcceptedLog log =
        open(
            PoolLimits.defaults(),
            hash -> {
              if (decided.isEmpty()) {
                throw new QueryException("the server is down");
              }
              return decided.contains(hash);
            });
    log.resume(this::offer);
    assertEquals(List.of(), pool);
    assertFalse(log.letGo(10, 20), "nor may blocks be pruned");
    decided.add(first.hash());
    log.resume(this::offer);
    assertEquals(List.of(second), pool);
  }

  @Test
  void whatWasNotDecidedIsSubmittedAgainOnce() {
    Transaction first = transaction(1, "a");
    Transaction second = transaction(1, "b");
    Transaction third = transaction(2, "c");
    add(open(), first, second, third);
    decided.add(first.hash());
    AcceptedLog log = open();
    assertEquals(SubmitResult.DUPLICATE, accept(log, first, this::offer), "a client's retry");
    decided.add(third.hash());
    log.resume(this::offer);
    log.resume(this::offer);
    assertEquals(List.of(second), pool);
    assertEquals(0, log.unfinished());
    assertEquals(1, open().unfinished(), "until it is decided");
  }

  @Test
  void aPoolWithoutRoomGetsItLaterAndBeforeNewOnes() {
    add(open(), transaction(1, "a"));
    AcceptedLog log = open();
    room = 0;
    log.resume(this::offer);
    assertEquals(1, log.unfinished());
    room = 2;
    assertEquals(SubmitResult.POOL_FULL, accept(log, transaction(1, "b"), this::offer));
    log.resume(this::offer);
    add(log, transaction(1, "b"));
    assertEquals(List.of(transaction(1, "a"), transaction(1, "b")), pool);
  }

  @Test
  void newTransactionsGetInWhileTheDatabaseCannotTell() {
    add(open(), transaction(1, "a"));
    AcceptedLog log =
        open(
            PoolLimits.defaults(),
            _ -> {
              if (room > 0) {
                throw new QueryException("the server is down");
              }
              return false;
            });
    room = 0;
    log.resume(this::offer);
    room = 1;
    log.resume(this::offer);
    add(log, transaction(1, "b"));
  }

  @Test
  void aTransactionThatMovesDuringARecallIsKept() {
    AcceptedLog log = open();
    add(log, transaction(1, "a"));
    log.recall(_ -> ++lookups == 1);
    log.recall(_ -> false);
    assertEquals(1, log.unfinished());
  }

  @Test
  @Tag("slow")
  void slowTransactionsDoNotFillTheFile() throws IOException {
    AcceptedLog log = open(SMALL);
    for (int i = 0; i < 40; i++) {
      add(log, transaction(i, "slow"), large(i));
      pool.remove(large(i));
    }
    log.sweep();
    assertEquals(40, stored().size());
    assertEquals(Set.copyOf(pool), Set.copyOf(stored()));
    assertEquals(2L * AcceptedSegment.BYTES, Files.size(file()));
  }

  @Test
  void whatThePoolRefusesIsNotStored() throws IOException {
    room = 0;
    assertEquals(SubmitResult.POOL_FULL, accept(open(), transaction(1, "a"), this::offer));
    assertEquals(List.of(), stored());
  }

  @Test
  void aFileOfRelease2IsConvertedUpToARecordThatWasCutOff() throws IOException {
    List<Transaction> both = List.of(transaction(1, "a"), transaction(1, "b"));
    ByteBuffer old = ByteBuffer.allocate(2 * (8 + 9));
    for (Transaction each : both) {
      CRC32C crc = new CRC32C();
      crc.update(each.bytes().toByteArray());
      old.putInt(9).putInt((int) crc.getValue()).put(each.bytes().toByteArray());
    }
    for (int length = 0; length <= old.capacity(); length++) {
      Files.write(file(), Arrays.copyOf(old.array(), length));
      assertEquals(both.subList(0, length / 17), stored(), "cut to " + length);
    }
    old.put(old.capacity() - 1, (byte) 'x');
    Files.write(file(), old.array());
    add(open(), transaction(1, "c"));
    open().resume(this::offer);
    assertEquals(List.of(transaction(1, "a"), transaction(1, "c")), pool);
  }

  @Test
  void recordsThatAreCutOffOrDamagedAreLeftOut() throws IOException {
    List<Transaction> both = List.of(transaction(1, "a"), transaction(1, "b"));
    add(open(), both.get(0), both.get(1));
    byte[] whole = Arrays.copyOf(Files.readAllBytes(file()), 12 + 2 * 18);
    for (int length = 0; length <= whole.length; length++) {
      Files.write(file(), Arrays.copyOf(whole, length));
      assertEquals(both.subList(0, Math.max(0, length - 12) / 18), stored(), "cut to " + length);
    }
    whole[12 + 17]++;
    Files.write(file(), whole);
    add(open(), transaction(1, "c"));
    assertEquals(List.of(both.get(1), transaction(1, "c")), stored());
  }

  /** Neither what is left of older records nor their order in the file shows after a reuse. */
  @Test
  @Tag("slow")
  void decidedTransactionsMakeRoomWithoutLookups() throws IOException {
    AcceptedLog log = open();
    add(log, transaction(1, "stays"));
    for (int i = 0; i < 37; i++) {
      add(log, large(i));
      pool.remove(large(i - 2));
    }
    log.sweep();
    assertEquals(List.of(transaction(1, "stays"), large(35), large(36)), stored());
    assertTrue(Files.size(file()) <= 4L * AcceptedSegment.BYTES, Files.size(file()) + " bytes");
    assertEquals(0, lookups);
    pool.clear();
    log.close();
    assertEquals(0, open().unfinished());
    assertEquals(0, Files.size(file()), "a start returns the space");
  }

  /** A submitter chooses its payload, which may look like a record. */
  @Test
  void aReusedSegmentShowsNoRecordFromAnOldPayload() throws IOException {
    Transaction next = transaction(1, "x".repeat(200_000));
    Bytes hidden = transaction(1, "hidden").bytes();
    ByteBuffer old = ByteBuffer.allocate(1_000_000).position(next.bytes().length());
    hidden.putInto(old.putInt(hidden.length()).putInt(AcceptedSegment.crcOf(hidden)).put((byte) 0));
    AcceptedLog log = open();
    add(log, Transaction.of(Bytes.wrap(old.array())), large(1), large(2));
    pool.clear();
    add(log, next);
    assertEquals(AcceptedSegment.BYTES, Files.size(file()));
    assertEquals(List.of(next), stored());
  }

  @Test
  @Tag("slow")
  void aFullFileRefusesInsteadOfDroppingAny() throws IOException {
    AcceptedLog log = open(SMALL);
    for (int i = 0; i < 8; i++) {
      add(log, large(i));
    }
    assertEquals(SubmitResult.POOL_FULL, accept(log, large(8), this::offer));
    assertEquals(pool, stored());
    pool.subList(0, 4).clear();
    log.sweep();
    add(log, large(8));
    assertEquals(pool, stored(), "oldest first, though the first segment is the newest");
    assertEquals(5, open(SMALL).unfinished());
  }

  @Test
  void thePoolGetsAsManyAtOnceAsTheFileHasRoomFor() throws IOException {
    List<Transaction> batch = IntStream.range(0, 10).mapToObj(AcceptedLogTest::large).toList();
    List<List<Transaction>> offers = new ArrayList<>();
    AcceptedLog log = open(SMALL);
    List<SubmitResult> results =
        log.accept(batch, all -> offers.add(all) ? offerAll(all) : List.of());
    assertTrue(log.commit());
    assertEquals(List.of(batch.subList(0, 4), batch.subList(4, 8)), offers);
    assertEquals(Collections.nCopies(8, SubmitResult.ACCEPTED), results.subList(0, 8));
    assertEquals(Collections.nCopies(2, SubmitResult.POOL_FULL), results.subList(8, 10));
    assertEquals(batch.subList(0, 8), stored());
  }

  @Test
  void eachTransactionOfABatchHasItsOwnResult() throws IOException {
    Transaction old = transaction(1, "old");
    Transaction first = transaction(1, "a");
    Transaction second = transaction(1, "b");
    add(open(), old);
    AcceptedLog log = open(new PoolLimits(100, 1 << 20, 1_000));
    room = 2;
    assertEquals(
        List.of(
            SubmitResult.ACCEPTED,
            SubmitResult.DUPLICATE,
            SubmitResult.ACCEPTED,
            SubmitResult.TOO_LARGE,
            SubmitResult.POOL_FULL),
        log.accept(List.of(first, old, second, large(0), transaction(1, "c")), this::offerAll));
    assertTrue(log.commit());
    assertEquals(List.of(first, second), pool);
    assertEquals(List.of(old, first, second), stored());
  }

  private List<SubmitResult> offerAll(List<Transaction> all) {
    return all.stream().map(this::offer).toList();
  }

  @Test
  void nothingIsAcceptedWhileTheFileCannotGrow() throws IOException {
    AcceptedLog log = open();
    Files.delete(file());
    Files.createDirectory(file());
    assertEquals(SubmitResult.POOL_FULL, accept(log, transaction(1, "a"), this::offer));
    assertEquals(List.of(), pool);
    Files.delete(file());
    log.check();
    add(log, transaction(1, "a"));
    assertEquals(1, open().unfinished());
  }

  @Test
  void opensWithoutSpaceForACopy() throws IOException {
    add(open(), transaction(1, "a"));
    Files.createDirectory(directory.resolve("accepted.log.new"));
    add(open(), transaction(1, "b"));
    assertEquals(List.of(transaction(1, "a"), transaction(1, "b")), stored());
  }

  /** Once their blocks are pruned nobody could tell, and they would be decided twice. */
  @Test
  @Tag("slow")
  void whatWasDecidedInPrunedBlocksIsNotSubmittedAgain() {
    SampleChain chain = new SampleChain();
    try (QueryDatabase database = QueryDatabase.inMemory()) {
      database.bind(SampleChain.GENESIS);
      database.housekeeping().retain(Retention.ofBlocks(100));
      Predicate<Hash> isDecided = hash -> database.reader().transaction(hash).isPresent();
      add(open(), transaction(1, "never decided"), transaction(1, "in block 1"));
      AcceptedLog log = AcceptedLog.open(file(), PoolLimits.defaults(), isDecided);
      log.follow(_ -> false);
      database.housekeeping().guardWith(log::letGo);
      for (int i = 1; i <= 320; i++) {
        accept(log, transaction(1, "in block " + i), this::offer);
        database.add(chain.next(transaction(1, "in block " + i))).toCompletableFuture().join();
      }
      assertEquals(221, database.oldest());
      open(PoolLimits.defaults(), isDecided).resume(this::offer);
      assertEquals(List.of(transaction(1, "never decided")), pool);
    }
  }

  /** The same when a snapshot takes the place of all blocks at once. */
  @Test
  @Tag("slow")
  void whatWasDecidedBeforeASnapshotIsNotSubmittedAgain() {
    SampleChain chain = new SampleChain();
    try (QueryDatabase database = QueryDatabase.inMemory()) {
      database.bind(SampleChain.GENESIS);
      Predicate<Hash> isDecided = hash -> database.reader().transaction(hash).isPresent();
      add(open(), transaction(1, "never decided"), transaction(1, "in block 1"));
      AcceptedLog log = AcceptedLog.open(file(), PoolLimits.defaults(), isDecided);
      log.follow(_ -> false);
      database.housekeeping().guardWith(log::letGo);
      BlockTree below = BlockTree.EMPTY;
      for (int i = 1; i <= 5; i++) {
        accept(log, transaction(1, "in block " + i), this::offer);
        DecidedBlock block = chain.next(transaction(1, "in block " + i));
        below = below.append(block.block().leaf().parent());
        database.add(block).toCompletableFuture().join();
      }
      Block later = chain.next().block();
      database.begin(later, below.append(later.leaf().parent())).toCompletableFuture().join();
      assertEquals(7, database.oldest());
      open(PoolLimits.defaults(), isDecided).resume(this::offer);
      assertEquals(List.of(transaction(1, "never decided")), pool);
    }
  }
}

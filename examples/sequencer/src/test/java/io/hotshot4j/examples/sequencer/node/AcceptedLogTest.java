package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.internal.db.QueryDatabase;
import io.hotshot4j.query.internal.db.Retention;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AcceptedLogTest {
  @TempDir private Path directory = Path.of(".");

  private final Set<Hash> decided = new HashSet<>();
  private final FakeNode node = new FakeNode();

  private AcceptedLog open(PoolLimits limits) {
    return AcceptedLog.open(file(), limits, decided::contains);
  }

  private AcceptedLog open() {
    return open(PoolLimits.defaults());
  }

  private Path file() {
    return directory.resolve("accepted.log");
  }

  private static void add(AcceptedLog log, Transaction... transactions) {
    for (Transaction transaction : transactions) {
      log.add(transaction).toCompletableFuture().join();
    }
  }

  private static Transaction large(int number) {
    return transaction(number, "x".repeat(500_000));
  }

  @Test
  void opensWithoutTheQueryDatabaseButResubmitsNothingUntilItAnswers() {
    Transaction first = transaction(1, "a");
    Transaction second = transaction(1, "b");
    add(open(), first, second);
    AcceptedLog log =
        AcceptedLog.open(
            file(),
            PoolLimits.defaults(),
            hash -> {
              if (decided.isEmpty()) {
                throw new QueryException("the server is down");
              }
              return decided.contains(hash);
            });
    log.resume(node::submit);
    assertEquals(List.of(), node.submitted);
    decided.add(first.hash());
    log.resume(node::submit);
    assertEquals(List.of(second), node.submitted);
  }

  /** The one that wrote is never closed: its process was killed. */
  @Test
  void whatWasNotDecidedIsSubmittedAgainOnce() {
    Transaction first = transaction(1, "a");
    Transaction second = transaction(1, "b");
    Transaction third = transaction(2, "c");
    add(open(), first, second, third);
    decided.add(first.hash());
    AcceptedLog log = open();
    assertEquals(2, log.unfinished());
    decided.add(third.hash());
    log.resume(node::submit);
    log.resume(node::submit);
    assertEquals(List.of(second), node.submitted);
    assertEquals(0, log.unfinished());
    assertEquals(1, open().unfinished(), "until it is decided");
  }

  @Test
  void aPoolWithoutRoomGetsItLater() {
    add(open(), transaction(1, "a"));
    AcceptedLog log = open();
    node.room = 0;
    log.resume(node::submit);
    assertEquals(1, log.unfinished());
    node.room = 1;
    log.resume(node::submit);
    assertEquals(List.of(transaction(1, "a")), node.submitted);
  }

  @Test
  void aRecordThatWasCutOffIsLeftOut() throws IOException {
    add(open(), transaction(1, "a"), transaction(1, "b"));
    byte[] whole = Files.readAllBytes(file());
    for (int length = 0; length < whole.length; length++) {
      Files.write(file(), Arrays.copyOf(whole, length));
      assertEquals(2 * length / whole.length, open().unfinished(), "cut to " + length);
    }
    whole[whole.length - 1]++;
    Files.write(file(), whole);
    AcceptedLog log = open();
    assertEquals(1, log.unfinished());
    add(log, transaction(1, "c"));
    assertEquals(2, open().unfinished(), "later ones stand behind the last good one");
  }

  /** A disk that is full for a moment may leave a part of a record. */
  @Test
  void whatAFailedWriteLeavesHidesNothing() throws IOException {
    add(open(), transaction(1, "a"));
    AcceptedLog log = open();
    Files.write(file(), new byte[] {0, 0, 0, 9, 1}, StandardOpenOption.APPEND);
    add(log, transaction(1, "b"));
    assertEquals(2, open().unfinished());
  }

  /** A node whose disk was full leaves and comes back in the same process, with another log. */
  @Test
  void whatTheFileHadNoRoomForIsSubmittedAgain() throws IOException {
    AcceptedLog full = open();
    Files.delete(file());
    Files.createDirectory(file());
    add(full, transaction(1, "a"));
    Files.delete(file());
    AcceptedLog log = open();
    assertEquals(0, log.unfinished());
    log.takeOver(full);
    log.resume(node::submit);
    assertEquals(List.of(transaction(1, "a")), node.submitted);
    add(log, transaction(1, "b"));
    assertEquals(2, open().unfinished());
  }

  @Test
  void aQueryDatabaseThatFailsForAMomentCostsNoTransaction() {
    AtomicInteger failures = new AtomicInteger();
    AcceptedLog log =
        AcceptedLog.open(
            file(),
            PoolLimits.defaults(),
            hash -> {
              failures.incrementAndGet();
              throw new QueryException("the database is busy");
            });
    for (int i = 0; i < 10; i++) {
      add(log, large(i));
    }
    assertTrue(failures.get() > 0, "nobody asked what is decided");
    assertEquals(10, open().unfinished());
  }

  @Test
  void decidedTransactionsLeaveTheFile() throws IOException {
    AcceptedLog log = open();
    for (int i = 0; i < 40; i++) {
      add(log, large(i));
      decided.add(large(i).hash());
      assertTrue(Files.size(file()) <= AcceptedLog.LEAST_BYTES + 600_000, "after " + i);
    }
  }

  /** Once their blocks are forgotten nobody could tell, and they would be decided twice. */
  @Test
  void whatWasDecidedInForgottenBlocksIsNotSubmittedAgain() {
    SampleChain chain = new SampleChain();
    try (QueryDatabase database = QueryDatabase.inMemory()) {
      database.bind(SampleChain.GENESIS);
      database.retain(Retention.ofBlocks(100));
      Predicate<Hash> isDecided = hash -> database.reader().transaction(hash).isPresent();
      AcceptedLog log = AcceptedLog.open(file(), PoolLimits.defaults(), isDecided);
      database.beforeForgetting(log::letGo);
      add(log, transaction(1, "never decided"));
      for (int i = 1; i <= 320; i++) {
        add(log, transaction(1, "in block " + i));
        database.add(chain.next(transaction(1, "in block " + i))).toCompletableFuture().join();
      }
      assertEquals(221, database.oldest());
      assertEquals(1, AcceptedLog.open(file(), PoolLimits.defaults(), isDecided).unfinished());
    }
  }

  /** The same when a snapshot takes the place of all blocks at once. */
  @Test
  void whatWasDecidedBeforeASnapshotIsNotSubmittedAgain() {
    SampleChain chain = new SampleChain();
    try (QueryDatabase database = QueryDatabase.inMemory()) {
      database.bind(SampleChain.GENESIS);
      Predicate<Hash> isDecided = hash -> database.reader().transaction(hash).isPresent();
      AcceptedLog log = AcceptedLog.open(file(), PoolLimits.defaults(), isDecided);
      database.beforeForgetting(log::letGo);
      add(log, transaction(1, "never decided"));
      BlockTree below = BlockTree.EMPTY;
      for (int i = 1; i <= 5; i++) {
        add(log, transaction(1, "in block " + i));
        DecidedBlock block = chain.next(transaction(1, "in block " + i));
        below = below.append(block.block().leaf().parent());
        database.add(block).toCompletableFuture().join();
      }
      Block later = chain.next().block();
      database.begin(later, below.append(later.leaf().parent())).toCompletableFuture().join();
      assertEquals(7, database.oldest());
      assertEquals(1, AcceptedLog.open(file(), PoolLimits.defaults(), isDecided).unfinished());
    }
  }

  /** A node that fetches no payloads never hears what was decided. */
  @Test
  void theFileHoldsNoMoreThanAPool() throws IOException {
    AcceptedLog log = open(new PoolLimits(100, 2_000_000, 1_000_000));
    for (int i = 0; i < 40; i++) {
      add(log, large(i));
    }
    assertTrue(Files.size(file()) <= AcceptedLog.LEAST_BYTES + 600_000);
    assertEquals(3, open(new PoolLimits(100, 2_000_000, 1_000_000)).unfinished());
  }
}

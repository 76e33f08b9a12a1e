package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.examples.sequencer.node.Submissions.Stored;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.internal.db.QueryDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sequencer stops at height 5 with a pending transaction, and returns at height 20. */
@Tag("slow")
class ResubmissionTest {
  private static final Transaction PENDING = transaction(1, "pending");
  private static final int LAST = 20;

  @TempDir private Path directory = Path.of(".");

  private final SampleChain chain = new SampleChain();
  private final List<DecidedBlock> blocks =
      Stream.generate(() -> chain.next(transaction(2, "other"))).limit(LAST).toList();

  // The parts of the current run.
  private FakeNode node = new FakeNode();
  private IntConsumer storeUpTo = _ -> {};

  private Path file() {
    return directory.resolve("accepted.log");
  }

  /** Gives the database these blocks, after a snapshot if they do not follow its last one. */
  private void store(QueryDatabase database, int first, int last) {
    if (first > database.reader().height() + 1) {
      BlockTree below = BlockTree.EMPTY;
      for (DecidedBlock each : blocks.subList(0, first - 1)) {
        below = below.append(each.block().leaf().parent());
      }
      database.begin(blocks.get(first - 2).block(), below).toCompletableFuture().join();
    }
    blocks.subList(first - 1, last).forEach(it -> database.add(it).toCompletableFuture().join());
  }

  /** Opens the accepted log beside a database of 5 blocks, and runs an engine at this height. */
  private void run(int height, Consumer<QueryDatabase> catchUp, Consumer<Submissions> then) {
    var gateway =
        new SequencerGateway(
            new RunState("waiting", () -> 0),
            PoolLimits.defaults(),
            true,
            EthereumKey.ofMember(Ed25519.insecureKeyPair(0)::deriveSecret));
    node = new FakeNode();
    node.decided = height;
    node.applied = height;
    node.horizon = height;
    try (QueryDatabase database = QueryDatabase.inMemory()) {
      database.bind(SampleChain.GENESIS);
      store(database, 1, 5);
      try (AcceptedLog log = AcceptedLog.open(file(), PoolLimits.defaults(), _ -> false)) {
        log.searchIn(5, above -> Submissions.completeUpTo(database.reader(), above));
        gateway
            .submissions()
            .keepIn(log, at -> at > database.reader().height() ? Stored.NOT_YET : Stored.WHOLE);
        storeUpTo = last -> store(database, (int) database.reader().height() + 1, last);
        catchUp.accept(database);
        gateway.state().connected("connected");
        gateway.started(node, Timing.defaults());
        then.accept(gateway.submissions());
      }
    }
  }

  private void accept() {
    run(5, _ -> {}, submissions -> submissions.submit(List.of(PENDING)).join());
  }

  private List<Transaction> stored() throws IOException {
    List<Transaction> all = new ArrayList<>();
    AcceptedLog.read(file(), PoolLimits.defaults(), all::add);
    return all;
  }

  @ParameterizedTest(name = "blocks from {0}, file of release 8: {1}")
  @CsvSource({"6, false, true", "7, false, false", "6, true, true", "7, true, false"})
  void itIsResubmittedOnlyIfTheDatabaseHasEveryLaterBlock(
      int first, boolean isOld, boolean isResubmitted) throws IOException {
    accept();
    if (isOld) {
      Path summary = directory.resolve("accepted.size");
      Files.write(summary, Arrays.copyOf(Files.readAllBytes(summary), 16));
    }
    run(LAST, database -> store(database, first, LAST), Submissions::offerAgain);
    List<Transaction> expected = isResubmitted ? List.of(PENDING) : List.of();
    assertEquals(expected, node.submitted);
    assertEquals(expected, stored());
  }

  @Test
  void itWaitsForADatabaseThatIsFurtherBehindThanThePoolRemembers() {
    accept();
    run(
        10,
        _ -> {},
        submissions -> {
          submissions.offerAgain();
          storeUpTo.accept(10);
          node.decided = LAST;
          node.applied = LAST;
          node.horizon = LAST;
          submissions.offerAgain();
          assertTrue(submissions.isPending(PENDING.hash()));

          storeUpTo.accept(LAST);
          submissions.offerAgain();
        });
    assertEquals(List.of(PENDING), node.submitted);
  }

  @Test
  void aFileOfRelease8IsNotCheckedBeyondAPayloadThatHadNotArrived() {
    try (QueryDatabase database = QueryDatabase.inMemory()) {
      database.bind(SampleChain.GENESIS);
      store(database, 1, 3);
      assertEquals(3, Submissions.checkedByEarlierRelease(database.reader()));

      DecidedBlock late = blocks.get(3);
      database.addHeader(late.block(), late.proof()).toCompletableFuture().join();
      store(database, 5, 6);
      assertEquals(3, Submissions.checkedByEarlierRelease(database.reader()));
    }
  }

  @Test
  void theCheckedHeightWaitsForTheResubmissionAndThenFollowsTheEngine() {
    var summary = new AcceptedSummary(file());
    accept();
    run(LAST, database -> store(database, 7, LAST), _ -> {});
    assertEquals(OptionalLong.of(5), summary.checkedHeight());
    run(LAST, database -> store(database, 7, LAST), Submissions::offerAgain);
    assertEquals(OptionalLong.of(LAST), summary.checkedHeight());
  }
}

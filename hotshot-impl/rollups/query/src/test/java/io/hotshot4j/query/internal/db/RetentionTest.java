package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.TransactionPlace;
import io.hotshot4j.query.store.ForgettingSequencer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

@ParameterizedClass
@OnEachDatabase
class RetentionTest {
  @Parameter Kind kind = Kind.SQLITE;

  private static final int BLOCKS = 320;

  private final SampleChain chain = new SampleChain();
  private final List<DecidedBlock> blocks = new ArrayList<>();

  private void grow(QueryDatabase database, int until) {
    while (blocks.size() < until) {
      blocks.add(chain.next(transaction(1, "in block " + blocks.size())));
      database.add(blocks.getLast()).toCompletableFuture().join();
    }
  }

  @Test
  void theLatestBlocksAreKept() {
    assertEquals(901, Cutoff.of(Retention.ofBlocks(100), 1, 1_000, _ -> 0));
    assertEquals(950, Cutoff.of(Retention.ofBlocks(100), 950, 1_000, _ -> 0));
    assertEquals(1, Cutoff.of(Retention.ofBlocks(100), 1, 50, _ -> 0));
    assertEquals(1, Cutoff.of(Retention.ALL, 1, 1_000, _ -> 0));
  }

  /** By the chain's own time: one block a second. */
  @Test
  void blocksOfTheLastHourAreKept() {
    Retention hour = Retention.ofAge(Duration.ofHours(1));
    assertEquals(6_400, Cutoff.of(hour, 1, 10_000, height -> height * 1_000));
    assertEquals(1, Cutoff.of(hour, 1, 3_000, height -> height * 1_000));
  }

  /** One block a second, and then the leaders' clocks are ahead for one block, or for good. */
  @Test
  void aJumpOfTheClocksOrAHaltCountsAsOneMinute() {
    Retention month = Retention.ofAge(Duration.ofDays(30));
    long jumpsAt = 5_000_000;
    long kept = jumpsAt - month.age().toSeconds() + 59;
    for (long days : new long[] {1, 29, 31, 365, 36_500}) {
      long jump = Duration.ofDays(days).toMillis();
      LongUnaryOperator onward = height -> height * 1_000 + (height < jumpsAt ? 0 : jump);
      LongUnaryOperator stuck = height -> onward.applyAsLong(Math.min(height, jumpsAt));
      assertEquals(kept, Cutoff.of(month, 1, jumpsAt, onward));
      assertEquals(kept + 777, Cutoff.of(month, 1, jumpsAt + 777, onward));
      assertEquals(kept, Cutoff.of(month, 1, jumpsAt + 777, stuck));
    }
  }

  @Test
  void theCutoffTakesFewLookUpsHoweverLongTheChainIs() {
    Set<Long> asked = new HashSet<>();
    LongUnaryOperator seconds =
        height -> {
          asked.add(height);
          return height * 1_000;
        };
    Retention month = Retention.ofAge(Duration.ofDays(30));
    Cutoff.of(month, 1, 1_000_000_000, seconds);
    int first = asked.size();
    Cutoff.of(month, 1, 1_000_000_064, seconds);
    assertTrue(first < 2_100 && asked.size() - first < 30, first + ", then " + asked.size());
  }

  @Test
  @Tag("slow")
  void whatIsKeptAnswersAsBefore(@TempDir Path directory) {
    try (QueryDatabase whole = kind.fresh();
        QueryDatabase database = kind.open(directory)) {
      database.bind(GENESIS);
      whole.bind(GENESIS);
      database.housekeeping().retain(Retention.ofBlocks(100));
      grow(database, BLOCKS);
      blocks.forEach(block -> whole.add(block).toCompletableFuture().join());
      long oldest = BLOCKS - 100 + 1;
      assertEquals(oldest, database.oldest());
      for (long height = 1; height < oldest; height++) {
        assertEquals(Optional.empty(), database.reader().blockAt(height));
        assertEquals(Optional.empty(), place(database, height));
      }
      for (long height = oldest; height <= BLOCKS; height++) {
        assertEquals(place(whole, height), place(database, height));
        assertEquals(whole.reader().totals(height), database.reader().totals(height));
      }
      prove(database, oldest);
    }
    try (QueryDatabase database = kind.open(directory)) {
      assertEquals(BLOCKS - 100 + 1, database.oldest());
      grow(database, BLOCKS + 3);
      prove(database, database.oldest());
    }
  }

  /** A node that nobody can give the first blocks any more. */
  @Test
  void aSnapshotTakesThePlaceOfAllBlocksBelow() {
    try (QueryDatabase old = kind.fresh();
        QueryDatabase late = kind.fresh()) {
      old.bind(GENESIS);
      late.bind(GENESIS);
      ForgettingSequencer sequencer = new ForgettingSequencer(old);
      for (int i = 0; i < 77; i++) {
        blocks.add(chain.next(transaction(1, "in block " + i)));
        sequencer.onDecide(blocks.get(i)).toCompletableFuture().join();
      }
      DecidedBlock last = blocks.get(76);
      var snapshot = sequencer.snapshot(last).toCompletableFuture().join();
      assertTrue(snapshot.length() < 1_000, snapshot.length() + " bytes");
      ForgettingSequencer joining = new ForgettingSequencer(late);
      assertEquals(
          last.block().header().stateCommitment(),
          joining.restore(last.block(), snapshot).toCompletableFuture().join());
      assertEquals(last.height(), joining.onStart(last.height()));
      assertEquals(78, late.oldest());
      for (int i = 77; i < 150; i++) {
        blocks.add(chain.next(transaction(1, "in block " + i)));
        joining.onDecide(blocks.get(i)).toCompletableFuture().join();
      }
      prove(late, 78);
      // Of another block it is no snapshot.
      assertTrue(
          joining
              .restore(blocks.get(75).block(), snapshot)
              .toCompletableFuture()
              .isCompletedExceptionally());
      assertEquals(150, late.height());
    }
  }

  /** A query database that was damaged is made anew, and the log has forgotten the first blocks. */
  @Test
  void aSnapshotAfterTheStartIsGoneOnFrom() {
    try (QueryDatabase old = kind.fresh();
        QueryDatabase anew = kind.fresh()) {
      old.bind(GENESIS);
      anew.bind(GENESIS);
      ForgettingSequencer sequencer = new ForgettingSequencer(old);
      DecidedBlock last = chain.next(transaction(1, "first"));
      sequencer.onDecide(last).toCompletableFuture().join();
      var snapshot = sequencer.snapshot(last).toCompletableFuture().join();
      ForgettingSequencer again = new ForgettingSequencer(anew);
      assertEquals(0, again.onStart(last.height()).value());
      again.restore(last.block(), snapshot).toCompletableFuture().join();
      DecidedBlock next = chain.next(transaction(1, "next"));
      sequencer.onDecide(next).toCompletableFuture().join();
      again.onDecide(next).toCompletableFuture().join();
      assertEquals(
          sequencer.snapshot(next).toCompletableFuture().join(),
          again.snapshot(next).toCompletableFuture().join());
    }
  }

  private Optional<TransactionPlace> place(QueryDatabase database, long height) {
    return database.reader().transaction(transaction(1, "in block " + (height - 1)).hash());
  }

  /** Each block that is kept lies below each later one. */
  private void prove(QueryDatabase database, long oldest) {
    for (long above = oldest + 1; above <= blocks.size(); above++) {
      Block newer = blocks.get((int) above - 1).block();
      for (long below = oldest; below < above; below += 7) {
        BlockProof proof = database.reader().proofOf(below, above);
        assertTrue(
            proof.verify(blocks.get((int) below - 1).block().leaf(), newer),
            below + " below " + above);
      }
    }
  }
}

package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.PayloadLog;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.SecondHashes;
import io.hotshot4j.query.TransactionPlace;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

class SecondHashesTest {
  private static final Transaction A = transaction(1, "a");
  private static final Transaction B = transaction(1, "b");
  private static final Transaction C = transaction(1, "c");

  @TempDir private Path directory = Path.of(".");

  private final SampleChain chain = new SampleChain();

  private static Hash second(Transaction transaction) {
    return Sha256.hash(transaction.bytes());
  }

  private static SecondHashes.Answer find(QueryDatabase database, Hash hash) {
    SqlSecondHashes hashes = database.reader().bySecondHash(SecondHashesTest::second);
    SecondHashes.Answer answer = hashes.find(hash);
    while (answer instanceof SecondHashes.Indexing) {
      answer = hashes.find(hash);
    }
    return answer;
  }

  private static SecondHashes.Answer at(long height, int index) {
    return new SecondHashes.Found(new TransactionPlace(height, index));
  }

  private void add(QueryDatabase database, Transaction... transactions) {
    database.add(chain.next(transactions)).toCompletableFuture().join();
  }

  @ParameterizedTest
  @OnEachDatabase
  void followsBlocksLatePayloadsAndPruning(Kind kind) throws SQLException {
    try (QueryDatabase database = kind.open(directory)) {
      database.bind(GENESIS);
      DecidedBlock late = chain.next(B, C);
      database.addHeader(late.block(), late.proof()).toCompletableFuture().join();
      add(database, A, B);
      assertEquals(at(2, 1), find(database, second(B)));
      assertEquals(new SecondHashes.Unknown(), find(database, second(C)));
      assertEquals(new SecondHashes.Unknown(), find(database, A.hash()));
      assertEquals(Optional.empty(), database.reader().transaction(second(A)));
      database.addPayload(1, late.payload()).toCompletableFuture().join();
      assertEquals(at(1, 1), find(database, second(C)));
      assertEquals(at(1, 0), find(database, second(B)));
    }
    try (QueryDatabase database = kind.open(directory)) {
      database.bind(GENESIS);
      assertEquals(Optional.of(3L), database.housekeeping().read(SqlSecondHashes::next));
      assertEquals(at(2, 0), find(database, second(A)));
      add(database);
      database.housekeeping().retain(Retention.ofBlocks(1));
      database.housekeeping().prune();
      assertEquals(new SecondHashes.Unknown(), find(database, second(A)));
      assertEquals(0, FileIndexTest.count(database, "transactions"));
      add(database, A);
      assertEquals(at(4, 0), find(database, second(A)));
    }
  }

  @ParameterizedTest
  @OnEachDatabase
  void aRepeatedTransactionIsFoundUntilItsLastBlockIsPruned(Kind kind) {
    try (QueryDatabase database = kind.open(directory)) {
      database.bind(GENESIS);
      add(database, A);
      add(database, A);
      add(database, B, A);
      add(database);
      for (int kept = 4; kept > 0; kept--) {
        database.housekeeping().retain(Retention.ofBlocks(kept));
        database.housekeeping().prune();
        Optional<TransactionPlace> place =
            Optional.of(kept == 4 ? new TransactionPlace(1, 0) : new TransactionPlace(3, 1))
                .filter(it -> it.height() >= database.oldest());
        assertEquals(place, database.reader().transaction(A.hash()));
        assertEquals(
            place
                .<SecondHashes.Answer>map(SecondHashes.Found::new)
                .orElseGet(SecondHashes.Unknown::new),
            find(database, second(A)));
      }
      assertEquals(2, database.reader().totals(4).transactions());
    }
  }

  @Test
  void anUnreadablePayloadIsSkippedAndTriedAgain() {
    Transaction large = transaction(1, "x".repeat(PayloadStore.MAX_COPIED_BYTES));
    AtomicBoolean isReadable = new AtomicBoolean();
    PayloadLog log =
        (_, _) -> {
          if (!isReadable.get()) {
            throw new QueryException("it is damaged");
          }
          return Optional.of(Payload.of(List.of(large)).encoded());
        };
    try (QueryDatabase database = QueryDatabase.inDirectory(directory, log)) {
      database.bind(GENESIS);
      add(database, A);
      add(database, large);
      add(database, B);
      assertEquals(at(3, 0), find(database, second(B)));
    }
    try (QueryDatabase database = QueryDatabase.inDirectory(directory, log)) {
      SqlSecondHashes hashes = database.reader().bySecondHash(SecondHashesTest::second);
      assertEquals(new SecondHashes.Indexing(2), hashes.find(second(large)));
      isReadable.set(true);
      hashes.retry();
      assertEquals(at(2, 0), find(database, second(large)));
      assertEquals(new SecondHashes.Unknown(), find(database, second(C)));
    }
  }

  @Test
  void anIndexThatIsBehindSaysSo() {
    CompletableFuture<Hash> slow = new CompletableFuture<>();
    try (QueryDatabase database = QueryDatabase.inMemory()) {
      database.bind(GENESIS);
      add(database, A);
      SqlSecondHashes hashes = database.reader().bySecondHash(_ -> slow.join());
      assertEquals(new SecondHashes.Indexing(1), hashes.find(Hash.ZERO));
      slow.complete(Hash.ZERO);
      assertEquals(at(1, 0), find(database, Hash.ZERO));
    }
  }
}

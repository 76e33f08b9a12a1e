package io.hotshot4j.query.store;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.BlockReader;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.TransactionPlace;
import io.hotshot4j.support.internal.file.DirectoryLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueryStoreTest {
  @TempDir private Path directory;

  @Test
  void readsWhatTheApplicationStoredAfterARestart() {
    Transaction second = transaction(2, "b");
    DecidedBlock block = new SampleChain().next(transaction(1, "a"), second);
    try (QueryStore store = QueryStore.open(directory, GENESIS)) {
      store.application().onStart(new BlockHeight(0));
      store.application().onDecide(block).toCompletableFuture().join();
    }
    try (QueryStore store = QueryStore.open(directory, GENESIS)) {
      BlockReader reader = store.reader();
      assertEquals(1, reader.height());
      assertEquals(Optional.of(new TransactionPlace(1, 1)), reader.transaction(second.hash()));
      assertEquals(Optional.of(1L), reader.heightOfBlock(block.block().commitment()));
      assertEquals(Optional.of(block.payload()), reader.blockAt(1).orElseThrow().payload());
      assertEquals(Optional.empty(), reader.blockAt(2));
    }
    try (QueryStore store = QueryStore.open(directory, GENESIS)) {
      assertEquals(new BlockHeight(1), store.application().onStart(new BlockHeight(1)));
      assertEquals(1, store.reader().height());
    }
  }

  @Test
  void theLogKeepsThePayloadsThatAreReadFromIt() {
    SampleChain chain = new SampleChain();
    try (QueryStore store = QueryStore.inDirectory(directory, (_, _) -> Optional.empty())) {
      store.bind(GENESIS);
      store.application().onStart(BlockHeight.GENESIS);
      for (int i = 0; i < 3; i++) {
        DecidedBlock block = chain.next(transaction(1, "t" + i));
        store.application().onDecide(block).toCompletableFuture().join();
      }
      assertEquals(Optional.of(new BlockHeight(1)), store.application().oldestNeededBlock());
    }
  }

  /** A second one would not see the first one's index, and would delete its new files. */
  @Test
  void aDirectoryIsOpenOnlyOnce() {
    QueryStore closed = QueryStore.open(directory, GENESIS);
    closed.close();
    try (QueryStore store = QueryStore.open(directory, GENESIS)) {
      closed.close();
      QueryException failure =
          assertThrows(
              QueryException.class, () -> QueryStore.open(directory.resolve("."), GENESIS).close());
      assertTrue(failure.toString().contains("already open"), failure::toString);
      assertEquals(0, store.reader().height());
    }
  }

  /** The lock stands for a store of another class loader, as in a redeployment. */
  @Test
  void aDirectoryThatThisJvmHasLockedIsRefused() throws IOException {
    DirectoryLock other = DirectoryLock.tryLock(directory, "chain.lock").orElseThrow();
    try (other) {
      QueryException failure =
          assertThrows(QueryException.class, () -> QueryStore.open(directory, GENESIS).close());
      assertTrue(failure.toString().contains("already open"), failure::toString);
    }
    QueryStore.open(directory, GENESIS).close();
  }

  @Test
  void rejectsTheDatabaseOfAnotherNetwork() {
    QueryStore.open(directory, GENESIS).close();
    QueryException failure =
        assertThrows(QueryException.class, () -> QueryStore.open(directory, SampleChain.DISPERSED));
    assertTrue(failure.toString().contains("another network"), failure::toString);
  }
}

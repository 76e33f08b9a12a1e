package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.query.SampleChain;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EmptyBlockDeferringWriterTest {
  private final SampleChain chain = new SampleChain();
  @AutoClose private final QueryDatabase database = QueryDatabase.inMemory();
  private final EmptyBlockDeferringWriter archive = new EmptyBlockDeferringWriter(database);

  @BeforeEach
  void bind() {
    database.bind(GENESIS);
  }

  private long heightAfter(CompletionStage<Void> write) {
    write.toCompletableFuture().join();
    return database.height();
  }

  @Test
  void oneEmptyBlockWaitsForTheNextBlockOrAFlush() {
    assertEquals(0, heightAfter(archive.add(chain.next())));
    assertEquals(2, heightAfter(archive.add(chain.next(transaction(1, "a")))));
    assertEquals(3, heightAfter(archive.add(chain.next(transaction(1, "b")))));
    assertEquals(3, heightAfter(archive.add(chain.next())));
    assertEquals(5, heightAfter(archive.add(chain.next())));
    assertEquals(5, heightAfter(archive.add(chain.next())));
    assertEquals(6, heightAfter(archive.flush()));
    assertEquals(6, heightAfter(archive.add(chain.next())));
    DecidedBlock header = chain.next(transaction(1, "c"));
    assertEquals(8, heightAfter(archive.addHeader(header.block(), header.proof())));
  }

  @Test
  void aFailedFlushIsReportedWithTheNextBlock() {
    chain.next();
    archive.add(chain.next());
    archive.flush();
    Throwable failure =
        assertThrows(CompletionException.class, () -> heightAfter(archive.add(chain.next())));
    assertTrue(failure.toString().contains("cannot store block 2 after block 0"), "" + failure);
  }
}

package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class SubmitQueueTest {
  @Test
  void aWriterThatFallsBehindCausesRefusalsAtOnce() {
    List<Transaction> group = List.of(Transaction.of(Bytes.wrap(new byte[1 << 20])));
    Semaphore begun = new Semaphore(0);
    Semaphore mayEnd = new Semaphore(0);
    try (var queue =
        new SubmitQueue(
            _ -> {
              begun.release();
              mayEnd.acquireUninterruptibly();
            },
            () -> {})) {
      for (int i = 0; i < 5; i++) {
        assertFalse(queue.add(group).isDone());
      }
      begun.acquireUninterruptibly();
      for (int second = 0; second < 3; second++) {
        assertFalse(queue.add(group).isDone());
        queue.tick();
        mayEnd.release();
        begun.acquireUninterruptibly();
      }
      assertEquals(List.of(SubmitResult.POOL_FULL), queue.add(group).getNow(List.of()));
      mayEnd.release(8);
    }
  }
}

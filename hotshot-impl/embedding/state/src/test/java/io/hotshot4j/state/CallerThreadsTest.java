package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.request.Applied;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Queries and dependent actions that block, on a real node. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CallerThreadsTest {
  private final LocalCluster<Long> cluster =
      LocalCluster.start(1, (state, _, _) -> Outcome.done(state.add("n", 1)));
  private final ReplicatedState<Long> node = cluster.node(0);
  private final Semaphore begun = new Semaphore(0);

  private CompletableFuture<Applied<Long>> tick() {
    return node.execute(Transaction.ofUtf8("tick"));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void queriesThatBlockDelayNoWrite() {
    Semaphore gate = new Semaphore(0);
    var reads =
        Stream.generate(() ->
                node.read(
                    Consistency.LOCAL,
                    _ -> {
                      begun.release();
                      gate.acquireUninterruptibly();
                      return true;
                    }))
            .limit(40)
            .toList();
    begun.acquireUninterruptibly(4);
    assertEquals(1, tick().thenApply(Applied::result).join());
    gate.release(reads.size());
    reads.forEach(CompletableFuture::join);
  }

  @Test
  void actionsThatWaitForTheNodeAllEndOnALimitedNumberOfThreads() {
    CompletableFuture<Boolean> gate = new CompletableFuture<>();
    Thread test = Thread.currentThread();
    Runnable action =
        () -> {
          // An action runs on the thread that adds it if its future has completed already.
          if (!Thread.currentThread().equals(test)) {
            begun.release();
            gate.join();
            tick().thenApply(Applied::height).join();
            node.read(Consistency.LINEARIZABLE, state -> state.getLong("n")).join();
          }
        };
    List<CompletableFuture<Void>> actions =
        Stream.generate(() -> tick().thenRun(action)).limit(400).toList();
    begun.acquireUninterruptibly(100);
    tick().join();
    gate.complete(true);
    actions.forEach(CompletableFuture::join);
    String name = "hotshot-results-" + cluster.genesis().committee().member(0).key().toPeerId();
    long threads =
        Thread.getAllStackTraces().keySet().stream()
            .filter(it -> it.getName().equals(name))
            .count();
    assertTrue(threads >= 100 && threads <= 128, threads + " threads");
  }
}

package io.hotshot4j.bench;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.machine.Outcome;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;

/**
 * One side of {@link CounterDrift}, which loads a counter in every other second. It runs on another
 * version's jars, so it may use only the API of release 3.
 */
final class CounterTurns {
  static final String RESULT = "calls";

  private static final int NODES = 4;
  private static final int IN_FLIGHT = 1024;

  private final int parity;
  private final long startMillis;
  private final List<Integer> lengths;
  private final AtomicLongArray calls;

  private CounterTurns(List<String> arguments) {
    parity = Integer.parseInt(arguments.get(0));
    startMillis = Long.parseLong(arguments.get(1));
    lengths = arguments.stream().skip(2).map(Integer::valueOf).toList();
    calls = new AtomicLongArray(lengths.size());
  }

  /** Takes the parity of its seconds, the start time, and a transaction length for each second. */
  public static void main(String[] arguments) throws InterruptedException {
    CounterTurns turns = new CounterTurns(List.of(arguments));
    LocalCluster<Long> cluster =
        LocalCluster.start(NODES, (state, call, block) -> Outcome.done(state.add("count", 1)));
    List<Thread> loads =
        cluster.nodes().stream().map(node -> new Thread(() -> turns.load(node))).toList();
    loads.forEach(Thread::start);
    for (Thread load : loads) {
      load.join();
    }
    System.out.println(RESULT + turns.calls);
    Runtime.getRuntime().halt(0);
  }

  private void load(ReplicatedState<Long> node) {
    Semaphore free = new Semaphore(IN_FLIGHT / NODES);
    for (long millis = elapsed(); millis < 1000L * lengths.size(); millis = elapsed()) {
      int second = (int) (millis / 1000);
      if (second % 2 != parity) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1000 - millis % 1000));
        continue;
      }
      free.acquireUninterruptibly();
      var unused =
          node.execute(Transaction.of(Bytes.wrap(new byte[lengths.get(second)])))
              .whenComplete(
                  (applied, failure) -> {
                    calls.addAndGet(second, failure == null ? 1 : 0);
                    free.release();
                  });
    }
    free.acquireUninterruptibly(IN_FLIGHT / NODES);
  }

  private long elapsed() {
    return Math.max(0, System.currentTimeMillis() - startMillis);
  }
}

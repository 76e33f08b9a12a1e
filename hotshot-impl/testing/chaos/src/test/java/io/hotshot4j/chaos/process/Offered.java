package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Transactions of 1 KiB at a rate, from as many clients as a node serves at once. */
final class Offered implements AutoCloseable {
  private static final int CLIENTS_PER_NODE = 12;
  private static final int LENGTH = 1024;
  private static final long SECOND = 1_000_000_000L;

  private final List<Thread> threads = new ArrayList<>();
  private final AtomicLong number = new AtomicLong();

  /** When the next one is due; they are not submitted before. */
  private final AtomicLong due = new AtomicLong();

  /** Between two of them. */
  private volatile long pause;

  private volatile boolean closed;

  /** As many as the nodes take. */
  Offered(ProcessNetwork network) {
    for (int i = 0; i < CLIENTS_PER_NODE * network.members().size(); i++) {
      NodeApi api = network.api(1 + i % network.members().size());
      Thread thread = new Thread(() -> run(api), "offered-" + i);
      thread.setDaemon(true);
      threads.add(thread);
    }
    threads.forEach(Thread::start);
  }

  /** From now on so many a second. */
  void rate(double perSecond) {
    due.set(System.nanoTime());
    pause = (long) (SECOND / perSecond);
  }

  private void run(NodeApi api) {
    while (!closed) {
      long turn = due.getAndAdd(pause);
      while (pause > 0 && turn > System.nanoTime()) {
        LockSupport.parkNanos(turn - System.nanoTime());
      }
      byte[] payload = ByteBuffer.allocate(LENGTH).putLong(number.incrementAndGet()).array();
      api.submit(number.get() % 8, payload);
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}

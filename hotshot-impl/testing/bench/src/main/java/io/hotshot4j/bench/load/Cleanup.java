package io.hotshot4j.bench.load;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * What to undo should this JVM be told to end in the middle, the latest first: replicas, then their
 * folders. Any thread.
 */
final class Cleanup {
  private static final Deque<Runnable> PENDING = new ArrayDeque<>();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(Cleanup::run, "bench-cleanup"));
  }

  private Cleanup() {}

  static synchronized void add(Runnable undo) {
    PENDING.push(undo);
  }

  static synchronized void remove(Runnable undone) {
    PENDING.remove(undone);
  }

  private static synchronized void run() {
    while (!PENDING.isEmpty()) {
      PENDING.pop().run();
    }
  }
}

package io.hotshot4j.state;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes what has been added, in reverse order. Thread-safe. */
final class Resources implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Resources.class);

  private static final long CLOSE_MILLIS = 5_000;

  private final Deque<AutoCloseable> open = new ConcurrentLinkedDeque<>();

  <T extends AutoCloseable> T add(T resource) {
    open.push(resource);
    return resource;
  }

  /** Adds a resource whose {@code close} may wait for a callback that never returns. */
  void addBounded(AutoCloseable resource) {
    open.push(
        () -> {
          Thread thread = new Thread(() -> close(resource), "hotshot-closing-backend");
          thread.setDaemon(true);
          thread.start();
          join(thread);
          if (thread.isAlive()) {
            LOG.warn("Closing {} is blocked; continuing without it", resource.getClass().getName());
          }
        });
  }

  private static void join(Thread thread) {
    try {
      thread.join(CLOSE_MILLIS);
    } catch (InterruptedException e) {
      join(thread);
      Thread.currentThread().interrupt();
    }
  }

  /** Returns a resource that its next owner will close. */
  @SuppressWarnings("ReferenceEquality") // A proxy may not equal itself.
  <T extends AutoCloseable> T handOver(T resource) {
    open.removeIf(each -> each == resource);
    return resource;
  }

  @Override
  public void close() {
    for (AutoCloseable next = open.poll(); next != null; next = open.poll()) {
      close(next);
    }
  }

  private static void close(AutoCloseable resource) {
    try {
      resource.close();
    } catch (Exception e) {
      // Failure policy: the others are still closed, or their threads and locks would remain.
      LOG.warn("Failed to close a component of the node", e);
    }
  }
}

package io.hotshot4j.state;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes what has been added, in reverse order. Thread-safe. */
final class Resources implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Resources.class);

  private final Deque<AutoCloseable> open = new ConcurrentLinkedDeque<>();

  <T extends AutoCloseable> T add(T resource) {
    open.push(resource);
    return resource;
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
      try {
        next.close();
      } catch (Exception e) {
        // Failure policy: the others are still closed, or their threads and locks would remain.
        LOG.warn("Failed to close a component of the node", e);
      }
    }
  }
}

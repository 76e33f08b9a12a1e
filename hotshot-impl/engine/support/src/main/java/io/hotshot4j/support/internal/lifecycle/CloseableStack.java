package io.hotshot4j.support.internal.lifecycle;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Closes resources in the reverse order of adding. Thread-safe. */
public final class CloseableStack implements AutoCloseable {
  private final Consumer<Exception> onFailure;
  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private boolean closed;

  /** Creates an empty stack, which reports a failure to close a resource and continues. */
  public CloseableStack(Consumer<Exception> onFailure) {
    this.onFailure = onFailure;
  }

  /** Adds a resource. After {@link #close}, closes it and throws an IllegalStateException. */
  public <T extends AutoCloseable> T add(T resource) {
    synchronized (this) {
      if (!closed) {
        open.push(resource);
        return resource;
      }
    }
    close(resource);
    throw new IllegalStateException("closed during startup");
  }

  /** Removes and returns a resource that its next owner will close. */
  @SuppressWarnings("ReferenceEquality") // A proxy may not equal itself.
  public synchronized <T extends AutoCloseable> T handOver(T resource) {
    open.removeIf(each -> each == resource);
    return resource;
  }

  /** Returns whether closing has begun. */
  public synchronized boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    for (AutoCloseable resource = next(); resource != null; resource = next()) {
      close(resource);
    }
  }

  private synchronized @Nullable AutoCloseable next() {
    closed = true;
    return open.poll();
  }

  private void close(AutoCloseable resource) {
    try {
      resource.close();
    } catch (Exception e) {
      // Failure policy: the other resources are still closed, or their threads and locks would
      // remain.
      onFailure.accept(e);
    }
  }
}

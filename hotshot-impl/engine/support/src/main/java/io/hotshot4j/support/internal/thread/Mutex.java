package io.hotshot4j.support.internal.thread;

import io.hotshot4j.support.internal.time.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A reentrant lock that, unlike a monitor, may be held while waiting in a {@link Scheduler}. */
public final class Mutex {
  private final Scheduler scheduler;
  private final AtomicReference<CompletableFuture<Boolean>> last =
      new AtomicReference<>(CompletableFuture.completedFuture(true));
  private volatile @Nullable Thread holder;

  /** Code that runs with the lock. */
  public interface Section<E extends Exception> {
    /** Runs the code. */
    void run() throws E;
  }

  /** Creates a lock for the tasks of a scheduler. */
  public Mutex(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Runs a section under the lock, after waiting uninterruptibly for all earlier callers. */
  public <E extends Exception> void run(Section<E> section) throws E {
    if (Thread.currentThread().equals(holder)) {
      section.run();
      return;
    }
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    scheduler.join(last.getAndSet(released));
    holder = Thread.currentThread();
    try {
      section.run();
    } finally {
      holder = null;
      released.complete(true);
    }
  }
}

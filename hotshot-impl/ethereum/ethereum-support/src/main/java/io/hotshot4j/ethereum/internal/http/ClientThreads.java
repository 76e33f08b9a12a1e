package io.hotshot4j.ethereum.internal.http;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;

/**
 * Creates and tracks the threads of one HTTP client, so that closing the client can wait for them
 * to end. Thread-safe.
 */
public final class ClientThreads implements ThreadFactory {
  /**
   * The longest wait for a thread to end. The wait is limited because the thread may be running an
   * application callback that in turn waits for the closing thread.
   */
  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(1);

  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
  private final String threadName;

  /** Creates a factory whose threads all have this name. */
  public ClientThreads(String threadName) {
    this.threadName = threadName;
  }

  @Override
  public Thread newThread(Runnable task) {
    Thread thread = new Thread(task, threadName);
    thread.setDaemon(true);
    threads.removeIf(each -> each.getState() == Thread.State.TERMINATED);
    threads.add(thread);
    return thread;
  }

  /** Returns whether the calling thread is one of the threads that this factory tracks. */
  public boolean ownsCurrent() {
    return threads.contains(Thread.currentThread());
  }

  /** Stops {@code http}, and then ends {@code pool} as {@link #end(ExecutorService)} does. */
  public void end(HttpClient http, ExecutorService pool) {
    http.shutdownNow();
    try {
      // Wait before the pool's shutdown, because the client may hand its last tasks to the pool.
      if (!ownsCurrent()) {
        http.awaitTermination(JOIN_TIMEOUT);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    end(pool);
  }

  /**
   * Shuts down {@code pool}. Waits for the tracked threads to end, unless the caller is one of
   * them.
   */
  public void end(ExecutorService pool) {
    pool.shutdown();
    threads.forEach(this::join);
  }

  private void join(Thread thread) {
    try {
      if (!ownsCurrent()) {
        thread.join(JOIN_TIMEOUT.toMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

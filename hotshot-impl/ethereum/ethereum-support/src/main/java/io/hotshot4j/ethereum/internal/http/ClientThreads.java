package io.hotshot4j.ethereum.internal.http;

import java.net.http.HttpClient;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Creates and tracks the threads of one HTTP client, so that closing the client can wait for them
 * to end. Thread-safe.
 */
public final class ClientThreads implements ThreadFactory {
  /**
   * The longest wait for a thread to end. The wait is limited because the thread may be running an
   * application callback that in turn waits for the closing thread.
   */
  private static final long JOIN_TIMEOUT_MILLIS = 1_000;

  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
  private final String threadName;
  private volatile @Nullable Thread selector;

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

  /**
   * Finds the selector thread of a newly created HTTP client, so that {@link #end} can stop it, and
   * returns the client. JDK 17 has no method to stop that thread, and only its name identifies it.
   * If no thread has that name, the selector ends when the client is garbage-collected.
   */
  public HttpClient adopt(HttpClient http) {
    String name = http.toString().replaceFirst(".*[(]([0-9]+)[)]", "HttpClient-$1-SelectorManager");
    Thread[] all = new Thread[2 * Thread.activeCount() + 16];
    selector =
        Arrays.stream(all, 0, Thread.enumerate(all))
            .filter(thread -> thread.getName().equals(name))
            .findAny()
            .orElse(null);
    return http;
  }

  /** Returns whether the calling thread is one of the threads that this factory tracks. */
  public boolean ownsCurrent() {
    return threads.contains(Thread.currentThread());
  }

  /**
   * Stops the HTTP client's selector thread and shuts down {@code pool}. Waits for the tracked
   * threads to end, unless the caller is one of them.
   */
  public void end(ExecutorService pool) {
    Thread adopted = selector;
    if (adopted != null) {
      threads.add(adopted);
      adopted.interrupt();
      join(adopted); // Before the shutdown, because it may hand its last tasks to the pool.
    }
    pool.shutdown();
    threads.forEach(this::join);
  }

  private void join(Thread thread) {
    try {
      if (!ownsCurrent()) {
        thread.join(JOIN_TIMEOUT_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

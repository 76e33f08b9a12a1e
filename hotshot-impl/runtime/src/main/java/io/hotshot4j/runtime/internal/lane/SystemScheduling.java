package io.hotshot4j.runtime.internal.lane;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Real time and real threads, named after the node. */
public final class SystemScheduling implements Scheduling {
  private static final Logger LOG = LoggerFactory.getLogger(SystemScheduling.class);

  /** How long one step of closing may take. It exceeds the wait for a loop's turn. */
  private static final long STEP_MILLIS = 10_000;

  /** The last thread runs what the host has chained to the end, which may wait for who waits. */
  private static final long CALLBACK_MILLIS = 1_000;

  private final String node;
  private final long spinNanos;

  /** The JVM's clock may begin anywhere, and overflow while the node runs. */
  private final long originNanos = System.nanoTime();

  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

  private final Set<Thread> abandoned = ConcurrentHashMap.newKeySet();

  /** For a node whose threads are called {@code hotshot-<lane>-<node>}. */
  public SystemScheduling(String node) {
    this(node, Duration.ZERO);
  }

  /** The same with the longest time that an urgent loop stays awake for its next turn. */
  public SystemScheduling(String node, Duration spinWait) {
    this.node = node;
    this.spinNanos = spinWait.toNanos();
  }

  @Override
  public long nanoTime() {
    return System.nanoTime() - originNanos;
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public Loop loop(String name, Turn turn, Consumer<Throwable> onFailure) {
    return new LoopThread(body -> thread(name, body), this::abandon, turn, onFailure, 0);
  }

  @Override
  public Loop urgentLoop(String name, Turn turn, Consumer<Throwable> onFailure) {
    return new LoopThread(body -> thread(name, body), this::abandon, turn, onFailure, spinNanos);
  }

  @Override
  public void detach(String name, Runnable task) {
    thread(name, () -> runUnlessAbandoned(task)).start();
  }

  private static void runUnlessAbandoned(Runnable task) {
    try {
      task.run();
    } catch (Abandoned e) {
      LOG.debug("A thread has returned after its node was closed", e);
    }
  }

  @Override
  public void runBounded(Runnable step) {
    Thread thread = thread("closing", step);
    try {
      thread.start();
    } catch (OutOfMemoryError e) {
      step.run(); // A process that has run out of threads must still release the storage.
    }
    LoopThread.join(thread, STEP_MILLIS);
    if (thread.isAlive()) {
      abandon(thread); // Not interrupted: a storage might release its lock while it still writes.
    }
  }

  @Override
  public boolean isAbandoned() {
    return !abandoned.isEmpty() && abandoned.contains(Thread.currentThread());
  }

  private void abandon(Thread thread) {
    abandoned.add(thread);
    Throwable stack = new Throwable("The stack of " + thread.getName());
    stack.setStackTrace(thread.getStackTrace());
    LOG.warn("{} is closing without thread {}, which is blocked", node, thread.getName(), stack);
  }

  @Override
  public <T> T await(CompletableFuture<T> future) {
    return future.join();
  }

  @Override
  public boolean isOwnThread() {
    return threads.contains(Thread.currentThread());
  }

  @Override
  public void awaitThreads() {
    long deadline = nanoTime() / 1_000_000 + CALLBACK_MILLIS;
    threads.forEach(
        thread -> LoopThread.join(thread, Math.max(1, deadline - nanoTime() / 1_000_000)));
  }

  private Thread thread(String name, Runnable body) {
    Thread thread = new Thread(body, "hotshot-" + name + "-" + node);
    threads.removeIf(each -> each.getState() == Thread.State.TERMINATED);
    threads.add(thread);
    // The node ends by close(); a host that forgets it should still be able to end.
    thread.setDaemon(true);
    return thread;
  }
}

package io.hotshot4j.runtime.internal.lane;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Real time and real threads, named after the node. */
public final class SystemScheduling implements Scheduling {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(SystemScheduling.class);

  /**
   * How long one step of closing the node may take. It exceeds the time for which closing a loop
   * waits for the current iteration.
   */
  private static final long STEP_NANOS = 10_000_000_000L;

  /**
   * How long {@code awaitThreads} waits for the node's threads to end. The wait is limited because
   * the last thread runs the host's termination callbacks, which may wait for close to return.
   */
  private static final long CALLBACK_NANOS = 1_000_000_000L;

  /** The most worker threads by default. A block has too few tasks for more. */
  private static final int MAX_DEFAULT_WORKERS = 32;

  private final String node;
  private final int workerThreads;
  private final long spinNanos;
  private final InstantSource clock;

  /**
   * The zero point of {@code nanoTime()}. The JVM's clock may start at any value, and overflow
   * while the node runs.
   */
  private final long originNanos = System.nanoTime();

  private final DaemonThreads threads = new DaemonThreads();

  private final Set<Thread> abandoned = ConcurrentHashMap.newKeySet();

  /** Creates the scheduling for a node whose threads are named {@code hotshot-<lane>-<node>}. */
  public SystemScheduling(String node) {
    this(node, Duration.ZERO, 0, InstantSource.system());
  }

  /**
   * Creates the scheduling for a node whose latency-critical message loop may spin for up to {@code
   * spinWait} before it parks. With 0 {@link #workerThreads}, they follow the processors.
   */
  public SystemScheduling(String node, Duration spinWait, int workerThreads, InstantSource clock) {
    int processors = Runtime.getRuntime().availableProcessors();
    this.workerThreads =
        workerThreads > 0 ? workerThreads : Math.min(processors, MAX_DEFAULT_WORKERS);
    this.node = node;
    this.clock = clock;
    this.spinNanos = spinWait.toNanos();
  }

  @Override
  public long nanoTime() {
    return System.nanoTime() - originNanos;
  }

  @Override
  public long wallMillis() {
    return clock.millis();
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
  public int workerThreads() {
    return workerThreads;
  }

  @Override
  public void detach(String name, Runnable task) {
    thread(name, () -> runUnlessAbandoned(task)).start();
  }

  private static void runUnlessAbandoned(Runnable task) {
    try {
      task.run();
    } catch (AbandonedThreadError e) {
      LOG.get().debug("A thread has returned after its node was closed", e);
    }
  }

  @Override
  public void runBounded(Runnable step) {
    Thread thread = thread("closing", step);
    try {
      thread.start();
    } catch (OutOfMemoryError _) {
      step.run(); // A process that has run out of threads must still release the storage.
    }
    DaemonThreads.join(thread, STEP_NANOS);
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
    LOG.get()
        .warn(
            "{} is closing without thread {}, which is blocked. The stack trace shows why."
                + " The stored state is as safe as after a crash",
            node,
            thread.getName(),
            stack);
  }

  @Override
  public <T> T await(CompletableFuture<T> future) {
    return future.join();
  }

  @Override
  public boolean isOwnThread() {
    return threads.ownsCurrent();
  }

  @Override
  public void awaitThreads() {
    threads.joinAll(CALLBACK_NANOS);
  }

  private Thread thread(String name, Runnable body) {
    return threads.add(new Thread(body, "hotshot-" + name + "-" + node));
  }
}

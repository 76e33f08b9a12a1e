package io.hotshot4j.runtime.internal.lane;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Real time and real threads, named after the node. */
public final class SystemScheduling implements Scheduling {
  /** The last thread runs what the host has chained to the end, which may wait for who waits. */
  private static final long CALLBACK_MILLIS = 1_000;

  private final String node;
  private final long spinNanos;

  /** The JVM's clock may begin anywhere, and overflow while the node runs. */
  private final long originNanos = System.nanoTime();

  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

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
    return new LoopThread(body -> thread(name, body), turn, onFailure, 0);
  }

  @Override
  public Loop urgentLoop(String name, Turn turn, Consumer<Throwable> onFailure) {
    return new LoopThread(body -> thread(name, body), turn, onFailure, spinNanos);
  }

  @Override
  public void detach(String name, Runnable task) {
    thread(name, task).start();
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
    threads.forEach(thread -> LoopThread.join(thread, CALLBACK_MILLIS));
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

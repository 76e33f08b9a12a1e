package io.hotshot4j.runtime.internal.lane;

import io.hotshot4j.api.types.Hash;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Time and threads of one node. */
public interface Scheduling {
  /** A simulator's transport, which also supplies the time and threads of its node. */
  interface Source {
    Scheduling scheduling();
  }

  /**
   * Returns monotonic nanoseconds since some moment before the node started. The value is never
   * negative and does not overflow while the node runs, so times can be compared directly.
   */
  long nanoTime();

  /** The wall clock, milliseconds since 1970. */
  long wallMillis();

  /** Returns 32 unpredictable bytes that never repeat. */
  default Hash nonce() {
    byte[] bytes = new byte[Hash.LENGTH];
    new SecureRandom().nextBytes(bytes);
    return Hash.of(bytes);
  }

  /**
   * Creates a loop without starting it.
   *
   * @param name the name of its thread
   * @param turn the body of the loop
   * @param onFailure receives the exception from the body, which ends the loop
   */
  Loop loop(String name, Turn turn, Consumer<Throwable> onFailure);

  /**
   * Like {@link #loop}, for the latency-critical loop that processes every message. The loop may
   * spin between iterations.
   */
  default Loop urgentLoop(String name, Turn turn, Consumer<Throwable> onFailure) {
    return loop(name, turn, onFailure);
  }

  /** Creates a loop that only observes the node. A simulation need not vary its timing. */
  default Loop backgroundLoop(String name, Turn turn, Consumer<Throwable> onFailure) {
    return loop(name, turn, onFailure);
  }

  /**
   * Starts a lane, an executor that runs its tasks one at a time in order. Failures are handled as
   * in {@link #loop}.
   */
  default Lane lane(String name, Consumer<Throwable> onFailure) {
    return new QueueLane(this, name, onFailure);
  }

  /**
   * Returns how many threads may share a piece of work. A simulation does not ask the host, so that
   * a seed gives the same run everywhere.
   */
  default int workerThreads() {
    return 1;
  }

  /**
   * Returns how many decided transactions the node remembers, given the configured number. A
   * simulation may lower it, so that its short runs reach the limit.
   */
  default int rememberedTransactions(int configured) {
    return configured;
  }

  /** Returns the maximum size of the heap. A simulation does not ask the host. */
  default long heapBytes() {
    return Runtime.getRuntime().maxMemory();
  }

  /** Runs a task once, on a thread that ends with it. */
  void detach(String name, Runnable task);

  /**
   * Returns whether the current thread has been abandoned: the node's shutdown has stopped waiting
   * for it.
   */
  default boolean isAbandoned() {
    return false;
  }

  /** Runs one step of closing the node. Stops waiting for it if the host's code blocks it. */
  default void runBounded(Runnable step) {
    step.run();
  }

  /**
   * Waits for a future, only during startup and shutdown. Of the node's own threads, only those of
   * {@link #detach} may call this.
   *
   * @throws java.util.concurrent.CompletionException if the future has failed
   */
  <T> T await(CompletableFuture<T> future);

  /** Waits until the threads of a node that has ended are gone, but not for a host's callback. */
  default void awaitThreads() {}

  /** Returns whether the current thread is one of the node's own. */
  boolean isOwnThread();
}

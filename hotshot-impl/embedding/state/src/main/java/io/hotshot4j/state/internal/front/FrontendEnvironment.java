package io.hotshot4j.state.internal.front;

import io.hotshot4j.node.NodeRun;

/** Threads, time and randomness, which a simulator replaces. Any thread. */
public interface FrontendEnvironment {
  /** A node extension with which a simulator supplies its own scheduler. */
  interface Source {
    /** Returns a scheduler that stops when the node stops or restarts its engine. */
    FrontendEnvironment open(NodeRun run);
  }

  /** Runs a task on the scheduler's single main thread, in submission order. */
  void execute(Runnable task);

  /** Runs a task on the scheduler's main thread after a delay. */
  void schedule(long delayMillis, Runnable task);

  /** Runs a caller's code, which may block, on another thread. */
  void callBack(Runnable task);

  /**
   * Runs a caller's query, which may take long, on a separate thread, so that it cannot delay the
   * results of transactions.
   */
  default void query(Runnable task) {
    callBack(task);
  }

  /**
   * Runs an untrusted client's query. Like {@link #query}, but the task must not delay the queries
   * submitted with that method.
   */
  default void question(Runnable task) {
    query(task);
  }

  /** Runs the state machine's check or verifies signatures, on another thread. */
  default void check(Runnable task) {
    callBack(task);
  }

  /** Returns how many tasks of {@link #check} can run at once. */
  default int checkingThreads() {
    return 1;
  }

  /** Returns the time since 1970. */
  long wallMillis();

  /** Returns the time of a monotonic clock. */
  long nanoTime();

  /** Returns a number that nobody can predict. */
  long nonce();
}

package io.hotshot4j.runtime.internal.lane;

/** Runs a piece of work repeatedly, one iteration at a time, and sleeps while none is due. */
public interface Loop {
  /** Starts the loop. Called once. */
  void start();

  /** Requests another iteration; cheap if the loop is awake. Any thread. */
  void wake();

  /**
   * Ends the loop after the current iteration and waits for that, unless called from within it. An
   * iteration that takes too long is interrupted and abandoned. Idempotent.
   */
  void close();
}

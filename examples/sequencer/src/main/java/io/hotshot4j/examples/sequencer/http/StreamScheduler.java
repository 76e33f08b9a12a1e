package io.hotshot4j.examples.sequencer.http;

/** The one thread on which all streams are served, and its clock. */
interface StreamScheduler {
  /** Runs a task after those that were given before. */
  void run(Runnable task);

  /** Runs a task after a time. */
  void runLater(Runnable task, long nanos);

  /** Returns monotonic time in nanoseconds, from an arbitrary origin. */
  long nanoTime();
}

package io.hotshot4j.examples.sequencer.http;

/** The one thread on which all WebSocket block streams are served, and its clock. */
interface StreamScheduler {
  /** Runs a task after those submitted earlier. */
  void run(Runnable task);

  /** Runs a task after a delay in nanoseconds. */
  void runLater(Runnable task, long nanos);

  /** Returns monotonic time in nanoseconds, from an arbitrary origin. */
  long nanoTime();
}

package io.hotshot4j.examples.sequencer.state;

/** Receives progress reports on the thread that runs a job. */
@FunctionalInterface
public interface Progress {
  /**
   * So much is done.
   *
   * @param what the step, such as {@code blocks checked}
   * @param done since the step has begun
   * @param total of the step; 0 if nobody knows
   */
  void at(String what, long done, long total);
}

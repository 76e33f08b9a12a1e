package io.hotshot4j.runtime.internal.lane;

/** The body of a {@code Loop}, called once per iteration. */
@FunctionalInterface
public interface Turn {
  /** The result of {@code run} that lets the loop sleep until it is woken. */
  long IDLE = Long.MAX_VALUE;

  /**
   * Does the work that is due.
   *
   * @return nanoseconds until the loop's next iteration, 0 for at once, {@link #IDLE} for none
   */
  long run();
}

package io.hotshot4j.sim.rounds;

/** The points in a round at which a script may intervene. */
public enum Phase {
  /** Before any message of this round is delivered. */
  BEGIN,
  /** All messages have been delivered, and no seat has timed out yet. */
  QUIET,
  /** The seats that were still in the view have timed out, and their timeouts are delivered. */
  OVER
}

package io.hotshot4j.core;

/** The timers of a replica. Each has at most one setting, which a new one replaces. */
public enum TimerKind {
  /** The adaptive view timeout has expired. */
  VIEW,
  /** The leader's wait for transactions has ended, or a heartbeat or reminder is due. */
  PROPOSE,
  /** This member's signed messages of the current view are due for retransmission. */
  RESEND,
  /** The current leader has been unreachable long enough to time out its view. */
  LEADER_GONE,
  /** Missing blocks are due to be requested, or requested again. */
  FETCH,
  /** Decided blocks are due to be requested from another peer. */
  CATCH_UP,
  /**
   * A member without a safety record is due to ask again for the latest views of the members that
   * have not replied.
   */
  REPORTS
}

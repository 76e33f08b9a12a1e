package io.hotshot4j.transport.cdn;

import java.time.Duration;

/**
 * The timeouts at one end of a connection.
 *
 * @param handshake the maximum time from connecting until the handshake completes
 * @param heartbeat the interval between pings
 * @param idle how long the peer may be silent before it is disconnected; more than 2 heartbeats
 */
public record CdnTimeouts(Duration handshake, Duration heartbeat, Duration idle) {
  private static final CdnTimeouts DEFAULTS =
      new CdnTimeouts(Duration.ofSeconds(5), Duration.ofSeconds(1), Duration.ofSeconds(5));

  /** Validates the ranges. */
  public CdnTimeouts {
    check("handshake timeout", handshake);
    check("heartbeat", heartbeat);
    check("idle timeout", idle);
    if (idle.compareTo(heartbeat.multipliedBy(2)) <= 0) {
      throw new IllegalArgumentException(
          "idle timeout " + idle + " must be more than twice the heartbeat of " + heartbeat);
    }
  }

  /** Returns the defaults: handshake 5 s, heartbeat 1 s, idle 5 s. */
  public static CdnTimeouts defaults() {
    return DEFAULTS;
  }

  private static void check(String what, Duration value) {
    if (value.compareTo(Duration.ofMillis(1)) < 0 || value.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException(what + " " + value + " is not between 1 ms and 1 h");
    }
  }
}

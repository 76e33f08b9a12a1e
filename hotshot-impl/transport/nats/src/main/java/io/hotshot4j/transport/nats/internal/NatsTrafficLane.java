package io.hotshot4j.transport.nats.internal;

/** The two connections of a node: votes never wait behind bulk data. */
enum NatsTrafficLane {
  /** Handshakes, presence and frames of up to {@link #MAX_CONTROL_FRAME} bytes. */
  CONTROL("control"),
  /**
   * The connection for frames too large for the control connection, and for small data frames (as
   * opposed to consensus messages) that exceed their rate limit there.
   */
  BULK("bulk");

  static final int MAX_CONTROL_FRAME = 16 << 10;

  private final String token;

  NatsTrafficLane(String token) {
    this.token = token;
  }

  static NatsTrafficLane of(int frameLength) {
    return frameLength <= MAX_CONTROL_FRAME ? CONTROL : BULK;
  }

  /** Returns the lane's name in subjects and messages. */
  @Override
  public String toString() {
    return token;
  }
}

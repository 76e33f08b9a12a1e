package io.hotshot4j.transport.cdn.internal.protocol;

/** The two connections of a client: votes never wait behind bulk data. */
public enum CdnTrafficLane {
  /** Handshakes, presence and frames up to {@link CdnWireFormat#MAX_CONTROL_PAYLOAD}. */
  CONTROL,
  /**
   * The connection for frames too large for the control connection, and for small data frames (as
   * opposed to consensus messages) that exceed their rate limit there.
   */
  BULK;

  public static CdnTrafficLane of(int payloadBytes) {
    return payloadBytes <= CdnWireFormat.MAX_CONTROL_PAYLOAD ? CONTROL : BULK;
  }
}

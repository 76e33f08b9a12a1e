package io.hotshot4j.transport.cdn.internal.protocol;

/** The two connections of a client: votes never wait behind bulk data. */
public enum CdnTrafficLane {
  /** Handshakes, presence and frames up to {@link CdnWireFormat#MAX_CONTROL_PAYLOAD}. */
  CONTROL,
  /**
   * Carries frames too large for the control lane, and small data frames that exceed its budget.
   */
  BULK;

  public static CdnTrafficLane of(int payloadBytes) {
    return payloadBytes <= CdnWireFormat.MAX_CONTROL_PAYLOAD ? CONTROL : BULK;
  }
}

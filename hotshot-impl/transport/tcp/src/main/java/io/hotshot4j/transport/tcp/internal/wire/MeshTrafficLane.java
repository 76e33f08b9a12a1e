package io.hotshot4j.transport.tcp.internal.wire;

/** The two connections between two peers, so that votes never wait behind bulk data. */
public enum MeshTrafficLane {
  CONTROL,
  BULK;

  public static MeshTrafficLane of(int payloadBytes) {
    return payloadBytes <= MeshWireFormat.CONTROL_BYTES ? CONTROL : BULK;
  }
}

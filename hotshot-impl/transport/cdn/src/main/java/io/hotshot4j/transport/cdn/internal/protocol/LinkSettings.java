package io.hotshot4j.transport.cdn.internal.protocol;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.transport.netty.internal.Heartbeat;
import java.time.Duration;

/** Timeouts and queue sizes of the connections at either end. */
public record LinkSettings(
    Duration handshake, Duration heartbeat, Duration idle, int controlBytes, int bulkBytes) {
  public int queueBytes(CdnTrafficLane lane) {
    return lane == CdnTrafficLane.CONTROL ? controlBytes : bulkBytes;
  }

  public Heartbeat newHeartbeat() {
    return new Heartbeat(
        heartbeat, idle, () -> CdnWireFormat.frame(CdnWireFormat.PING, Bytes.EMPTY));
  }
}

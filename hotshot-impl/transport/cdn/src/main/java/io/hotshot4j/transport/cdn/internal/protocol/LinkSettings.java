package io.hotshot4j.transport.cdn.internal.protocol;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.netty.internal.Heartbeat;
import java.time.Duration;

/** Timeouts and queue sizes of the connections at either end. */
public record LinkSettings(
    Duration handshake, Duration heartbeat, Duration idle, int controlBytes, int bulkBytes) {
  public int queueBytes(CdnTrafficLane lane) {
    return lane == CdnTrafficLane.CONTROL ? controlBytes : bulkBytes;
  }

  /**
   * Returns the size of the bulk queue for blocks of this size. It holds as many large blocks as
   * default ones: a leader may queue a payload and all its erasure-coded shares at once.
   */
  public int bulkBytesFor(int blockBytes) {
    return blockBytes > Genesis.DEFAULT_MAX_BLOCK_BYTES
        ? Math.max(bulkBytes, 8 * blockBytes)
        : bulkBytes;
  }

  public Heartbeat newHeartbeat() {
    return new Heartbeat(
        heartbeat, idle, () -> CdnWireFormat.frame(CdnWireFormat.PING, Bytes.EMPTY));
  }
}

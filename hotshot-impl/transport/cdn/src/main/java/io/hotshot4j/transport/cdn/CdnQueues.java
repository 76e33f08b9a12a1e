package io.hotshot4j.transport.cdn;

import io.hotshot4j.transport.cdn.internal.protocol.LinkSettings;

/**
 * The maximum number of bytes queued for sending on each of a client's two connections.
 *
 * @param controlBytes for frames of up to 16 KiB; 64 KiB to 1 GiB
 * @param bulkBytes for larger frames; 8 MiB to 1 GiB. While blocks may exceed 4 MiB, it is at least
 *     8 times their size.
 */
public record CdnQueues(int controlBytes, int bulkBytes) {
  /** Validates the ranges. */
  public CdnQueues {
    check("control queue", controlBytes, 64 << 10);
    check("bulk queue", bulkBytes, 8 << 20);
  }

  LinkSettings with(CdnTimeouts timeouts) {
    return new LinkSettings(
        timeouts.handshake(), timeouts.heartbeat(), timeouts.idle(), controlBytes, bulkBytes);
  }

  private static void check(String what, int value, int min) {
    if (value < min || value > 1 << 30) {
      throw new IllegalArgumentException(
          what + " of " + value + " bytes is not between " + min + " and " + (1 << 30));
    }
  }
}

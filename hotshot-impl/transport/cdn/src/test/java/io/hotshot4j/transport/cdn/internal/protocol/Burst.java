package io.hotshot4j.transport.cdn.internal.protocol;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.transport.ControlLaneDataBudget;
import java.nio.ByteBuffer;

/** Frames that start like the engine's: many small forwards, and a vote to follow them. */
public final class Burst {
  public static final int FORWARDS = 200;

  private static final int FORWARD_BYTES = 10_000;

  private Burst() {}

  public static byte[] forward() {
    return frame(10, FORWARD_BYTES);
  }

  public static byte[] vote() {
    return frame(3, 150);
  }

  /** Returns whether the body of a relayed frame holds a forward. */
  public static boolean isForward(Bytes body) {
    return body.length() > FORWARD_BYTES;
  }

  /** Checks the forwards that a control connection has carried since a time. */
  public static void assertWithinBudget(int forwards, long sinceNanos) {
    double seconds = (System.nanoTime() - sinceNanos) / 1e9;
    assertTrue(
        forwards * FORWARD_BYTES
            <= ControlLaneDataBudget.BURST_BYTES + seconds * ControlLaneDataBudget.BYTES_PER_SECOND,
        forwards + " forwards came before the vote");
  }

  private static byte[] frame(int kind, int length) {
    return ByteBuffer.allocate(length).put((byte) 1).put((byte) kind).array();
  }
}

package io.hotshot4j.support.internal.transport;

import io.hotshot4j.support.internal.time.TokenBucket;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;

/**
 * Limits the data on a control connection, so that votes and timeouts do not wait behind it. Data
 * frames are forwarded transactions, VID shares, block, range and snapshot responses, and the
 * application's messages; they can be small and yet fill a link. Those beyond the budget belong on
 * the bulk connection. Thread-safe.
 */
public final class ControlLaneDataBudget {
  /** The maximum burst of data. A link of 10 Mbit/s carries it in 52 ms. */
  public static final int BURST_BYTES = 64 << 10;

  /** The sustained data rate: a tenth of a link of 10 Mbit/s. */
  public static final int BYTES_PER_SECOND = 128 << 10;

  /** The bytes charged per frame for the headers of the transport and of TCP. */
  static final int OVERHEAD = 128;

  // The first two bytes of the engine's frames are the version and the kind.
  private static final int VERSION = 1;
  private static final int BLOCK_RESPONSE = 7;
  private static final int RANGE_RESPONSE = 9;
  private static final int TRANSACTION_FORWARD = 10;
  private static final int SNAPSHOT_RESPONSE = 14;
  private static final int VID_SHARE = 17;

  private final TokenBucket bucket;

  public ControlLaneDataBudget(LongSupplier nanoTime) {
    bucket = new TokenBucket(BURST_BYTES, BYTES_PER_SECOND, nanoTime);
  }

  /**
   * Returns whether a small frame may use the control connection, and charges it to the budget if
   * it is a data frame.
   */
  public boolean admits(ByteBuffer frame) {
    int length = frame.remaining();
    int at = frame.position();
    return length < 2 || admits(frame.get(at), frame.get(at + 1), length);
  }

  /**
   * Returns whether a frame with these first two bytes and this length may use the control
   * connection, and charges it to the budget if it is a data frame.
   */
  public boolean admits(byte version, byte kind, int length) {
    if (!isData(version, kind)) {
      return true;
    }
    // Charges the frame even if it is refused and goes to the bulk connection. A steady stream
    // above the budget then stays on that connection, and so in order.
    bucket.takeWithLimitedDebt((long) length + OVERHEAD);
    return bucket.nanosUntilOpen() == 0;
  }

  /**
   * Returns whether a frame that starts with these two bytes counts against the budget, as
   * forwarded transactions and fetched blocks do, unlike votes and timeouts.
   */
  public static boolean isData(byte version, byte kind) {
    return version == (byte) SideChannels.APPLICATION || version == VERSION && isData(kind);
  }

  /**
   * Returns whether an engine frame of this kind counts against the budget. A leader's payload does
   * not: there is one per view, and votes depend on it.
   */
  private static boolean isData(int kind) {
    return switch (kind) {
      case BLOCK_RESPONSE, RANGE_RESPONSE, TRANSACTION_FORWARD, SNAPSHOT_RESPONSE, VID_SHARE ->
          true;
      default -> false;
    };
  }
}

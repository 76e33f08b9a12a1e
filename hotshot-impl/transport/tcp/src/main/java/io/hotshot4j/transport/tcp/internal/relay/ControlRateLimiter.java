package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.transport.ControlLaneDataBudget;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;

/**
 * Rate-limits the small, urgent (control) messages that one member, the origin, sends through a
 * relaying member, for all targets together, because they share connections with the relay's own
 * votes. Origin and relay each keep a budget: the relay delays the excess, and the origin stays
 * below that limit by using the bulk lane. Guarded by its owner.
 */
final class ControlRateLimiter {
  private static final int RELAY_BYTES_PER_TICK = 25 << 10;
  private static final int RELAY_BURST_BYTES = 128 << 10;
  private static final int ORIGIN_BYTES_PER_TICK = 20 << 10;
  private static final int ORIGIN_BURST_BYTES = 96 << 10;

  /**
   * The part of a sender's burst limit that is reserved for consensus frames as short as a vote.
   */
  private static final int RESERVED_BYTES = 32 << 10;

  private static final int VOTE_BYTES = 1 << 10;

  /** The bytes that an envelope counts for the headers of TLS and TCP. */
  private static final int OVERHEAD = 64;

  private final int bytesPerTick;
  private int spent;

  private ControlRateLimiter(int bytesPerTick) {
    this.bytesPerTick = bytesPerTick;
  }

  static ControlRateLimiter atRelay() {
    return new ControlRateLimiter(RELAY_BYTES_PER_TICK);
  }

  static ControlRateLimiter atOrigin() {
    return new ControlRateLimiter(ORIGIN_BYTES_PER_TICK);
  }

  /** Returns whether the relay may pass another envelope on. */
  boolean mayPass() {
    return spent < RELAY_BURST_BYTES;
  }

  /** Returns whether the origin may send a frame in the control lane. */
  boolean maySend(Bytes frame) {
    int length = frame.length();
    boolean isData = length >= 2 && ControlLaneDataBudget.isData(frame.get(0), frame.get(1));
    return spent + length
        <= ORIGIN_BURST_BYTES - (isData || length > VOTE_BYTES ? RESERVED_BYTES : 0);
  }

  /**
   * Charges a frame to the budget. The debt is capped, because an origin sends its delivery
   * acknowledgements even when over budget.
   */
  void spend(OutgoingFrame frame) {
    int bytes = frame.headerBytes() + frame.payload().remaining() + OVERHEAD;
    spent = Math.min(2 * RELAY_BURST_BYTES, spent + bytes);
  }

  void tick() {
    spent = Math.max(0, spent - bytesPerTick);
  }

  boolean isUnused() {
    return spent == 0;
  }
}

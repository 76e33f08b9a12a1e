package io.hotshot4j.state.machine;

/**
 * The limits on work, whose unit is meant to be about a microsecond. A call costs 10 units. A read,
 * the start of a scan and each entry of it cost 10, plus 1 for every 256 bytes. A write, deletion
 * or event costs 50, plus 1 for every 32 bytes. A withdrawal costs 500. A machine adds its own
 * computation with {@link Store#charge}.
 */
public final class WorkLimits {
  /** The default limits: 250,000 units for a call or a message, and 2,000,000 for a block. */
  public static final WorkLimits DEFAULT = of(250_000, 2_000_000);

  private final long perCall;
  private final long perBlock;
  private final long perMessage;

  private WorkLimits(long perCall, long perBlock, long perMessage) {
    this.perCall = perCall;
    this.perBlock = perBlock;
    this.perMessage = perMessage;
  }

  /**
   * Returns the limits with these amounts of work for a call and for a block, which must both be
   * positive. A message from L1 gets the limit of a call.
   */
  public static WorkLimits of(long perCall, long perBlock) {
    if (perCall < 1 || perBlock < 1) {
      throw new IllegalArgumentException(
          "work limits must be positive, but are " + perCall + " and " + perBlock);
    }
    return new WorkLimits(perCall, perBlock, perCall);
  }

  /**
   * Returns a copy with this {@linkplain #perMessage limit for a message}, which must be positive.
   */
  public WorkLimits withPerMessage(long units) {
    if (units < 1) {
      throw new IllegalArgumentException(
          "the work limit of a message must be positive, not " + units);
    }
    return new WorkLimits(perCall, perBlock, units);
  }

  /**
   * Returns the most units of work that a message from L1 may use. One that needs more fails, and
   * is refunded. Before state rules version 3, {@link #perCall} applies instead.
   */
  public long perMessage() {
    return perMessage;
  }

  /**
   * Returns the most units of work that a call may use. One that needs more fails as if it had
   * thrown.
   */
  public long perCall() {
    return perCall;
  }

  /**
   * Returns the work after which a block begins no further call. Each {@code beginBlock} or {@code
   * endBlock} hook, and each step of a migration, may use as much.
   */
  public long perBlock() {
    return perBlock;
  }

  @Override
  public String toString() {
    String message = perMessage == perCall ? "" : ", " + perMessage + " for a message";
    return perCall + " units for a call" + message + " and " + perBlock + " for a block";
  }
}

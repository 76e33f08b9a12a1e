package io.hotshot4j.settlement.internal.signing;

/**
 * Chooses the height at which to ask for signatures in a network with a data availability
 * committee, where members sign a block only after retrieving its payload. They may always be
 * behind this node, so every second attempt asks for an earlier height again. That height is raised
 * at doubling intervals, in case they have pruned it. Not thread-safe.
 */
public final class SigningTarget {
  private long earlier = -1;
  private long attempts;

  /**
   * Returns the height at which to request signatures next, at most {@code top}. {@code signed} is
   * the highest height that needs no more signatures.
   */
  public long next(long signed, long top) {
    attempts = earlier <= signed ? 0 : attempts + 1;
    if (attempts % 2 == 1) {
      return Math.min(earlier, top);
    }
    if (Long.bitCount(attempts) <= 1) {
      earlier = top;
    }
    return top;
  }
}

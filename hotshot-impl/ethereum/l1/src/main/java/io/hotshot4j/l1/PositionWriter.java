package io.hotshot4j.l1;

/**
 * Marks an application whose header data may have to start with {@link L1Position#headerPrefix}. A
 * wrapper that puts its own data first in headers can thus reject the application before the chain
 * starts.
 *
 * @deprecated Choose {@code ChainFormat.EXECUTED} for such an application; it needs no marker.
 *     Other formats still reject an application that has this marker.
 */
@Deprecated
public interface PositionWriter {
  /**
   * Returns whether the application data of block headers must start with the {@link L1Position}.
   */
  boolean writesPosition();
}

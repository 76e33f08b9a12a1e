package io.hotshot4j.l1.internal;

import io.hotshot4j.l1.L1Position;

/**
 * Marks an application whose header data may have to start with {@link L1Position#headerPrefix}. A
 * wrapper that puts its own data first in headers can thus reject the application before the chain
 * starts.
 */
public interface PositionWriter {
  /**
   * Returns whether the application data of block headers must start with the {@link L1Position}.
   */
  boolean writesPosition();
}

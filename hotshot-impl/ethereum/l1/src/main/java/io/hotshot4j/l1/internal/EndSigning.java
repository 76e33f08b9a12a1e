package io.hotshot4j.l1.internal;

/**
 * Tells an application whether its node is still collecting committee signatures on the last block
 * of an epoch, which L1 contracts need. Thread-safe.
 */
@FunctionalInterface
public interface EndSigning {
  /**
   * Returns whether an epoch ended recently and a quorum's signatures on its last block have not
   * been collected yet.
   */
  boolean isCollecting();
}

package io.hotshot4j.l1.internal;

/** The part of a node that signs the ends of epochs, as its application sees it. Thread-safe. */
@FunctionalInterface
public interface EndSigning {
  /** Returns whether the latest epoch ended recently and that end still lacks its certificate. */
  boolean isCollecting();
}

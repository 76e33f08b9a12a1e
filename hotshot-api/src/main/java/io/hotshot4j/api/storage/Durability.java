package io.hotshot4j.api.storage;

/** Determines when the stage of an append may complete. */
public enum Durability {
  /**
   * An append completes once the batch's position among the writes is fixed, without a sync. A
   * crash may lose the batch, but then also loses all later ones.
   */
  BUFFERED,
  /** An append completes once its batch and all earlier ones would survive power loss. */
  SYNCED
}

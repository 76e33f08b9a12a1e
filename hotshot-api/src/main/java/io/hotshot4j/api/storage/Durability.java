package io.hotshot4j.api.storage;

/** Determines when the stage of an append may complete. */
public enum Durability {
  /** Once its order is fixed. A crash may lose the batch, but then also loses all later ones. */
  BUFFERED,
  /** Once the batch and all earlier ones would survive power loss. */
  SYNCED
}

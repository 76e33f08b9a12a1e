package io.hotshot4j.node.chain;

/**
 * Thrown when the running node has pruned a block that existed when a backup, check or export
 * began.
 */
final class BlockPrunedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  BlockPrunedException(long height, Throwable cause) {
    super("block " + height + " was just pruned by the running node: try again", cause);
  }
}

package io.hotshot4j.node.chain;

/**
 * The range and size of the blocks that a chain tool, such as a backup or an import, has processed.
 */
public interface ChainReport {
  /** Returns the lowest height. */
  long first();

  /** Returns the highest height, which is below the lowest if there were no blocks. */
  long last();

  /** Returns the total size of the records. */
  long bytes();

  /** Returns the number of blocks. */
  default long blocks() {
    return last() - first() + 1;
  }
}

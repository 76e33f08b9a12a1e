package io.hotshot4j.examples.sequencer.state;

/**
 * The blocks that a job has processed.
 *
 * @param first the lowest height
 * @param last the highest height; less than {@code first} if there were no blocks
 * @param bytes the total size of their records
 */
public record ChainReport(long first, long last, long bytes) {
  /** Returns the number of blocks. */
  public long blocks() {
    return last - first + 1;
  }
}

package io.hotshot4j.examples.l2adaptor.writer;

import java.io.IOException;

/** What a {@link BatchWriter} needs to know about the kind of contract that it writes to. */
interface Destination extends Batches {
  /**
   * Returns the HotShot height up to which the contract is written. A round calls this before
   * {@link #next}, and again after its transaction.
   */
  long writtenUntil(Contract contract) throws IOException;
}

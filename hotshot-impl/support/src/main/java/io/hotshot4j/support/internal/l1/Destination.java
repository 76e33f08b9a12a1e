package io.hotshot4j.support.internal.l1;

import java.io.IOException;

/** What a {@link BatchWriter} needs to know about the kind of contract that it writes to. */
public interface Destination extends Batches {
  /**
   * Returns the HotShot height up to which the contract is written. A round calls this before
   * {@link #next}, and again after its transaction.
   */
  long writtenUntil(Contract contract) throws IOException;
}

package io.hotshot4j.ethereum.internal.l1;

import java.io.IOException;

/** What a {@link BatchWriter} needs to know about the kind of contract that it writes to. */
public interface Destination extends Batches {
  /** Whether the next call must go out without waiting for the interval or another writer. */
  enum Urgency {
    NONE,
    /** An urgent call may become ready at any moment. */
    EXPECTED,
    NOW
  }

  /** Returns the urgency while the contract is at a height. Sends no request. */
  default Urgency urgency(long written) {
    return Urgency.NONE;
  }

  /**
   * Returns the HotShot height up to which the contract is written. A round calls this before
   * {@link #next}, and again after its transaction.
   */
  long writtenUntil(Contract contract) throws IOException;

  /** Returns whether nothing has happened since the last round that needs L1. Sends no request. */
  default boolean isIdle() throws IOException, InterruptedException {
    return false;
  }

  /** Returns the height of the state that a call posts; 0 if no other writer could send it. */
  default long heightOf(Batch batch) throws IOException {
    return 0;
  }

  /**
   * Returns whether inbox messages that were due at a height are still unconfirmed, so that this
   * writer must post a state of its own to confirm them.
   */
  default boolean isUnconfirmed(long height) {
    return false;
  }
}

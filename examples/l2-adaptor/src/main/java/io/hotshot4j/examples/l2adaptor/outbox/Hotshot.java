package io.hotshot4j.examples.l2adaptor.outbox;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.client.TransactionStatus;

/** The HotShot calls that an outbox makes. Both block, and throw if no node responds. */
public interface Hotshot {
  /** Submits an envelope. */
  void submit(Bytes envelope);

  /** Returns the status of an envelope. */
  TransactionStatus status(Bytes envelope);
}

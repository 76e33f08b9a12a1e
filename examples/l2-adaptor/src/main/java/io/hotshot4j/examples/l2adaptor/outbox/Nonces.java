package io.hotshot4j.examples.l2adaptor.outbox;

import io.hotshot4j.examples.ethereum.EthereumAddress;
import java.io.IOException;

/** Looks up account nonces in the rollup's state. */
public interface Nonces {
  /**
   * Returns the nonce of an account's next transaction.
   *
   * @throws IOException if the rollup node does not respond
   */
  long of(EthereumAddress account) throws IOException;
}

package io.hotshot4j.state;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.PeerId;

/** What a transport may need to know about the node that is starting. */
public interface LocalNode {
  /** Returns the network's genesis. */
  Genesis genesis();

  /** Returns the suite with this node's key. */
  CryptoSuite crypto();

  /** Returns this node's address on a transport. */
  default PeerId id() {
    return crypto().signer().publicKey().toPeerId();
  }
}

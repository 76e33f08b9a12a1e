package io.hotshot4j.api;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.PeerId;
import java.util.Optional;

/** A node that is starting, as seen by the code that creates its transport. Not thread-safe. */
public interface LocalNode {
  /** Returns the network's genesis. */
  Genesis genesis();

  /** Returns the suite with this node's key. */
  CryptoSuite crypto();

  /** Returns this node's address on a transport. */
  default PeerId id() {
    return crypto().signer().publicKey().toPeerId();
  }

  /** Returns the path of the node's locked home, in which a transport may keep files. */
  Optional<String> home();

  /** Returns whether the home shows that the node has started in this network before. */
  boolean hasRun();

  /** Passes on the network's timing, which applies unless the node has changed its own. */
  void suggestTiming(Timing timing);
}

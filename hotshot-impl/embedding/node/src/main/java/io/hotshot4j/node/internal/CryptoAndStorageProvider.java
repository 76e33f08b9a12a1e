package io.hotshot4j.node.internal;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The services that a node takes from its machine, apart from time: cryptography, storage and disk
 * monitoring. A simulator's extension replaces them.
 */
public interface CryptoAndStorageProvider {
  /** The real machine. */
  CryptoAndStorageProvider SYSTEM = new CryptoAndStorageProvider() {};

  /** Returns the Ed25519 suite for a key. */
  default CryptoSuite suite(KeyPair key) {
    return Ed25519.suite(key);
  }

  /** Opens and locks the storage in a home. */
  default ConsensusStorage openStorage(Path directory) throws IOException {
    return FileStorage.open(directory);
  }

  /**
   * Returns the transport that the consensus engine uses; by default the argument, which is the
   * node's transport with every extension's wrapper applied.
   */
  default Transport forEngine(Transport transport) {
    return transport;
  }

  /** Returns whether the node should monitor free disk space on a background thread. */
  default boolean watchesDisk() {
    return true;
  }
}

package io.hotshot4j.bench;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.bench.load.Outcomes;
import io.hotshot4j.crypto.Ed25519;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What one replica is started with.
 *
 * @param directory its durable storage; empty for storage in memory
 */
record ReplicaParts(
    int index,
    Genesis genesis,
    CountingTransport transport,
    Optional<Path> directory,
    ReplicaSettings settings,
    Outcomes outcomes) {
  CryptoSuite crypto() {
    return Ed25519.suite(Ed25519.insecureKeyPair(index));
  }
}

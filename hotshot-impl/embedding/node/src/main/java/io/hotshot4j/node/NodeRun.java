package io.hotshot4j.node;

import io.hotshot4j.api.LocalNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.l1.L1Source;
import java.nio.file.Path;
import java.util.Optional;

/**
 * One run of a node's engine, from opening the transport to closing it. A node that leaves the
 * network and returns has several runs, one after the other. Thread-safe.
 */
public interface NodeRun extends LocalNode {
  /**
   * Returns the node's key pair, from which other keys can be derived; empty if the node was given
   * a crypto suite instead.
   */
  Optional<KeyPair> key();

  /**
   * Returns the data that the node's extensions announce to a CDN server (relay) that builds a new
   * network's genesis from the nodes that connect, or empty bytes.
   */
  Bytes memberData();

  /**
   * Returns the first of the node's extensions, or of the components that they share, that has the
   * given type; see {@link NodeExtension#find}.
   */
  <T> Optional<T> find(Class<T> type);

  /**
   * Returns the application's source of quorum-signed batches of L1 messages to put into blocks, or
   * {@link L1Source#NONE}.
   */
  default L1Source l1Source() {
    return find(L1Source.class).orElse(L1Source.NONE);
  }

  /** Returns the path for a file in the node's locked data directory; empty if it has none. */
  default Optional<Path> file(String name) {
    return home().map(directory -> Path.of(directory, name));
  }

  /**
   * Returns the engine's storage, for reading.
   *
   * @throws IllegalStateException if the node is still opening its transport or storage
   */
  ConsensusStorage storage();

  /**
   * Returns the engine's options.
   *
   * @throws IllegalStateException if the engine is not starting yet
   */
  NodeOptions options();

  /**
   * Registers a resource to be closed at the end of this run (the lifetime of the current transport
   * and engine), and returns it. Resources are closed in reverse order: those added after the
   * engine's start are closed before the engine, and the others after it.
   *
   * @throws IllegalStateException if the run has ended; the resource is then closed immediately
   */
  <T extends AutoCloseable> T own(T resource);

  /**
   * Ends this run and begins the next, with a new transport, application and engine. Has no effect
   * if this run has ended. Does not block.
   *
   * @param reason for the log, and for the node's readiness until the next engine runs
   */
  void restart(String reason);

  /**
   * Sets the genesis, for a transport factory that learns it from the network.
   *
   * @throws NodeException if the node belongs to another network
   */
  void useGenesis(Genesis genesis);
}

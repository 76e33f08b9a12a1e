package io.hotshot4j.api;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.PeerId;
import java.util.Optional;

/** A node that is starting, as seen by the code that creates its transport. Not thread-safe. */
public interface LocalNode {
  /** Returns the network's genesis. */
  Genesis genesis();

  /** Returns the crypto suite with this node's key. */
  CryptoSuite crypto();

  /** Returns this node's address on a transport. */
  default PeerId id() {
    return crypto().signer().publicKey().toPeerId();
  }

  /** Returns the path of the node's locked data directory, in which a transport may keep files. */
  Optional<String> home();

  /**
   * Returns whether the node's data directory shows that the node has started in this network
   * before.
   */
  boolean hasRun();

  /**
   * Gives the node the network's timing settings, which apply unless the node has changed its own.
   */
  void suggestTiming(Timing timing);

  /**
   * Returns the timing that was last {@linkplain #suggestTiming suggested} to this node, as stored
   * in its data directory.
   */
  Optional<Timing> storedTiming();

  /**
   * Reports that another process has this node's key. The node closes its engine and transport, and
   * creates a new transport. Does not block, and may be called at any time from any thread.
   */
  void displace(String reason);

  /**
   * Returns whether the previous transport was closed because it {@linkplain #displace reported}
   * that another process has this node's key.
   */
  boolean wasDisplaced();

  /** Returns whether the engine has completed its start with this transport. Thread-safe. */
  boolean isRunning();

  /** Stops the node for good. Does not block, and may be called at any time from any thread. */
  void fail(Throwable cause);
}

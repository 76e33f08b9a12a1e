package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnClientListener;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the connection to the CDN server. Reports it to the log and to {@code /readyz}, and
 * decides whether the node may use the mesh: not while the server says that another process has the
 * same key. Thread-safe.
 */
final class CdnConnection implements CdnClientListener {
  private static final Logger LOG = LoggerFactory.getLogger(CdnConnection.class);

  /** How the client begins its notice that it has given up for good. */
  private static final String REFUSED = "refused: ";

  /** How a server refuses a second process. The wire code is the same as for a full server. */
  private static final String KEY_IN_USE = "this key is in use by another process";

  /** How a server of the first release drops the first process in favour of a second. */
  private static final String REPLACED = "another connection with the same key has taken over";

  /** What the node has to do; called on the client's thread. */
  interface Consequences {
    /** Stop for good. */
    void refused(String reason);

    /** Leave the mesh, and stay away until the server admits this process. */
    void displaced(String reason);
  }

  private final CdnAddress server;
  private final RunState state;
  private final Consequences consequences;
  private final CompletableFuture<Void> cleared = new CompletableFuture<>();

  // Guarded by this.
  private boolean keyInUse;
  private boolean usesMesh;

  /**
   * Creates the listener.
   *
   * @param keyInUse whether the server has already said that another process has the key
   */
  CdnConnection(CdnAddress server, RunState state, boolean keyInUse, Consequences consequences) {
    this.server = server;
    this.state = state;
    this.keyInUse = keyInUse;
    this.consequences = consequences;
    state.lacks(Optional.of(waiting()));
  }

  /**
   * Returns a future that completes when the server has admitted this process, or an attempt to
   * connect has failed and the key is not {@linkplain #isKeyInUse in use}.
   */
  CompletableFuture<Void> cleared() {
    return cleared.copy();
  }

  /**
   * Returns whether the server's last word about this node's key is that another process has it.
   */
  synchronized boolean isKeyInUse() {
    return keyInUse;
  }

  /**
   * Records that the node is about to use the mesh, so that its readiness needs no server.
   *
   * @return false if it must not, in which case it has been {@linkplain Consequences#displaced
   *     displaced}
   */
  synchronized boolean useMesh() {
    if (keyInUse) {
      consequences.displaced(waiting(KEY_IN_USE));
      return false;
    }
    usesMesh = true;
    state.connected("starting");
    return true;
  }

  @Override
  public synchronized void onConnected(CdnAddress address) {
    LOG.info("connected to the CDN server at {}", address);
    keyInUse = false;
    state.lacks(Optional.empty());
    if (!usesMesh) {
      state.connected(
          "connected to the CDN server at " + address + ", waiting for the start signal");
    }
    cleared.complete(null);
  }

  @Override
  public synchronized void onDisconnected(String reason) {
    LOG.warn("lost the CDN server at {}: {}", server, reason);
    state.lacks(Optional.of(waiting()));
    if (!usesMesh) {
      state.disconnected(waiting(reason));
    }
  }

  @Override
  public void onProgress(int connected, int expected) {
    LOG.info("{}/{} nodes connected", connected, expected);
    state.waitingFor(connected + "/" + expected + " nodes connected");
  }

  @Override
  public synchronized void onNotice(String text) {
    LOG.warn("CDN server at {}: {}", server, text);
    state.stillDisconnected(waiting(text));
    if (text.startsWith(REFUSED)) {
      consequences.refused(text.substring(REFUSED.length()));
      return;
    }
    keyInUse |= text.startsWith(KEY_IN_USE) || text.startsWith(REPLACED);
    if (usesMesh && text.startsWith(KEY_IN_USE)) {
      consequences.displaced(waiting(text));
    } else if (usesMesh && text.startsWith(REPLACED)) {
      // Reconnecting would push the other process out, and both would sign in turn.
      consequences.refused(text);
    } else if (!keyInUse) {
      cleared.complete(null);
    }
  }

  private String waiting(String why) {
    return waiting() + ": " + why;
  }

  private String waiting() {
    return "waiting for the CDN server at " + server;
  }
}

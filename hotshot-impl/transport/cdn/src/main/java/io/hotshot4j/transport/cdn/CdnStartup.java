package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.Transport;

/**
 * The callbacks through which a node opens its transport and receives connection events in {@link
 * CdnClient#connect(io.hotshot4j.api.LocalNode, CdnClientOptions, CdnStartup)}.
 */
public interface CdnStartup extends CdnClientListener {
  /** Returns the node's transport, once it may start. Closing it must close the relay. */
  Transport open(Genesis genesis, Transport relay);

  /**
   * Returns whether the transport that {@code open} returns also reaches peers without the server.
   */
  boolean hasMesh();

  /** Returns whether the mesh knows peers even if the node has no stored timing. */
  default boolean knowsPeers() {
    return false;
  }
}

package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.Transport;

/**
 * The callbacks through which a node opens its transport and receives connection events in {@link
 * CdnClient#connect(io.hotshot4j.api.LocalNode, CdnClientOptions, CdnStartup)}.
 */
public interface CdnStartup extends CdnClientListener {
  /**
   * Returns the node's transport; called once the node may start. Closing the result must close
   * {@code relay}, the transport through the CDN server.
   */
  Transport open(Genesis genesis, Transport relay);

  /**
   * Returns whether the transport that {@code open} returns also reaches peers without the server.
   */
  boolean hasMesh();

  /**
   * Returns whether the node has peer addresses for direct connections even if it has never stored
   * a CDN server's timing parameters. A node that has stored them is assumed to know peers.
   */
  default boolean knowsPeers() {
    return false;
  }
}

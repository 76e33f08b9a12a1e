package io.hotshot4j.transport.nats.internal;

import java.net.InetAddress;

/**
 * A running server, and how it was reached. Behind a load balancer, one address leads to several.
 *
 * @param id the ID in the server's INFO, which changes when it restarts
 */
record ReachedNatsServer(ClusterServerList.Target target, InetAddress address, String id) {
  boolean isSameServer(ReachedNatsServer other) {
    return id.equals(other.id);
  }

  @Override
  public String toString() {
    return target.server().toString();
  }
}

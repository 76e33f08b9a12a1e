package io.hotshot4j.client;

import java.net.URI;

/**
 * Signals that the network has provably moved to a protocol version that this release cannot
 * verify. Retrying does not help. A newer release can resume a stream at the same height.
 */
public final class UpgradeRequiredException extends ClientException {
  private static final long serialVersionUID = 1L;

  UpgradeRequiredException(URI node, NodeFault cause) {
    super(node, cause.reason(), cause);
  }
}

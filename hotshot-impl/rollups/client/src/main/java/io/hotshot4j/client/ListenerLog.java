package io.hotshot4j.client;

import java.net.URI;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The default listener, which logs. */
final class ListenerLog implements ClientListener {
  private static final Logger LOG = LoggerFactory.getLogger(HotShotClient.class);

  @Override
  public void nodeLeft(URI node, String reason) {
    LOG.warn(
        "switching away from node {}: {}. If this happens to every node in turn, check"
            + " whether the network has halted",
        NodeUrls.shown(node),
        reason);
  }

  @Override
  public void allFailed(Duration pause) {
    LOG.warn("all nodes have failed, trying again in {} ms", pause.toMillis());
  }
}

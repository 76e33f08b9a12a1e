package io.hotshot4j.examples.l2adaptor;

import io.hotshot4j.adaptor.internal.AdaptorClients;
import io.hotshot4j.examples.l2adaptor.rpc.WaitingServer;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats the steps of a start that need HotShot, and reports that on the adaptor's port. */
final class NetworkWait implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NetworkWait.class);

  private final AdaptorSettings settings;
  private final boolean isWanted;
  private Optional<WaitingServer> server = Optional.empty();
  private volatile String problem = "waiting for HotShot: no node has responded yet";

  /** Creates a wait. Unless it is wanted, each step is tried once. */
  NetworkWait(AdaptorSettings settings, boolean isWanted) {
    this.settings = settings;
    this.isWanted = isWanted;
  }

  /** Repeats a step until it succeeds, or fails for another reason than an outage. */
  <T> T until(Supplier<T> step) {
    while (true) {
      try {
        return step.get();
      } catch (KnownNetwork.OutageException e) {
        if (!isWanted) {
          throw e;
        }
        report("waiting for HotShot: " + e.getMessage());
        pause(e);
      }
    }
  }

  private void report(String reason) {
    if (!reason.equals(problem)) {
      LOG.warn(
          "not ready: {}. The adaptor continues when a sequencer responds; if they are"
              + " running, check --sequencer-url",
          reason);
    }
    problem = reason;
    if (server.isEmpty()) {
      server =
          Optional.of(
              new WaitingServer(
                  settings.host(), settings.port(), settings.trustedProxies(), () -> problem));
    }
  }

  private static void pause(KnownNetwork.OutageException outage) {
    try {
      Thread.sleep(AdaptorClients.RETRY.toMillis());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw outage;
    }
  }

  /** Releases the port. */
  @Override
  public void close() {
    server.ifPresent(WaitingServer::close);
    server = Optional.empty();
  }
}

package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A server whose network has one member, the peer 0; everybody else joins as an observer. */
final class TckNetwork implements AutoCloseable {
  private final CdnServer server;
  private @Nullable Ends ends;

  TckNetwork(UnaryOperator<CdnServer.Builder> change) {
    try {
      server =
          change
              .apply(
                  CdnServer.builder(
                      CdnServerOptions.of(0, 1)
                          .withStartDelay(Duration.ZERO)
                          .withTimeouts(Node.QUICK),
                      Ed25519.verifier()))
              .start();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  Transport endpoint(int number) {
    Node node = Node.connect(number, server.address());
    Genesis genesis = node.network().genesis();
    if (ends == null) {
      ends = new Ends(genesis, 0);
    }
    return node.client.transport();
  }

  /** Gives a transport a higher limit and the end that sets it, as the engine does. */
  void raise(Transport transport, int maxBlockBytes) {
    Ends chain = Objects.requireNonNull(ends);
    if (chain.latest().limits().maxBlockBytes() < maxBlockBytes) {
      chain.raise(maxBlockBytes);
    }
    transport.onBlockLimit(maxBlockBytes);
    transport.onEpochEnd(chain.last().encoded().toFrame());
  }

  @Override
  public void close() {
    server.close();
  }
}

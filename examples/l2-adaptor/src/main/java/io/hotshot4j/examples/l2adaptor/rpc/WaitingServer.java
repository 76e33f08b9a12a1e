package io.hotshot4j.examples.l2adaptor.rpc;

import io.hotshot4j.program.internal.http.TrustedProxies;
import io.javalin.Javalin;
import java.util.function.Supplier;

/** Holds the adaptor's port while it waits for HotShot, and gives every caller the reason. */
public final class WaitingServer implements AutoCloseable {
  private final Javalin server;

  /**
   * Starts the server, with the arguments of {@link RpcServer}.
   *
   * @throws IllegalArgumentException if the port cannot be bound
   */
  public WaitingServer(String host, int port, TrustedProxies proxies, Supplier<String> reason) {
    Requests.Handler refusal =
        (_, _) -> {
          throw new RpcError(RpcError.UNAVAILABLE, reason.get());
        };
    server =
        RpcServer.create(
            host,
            port,
            proxies,
            refusal,
            config ->
                config.routes.get(
                    "/readyz",
                    c -> c.status(503).result(Requests.text(RpcServer.readiness(reason.get())))));
    RpcServer.start(server, port, server::stop);
  }

  @Override
  public void close() {
    server.stop();
  }
}

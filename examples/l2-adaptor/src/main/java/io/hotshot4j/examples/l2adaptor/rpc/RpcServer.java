package io.hotshot4j.examples.l2adaptor.rpc;

import io.hotshot4j.program.internal.cli.Version;
import io.hotshot4j.program.internal.http.Errors;
import io.hotshot4j.program.internal.http.HttpBounds;
import io.hotshot4j.program.internal.http.PortFault;
import io.hotshot4j.program.internal.http.Quota;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.program.internal.http.VersionRoute;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.util.JavalinBindException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/** JSON-RPC 2.0 over HTTP and WebSocket. Serves from its construction until it is closed. */
public final class RpcServer implements AutoCloseable {
  /** Libraries on Node.js open a connection, or two, for each transaction of a burst. */
  private static final Quota POSTS = new Quota(8_192, 4_096);

  private final Backend backend;
  private final SyncState sync;
  private final AdaptorMeters meters;
  private final Requests.Handler methods;
  private final Subscriptions subscriptions;
  private final Sockets sockets;
  private final Javalin server;

  /**
   * Starts the server.
   *
   * @param host the address to listen on
   * @param port the port to listen on; 0 for any free port
   * @throws IllegalArgumentException if the port cannot be bound
   */
  public RpcServer(String host, int port, TrustedProxies proxies, Backend backend) {
    this.sync = new SyncState(backend.progress(), SyncState.GRACE);
    ReadingMethods reading =
        new ReadingMethods(
            backend.rollup(),
            backend.rules().chainId(),
            backend.progress(),
            sync,
            backend.settlement().map(settlement -> settlement::finalizedUntil));
    this.backend = backend;
    this.meters = new AdaptorMeters(backend, sync);
    this.methods = meters.measured(new Methods(backend, reading)::call);
    this.subscriptions = new Subscriptions(backend.progress(), reading);
    this.sockets = new Sockets(proxies, methods, subscriptions);
    meters.watch(sockets, subscriptions);
    backend
        .outbox()
        .onAccepted(transaction -> {
          reading.filters().accepted(transaction.hash().toString());
          subscriptions.accepted(transaction);
        });
    this.server =
        create(
            host,
            port,
            proxies,
            methods,
            config -> {
              config.routes.ws("/", sockets::configure);
              config.routes.get("/readyz", this::ready);
              config.routes.get("/metrics", meters::answer);
            });
    start(server, port, this::close);
  }

  /** Creates a server with JSON-RPC over HTTP, {@code /healthz} and some further routes. */
  static Javalin create(
      String host,
      int port,
      TrustedProxies proxies,
      Requests.Handler methods,
      Consumer<JavalinConfig> further) {
    return Javalin.create(config -> {
      HttpBounds.configure(config, proxies, POSTS, List.of(Sockets.QUOTA));
      config.jetty.host = host;
      config.jetty.port = port;
      // Pages may read what everybody may read, and send what somebody has signed.
      config.routes.before(c -> c.header("Access-Control-Allow-Origin", "*"));
      config.routes.options("/", RpcServer::allow);
      config.routes.post("/", c -> answer(c, methods));
      config.routes.get("/", RpcServer::explain);
      config.routes.get("/healthz", c -> c.result("{\"status\":\"ok\"}"));
      new VersionRoute("hotshot4j-l2-adaptor", Version.current()).register(config.routes);
      further.accept(config);
      Errors.register(config.routes);
    });
  }

  static void start(Javalin server, int port, Runnable onFailure) {
    try {
      server.start();
    } catch (JavalinBindException e) {
      onFailure.run();
      throw new IllegalArgumentException(
          PortFault.describe(port, e) + ": choose another with --port", e);
    }
  }

  /** The port it listens on. */
  public int port() {
    return server.port();
  }

  private static void allow(Context context) {
    context
        .header("Access-Control-Allow-Methods", "POST")
        .header("Access-Control-Allow-Headers", "Content-Type")
        .header("Access-Control-Max-Age", "86400")
        .status(204);
  }

  private static void explain(Context context) {
    context
        .contentType("text/plain; charset=utf-8")
        .result("This is a rollup's JSON-RPC endpoint. Add it to a wallet, or POST to it.\n");
  }

  /** Trouble on L1 is reported, but does not affect wallets and so not the status. */
  private void ready(Context context) {
    String problem = sync.problem();
    ObjectNode body = readiness(problem);
    backend.writer().ifPresent(writer -> body.put("writer", orOk(writer.problem())));
    backend.settlement().ifPresent(settlement -> body.put("l1", orOk(settlement.problem())));
    context.status(problem.isEmpty() ? 200 : 503).result(Requests.text(body));
  }

  static ObjectNode readiness(String problem) {
    return Values.JSON
        .objectNode()
        .put("status", problem.isEmpty() ? "ready" : "not ready")
        .put("detail", problem);
  }

  private static String orOk(String problem) {
    return problem.isEmpty() ? "ok" : problem;
  }

  private static void answer(Context context, Requests.Handler methods) throws IOException {
    Optional<String> answer =
        Requests.answer(HttpBounds.body(context, Requests.MAX_BYTES), methods);
    if (answer.isEmpty()) {
      context.status(204); // Notifications only.
    } else {
      context.contentType("application/json").result(answer.get().getBytes(StandardCharsets.UTF_8));
    }
  }

  @Override
  public void close() {
    server.stop();
    sockets.close();
    subscriptions.close();
    meters.close();
  }
}

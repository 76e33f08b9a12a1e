package io.hotshot4j.program.internal.http;

import io.hotshot4j.program.internal.ProgramException;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.HandlerType;
import io.javalin.router.Endpoint;
import io.javalin.router.InternalRouter;
import io.javalin.router.ParsedEndpoint;
import io.javalin.util.JavalinBindException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** A running HTTP server with the limits of {@link HttpBounds}, optional TLS, and CORS headers. */
public final class WebServer implements AutoCloseable {
  private final Javalin server;
  private final Guards guards;

  private WebServer(Javalin server, Guards guards) {
    this.server = server;
    this.guards = guards;
  }

  /**
   * Starts an HTTP server with the routes that {@code routes} registers.
   *
   * @param guards the TLS certificate and bearer tokens; closed with the server, or if it cannot
   *     start
   * @param lasting the quotas that the routes enforce on streams and on requests that wait
   * @throws ProgramException if the address or port cannot be bound
   */
  public static WebServer start(
      ApiSettings settings, Guards guards, List<Quota> lasting, Consumer<JavalinConfig> routes) {
    Javalin server =
        Javalin.create(config -> {
          HttpBounds.configure(config, settings.trustedProxies(), HttpBounds.POSTS, lasting);
          config.jetty.host = settings.host();
          config.jetty.port = settings.port();
          guards
              .tls()
              .ifPresent(tls ->
                  config.jetty.addConnector((jetty, http) -> tls.listen(jetty, http, settings)));
          // Responses are compressed for clients that accept it.
          config.routes.before(context -> context.header("Vary", "Accept-Encoding"));
          config.routes.before(settings.pageOrigins()::answer);
          routes.accept(config);
        });
    answerHead(server.unsafe.internalRouter);
    try {
      server.start();
    } catch (JavalinBindException e) {
      guards.close();
      throw new ProgramException(objection(settings, e), e);
    }
    return new WebServer(server, guards);
  }

  /**
   * Registers each GET handler for HEAD too; the server omits the body. By default, the router
   * answers every HEAD with 200.
   */
  private static void answerHead(InternalRouter router) {
    for (ParsedEndpoint handler : List.copyOf(router.allHttpHandlers())) {
      Endpoint get = handler.endpoint;
      if (get.method.equals(HandlerType.GET)) {
        router.addHttpEndpoint(new Endpoint(HandlerType.HEAD, get.path, get.handler));
      }
    }
  }

  /** Explains why the server cannot listen on its address. */
  private static String objection(ApiSettings settings, Throwable cause) {
    String host = settings.host();
    try {
      InetAddress address = InetAddress.getByName(host);
      if (!address.isAnyLocalAddress() && NetworkInterface.getByInetAddress(address) == null) {
        return "this machine has no address " + host + ": choose another with --host";
      }
    } catch (IOException _) {
      return "the address '" + host + "' cannot be resolved: choose another with --host";
    }
    return PortFault.describe(settings.port(), cause) + ": choose another with --port";
  }

  /** Returns a file from the jar of a class. */
  public static byte[] resource(Class<?> owner, String name) {
    try (InputStream in = owner.getResourceAsStream(name)) {
      return Objects.requireNonNull(in, name + " is missing").readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Registers a gauge for the expiry time of the TLS certificate, if the server uses TLS. */
  public void bindTo(MeterRegistry registry) {
    guards
        .tls()
        .ifPresent(tls ->
            Gauge.builder("hotshot.tls.certificate.expiry", () -> tls.expiry().getEpochSecond())
                .description("Unix time at which the certificate of the HTTP API expires.")
                .baseUnit("seconds")
                .register(registry));
  }

  /** Returns the port on which the server listens. */
  public int port() {
    return server.port();
  }

  /** Returns the method, a space and the path of each route, except those for HEAD and OPTIONS. */
  public List<String> routes() {
    return server.unsafe.internalRouter.allHttpHandlers().stream()
        .map(handler -> handler.endpoint)
        .filter(
            route -> route.method.isHttpMethod() && !route.method.name().matches("HEAD|OPTIONS"))
        .map(route -> route.method + " " + route.path)
        .toList();
  }

  @Override
  public void close() {
    guards.close();
    server.stop();
  }
}

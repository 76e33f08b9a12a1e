package io.hotshot4j.server.internal.api;

import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.DirectRoutes;
import io.hotshot4j.program.internal.http.Errors;
import io.hotshot4j.program.internal.http.Exchange;
import io.hotshot4j.program.internal.http.Guards;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Throttle;
import io.hotshot4j.program.internal.http.VersionRoute;
import io.hotshot4j.program.internal.http.WebServer;
import io.hotshot4j.program.internal.metrics.Meters;
import io.hotshot4j.program.internal.recovery.Reporter;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import tools.jackson.databind.node.ObjectNode;

/** The HTTP API of a state machine's node, which it serves until it is closed. Thread-safe. */
public final class RollupApi implements AutoCloseable {

  /**
   * The most static files of the rollup's web page that are sent at once. Slow readers are
   * disconnected while others wait.
   */
  private static final int FILES = 8;

  private final ApiSettings settings;
  private final DirectRoutes direct;
  private final EventStreams streams;
  private final WebServer server;

  private RollupApi(Builder served, ApiSettings settings) {
    this.settings = settings;
    Guards guards = Guards.open(settings.access());
    direct = new DirectRoutes(settings.trustedProxies(), guards.tls().isPresent());
    streams = new EventStreams(served.node, served.heartbeat);
    server =
        WebServer.start(
            settings,
            guards,
            List.of(EventStreams.QUOTA, ReadRoutes.WAITING, QueryRoutes.QUOTA),
            config -> {
              config.jetty.modifyServer(jetty -> jetty.insertHandler(direct));
              addDirectRoutes(config.routes, served, guards);
              addQuestions(config.routes, served, guards);
              addBlockingRoutes(config.routes, served);
              Errors.register(config.routes);
            });
    streams.start();
    server.bindTo(served.metrics);
    Gauge.builder("hotshot.api.streams", streams::count)
        .description("Open event streams.")
        .register(served.metrics);
  }

  /** Begins to configure the API of a node, which the caller closes after the API. */
  public static Builder of(ReplicatedState<?> node) {
    return new Builder(node);
  }

  private void addDirectRoutes(RoutesConfig routes, Builder served, Guards guards) {
    RequestRoutes requests =
        new RequestRoutes(
            served.node, served.types, guards.tokens(), new SlowStart(served.slowStartClock));
    post(routes, "/v0/requests", true, requests::single);
    post(routes, "/v0/requests/batch", false, requests::batch);
    ReadRoutes reads = new ReadRoutes(served.node);
    get(routes, "/v0/state", reads::state);
    get(routes, "/v0/proof", reads::proof);
    boolean hasL1 = !GenesisL1.isWithoutL1(served.node.engine().epochs().latest().genesis());
    get(routes, "/v0/deposits", hasL1 ? reads::deposit : RollupApi::noBridge);
    get(routes, "/v0/withdrawals", hasL1 ? reads::withdrawals : RollupApi::noBridge);
    get(routes, "/v0/events", streams::open);
    routes.options(
        "/v0/events",
        context -> {
          settings.pageOrigins().answer(true, context.header("Origin"), context::header);
          allowHeaders(context, "Last-Event-ID");
        });
    for (Table<?, ?> table : served.types.tables()) {
      read("/v0/tables/" + table.name(), exchange -> reads.table(exchange, table));
    }
    List<String> names = served.types.tables().stream().map(Table::name).toList();
    routes.get(
        "/v0/tables/{name}",
        _ -> {
          throw ApiError.notFound("unknown_table", "this node serves only the tables " + names);
        });
  }

  private static void noBridge(Exchange exchange) {
    throw NetworkRoutes.noBridge();
  }

  private void addQuestions(RoutesConfig routes, Builder served, Guards guards) {
    QueryRoutes questions = new QueryRoutes(served.node, served.types);
    get(routes, "/v0/calls", questions::calls);
    post(
        routes,
        "/v0/simulations",
        false,
        exchange -> {
          // A simulation follows the CORS rules of a read, but needs a submit token because it runs
          // the machine.
          settings.pageOrigins().answer(true, exchange.header("Origin"), exchange::setHeader);
          guards.tokens().ifPresent(known -> known.require(exchange));
          if (!served.simulates) {
            throw ApiError.notFound("no_simulations", "this node tries no calls; ask another");
          }
          questions.simulate(exchange);
        });
    served
        .types
        .queries()
        .forEach(it -> read("/v0/queries/" + it.getSimpleName(), questions.query(it)));
    List<String> names = served.types.queries().stream().map(Class::getSimpleName).toList();
    routes.get(
        "/v0/queries/{name}",
        _ -> {
          throw ApiError.notFound("unknown_query", "this node answers only the queries " + names);
        });
  }

  private void addBlockingRoutes(RoutesConfig routes, Builder served) {
    ObjectNode declared = served.types.schemas();
    served.l1Url.ifPresent(url -> declared.put("l1_url", url.toString()));
    NetworkRoutes network = new NetworkRoutes(served.node, served.bridge, declared);
    routes.get("/v0/info", network::info);
    routes.get("/v0/claims", network::claims);
    Reporter.serve(
        routes,
        new Throttle(2),
        height ->
            served
                .reporter
                .orElseThrow(() -> ApiError.unavailable("unavailable", "this node has no report"))
                .report(
                    served.node.engine(),
                    served.node.readiness().isReady(),
                    served.node.readiness().detail(),
                    height));
    routes.get("/readyz", network::ready);
    routes.get("/healthz", context -> Json.write(context, Map.of("status", "alive")));
    new VersionRoute("hotshot4j-rollup", settings.version()).register(routes);
    routes.get(
        "/metrics", context -> context.contentType(Meters.TYPE).result(served.metrics.scrape()));
    byte[] description = WebServer.resource(RollupApi.class, "openapi.json");
    routes.get("/openapi.json", context -> context.result(description));
    served.page.ifPresent(files ->
        routes.get(
            "/*",
            new Throttle(FILES).around(new StaticPage(files, settings.pageOrigins())::serve)));
  }

  private void post(RoutesConfig routes, String path, boolean isQuick, Consumer<Exchange> route) {
    direct.post(path, isQuick, route);
    routes.post(path, RollupApi::listed);
    routes.options(
        path,
        context ->
            allowHeaders(
                context.header("Access-Control-Allow-Origin", "*"), "Content-Type, Authorization"));
  }

  private void get(RoutesConfig routes, String path, Consumer<Exchange> route) {
    read(path, route);
    routes.get(path, RollupApi::listed);
  }

  private void read(String path, Consumer<Exchange> route) {
    direct.get(
        path,
        exchange -> {
          settings.pageOrigins().answer(true, exchange.header("Origin"), exchange::setHeader);
          route.accept(exchange);
        });
  }

  /**
   * A placeholder handler for a path that {@link DirectRoutes} serves ahead of the router. It makes
   * the router list the path and refuse other HTTP methods on it, and is never called for the
   * path's own method.
   */
  private static void listed(Context context) {
    throw new NotFoundResponse();
  }

  private static void allowHeaders(Context preflight, String names) {
    preflight
        .header("Access-Control-Allow-Headers", names)
        .header("Access-Control-Max-Age", "7200")
        .status(204);
  }

  /** Returns the port on which it listens. */
  public int port() {
    return server.port();
  }

  List<String> routes() {
    return server.routes();
  }

  @Override
  public void close() {
    streams.close();
    server.close();
  }

  /** Configures the optional parts of a node's HTTP API. Not thread-safe. */
  public static final class Builder {
    private final ReplicatedState<?> node;
    private Optional<NetworkRoutes.Bridge> bridge = Optional.empty();
    private boolean simulates = true;
    private MachineTypes types = MachineTypes.NONE;
    private Optional<URI> l1Url = Optional.empty();
    private Optional<Reporter> reporter = Optional.empty();
    private Optional<StaticPage.Source> page = Optional.empty();
    private PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private Duration heartbeat = Duration.ofSeconds(5);
    private LongSupplier slowStartClock = System::nanoTime;

    private Builder(ReplicatedState<?> node) {
      this.node = node;
    }

    /** Sets the clock of {@link SlowStart}, for tests. */
    Builder slowStartClock(LongSupplier nanoTime) {
      slowStartClock = nanoTime;
      return this;
    }

    /**
     * Serves the rollup's withdrawals with the proofs to claim them on L1, and publishes the
     * address of its bridge contract.
     */
    public Builder bridge(Rollup<?> rollup, String address) {
      bridge = Optional.of(new NetworkRoutes.Bridge(rollup, address));
      return this;
    }

    /** Serves the report on the node's state that the operators' {@code recover} command reads. */
    public Builder recovery(Reporter source) {
      reporter = Optional.of(source);
      return this;
    }

    /** Publishes the state machine's types, and serves its key-value tables and queries by name. */
    public Builder types(MachineTypes declared) {
      types = declared;
      return this;
    }

    /** Sets whether clients may simulate calls. */
    public Builder simulations(boolean allowed) {
      simulates = allowed;
      return this;
    }

    /** Publishes a JSON-RPC URL of L1 that users' wallets may use. */
    public Builder l1Url(URI url) {
      l1Url = Optional.of(url);
      return this;
    }

    /** Serves the files of a directory, with its {@code index.html} at the root. */
    public Builder page(Path directory) {
      page = Optional.of(StaticPage.in(directory));
      return this;
    }

    /**
     * Serves the files of a directory on the class path, with its {@code index.html} at the root.
     */
    public Builder packagedPage(ClassLoader loader, String directory) {
      page = Optional.of(path -> loader.getResourceAsStream(directory + path));
      return this;
    }

    /** Serves this registry at {@code /metrics}. The API adds only its own metrics to it. */
    public Builder metrics(PrometheusMeterRegistry registry) {
      metrics = registry;
      return this;
    }

    Builder heartbeat(Duration period) {
      heartbeat = period;
      return this;
    }

    /**
     * Starts to serve.
     *
     * @throws ProgramException if the port cannot be bound, or a file cannot be used
     */
    public RollupApi start(ApiSettings settings) {
      return new RollupApi(this, settings);
    }
  }
}

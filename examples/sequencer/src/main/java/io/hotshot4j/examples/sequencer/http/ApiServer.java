package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.Guards;
import io.hotshot4j.program.internal.http.Quota;
import io.hotshot4j.program.internal.http.ReaderTimeout;
import io.hotshot4j.program.internal.http.Throttle;
import io.hotshot4j.program.internal.http.WebServer;
import io.hotshot4j.program.internal.members.MemberRoutes;
import io.hotshot4j.program.internal.recovery.Reporter;
import io.hotshot4j.query.ChainReader;
import io.javalin.config.JavalinConfig;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.eclipse.jetty.server.Server;

/** The HTTP server of a sequencer. Serves from its construction until it is closed. */
public final class ApiServer implements AutoCloseable {
  private static final String BASE = "/v0";

  /** The maximum number of concurrent responses that hold a whole payload in memory. */
  private static final int LARGE_ANSWERS = 8;

  /**
   * The quotas of long-lived connections: streams, viewers of the status web page, and submissions
   * that wait for a decision.
   */
  static final List<Quota> LASTING =
      List.of(
          Streams.QUOTA,
          new Quota(LivePage.MAX_WATCHERS, LivePage.MAX_WATCHERS),
          new Quota(Waiters.MAX_WAITERS, Waiters.MAX_WAITERS / 2));

  private final WebServer server;
  private final Streams streams;
  private final AtomicBoolean closing;
  private final LivePage page;
  private final Guards guards;

  private ApiServer(
      WebServer server, AtomicBoolean closing, LivePage page, Streams streams, Guards guards) {
    this.guards = guards;
    this.server = server;
    this.streams = streams;
    this.closing = closing;
    this.page = page;
  }

  /**
   * Starts the server.
   *
   * @param settings the address to listen on and the access rules
   * @param chain reads the decided blocks
   * @param node the node, running or not
   * @param execution the extra routes of a node that executes blocks; empty for a sequencer
   * @throws ProgramException if the address or port cannot be bound, or a file cannot be used
   */
  public static ApiServer start(
      ApiSettings settings,
      ChainReader chain,
      NodeGateway node,
      Optional<? extends ExecutionApi> execution) {
    Guards guards = Guards.open(settings.access());
    AtomicBoolean closing = new AtomicBoolean();
    LivePage page = new LivePage(node);
    Chain decided = new Chain(chain, node);
    BlockAnswers answers = new BlockAnswers(decided);
    Streams streams =
        new Streams(decided, answers, settings.trustedProxies(), settings.pageOrigins());
    SubmitRoutes submission =
        new SubmitRoutes(
            node,
            chain,
            guards,
            settings.trustedProxies(),
            execution.map(ExecutionApi::submitRefusal));
    Consumer<JavalinConfig> routes =
        config -> {
          config.jetty.modifyServer(ApiServer::addAliases);
          submission.register(config);
          Throttle large = new Throttle(LARGE_ANSWERS);
          DecidedDataCaching lasting = new DecidedDataCaching(node);
          new AvailabilityRoutes(decided, answers, lasting, large).register(config.routes, BASE);
          streams.register(config.routes, BASE);
          new Proofs(decided, answers, lasting, large, execution.isEmpty())
              .register(config.routes, BASE);
          NamespaceRange ranges = new NamespaceRange(decided, large);
          ranges.register(config.routes, BASE);
          SettlementLookups verdicts = new SettlementLookups(decided, node);
          new SettledRoutes(decided, verdicts, ranges, large).register(config.routes, BASE);
          new HeaderWindow(decided, answers).register(config.routes, BASE);
          new Explorer(decided, large).register(config.routes, BASE);
          new Dispersals(decided, node, large).register(config.routes, BASE);
          new StateSignatures(decided, verdicts, node).register(config.routes, BASE);
          new MemberRoutes(node, large).register(config.routes, BASE);
          Reporter.serve(
              config.routes,
              large,
              height -> node.recoveryReport(height).orElseThrow(node::notStarted));
          new ClientInfoRoutes(chain, node).register(config.routes, BASE);
          new NodeRoutes(decided, node, Clock.systemUTC()).register(config.routes, BASE);
          new EpochRoutes(decided, node, large).register(config.routes, BASE);
          new EspressoRoutes(decided, answers, node, large).register(config.routes, streams);
          new Operations(node, settings.version(), execution.map(ExecutionApi::describeRoutes))
              .register(config.routes, BASE);
          execution.ifPresent(it -> it.register(config.routes, BASE, chain, node));
          page.register(config.routes);
          QueryErrors.register(config.routes, closing::get);
        };
    try {
      return new ApiServer(
          WebServer.start(settings, guards, LASTING, routes), closing, page, streams, guards);
    } catch (ProgramException e) {
      page.close();
      streams.close();
      throw e;
    }
  }

  /** Installs the path aliases after the handlers that enforce limits, and before routing. */
  private static void addAliases(Server server) {
    server.getDescendant(ReaderTimeout.class).setHandler(new Aliases());
  }

  /** Registers a metric for the expiry time of the TLS certificate, if there is one. */
  public void bindTo(MeterRegistry registry) {
    server.bindTo(registry);
  }

  /** Returns the TLS certificate and the bearer tokens that authorize submissions. */
  Guards guards() {
    return guards;
  }

  /** Returns the port that the server listens on. */
  public int port() {
    return server.port();
  }

  /**
   * Returns each route as "METHOD path". Like the OpenAPI description, it omits HEAD, the status
   * web page and the Espresso-compatible routes.
   */
  List<String> routes() {
    return server.routes().stream()
        .filter(route -> !route.endsWith(" /") && !route.contains(" /live/"))
        .filter(route -> !route.contains(" " + EspressoRoutes.PREFIX + "/"))
        .toList();
  }

  @Override
  public void close() {
    closing.set(true);
    page.close();
    streams.close();
    server.close();
  }
}

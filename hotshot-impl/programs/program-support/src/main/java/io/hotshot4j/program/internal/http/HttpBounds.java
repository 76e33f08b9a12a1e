package io.hotshot4j.program.internal.http;

import io.hotshot4j.support.internal.file.FileDescriptorBudget;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.eclipse.jetty.ee10.servlet.SessionHandler;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.ContextHandler;
import org.eclipse.jetty.session.NullSessionCache;
import org.eclipse.jetty.session.NullSessionDataStore;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.websocket.core.server.WebSocketServerComponents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures a public HTTP server's limits, and error responses that reveal no internals.
 *
 * <p>Each kind of request and stream has a quota, beyond which it is refused with a response. The
 * limits on connections and threads are computed from those quotas. Only a low limit on open files
 * allows fewer connections than the quotas add up to.
 */
public final class HttpBounds {
  private static final Logger LOG = LoggerFactory.getLogger(HttpBounds.class);

  /**
   * The file descriptors set aside for sockets that are accepted beyond the connection limit, each
   * of which is about to replace an idle connection.
   */
  private static final int ACCEPTING = 8;

  /** The default quota of {@code POST} requests in progress. */
  public static final Quota POSTS = new Quota(1_024, 256);

  /** The quota of requests in progress with any method other than {@code POST}. */
  public static final Quota READS = new Quota(512, 256);

  /**
   * The extra connections that remain for idle and new clients when all quotas of requests and
   * streams are used up.
   */
  private static final Quota SPARE = new Quota(512, 512);

  /**
   * The quota of requests that may each block a thread at the same time. Further requests wait up
   * to {@code QUEUE_TIME} for a thread.
   */
  private static final Quota BLOCKING = new Quota(32, 16);

  private static final Duration QUEUE_TIME = Duration.ofSeconds(30);

  /** The threads for acceptors, selectors and work that never blocks. */
  private static final int OTHER_THREADS = 16;

  /** The idle timeout during a request. Between requests, a connection may be idle for longer. */
  static final int STALL_MILLIS = 10_000;

  private static final int HEADER_BYTES = 16 * 1024;

  /** The size of a socket's read buffer. A connection has the buffer only while it holds data. */
  private static final int READ_BYTES = 32 * 1024;

  private HttpBounds() {}

  /**
   * Reads a request body, with a size limit and a minimum rate.
   *
   * @throws RuntimeException that {@link Errors} turns into a response
   */
  public static byte[] body(Context context, long limit) throws IOException {
    return new BoundedBody(context.req().getInputStream(), limit).readAllBytes();
  }

  /**
   * Returns the limit on connections: the sum of the quotas for {@code POST} requests, other
   * requests, long-lived requests and streams ({@code lasting}), and health and metrics requests,
   * plus some spare connections.
   */
  public static Quota connections(Quota posts, List<Quota> lasting) {
    Quota sum = lasting.stream().reduce(posts.plus(READS).plus(SPARE), Quota::plus);
    return RequestBounds.PROBES.stream().map(_ -> RequestBounds.OF_PROBE).reduce(sum, Quota::plus);
  }

  /** Reduces a limit on connections to what the limit on open files allows. */
  static Quota within(FileDescriptorBudget files, Quota wanted) {
    int total = files.forServer() - ACCEPTING;
    if (total >= wanted.total()) {
      return wanted;
    }
    LOG.info(
        "the limit of {} open files (ulimit -n) allows {} HTTP connections instead of {}",
        files.limit(),
        total,
        wanted.total());
    return new Quota(
        total, Math.max(1, (int) ((long) wanted.perClient() * total / wanted.total())));
  }

  /**
   * Sets the connection, request and thread limits of a server that has no WebSockets or long-lived
   * requests. The caller chooses address, port and routes.
   */
  public static void configure(JavalinConfig config, TrustedProxies proxies) {
    configure(config, proxies, POSTS, List.of());
  }

  /**
   * Sets a server's connection, request and thread limits.
   *
   * @param lasting the quotas that its routes enforce on WebSockets and on requests that wait
   */
  public static void configure(
      JavalinConfig config, TrustedProxies proxies, Quota posts, List<Quota> lasting) {
    config.startup.showJavalinBanner = false;
    config.startup.showOldJavalinVersionWarning = false;
    config.startup.startupWatcherEnabled = false;
    config.http.prefer405over404 = true;
    config.http.defaultContentType = "application/json";
    config.router.ignoreTrailingSlashes = true;
    Errors.registerFatal(config.router);
    config.jetty.threadPool =
        new ServerThreads(
            BLOCKING.total()
                + RequestBounds.PROBES.size() * ThreadBounds.OF_PROBE.total()
                + OTHER_THREADS);
    config.jetty.modifyServer(jetty -> {
      jetty.setErrorHandler(new JettyErrors());
      jetty.setStopTimeout(0);
      ThreadBounds bounds = new ThreadBounds(BLOCKING, QUEUE_TIME, proxies);
      bounds.setHandler(new ReaderTimeout(STALL_MILLIS));
      ProxySafety safety = new ProxySafety();
      safety.setHandler(bounds);
      jetty.setHandler(safety);
      jetty.addEventListener(admit(jetty, proxies, posts, connections(posts, lasting)));
    });
    config.jetty.modifyHttpConfiguration(HttpBounds::limit);
    config.jetty.modifyServletContextHandler(context -> {
      forgetSessions(context.getSessionHandler());
      config.jetty.modifyWebSocketServletFactory(_ -> leaveUncompressed(context));
    });
  }

  /** Disables HTTP sessions. They are unused, but each WebSocket gets one that never expires. */
  private static void forgetSessions(SessionHandler sessions) {
    sessions.setUsingCookies(false);
    NullSessionCache none = new NullSessionCache(sessions);
    none.setSessionDataStore(new NullSessionDataStore());
    sessions.setSessionCache(none);
  }

  /**
   * Turns off WebSocket compression, which would compress a shared message once for each reader.
   */
  private static void leaveUncompressed(ContextHandler context) {
    WebSocketServerComponents.getWebSocketComponents(context)
        .getExtensionRegistry()
        .unregister("permessage-deflate");
  }

  private static void limit(HttpConfiguration http) {
    http.setSendServerVersion(false);
    http.setRequestHeaderSize(HEADER_BYTES);
    http.setInputBufferSize(READ_BYTES);
    http.setHeaderCacheSize(0); // The cache takes 100 KB for each reused connection.
    http.setIdleTimeout(STALL_MILLIS);
  }

  /**
   * Returns a listener that installs the limits on connections and requests, and the check of host
   * names, when the server starts. Only then do all connectors and handlers exist.
   */
  private static LifeCycle.Listener admit(
      Server jetty, TrustedProxies proxies, Quota posts, Quota connections) {
    return new LifeCycle.Listener() {
      @Override
      public void lifeCycleStarting(LifeCycle starting) {
        FileDescriptorBudget files = FileDescriptorBudget.ofProcess();
        ConnectionBounds bounds = new ConnectionBounds(within(files, connections), proxies);
        if (proxies.ranges().isEmpty()) {
          LoopbackHostCheck.install(jetty);
        }
        jetty.insertHandler(new RequestBounds(posts, READS, bounds, proxies));
        for (Connector connector : jetty.getConnectors()) {
          ((AbstractConnector) connector).addBean(bounds);
          if (connector instanceof ServerConnector listening) {
            // Clients may open all of their connections at once.
            listening.setAcceptQueueSize(connections.total());
            // The connector passes its listeners on to its selectors.
            listening.addEventListener(new AcceptedSockets(files.forServer()));
          }
        }
      }
    };
  }
}

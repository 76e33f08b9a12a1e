package io.hotshot4j.examples.common.http;

import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import java.io.IOException;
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
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.websocket.core.server.WebSocketServerComponents;

/**
 * What an HTTP server for strangers needs: bounds on connections, requests, silence and bodies, and
 * errors that tell no more than they should.
 */
public final class HttpBounds {
  private static final int THREADS = 32;
  private static final int REQUESTS_PER_CLIENT = 16;
  private static final int CONNECTIONS = 1_024;
  private static final int CONNECTIONS_PER_CLIENT = 256;

  /** Silence in the middle of a request; a connection between requests may be silent longer. */
  static final int STALL_MILLIS = 10_000;

  private static final int HEADER_BYTES = 16 * 1024;

  /** Read from a socket at once. A connection has this buffer only while it holds data. */
  private static final int READ_BYTES = 32 * 1024;

  private HttpBounds() {}

  /**
   * Reads a body that may be so long and has to arrive at a bearable pace.
   *
   * @throws RuntimeException that {@link Errors} answers
   */
  public static byte[] body(Context context, long limit) throws IOException {
    return new BoundedBody(context.req().getInputStream(), limit).readAllBytes();
  }

  /** Sets the bounds of a server; the caller chooses address, port and routes. */
  public static void configure(JavalinConfig config, TrustedProxies proxies) {
    configure(config, proxies, CONNECTIONS, CONNECTIONS_PER_CLIENT);
  }

  /** The same with other limits on the connections in total and of one client. */
  public static void configure(
      JavalinConfig config, TrustedProxies proxies, int connections, int perClient) {
    config.startup.showJavalinBanner = false;
    config.startup.showOldJavalinVersionWarning = false;
    config.startup.startupWatcherEnabled = false;
    config.http.prefer405over404 = true;
    config.http.defaultContentType = "application/json";
    config.router.ignoreTrailingSlashes = true;
    config.router.javaLangErrorHandler(Errors::fatal);
    config.jetty.threadPool = new QueuedThreadPool(THREADS, 4);
    config.jetty.modifyServer(
        jetty -> {
          jetty.setErrorHandler(new JettyErrors());
          jetty.setStopTimeout(0);
          RequestBounds bounds = new RequestBounds(REQUESTS_PER_CLIENT, proxies);
          bounds.setHandler(new ReaderTimeout(STALL_MILLIS));
          ProxySafety safety = new ProxySafety();
          safety.setHandler(bounds);
          jetty.setHandler(safety);
          jetty.addEventListener(boundConnections(jetty, proxies, connections, perClient));
        });
    config.jetty.modifyHttpConfiguration(HttpBounds::limit);
    config.jetty.modifyServletContextHandler(
        context -> {
          forgetSessions(context.getSessionHandler());
          config.jetty.modifyWebSocketServletFactory(factory -> leaveUncompressed(context));
        });
  }

  /** Nobody needs them, but each WebSocket is given one, which would be kept for ever. */
  private static void forgetSessions(SessionHandler sessions) {
    sessions.setUsingCookies(false);
    NullSessionCache none = new NullSessionCache(sessions);
    none.setSessionDataStore(new NullSessionDataStore());
    sessions.setSessionCache(none);
  }

  /** What many read on WebSockets would be compressed for each of them. */
  private static void leaveUncompressed(ContextHandler context) {
    WebSocketServerComponents.getWebSocketComponents(context)
        .getExtensionRegistry()
        .unregister("permessage-deflate");
  }

  private static void limit(HttpConfiguration http) {
    http.setSendServerVersion(false);
    http.setRequestHeaderSize(HEADER_BYTES);
    http.setInputBufferSize(READ_BYTES);
    http.setIdleTimeout(STALL_MILLIS);
  }

  /** Connectors are there by the time the server starts. */
  private static LifeCycle.Listener boundConnections(
      Server jetty, TrustedProxies proxies, int connections, int perClient) {
    return new LifeCycle.Listener() {
      @Override
      public void lifeCycleStarting(LifeCycle starting) {
        ConnectionBounds bounds = new ConnectionBounds(connections, perClient, proxies);
        for (Connector connector : jetty.getConnectors()) {
          ((AbstractConnector) connector).addBean(bounds);
          if (connector instanceof ServerConnector listening) {
            // A client may open all of its connections at once.
            listening.setAcceptQueueSize(perClient);
          }
        }
      }
    };
  }
}

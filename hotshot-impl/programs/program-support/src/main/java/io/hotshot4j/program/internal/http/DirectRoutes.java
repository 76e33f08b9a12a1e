package io.hotshot4j.program.internal.http;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Serves routes that never block, in front of the servlet layer. A small request is read on the
 * thread that selected its socket. Large ones, and all requests for other routes, go to the thread
 * pool. Only handlers that never block may be in front of it.
 */
public final class DirectRoutes extends Handler.Wrapper {
  /**
   * The number of a connection's requests after which one goes to the thread pool, so that a client
   * that always has its next request ready cannot monopolize the selector.
   */
  private static final int REQUESTS_PER_TURN = 64;

  private static final long MEMORY_BYTES =
      Math.clamp(Runtime.getRuntime().maxMemory() / 8, 16L << 20, 64L << 20);

  private record Route(Consumer<Exchange> handler, boolean isQuick) {}

  private final Map<String, Route> posts = new ConcurrentHashMap<>();
  private final Map<String, Route> gets = new ConcurrentHashMap<>();
  private final ClientBudget memory = new ClientBudget(MEMORY_BYTES);
  private final TrustedProxies proxies;
  private final boolean onSelector;

  /**
   * Creates a handler that has no routes yet.
   *
   * @param hasTls whether the server uses TLS. If so, no request runs on a selector thread, because
   *     handshakes take too long
   */
  public DirectRoutes(TrustedProxies proxies, boolean hasTls) {
    this.proxies = proxies;
    this.onSelector = !hasTls;
  }

  /**
   * Adds a {@code POST} route, with and without a trailing slash. The handler may throw an {@link
   * ApiError}.
   *
   * @param isQuick whether a small request is so little work that it may run on a selector thread
   */
  public void post(String path, boolean isQuick, Consumer<Exchange> handler) {
    add(posts, path, new Route(handler, isQuick));
  }

  /** Like {@link #post}, for {@code GET} and {@code HEAD}. The route runs on the thread pool. */
  public void get(String path, Consumer<Exchange> handler) {
    add(gets, path, new Route(handler, false));
  }

  private static void add(Map<String, Route> routes, String path, Route route) {
    routes.put(path, route);
    routes.put(path + "/", route);
  }

  @Override
  public InvocationType getInvocationType() {
    return onSelector ? InvocationType.NON_BLOCKING : InvocationType.BLOCKING;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    String path = String.valueOf(request.getHttpURI().getPath());
    Route route =
        switch (request.getMethod()) {
          case "POST" -> posts.get(path);
          case "GET", "HEAD" -> gets.get(path);
          default -> null;
        };
    if (route == null) {
      if (!onSelector) {
        return super.handle(request, response, callback);
      }
      request
          .getComponents()
          .getExecutor()
          .execute(() -> Errors.pass(getHandler(), request, response, callback));
      return true;
    }
    Exchange exchange =
        new Exchange(request, response, callback, proxies, memory, route.isQuick(), onSelector);
    Runnable start = () -> exchange.attempt(() -> route.handler().accept(exchange));
    long number = request.getConnectionMetaData().getConnection().getMessagesIn();
    if (onSelector && (!exchange.isQuick() || number % REQUESTS_PER_TURN == 0)) {
      request.getComponents().getExecutor().execute(start);
    } else {
      start.run();
    }
    return true;
  }
}

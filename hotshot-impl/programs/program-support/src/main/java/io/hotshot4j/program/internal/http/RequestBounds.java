package io.hotshot4j.program.internal.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Limits the HTTP requests in progress, as the server's outermost handler. {@code POST} requests,
 * other requests and each health or metrics route in {@link #PROBES} have their own quota, so that
 * none of them can crowd out another. Never blocks.
 */
final class RequestBounds extends Handler.Wrapper {
  /** The paths of the health and metrics routes, which must answer however busy the server is. */
  static final List<String> PROBES = List.of("/healthz", "/readyz", "/metrics");

  /**
   * The extra requests in progress that each health or metrics route may have once the quota that
   * it shares with other routes is used up.
   */
  static final Quota OF_PROBE = new Quota(32, 16);

  private final ConnectionBounds connections;
  private final TrustedProxies proxies;
  private final ClientBudget posts;
  private final ClientBudget reads;
  private final Map<String, ClientBudget> probes =
      PROBES.stream().collect(Collectors.toMap(path -> path, _ -> new ClientBudget(OF_PROBE)));

  RequestBounds(Quota posts, Quota reads, ConnectionBounds connections, TrustedProxies proxies) {
    this.posts = new ClientBudget(posts);
    this.reads = new ClientBudget(reads);
    this.connections = connections;
    this.proxies = proxies;
  }

  /** A request that has been accepted, and counts against a quota of requests in progress. */
  static final class Admitted extends Request.Wrapper {
    private final AddressRange client;
    private final ClientBudget budget;
    private final AtomicBoolean isCounted = new AtomicBoolean(true);

    private Admitted(Request request, AddressRange client, ClientBudget budget) {
      super(request);
      this.client = client;
      this.budget = budget;
    }

    /**
     * Releases this request's place in the quota of requests in progress, because it has ended or
     * now counts against its route's own quota. Further calls do nothing.
     */
    void leaveQuota() {
      if (isCounted.getAndSet(false)) {
        budget.release(client, 1);
      }
    }
  }

  @Override
  public InvocationType getInvocationType() {
    return getHandler().getInvocationType();
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    AddressRange client = clientOf(request, proxies);
    ClientBudget budget = request.getMethod().equals("POST") ? posts : reads;
    if (connections.isCrowded() || !budget.take(client, 1)) {
      ClientBudget reserve = probes.get(String.valueOf(request.getHttpURI().getPath()));
      if (reserve == null || !reserve.take(client, 1)) {
        Exchange.refuse(request, response, callback, refusal(budget, client));
        return true;
      }
      budget = reserve;
    }
    Admitted admitted = new Admitted(request, client, budget);
    Connection connection = request.getConnectionMetaData().getConnection();
    Callback end =
        Callback.from(
            () -> {
              connections.release(connection);
              admitted.leaveQuota();
            },
            callback);
    if (connections.hold(connection)) {
      Errors.pass(getHandler(), admitted, response, end);
    } else {
      end.failed(new EofException("the connection was replaced"));
    }
    return true;
  }

  private static ApiError refusal(ClientBudget budget, AddressRange client) {
    return budget.isUsedUpBy(client)
        ? ApiError.of(
            429,
            "too_many_requests",
            "this client has too many requests in progress; send fewer at a time")
        : Errors.busy();
  }

  /**
   * Returns the address range that identifies a request's client for per-client limits. Behind a
   * trusted proxy, it is taken from the forwarding headers.
   */
  static AddressRange clientOf(Request request, TrustedProxies proxies) {
    if (request instanceof Admitted admitted) {
      return admitted.client;
    }
    InetAddress peer =
        request.getConnectionMetaData().getRemoteSocketAddress() instanceof InetSocketAddress from
            ? from.getAddress()
            : InetAddress.getLoopbackAddress(); // A closed socket may have no address.
    return AddressRange.ofClient(
        proxies.client(
            peer,
            request.getHeaders().getValuesList(HttpHeader.FORWARDED),
            request.getHeaders().getValuesList(HttpHeader.X_FORWARDED_FOR)));
  }
}

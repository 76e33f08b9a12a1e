package io.hotshot4j.examples.common.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.ThreadLimitHandler;

/**
 * Bounds the requests under way of each client: whoever reads or writes slowly keeps a thread
 * waiting, and no client may keep all of them. Further ones wait for their turn.
 */
final class RequestBounds extends ThreadLimitHandler {
  private final TrustedProxies proxies;

  RequestBounds(int perClient, TrustedProxies proxies) {
    this.proxies = proxies;
    setThreadLimit(perClient);
  }

  @Override
  protected String getRemoteIP(Request request) {
    return clientOf(request, proxies).toString();
  }

  /** Returns the addresses that count as the client of a request. */
  static AddressRange clientOf(Request request, TrustedProxies proxies) {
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

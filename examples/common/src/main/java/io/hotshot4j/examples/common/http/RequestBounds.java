package io.hotshot4j.examples.common.http;

import java.net.InetSocketAddress;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.ThreadLimitHandler;
import org.jspecify.annotations.Nullable;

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
  protected @Nullable String getRemoteIP(Request request) {
    if (!(request.getConnectionMetaData().getRemoteSocketAddress()
        instanceof InetSocketAddress peer)) {
      return null;
    }
    return AddressRange.ofClient(
            proxies.client(
                peer.getAddress(),
                request.getHeaders().getValuesList(HttpHeader.FORWARDED),
                request.getHeaders().getValuesList(HttpHeader.X_FORWARDED_FOR)))
        .toString();
  }
}

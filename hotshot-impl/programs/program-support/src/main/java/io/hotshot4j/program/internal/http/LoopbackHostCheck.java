package io.hotshot4j.program.internal.http;

import io.hotshot4j.support.internal.transport.LocalAddresses;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Makes a server on loopback refuse requests for any other host name, before a route or a WebSocket
 * upgrade sees them. Otherwise a web page could point its own name at 127.0.0.1, and then count as
 * the server's origin (DNS rebinding). Never blocks.
 */
public final class LoopbackHostCheck extends Handler.Wrapper {
  private static final Pattern HOST_AND_PORT =
      Pattern.compile("(?<host>[\\w.-]+|\\[[\\p{XDigit}:.]+])(:\\d{0,5})?");
  private static final ApiError REFUSAL =
      ApiError.of(
          403,
          "foreign_host",
          "this port listens on loopback, and answers only for localhost and loopback addresses:"
              + " use one in the URL. A reverse proxy must send one as Host, or be listed in"
              + " --trusted-proxies");

  /** The name or address that the server listens on, which the operator has chosen. */
  private final String ownHost;

  /** The last header that has passed. Most requests repeat it, and need no parsing. */
  private volatile String lastAllowed = "localhost";

  private LoopbackHostCheck(String ownHost) {
    this.ownHost = ownHost;
  }

  /** Puts the check in front of a server's handlers, if it has a connector on loopback. */
  static void install(Server jetty) {
    for (Connector connector : jetty.getConnectors()) {
      if (connector instanceof ServerConnector listening && listening.getHost() != null) {
        InetAddress address = new InetSocketAddress(listening.getHost(), 0).getAddress();
        if (address != null && address.isLoopbackAddress()) {
          jetty.insertHandler(new LoopbackHostCheck(listening.getHost()));
        }
      }
    }
  }

  /** Returns whether the value of a {@code Host} header names loopback. */
  public static boolean namesLoopback(@Nullable String header) {
    String host = header == null ? "" : host(header);
    // No web page can own a name below localhost.
    return host.matches("(?i)(.+\\.)?localhost\\.?") || LocalAddresses.isLoopback(host);
  }

  /** Returns a header's value without the port, or the empty string if it is malformed. */
  private static String host(String header) {
    Matcher parts = HOST_AND_PORT.matcher(header);
    return parts.matches() ? parts.group("host") : "";
  }

  @Override
  public InvocationType getInvocationType() {
    return getHandler().getInvocationType();
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    // Jetty has already refused a second header, and an absolute URL that names another host.
    if (allows(request.getHeaders().get(HttpHeader.HOST))) {
      return super.handle(request, response, callback);
    }
    Exchange.refuse(request, response, callback, REFUSAL);
    return true;
  }

  private boolean allows(@Nullable String header) {
    if (header == null || header.equals(lastAllowed)) {
      return header != null;
    }
    boolean isAllowed = namesLoopback(header) || host(header).equalsIgnoreCase(ownHost);
    if (isAllowed) {
      lastAllowed = header;
    }
    return isAllowed;
  }
}

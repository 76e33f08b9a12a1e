package io.hotshot4j.ethereum.internal.http;

import java.net.InetAddress;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.util.regex.Pattern;

/**
 * Supports host names with an underscore, which containers often have and the JDK's HTTP client
 * refuses. A request carries such a name in the user-info part of its URL, until the sending thread
 * resolves it to an address.
 */
public final class ContainerHosts {
  private static final String PLACEHOLDER = "container.invalid";
  private static final Pattern URL = Pattern.compile("(?i)http://([\\w.-]+)((:\\d{1,5})?(/.*)?)");

  private ContainerHosts() {}

  static boolean isNamedBy(URI url) {
    return url.getHost() == null && URL.matcher(url.toString()).matches();
  }

  /**
   * Returns a URL that {@link HttpRequest} accepts: a host name with an underscore moves to the
   * user-info part, and a placeholder replaces it.
   */
  static URI defer(URI url) {
    return isNamedBy(url)
        ? URI.create(URL.matcher(url.toString()).replaceFirst("http://$1@" + PLACEHOLDER + "$2"))
        : url;
  }

  /**
   * Returns the request with its host resolved to an IP address, if {@code defer} replaced that
   * host with a placeholder; otherwise the same request. May block for the DNS lookup.
   */
  public static HttpRequest resolve(HttpRequest request) throws UnknownHostException {
    if (!PLACEHOLDER.equals(request.uri().getHost()) || request.uri().getUserInfo() == null) {
      return request;
    }
    String address = InetAddress.getByName(request.uri().getUserInfo()).getHostAddress();
    String host = address.contains(":") ? "[" + address + "]" : address;
    URI url = URI.create(request.uri().toString().replaceFirst("[^/]+@" + PLACEHOLDER, host));
    return HttpRequest.newBuilder(request, (_, _) -> true).uri(url).build();
  }
}

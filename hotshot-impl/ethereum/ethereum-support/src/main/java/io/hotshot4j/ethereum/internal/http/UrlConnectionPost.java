package io.hotshot4j.ethereum.internal.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * One HTTP POST through {@link HttpURLConnection}. It is used for host names with an underscore,
 * such as {@code l1_geth}, which the JDK's {@code HttpClient} refuses. It must run on a virtual
 * thread, where an interrupt closes the socket.
 */
final class UrlConnectionPost {
  private final HttpURLConnection connection;

  UrlConnectionPost(URI url, boolean usesProxy, Duration timeout) throws IOException {
    // The caller's own timeout expires first. This one only ends the thread that it abandons.
    connection = open(url, usesProxy, timeout.plusSeconds(1));
    connection.setDoOutput(true);
    connection.setRequestProperty("Accept", "application/json");
  }

  /** Prepares a connection with a time limit for connecting and for each read. */
  static HttpURLConnection open(URI url, boolean usesProxy, Duration timeout) throws IOException {
    var connection =
        (HttpURLConnection)
            (usesProxy ? url.toURL().openConnection() : url.toURL().openConnection(Proxy.NO_PROXY));
    int millis = (int) Math.min(Integer.MAX_VALUE, timeout.toMillis());
    connection.setConnectTimeout(millis);
    connection.setReadTimeout(millis);
    connection.setInstanceFollowRedirects(false);
    connection.setUseCaches(false);

    // Use neither the JVM's default authenticator nor its connection cache: they are the host's.
    connection.setAuthenticator(new Authenticator() {});
    connection.setRequestProperty("Connection", "close");
    return connection;
  }

  Http.Response send(Map<String, String> headers, byte[] body, int maxBytes) throws IOException {
    headers.forEach(connection::setRequestProperty);
    // Without this, the JDK silently repeats a request whose answer is lost.
    connection.setFixedLengthStreamingMode(body.length);
    try (OutputStream out = connection.getOutputStream()) {
      out.write(body);
    }
    int status = connection.getResponseCode();
    long claimed = connection.getContentLengthLong();
    try (InputStream in =
        status < HttpURLConnection.HTTP_BAD_REQUEST
            ? connection.getInputStream()
            : connection.getErrorStream()) {
      byte[] read = in == null ? new byte[0] : Http.read(in, claimed, maxBytes);
      if (status == Http.OK && read.length < claimed) {
        throw new IOException("the response is incomplete");
      }
      return new Http.Response(
          status, read, Optional.ofNullable(connection.getHeaderField("Retry-After")));
    }
  }
}

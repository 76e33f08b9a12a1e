package io.hotshot4j.examples.common.http;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.Callback;

/** Speaks TLS, and tells whoever begins with anything else to do so, in plain HTTP. */
final class TlsOrRefusal extends DetectorConnectionFactory {
  private static final byte[] REFUSAL = refusal();

  TlsOrRefusal(SslConnectionFactory tls) {
    super(tls);
  }

  private static byte[] refusal() {
    byte[] body =
        Json.bytes(
            ApiError.badRequest("http_400", "this port requires TLS; use https:// or wss://")
                .body());
    String head =
        "HTTP/1.1 400 Bad Request\r\nContent-Type: application/json\r\nContent-Length: "
            + body.length
            + "\r\nConnection: close\r\n\r\n";
    return (head + new String(body, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  protected void nextProtocol(Connector connector, EndPoint client, ByteBuffer begun) {
    client.write(Callback.from(client::close), ByteBuffer.wrap(REFUSAL));
  }
}

package io.hotshot4j.program.internal.http;

import java.nio.ByteBuffer;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.Callback;

/** Accepts TLS, and answers any other protocol with a plain HTTP error that asks for TLS. */
final class TlsOrRefusal extends DetectorConnectionFactory {
  private static final byte[] REFUSAL =
      Errors.closingResponse(
          "400 Bad Request",
          ApiError.badRequest("http_400", "this port requires TLS; use https:// or wss://"));

  TlsOrRefusal(SslConnectionFactory tls) {
    super(tls);
  }

  @Override
  protected void nextProtocol(Connector connector, EndPoint client, ByteBuffer begun) {
    client.write(Callback.from(client::close), ByteBuffer.wrap(REFUSAL));
  }
}

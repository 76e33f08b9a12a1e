package io.hotshot4j.program.internal.http;

import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Runs a connection's idle timeout only while the server waits for the client. By default it also
 * runs while the node prepares a response. If that takes long, the next write fails, and a client
 * that was never slow gets half a response, which may look complete.
 */
public final class ReaderTimeout extends Handler.Wrapper {
  private final long millis;

  public ReaderTimeout(long millis) {
    this.millis = millis;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    EndPoint endPoint = request.getConnectionMetaData().getConnection().getEndPoint();
    if (!(endPoint instanceof AbstractEndPoint socket)) {
      return super.handle(request, response, callback);
    }
    if (!hasBody(request)) {
      socket.setIdleTimeout(0);
    }
    return super.handle(request, new Timed(request, response, socket), callback);
  }

  private static boolean hasBody(Request request) {
    return request.getLength() > 0 || request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING);
  }

  private final class Timed extends Response.Wrapper {
    private final AbstractEndPoint socket;

    Timed(Request request, Response response, AbstractEndPoint socket) {
      super(request, response);
      this.socket = socket;
    }

    @Override
    public void write(boolean last, ByteBuffer content, Callback callback) {
      socket.notIdle();
      socket.setIdleTimeout(millis);
      super.write(
          last,
          content,
          new Callback.Nested(callback) {
            /** Suspends the idle timeout between writes. After the last, Jetty sets its own. */
            @Override
            public void succeeded() {
              if (!last) {
                socket.setIdleTimeout(0);
              }
              super.succeeded();
            }

            /** Aborts the connection, so that the partial response does not look complete. */
            @Override
            public void failed(Throwable cause) {
              ProxySafety.abort(socket);
              super.failed(cause);
            }
          });
    }
  }
}

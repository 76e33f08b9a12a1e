package io.hotshot4j.program.internal.http;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.NetworkChannel;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;

/**
 * Keeps a proxy from storing a response that may change or is incomplete. Every response says
 * {@code no-store} unless its route says otherwise, and an error always does.
 *
 * <p>HTTP/1.0, which nginx speaks to its upstreams by default, has no chunks: a body of unknown
 * length ends when the connection closes, so half of it looks complete (RFC 9112, section 6.3).
 * Such a body is never cacheable, and until its last byte is written the socket is set to close
 * with a reset, even if the process is killed.
 */
public final class ProxySafety extends Handler.Wrapper {
  private static final String NO_STORE = "no-store";

  // Values of SO_LINGER.
  private static final int RESET = 0;
  private static final int ORDERLY = -1;

  /**
   * Closes a connection's socket to abort a response. It bypasses TLS, whose close would signal a
   * clean end.
   */
  static void abort(EndPoint connection) {
    socketOf(connection).close();
  }

  static EndPoint socketOf(EndPoint connection) {
    return connection instanceof EndPoint.Wrapper tls ? socketOf(tls.unwrap()) : connection;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    response.getHeaders().put(HttpHeader.CACHE_CONTROL, NO_STORE);
    return super.handle(request, new Guarded(request, response), callback);
  }

  private static final class Guarded extends Response.Wrapper {
    private volatile boolean endsWithConnection;

    Guarded(Request request, Response response) {
      super(request, response);
    }

    @Override
    public void write(boolean last, ByteBuffer content, Callback callback) {
      if (!isCommitted()) {
        endsWithConnection =
            !last
                && getRequest().getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_1_0
                && !getHeaders().contains(HttpHeader.CONTENT_LENGTH);
        if (endsWithConnection || getStatus() >= 300) {
          getHeaders().put(HttpHeader.CACHE_CONTROL, NO_STORE);
        }
        if (endsWithConnection && !closeWith(RESET, callback)) {
          return;
        }
      }
      if (last && endsWithConnection) {
        super.write(false, content, Callback.from(() -> finish(callback), callback::failed));
      } else {
        super.write(last, content, callback);
      }
    }

    private void finish(Callback callback) {
      if (closeWith(ORDERLY, callback)) {
        super.write(true, BufferUtil.EMPTY_BUFFER, callback);
      }
    }

    /** Sets SO_LINGER. If the connection is closed, fails the callback and returns false. */
    private boolean closeWith(int linger, Callback callback) {
      EndPoint connection = getRequest().getConnectionMetaData().getConnection().getEndPoint();
      try {
        if (socketOf(connection).getTransport() instanceof NetworkChannel socket) {
          socket.setOption(StandardSocketOptions.SO_LINGER, linger);
        }
        return true;
      } catch (IOException e) {
        callback.failed(e);
        return false;
      }
    }
  }
}

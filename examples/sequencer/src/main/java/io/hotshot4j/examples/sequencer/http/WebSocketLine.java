package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.NetworkChannel;
import java.time.Duration;
import java.util.Map;
import jdk.net.ExtendedSocketOptions;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.IdleTimeout;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.common.WebSocketSession;
import org.eclipse.jetty.websocket.core.Frame;
import org.eclipse.jetty.websocket.core.OpCode;
import org.eclipse.jetty.websocket.core.WebSocketCoreSession;

/**
 * Sends a stream over a Jetty WebSocket. It uses Jetty's core API, because the public one takes
 * text only as a string, which would be encoded again for each reader, and does not batch writes.
 */
final class WebSocketLine implements StreamConnection {
  /** The output buffer's size. Messages of up to a quarter of it are batched into one write. */
  private static final int BATCH_BYTES = 32 << 10;

  /** The size limit of messages from the client, which are ignored. */
  private static final int MAX_RECEIVED = 1024;

  /** How long the client may keep a closed stream's connection open. */
  private static final Duration FAREWELL = Duration.ofSeconds(10);

  /** TCP keepalive settings that detect a lost peer as quickly as pings would. */
  private static final Map<SocketOption<Integer>, Integer> KEEPALIVE =
      Map.of(
          ExtendedSocketOptions.TCP_KEEPIDLE, 20,
          ExtendedSocketOptions.TCP_KEEPINTERVAL, 5,
          ExtendedSocketOptions.TCP_KEEPCOUNT, 4);

  private final WebSocketCoreSession session;
  private boolean takesPings = true;

  WebSocketLine(Session session) {
    this.session = (WebSocketCoreSession) ((WebSocketSession) session).getCoreSession();
    session.setMaxTextMessageSize(MAX_RECEIVED);
    session.setMaxBinaryMessageSize(MAX_RECEIVED);
    session.setOutputBufferSize(BATCH_BYTES);
    // No idle timeout: an idle chain sends nothing, and the hub disconnects stalled readers.
    session.setIdleTimeout(Duration.ZERO);
  }

  @Override
  public void send(Bytes message, boolean isBinary, boolean isLast, Callback done) {
    byte code = isBinary ? OpCode.BINARY : OpCode.TEXT;
    session.sendFrame(new Frame(code, message.asReadOnlyBuffer()), done, !isLast);
  }

  /** Replaces pings with TCP keepalive, if the platform has it. Call it before the first send. */
  void useKeepalive() {
    EndPoint end = session.getConnection().getEndPoint();
    while (end instanceof EndPoint.Wrapper tls) {
      end = tls.unwrap();
    }
    if (end.getTransport() instanceof NetworkChannel socket
        && socket.supportedOptions().containsAll(KEEPALIVE.keySet())) {
      try {
        socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        for (Map.Entry<SocketOption<Integer>, Integer> option : KEEPALIVE.entrySet()) {
          socket.setOption(option.getKey(), option.getValue());
        }
        takesPings = false;
      } catch (IOException _) {
        cutOff();
      }
    }
  }

  @Override
  public boolean takesPings() {
    return takesPings;
  }

  @Override
  public void ping() {
    session.sendFrame(new Frame(OpCode.PING, ByteBuffer.allocate(0)), Callback.NOOP, false);
  }

  @Override
  public long heard() {
    return session.getConnection().getBytesIn();
  }

  @Override
  public void close(int code, String reason) {
    if (session.getConnection().getEndPoint() instanceof IdleTimeout clock) {
      clock.notIdle(); // Restarts the timeout, so that a stalled client can read the reason.
    }
    session.setIdleTimeout(FAREWELL);
    session.close(code, reason, Callback.NOOP);
  }

  @Override
  public void cutOff() {
    session.abort();
  }
}

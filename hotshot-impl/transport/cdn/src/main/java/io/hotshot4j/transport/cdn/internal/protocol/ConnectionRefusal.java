package io.hotshot4j.transport.cdn.internal.protocol;

import io.hotshot4j.transport.netty.internal.CloseConnectionException;

/**
 * The reason for closing a peer's connection.
 *
 * @param reason the kind of refusal
 * @param text an explanation for the operator at the other end
 */
public record ConnectionRefusal(CloseReason reason, String text) {
  public static ConnectionRefusal protocol(String text) {
    return new ConnectionRefusal(CloseReason.PROTOCOL, text);
  }

  public static ConnectionRefusal handshakeTimeout(LinkSettings link) {
    String text = "the handshake did not complete within " + link.handshake().toMillis() + " ms";
    return new ConnectionRefusal(CloseReason.TIMEOUT, text);
  }

  public static ConnectionRefusal plainText() {
    return new ConnectionRefusal(
        CloseReason.VERSION,
        "this CDN server requires TLS: ask its operator for its URL, which begins with tls://");
  }

  public static ConnectionRefusal chainId(long node, long network) {
    String text = "this node has chain id " + node + ", but the network's chain id is " + network;
    return new ConnectionRefusal(CloseReason.CHAIN_ID, text);
  }

  public static ConnectionRefusal of(CloseConnectionException cause) {
    CloseReason reason =
        switch (cause.kind()) {
          case MALFORMED -> CloseReason.PROTOCOL;
          case TIMEOUT -> CloseReason.TIMEOUT;
          case BUSY -> CloseReason.BUSY;
        };
    return new ConnectionRefusal(reason, String.valueOf(cause.getMessage()));
  }
}

package io.hotshot4j.transport.cdn.internal.protocol;

import io.hotshot4j.transport.netty.internal.CloseConnectionException;

/**
 * The reason for closing a peer's connection.
 *
 * @param reason the kind of refusal
 * @param text an explanation for the operator at the other end
 */
public record Refusal(CloseReason reason, String text) {
  public static Refusal protocol(String text) {
    return new Refusal(CloseReason.PROTOCOL, text);
  }

  public static Refusal handshakeTimeout(LinkSettings link) {
    String text = "the handshake did not complete within " + link.handshake().toMillis() + " ms";
    return new Refusal(CloseReason.TIMEOUT, text);
  }

  public static Refusal chainId(long node, long network) {
    String text = "this node has chain id " + node + ", but the network's chain id is " + network;
    return new Refusal(CloseReason.CHAIN_ID, text);
  }

  public static Refusal of(CloseConnectionException cause) {
    CloseReason reason =
        switch (cause.kind()) {
          case MALFORMED -> CloseReason.PROTOCOL;
          case TIMEOUT -> CloseReason.TIMEOUT;
          case BUSY -> CloseReason.BUSY;
        };
    return new Refusal(reason, String.valueOf(cause.getMessage()));
  }
}

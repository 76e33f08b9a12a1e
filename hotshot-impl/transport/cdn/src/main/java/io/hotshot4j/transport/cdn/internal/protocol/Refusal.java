package io.hotshot4j.transport.cdn.internal.protocol;

import io.hotshot4j.transport.netty.internal.RefusedException;

/**
 * Why a peer is sent away.
 *
 * @param reason the kind
 * @param text for the operator at the other end
 */
public record Refusal(CloseReason reason, String text) {
  public static Refusal protocol(String text) {
    return new Refusal(CloseReason.PROTOCOL, text);
  }

  public static Refusal of(RefusedException cause) {
    CloseReason reason =
        switch (cause.kind()) {
          case MALFORMED -> CloseReason.PROTOCOL;
          case TIMEOUT -> CloseReason.TIMEOUT;
          case BUSY -> CloseReason.BUSY;
        };
    return new Refusal(reason, String.valueOf(cause.getMessage()));
  }
}

package io.hotshot4j.transport.cdn;

/**
 * Receives a client's connection events, one at a time on the client's thread. Methods must return
 * quickly and must not throw.
 */
public interface CdnClientListener {
  /** Called when the client has registered with the server. */
  default void onConnected(CdnAddress server) {}

  /** Called when the connection is lost. The client retries unless it is permanently rejected. */
  default void onDisconnected(String reason) {}

  /** Reports how many expected members are connected, on each change until the start signal. */
  default void onProgress(int connected, int expected) {}

  /** Reports information for the operator, such as why connecting fails. */
  default void onNotice(String text) {}
}

package io.hotshot4j.api;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.transport.SendResult;
import java.util.function.BooleanSupplier;

/**
 * Sends an application's messages to the {@linkplain HotShotNode#openChannel channel} with the same
 * number on other nodes. Messages may be lost, repeated or reordered. Methods do not block, and
 * return {@link SendResult#BACK_PRESSURED} while this node is over the channel's rate. Thread-safe.
 */
public interface MessageChannel {
  /** The maximum length of a message. */
  int MAX_MESSAGE_BYTES = 256 << 10;

  /**
   * Sends a message to another node.
   *
   * @throws IllegalArgumentException if it is longer than {@link #MAX_MESSAGE_BYTES}
   */
  SendResult send(PublicKey to, Bytes message);

  /** Like {@link #send}, for all other nodes. The message counts against the rate once. */
  SendResult broadcast(Bytes message);

  /**
   * Broadcasts a message as soon as the rate allows, and again while a condition holds, after
   * pauses that double from 2 s to 30 s. Repeats use at most half of the rate. Another call with
   * the same message replaces its condition. The node keeps the message only in memory.
   *
   * @param condition is tested each second on the receiver's thread. Once it returns false or
   *     throws, the message is released
   * @throws IllegalArgumentException if it is longer than {@link #MAX_MESSAGE_BYTES}
   */
  void broadcastWhile(Bytes message, BooleanSupplier condition);
}

package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.math.BigInteger;
import java.util.Optional;

/**
 * A deposit that is to be made into a bridge.
 *
 * @param call the transaction's data
 * @param data the data of the message that the call adds to the bridge's queue
 */
public record Deposit(MessageQueue queue, Bytes call, BigInteger wei, Bytes data) {
  /** The unit of a message's amount, in wei. */
  public static final BigInteger GWEI = BigInteger.TEN.pow(9);

  /**
   * The message that a deposit has added to the queue.
   *
   * @param transaction empty if the deposit was found in the queue, and not by its receipt
   */
  public record Made(long index, Optional<Hash> transaction) {}

  /** Returns whether a message has this deposit's amount and data. */
  public boolean matches(MessageQueue.Entry message) {
    return BigInteger.valueOf(message.gwei()).multiply(GWEI).equals(wei)
        && message.data().equals(data);
  }

  Call toCall() {
    return new Call(Optional.of(queue.address()), call, wei);
  }
}

package io.hotshot4j.sim.kit;

import io.hotshot4j.api.types.Transaction;

/** Makes transactions of a chosen size. */
public final class Transactions {
  private Transactions() {}

  /** Returns the length of the longest transaction that fits in a payload of this many bytes. */
  public static int longestIn(int payloadBytes) {
    return payloadBytes - 2 * Integer.BYTES;
  }

  /** Returns a transaction that consists of an ASCII text, and spaces up to this length. */
  public static Transaction padded(String text, int length) {
    return Transaction.ofUtf8(text + " ".repeat(Math.max(0, length - text.length())));
  }
}

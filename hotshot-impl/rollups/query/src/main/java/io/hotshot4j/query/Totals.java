package io.hotshot4j.query;

/**
 * The number of transactions and payload bytes in the chain up to some height.
 *
 * @param transactions distinct transactions, each in the first block that has it
 * @param payloadBytes bytes of the encoded payloads
 */
public record Totals(long transactions, long payloadBytes) {
  /** The sums of an empty chain. */
  public static final Totals NONE = new Totals(0, 0);

  /** Returns these totals minus {@code other}, field by field. */
  public Totals minus(Totals other) {
    return new Totals(transactions - other.transactions, payloadBytes - other.payloadBytes);
  }
}

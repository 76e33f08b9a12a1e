package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.math.BigInteger;

/** The prices that a transaction offers, in wei for each unit of gas (EIP-1559). */
record Fees(BigInteger tip, BigInteger cap) {
  /**
   * Reads the fees of a JSON-RPC transaction object. For one from before EIP-1559, its gas price is
   * both tip and cap.
   */
  static Fees of(Json transaction) throws JsonException {
    boolean hasCap = transaction.field("maxFeePerGas").isText();
    return new Fees(
        transaction.field(hasCap ? "maxPriorityFeePerGas" : "gasPrice").quantity(),
        transaction.field(hasCap ? "maxFeePerGas" : "gasPrice").quantity());
  }

  /**
   * Returns whether these fees are high enough to replace a pending transaction. Geth's pool
   * requires a tenth more of both tip and cap.
   */
  boolean replaces(Fees old) {
    return tip.compareTo(raised(old.tip)) >= 0 && cap.compareTo(raised(old.cap)) >= 0;
  }

  Fees max(Fees other) {
    return new Fees(tip.max(other.tip), cap.max(other.cap));
  }

  /** Returns the lowest tip or cap that a replacement must offer: just over a tenth more. */
  static BigInteger raised(BigInteger fee) {
    return fee.add(fee.divide(BigInteger.TEN)).add(BigInteger.ONE);
  }
}

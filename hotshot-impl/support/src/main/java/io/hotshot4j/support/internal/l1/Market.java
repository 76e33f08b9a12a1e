package io.hotshot4j.support.internal.l1;

import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.http.RpcErrorException;
import java.io.IOException;
import java.math.BigInteger;

/**
 * Chooses fees. All amounts are in wei for each unit of gas.
 *
 * @param suggested the provider's tip
 * @param limit the maximum gas price
 * @param affordable the highest cap that the payer's balance covers
 */
record Market(BigInteger baseFee, BigInteger suggested, BigInteger limit, BigInteger affordable) {
  private static final BigInteger LIMIT_PER_TIP = BigInteger.valueOf(50);

  static BigInteger suggestedTip(Rpc l1, BigInteger baseFee) throws IOException {
    try {
      return l1.call("eth_maxPriorityFeePerGas").quantity();
    } catch (RpcErrorException e) {
      return l1.call("eth_gasPrice").quantity().subtract(baseFee);
    }
  }

  /** Returns the fees of a new transaction, which stays valid until the base fee has doubled. */
  Fees first() {
    BigInteger tip = suggested.min(maxTip()).max(BigInteger.ONE);
    return new Fees(tip, cap(baseFee.shiftLeft(1).add(tip)));
  }

  /**
   * Returns the fees that replace a pending transaction, or its own if the limits allow none. The
   * tip passes its bound only if the cap must follow the base fee, and then by a tenth.
   */
  Fees after(Fees pending) {
    Fees next = atLeast(Fees.raised(pending.tip()), Fees.raised(pending.cap()));
    boolean isPricedOut = pending.cap().compareTo(baseFee.add(first().tip())) < 0;
    boolean isWorthIt = isPricedOut || next.tip().compareTo(maxTip()) <= 0;
    return isWorthIt && next.replaces(pending) ? next : pending;
  }

  /**
   * Returns the next bid against a transaction with unknown fees, or the same at the limits. If
   * that one is stuck, its tip is below the market's, or its cap and so its tip is below the base
   * fee. A tenth above the bound therefore suffices.
   */
  Fees afterRefusal(Fees refused) {
    BigInteger tip = refused.tip().shiftLeft(1).max(maxTip().shiftRight(10));
    return atLeast(tip.min(Fees.raised(maxTip())), refused.cap().shiftLeft(1));
  }

  private Fees atLeast(BigInteger leastTip, BigInteger leastCap) {
    BigInteger tip = leastTip.max(first().tip());
    BigInteger cap = cap(leastCap.max(baseFee.shiftLeft(1).add(tip))).min(affordable);
    return new Fees(tip.min(cap), cap);
  }

  /** A tip is paid in full, so neither a provider nor a long wait may raise it to the limit. */
  private BigInteger maxTip() {
    return baseFee.max(limit.divide(LIMIT_PER_TIP));
  }

  /** A cap just below the limit could never be replaced, so it becomes the limit. */
  private BigInteger cap(BigInteger wanted) {
    return Fees.raised(wanted).compareTo(limit) > 0 ? limit : wanted;
  }
}

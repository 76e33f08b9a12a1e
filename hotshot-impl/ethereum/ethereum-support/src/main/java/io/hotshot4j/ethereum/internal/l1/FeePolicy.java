package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import java.io.IOException;
import java.math.BigInteger;

/**
 * Chooses the EIP-1559 fees of a transaction. All amounts are in wei per unit of gas.
 *
 * @param suggested the tip that the provider suggests
 * @param limit the configured maximum gas price
 * @param affordable the highest fee cap that the payer's balance covers
 */
record FeePolicy(
    BigInteger baseFee, BigInteger suggested, BigInteger limit, BigInteger affordable) {
  private static final BigInteger LIMIT_PER_TIP = BigInteger.valueOf(50);
  private static final BigInteger LIMIT_PER_DEMANDED_TIP = BigInteger.TEN;

  static BigInteger suggestedTip(Rpc l1, BigInteger baseFee) throws IOException {
    try {
      return l1.call("eth_maxPriorityFeePerGas").quantity();
    } catch (RpcErrorException _) {
      return l1.call("eth_gasPrice").quantity().subtract(baseFee);
    }
  }

  /** Returns the fees of a new transaction, which stays valid until the base fee has doubled. */
  Fees first() {
    BigInteger tip = suggested.min(maxTip()).max(BigInteger.ONE);
    return new Fees(tip, cap(baseFee.shiftLeft(1).add(tip)));
  }

  /**
   * Returns the fees for replacing a pending transaction, or its current fees if the limits allow
   * no replacement. The tip exceeds {@link #maxTip} only if the pending transaction pays less than
   * {@link #demandedTip}, and then rises by the 10 % that a replacement needs.
   */
  Fees after(Fees pending) {
    Fees next = atLeast(Fees.raised(pending.tip()), Fees.raised(pending.cap()));
    BigInteger earned = pending.tip().min(pending.cap().subtract(baseFee));
    boolean isWorthIt = earned.compareTo(demandedTip()) < 0 || next.tip().compareTo(maxTip()) <= 0;
    return isWorthIt && next.replaces(pending) ? next : pending;
  }

  /**
   * Returns higher fees after the provider has rejected {@code refused}, to outbid a pending
   * transaction whose fees are unknown. Returns the same fees if they cannot rise further. A stuck
   * transaction has a tip below the market's tip, or a cap, and thus a tip, below the market's
   * price, so the tip need not rise beyond a tenth above that price.
   */
  Fees afterRefusal(Fees refused) {
    BigInteger tip = refused.tip().shiftLeft(1).max(maxTip().shiftRight(10));
    BigInteger bound = maxTip().max(baseFee.add(demandedTip()));
    return atLeast(tip.min(Fees.raised(bound)), refused.cap().shiftLeft(1));
  }

  /**
   * Returns the fees for resending a transaction: the current market fees, but at least the given
   * tip and fee cap, as far as the gas price limit and the payer's balance allow.
   */
  Fees atLeast(BigInteger minTip, BigInteger minCap) {
    BigInteger tip = minTip.max(demandedTip());
    BigInteger cap = cap(minCap.max(baseFee.shiftLeft(1).add(tip))).min(affordable);
    return new Fees(tip.min(cap), cap);
  }

  /**
   * Returns the usual upper bound for the tip: the base fee, or a fiftieth of the price limit if
   * that is more. A tip is paid in full, so neither a provider nor a long wait may raise it to the
   * limit.
   */
  private BigInteger maxTip() {
    return baseFee.max(limit.divide(LIMIT_PER_TIP));
  }

  /**
   * Returns the tip for resending a transaction that was rejected or not mined: the provider's
   * suggestion, up to a tenth of the gas price limit, and no less than the tip of {@link #first}.
   * Some chains demand a tip far above their base fee.
   */
  private BigInteger demandedTip() {
    return suggested.min(limit.divide(LIMIT_PER_DEMANDED_TIP)).max(first().tip());
  }

  /**
   * Returns the wanted fee cap, or the price limit if the cap is above it or within a tenth of it.
   * A transaction with a cap just below the limit could never be replaced.
   */
  private BigInteger cap(BigInteger wanted) {
    return Fees.raised(wanted).compareTo(limit) > 0 ? limit : wanted;
  }
}

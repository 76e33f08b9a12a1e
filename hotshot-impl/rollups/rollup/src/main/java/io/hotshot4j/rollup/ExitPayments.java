package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.l1.ContractFlag;
import io.hotshot4j.ethereum.internal.l1.Deposit;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.rollup.BridgeExit.Funds;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Sends the transactions of one {@link BridgeExit#recover}. It is run again until all are final,
 * and so also repairs what a reorganization has undone.
 */
final class ExitPayments implements Sender.Job<Funds> {
  /** How many withdrawals are claimed whatever they are worth. */
  private static final int ALWAYS_CLAIMED = 16;

  private static final long CLAIM_GAS = 100_000;

  private final BridgeExit exit;
  private final StateBridgeContract bridge;
  private final BridgeFlags flags;
  private final VerifiedProofs proofs;
  private final boolean needsFreeze;
  private final List<Claim> claims;
  private final Optional<EthereumAddress> to;

  /** The amounts that the escape pays, as last read before it. */
  private long balanceGwei;

  /** Prepares the payment of what is due, to the owner unless {@code to} names another address. */
  ExitPayments(
      BridgeExit exit,
      StateBridgeContract bridge,
      VerifiedProofs proofs,
      Funds due,
      Optional<EthereumAddress> to)
      throws IOException {
    this.exit = exit;
    this.bridge = bridge;
    this.flags = new BridgeFlags(bridge.contract());
    this.proofs = proofs;
    this.needsFreeze = due.balanceGwei() > 0 || due.depositGwei() > 0;
    this.claims = worthClaiming(due.claims(), bridge);
    this.to = to;
    this.balanceGwei = due.balanceGwei();
  }

  private static List<Claim> worthClaiming(List<Claim> largestFirst, StateBridgeContract bridge)
      throws IOException {
    if (largestFirst.size() <= ALWAYS_CLAIMED) {
      return largestFirst;
    }
    BigInteger price = bridge.contract().provider().call("eth_gasPrice").quantity();
    BigInteger fee = price.multiply(BigInteger.valueOf(CLAIM_GAS)).divide(Deposit.GWEI);
    long worthwhile =
        largestFirst.stream()
            .filter(it -> BigInteger.valueOf(it.withdrawal().gwei()).compareTo(fee) > 0)
            .count();
    return largestFirst.subList(0, (int) Math.max(ALWAYS_CLAIMED, worthwhile));
  }

  @Override
  public Funds run(PaymentRunner payment) throws IOException, InterruptedException {
    long escaped = 0;
    long refunded = 0;
    if (needsFreeze) {
      exit.freeze(payment);
      if (proofs.anchor().isPresent() && !proofs.anchor().get().equals(bridge.anchor())) {
        throw new IOException(
            ("a newer state was confirmed before the freeze, so the proofs are for another anchor"
                    + " than the bridge's, at height %d. Ask for new ones")
                .formatted(bridge.anchorHeight()));
      }
      escaped = escape(payment);
      refunded = refund(payment);
    }
    List<Claim> claimed = new ArrayList<>();
    for (Claim claim : claims) {
      Bytes call =
          to.map(it -> StateBridgeContract.claimTo(claim, it))
              .orElseGet(() -> StateBridgeContract.claim(claim));
      if (payment.ensure(flags.paid(claim), call)) {
        claimed.add(claim);
      }
    }
    return new Funds(escaped, refunded, claimed);
  }

  private long escape(PaymentRunner payment) throws IOException, InterruptedException {
    EthereumAddress owner = exit.owner();
    ContractFlag escaped = flags.escaped(owner);
    if (balanceGwei > 0 && !escaped.isSet()) {
      balanceGwei = Math.min(proofs.gwei(), bridge.held());
    }
    Bytes call =
        to.map(it -> StateBridgeContract.escapeTo(it, proofs.proof()))
            .orElseGet(() -> StateBridgeContract.escape(owner, proofs.proof()));
    return balanceGwei > 0 && payment.ensure(escaped, call) ? balanceGwei : 0;
  }

  private long refund(PaymentRunner payment) throws IOException, InterruptedException {
    long gwei = 0;
    for (MessageQueue.Entry deposit : exit.deposits()) {
      long index = deposit.index();
      Bytes call =
          to.map(it -> StateBridgeContract.refundTo(index, it))
              .orElseGet(() -> StateBridgeContract.refund(index));
      gwei += payment.ensure(flags.refunded(index), call) ? deposit.gwei() : 0;
    }
    return gwei;
  }
}

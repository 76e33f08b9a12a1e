package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.adaptor.internal.Identity;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.util.Optional;

/** Reads and transfers the operator's role in a phase 1 contract. */
public record OperatorRole(Contract contract, boolean isFixed) {
  /** Returns the role in this contract, which must be of phase 1. */
  public static OperatorRole of(Rpc provider, EthereumAddress rollup) throws IOException {
    boolean isFixed = Deployment.identify(provider, rollup).isOfRelease2();
    Contract contract = new Contract(provider, rollup);
    if (Identity.operator(contract).isEmpty()) {
      throw new IOException(rollup + " is a phase 2 contract: it has no operator");
    }
    return new OperatorRole(contract, isFixed);
  }

  /** Returns the account that posts batches. */
  public EthereumAddress operator() throws IOException {
    return contract.address("operator()");
  }

  /** Returns the account that may accept the role. */
  public Optional<EthereumAddress> proposed() throws IOException {
    return isFixed
        ? Optional.empty()
        : Optional.of(contract.address("proposedOperator()"))
            .filter(address -> !address.equals(EthereumAddress.ZERO));
  }

  /** Proposes the next operator, as the current one, and returns the receipt. */
  public Json propose(PaymentRunner payment, EthereumAddress next)
      throws IOException, InterruptedException {
    requireReplaceable();
    if (!operator().equals(payment.address())) {
      throw new IOException(
          "only the operator %s can propose another, and the mnemonic's account is %s"
              .formatted(operator(), payment.address()));
    }
    return payment.update(
        contract.address(), new AbiWriter().address(next).call("proposeOperator(address)"));
  }

  /** Accepts the role, as the proposed account, and returns the receipt. */
  public Json accept(PaymentRunner payment) throws IOException, InterruptedException {
    requireReplaceable();
    if (!proposed().equals(Optional.of(payment.address()))) {
      throw new IOException(
          "%s has not been proposed: the operator %s must first run --propose with this address"
              .formatted(payment.address(), operator()));
    }
    return payment.update(contract.address(), AbiWriter.selector("acceptOperator()"));
  }

  private void requireReplaceable() throws IOException {
    if (isFixed) {
      throw new IOException(
          contract.address() + " was deployed with release 2: its operator cannot be replaced");
    }
  }
}

package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.l1.L1Fault.Kind;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/** Finds out whether L1 and its provider allow enough gas to create a contract. */
public final class CreationGas {
  private CreationGas() {}

  /**
   * Simulates a contract deployment, and throws if it fails or exceeds the block gas limit.
   *
   * @param proxy the factory contract that deploys it, if any
   */
  public static void require(
      Rpc l1, EthereumAddress payer, String contract, Optional<EthereumAddress> proxy, Bytes data)
      throws IOException {
    try {
      long gas = new Call(proxy, data, BigInteger.ZERO).estimate(l1, payer, "latest");
      Json limit = l1.call("eth_getBlockByNumber", "latest", false).field("gasLimit");
      if (!limit.isNull()
          && limit.quantity().compareTo(BigInteger.valueOf(gas + Sender.GAS_JITTER)) < 0) {
        throw new L1Fault(
            Kind.REJECTED,
            "it needs a gas limit of %d, but blocks allow %d".formatted(gas, limit.quantity()));
      }
    } catch (IOException e) {
      throw explain(contract, e);
    }
  }

  /**
   * Wraps a deployment failure that a gas cap may have caused in an exception that names the
   * contract and that likely cause. Returns any other failure unchanged. A revert without a reason
   * is wrapped too, because that is how a deployment runs out of gas.
   */
  public static IOException explain(String contract, IOException failure) {
    String text = String.valueOf(failure.getMessage());
    return (failure instanceof L1Fault || failure instanceof RpcErrorException)
            && text.matches("(?is)(?!.*(\\bfee|price|funds)).*(gas|without a reason).*")
        ? new IOException(
            ("cannot create %s: %s. The likely cause is too low a gas cap of the provider or the"
                    + " chain; since Amsterdam, a creation needs up to 34 million gas")
                .formatted(contract, text),
            failure)
        : failure;
  }
}

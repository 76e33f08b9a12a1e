package io.hotshot4j.examples.evmnode.bridge;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.ethereum.EthereumTransaction;
import io.hotshot4j.support.internal.ethereum.SignedTransaction;
import io.hotshot4j.support.internal.http.JsonRpc;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** Signs plain transfers on the EVM chain. */
public final class Transfers {
  private static final long GAS = 21_000;

  private Transfers() {}

  /**
   * Signs the account's next transfer. It has the nonce after the last executed transaction, so at
   * most one of it and a pending one is executed.
   *
   * @throws IOException if the account cannot pay the amount and the fee
   */
  public static SignedTransaction prepare(
      JsonRpc client, EthereumKey key, EthereumAddress to, BigInteger wei) throws IOException {
    String from = key.address().toString();
    BigInteger balance = client.call("eth_getBalance", from, "latest").quantity();
    BigInteger price = client.call("eth_gasPrice").quantity().max(BigInteger.ONE);
    BigInteger baseFee =
        client.call("eth_getBlockByNumber", "latest", false).field("baseFeePerGas").quantity();
    BigInteger tip = price.subtract(baseFee).max(BigInteger.ONE);
    EthereumTransaction transfer =
        new EthereumTransaction(
            EthereumTransaction.Type.DYNAMIC_FEE,
            client.call("eth_chainId").counter(),
            client.call("eth_getTransactionCount", from, "latest").counter(),
            tip,
            baseFee.shiftLeft(1).add(tip),
            GAS,
            Optional.of(to),
            wei,
            Bytes.EMPTY,
            List.of());
    if (balance.compareTo(transfer.upfrontCost()) < 0) {
      throw new IOException(
          "%s has %s on the EVM chain, but needs %s and up to %s for the fee; choose a lower amount"
              .formatted(
                  from,
                  Ether.format(balance),
                  Ether.format(wei),
                  Ether.format(transfer.upfrontCost().subtract(wei))));
    }
    return transfer.sign(key);
  }
}

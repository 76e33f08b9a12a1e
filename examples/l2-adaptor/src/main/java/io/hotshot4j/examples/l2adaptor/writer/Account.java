package io.hotshot4j.examples.l2adaptor.writer;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.examples.ethereum.EthereumAddress;
import io.hotshot4j.examples.ethereum.EthereumKey;
import io.hotshot4j.examples.ethereum.EthereumTransaction;
import io.hotshot4j.examples.ethereum.EthereumTransaction.Type;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.examples.ethereum.JsonRpcException;
import io.hotshot4j.examples.ethereum.SignedTransaction;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends transactions of one account on L1, one at a time: each has the nonce behind the last one
 * that was mined, so it takes the place of whatever got stuck there. Not thread-safe.
 */
final class Account {
  private static final Logger LOG = LoggerFactory.getLogger(Account.class);

  /** More gas than the estimate, for what changes until the transaction is mined. */
  private static final double MARGIN = 1.2;

  private static final int MOST_RAISES = 8;

  private final EthereumKey key;
  private final Duration patience;
  private final BigInteger maxGasPrice;

  /**
   * With its key.
   *
   * @param patience how long a transaction may wait before its fee is raised
   * @param maxGasPrice most wei for a unit of gas, whatever a provider says
   */
  Account(EthereumKey key, Duration patience, long maxGasPrice) {
    this.key = key;
    this.patience = patience;
    this.maxGasPrice = BigInteger.valueOf(maxGasPrice);
  }

  EthereumAddress address() {
    return key.address();
  }

  /**
   * Gas that a call needs; fails with a {@link JsonRpcException} if the contract would refuse it.
   */
  long estimate(JsonRpcClient provider, Optional<EthereumAddress> to, Bytes data)
      throws IOException {
    Map<String, String> call = new HashMap<>();
    call.put("from", key.address().toString());
    call.put("data", "0x" + data.toHex());
    to.ifPresent(address -> call.put("to", address.toString()));
    return (long) (number(provider.call("eth_estimateGas", call)).longValue() * MARGIN);
  }

  /**
   * Sends a transaction and waits until it is mined, with higher fees if it takes too long.
   *
   * @return its receipt
   * @throws IOException if the provider fails meanwhile or the transaction is never mined; it may
   *     be mined later
   */
  JsonNode send(JsonRpcClient provider, Optional<EthereumAddress> to, Bytes data, long gas)
      throws IOException, InterruptedException {
    long chainId = number(provider.call("eth_chainId")).longValue();
    long nonce =
        number(provider.call("eth_getTransactionCount", address().toString(), "latest"))
            .longValue();
    BigInteger tip = number(provider.call("eth_maxPriorityFeePerGas")).max(BigInteger.ONE);
    BigInteger baseFee =
        number(provider.call("eth_getBlockByNumber", "latest", false).path("baseFeePerGas"));
    BigInteger fee = baseFee.shiftLeft(1).add(tip);
    if (baseFee.add(tip).compareTo(maxGasPrice) > 0) {
      throw new IOException(
          "the L1 gas price is "
              + baseFee.add(tip)
              + " wei according to "
              + provider.server()
              + ", above the limit of "
              + maxGasPrice
              + " wei (--max-gas-price)");
    }
    List<SignedTransaction> sent = new ArrayList<>();
    for (int raise = 0; raise <= MOST_RAISES; raise++) {
      SignedTransaction transaction =
          new EthereumTransaction(
                  Type.DYNAMIC_FEE,
                  chainId,
                  nonce,
                  tip.min(maxGasPrice),
                  fee.min(maxGasPrice),
                  gas,
                  to,
                  BigInteger.ZERO,
                  data,
                  List.of())
              .sign(key);
      if (offer(provider, transaction)) {
        sent.add(transaction);
        Optional<JsonNode> receipt = await(provider, sent);
        if (receipt.isPresent()) {
          return receipt.get();
        }
        LOG.info("L1 transaction {} is still pending, raising its fee", transaction.hash());
      }
      tip = raised(tip);
      fee = raised(fee);
    }
    throw new IOException(
        "the L1 transaction with nonce " + nonce + " was not mined; fee cap " + fee + " wei");
  }

  /** By an eighth and a bit: nodes want a tenth more. */
  private static BigInteger raised(BigInteger fee) {
    return fee.multiply(BigInteger.valueOf(9)).shiftRight(3).add(BigInteger.ONE);
  }

  /** False if one from an earlier life of this process waits with a higher fee. */
  private static boolean offer(JsonRpcClient provider, SignedTransaction transaction)
      throws IOException {
    try {
      provider.call("eth_sendRawTransaction", "0x" + transaction.encoded().toHex());
      return true;
    } catch (JsonRpcException e) {
      String message = String.valueOf(e.getMessage());
      if (message.contains("already") || message.contains("known")) {
        return true;
      }
      if (message.contains("underpriced")) {
        return false;
      }
      throw new IOException(provider.server() + " rejected the transaction: " + message, e);
    }
  }

  private Optional<JsonNode> await(JsonRpcClient provider, List<SignedTransaction> sent)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + patience.toNanos();
    long pause = 50;
    while (System.nanoTime() < end) {
      for (SignedTransaction transaction : sent) {
        JsonNode receipt =
            provider.call("eth_getTransactionReceipt", transaction.hash().toString());
        if (receipt.isObject()) {
          return Optional.of(receipt);
        }
      }
      Thread.sleep(pause);
      pause = Math.min(1_000, 2 * pause);
    }
    return Optional.empty();
  }

  static BigInteger number(JsonNode quantity) throws IOException {
    return JsonRpcClient.quantity(quantity, "the L1 provider");
  }
}

package io.hotshot4j.examples.l2adaptor.writer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.examples.ethereum.JsonRpcException;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.ethereum.EthereumTransaction;
import io.hotshot4j.support.internal.ethereum.EthereumTransaction.Type;
import io.hotshot4j.support.internal.ethereum.SignedTransaction;
import java.io.IOException;
import java.math.BigInteger;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends an account's transactions to L1, one at a time. Each has the nonce after the last mined
 * one, so it replaces whatever is stuck there.
 *
 * <p>Ethereum clients agree neither on error messages nor on error codes, so no decision depends on
 * them. After an error, the account's nonce and the provider's pool show what happened. Not
 * thread-safe.
 */
final class Account {
  private static final Logger LOG = LoggerFactory.getLogger(Account.class);

  /** More gas than the estimate, for what changes until the transaction is mined. */
  private static final double MARGIN = 1.2;

  private static final int MOST_RAISES = 8;

  /** Thrown if a transaction would exceed the daily gas limit. Nothing was sent. */
  static final class OverBudgetException extends IOException {
    private static final long serialVersionUID = 1L;

    OverBudgetException(long limit) {
      super("the daily limit of " + limit + " gas is reached (--gas-per-day)");
    }
  }

  /** Waits between polls. */
  @FunctionalInterface
  interface Sleeper {
    void sleep(long millis) throws InterruptedException;
  }

  private record Fees(BigInteger tip, BigInteger cap) {
    /** By an eighth and a bit: clients want a tenth more of both. */
    Fees raised() {
      return new Fees(raised(tip), raised(cap));
    }

    private static BigInteger raised(BigInteger fee) {
      return fee.multiply(BigInteger.valueOf(9)).shiftRight(3).add(BigInteger.ONE);
    }

    Fees atMost(BigInteger price) {
      return new Fees(tip.min(price), cap.min(price));
    }
  }

  private final EthereumKey key;
  private final Duration patience;
  private final BigInteger maxGasPrice;
  private final GasBudget budget;
  private final LongSupplier nanoClock;
  private final Sleeper sleeper;

  /**
   * Creates an account without a daily gas limit.
   *
   * @param patience how long a transaction may wait before its fee is raised
   * @param maxGasPrice the maximum gas price in wei, whatever a provider says
   */
  Account(EthereumKey key, Duration patience, long maxGasPrice) {
    this(key, patience, maxGasPrice, Long.MAX_VALUE, System::nanoTime, Thread::sleep);
  }

  Account(
      EthereumKey key,
      Duration patience,
      long maxGasPrice,
      long gasPerDay,
      LongSupplier nanoClock,
      Sleeper sleeper) {
    this.key = key;
    this.patience = patience;
    this.maxGasPrice = BigInteger.valueOf(maxGasPrice);
    this.budget = new GasBudget(gasPerDay, nanoClock);
    this.nanoClock = nanoClock;
    this.sleeper = sleeper;
  }

  EthereumAddress address() {
    return key.address();
  }

  /** Returns the gas of the last 24 hours. Any thread may call this. */
  long gasUsedToday() {
    return budget.used();
  }

  /**
   * Returns the gas limit for a call; throws {@link JsonRpcException} if the contract refuses it.
   * It names the latest block: in a pending one, a stuck transaction makes its replacement revert.
   */
  long estimate(JsonRpcClient provider, Optional<EthereumAddress> to, Bytes data)
      throws IOException {
    Map<String, String> call = new HashMap<>();
    call.put("from", key.address().toString());
    call.put("data", "0x" + data.toHex());
    to.ifPresent(address -> call.put("to", address.toString()));
    return (long) (number(provider.call("eth_estimateGas", call, "latest")).doubleValue() * MARGIN);
  }

  /**
   * Sends a transaction and waits until it is mined, with higher fees if it takes too long.
   *
   * @return its receipt
   * @throws IOException if it cannot be sent or no receipt comes; it may be mined nevertheless
   */
  JsonNode send(JsonRpcClient provider, Optional<EthereumAddress> to, Bytes data, long gas)
      throws IOException, InterruptedException {
    long nonce = nextNonce(provider);
    if (!budget.allows(nonce, gas)) {
      throw new OverBudgetException(budget.limit());
    }
    long chainId = number(provider.call("eth_chainId")).longValue();
    Fees fees = marketFees(provider);
    requireBalance(provider, fees.cap().multiply(BigInteger.valueOf(gas)));
    Attempt attempt = new Attempt(provider, nonce, gas);
    for (int raise = 0; raise <= MOST_RAISES; raise++) {
      attempt.offer(
          new EthereumTransaction(
                  Type.DYNAMIC_FEE,
                  chainId,
                  nonce,
                  fees.tip(),
                  fees.cap(),
                  gas,
                  to,
                  BigInteger.ZERO,
                  data,
                  List.of())
              .sign(key));
      Optional<JsonNode> receipt = attempt.await();
      if (receipt.isPresent()) {
        return receipt.get();
      }
      fees = fees.raised().atMost(maxGasPrice);
    }
    throw attempt.failure();
  }

  private long nextNonce(JsonRpcClient provider) throws IOException {
    return number(provider.call("eth_getTransactionCount", address().toString(), "latest"))
        .longValue();
  }

  private Fees marketFees(JsonRpcClient provider) throws IOException {
    BigInteger baseFee =
        number(provider.call("eth_getBlockByNumber", "latest", false).path("baseFeePerGas"));
    BigInteger tip = suggestedTip(provider, baseFee).max(BigInteger.ONE);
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
    return new Fees(tip, baseFee.shiftLeft(1).add(tip)).atMost(maxGasPrice);
  }

  private static BigInteger suggestedTip(JsonRpcClient provider, BigInteger baseFee)
      throws IOException {
    try {
      return number(provider.call("eth_maxPriorityFeePerGas"));
    } catch (JsonRpcException e) {
      return number(provider.call("eth_gasPrice")).subtract(baseFee);
    }
  }

  /** Some pools accept a transaction that its sender cannot pay for, and never mine it. */
  private void requireBalance(JsonRpcClient provider, BigInteger cost) throws IOException {
    BigInteger balance = number(provider.call("eth_getBalance", address().toString(), "latest"));
    if (balance.compareTo(cost) < 0) {
      throw new IOException(
          "the L1 account "
              + address()
              + " has "
              + balance
              + " wei and needs "
              + cost
              + " for its next transaction; fund it");
    }
  }

  /** The transactions that differ only in their fees. L1 mines at most one of them. */
  private final class Attempt {
    private final JsonRpcClient provider;
    private final long nonce;
    private final long gas;
    private final List<SignedTransaction> offered = new ArrayList<>();
    private boolean accepted;
    private String refusal = "";

    Attempt(JsonRpcClient provider, long nonce, long gas) {
      this.provider = provider;
      this.nonce = nonce;
      this.gas = gas;
    }

    void offer(SignedTransaction transaction) throws IOException {
      if (accepted) {
        LOG.info("the L1 transaction with nonce {} is still pending, sending it again", nonce);
      }
      offered.add(transaction);
      try {
        provider.call("eth_sendRawTransaction", "0x" + transaction.encoded().toHex());
      } catch (JsonRpcException e) {
        if (!lookUp("eth_getTransactionByHash", transaction).isObject()) {
          refusal = refusal.isEmpty() ? Problems.text(e) : refusal;
          return;
        }
      } catch (ConnectException e) {
        throw e;
      } catch (IOException e) {
        budget.sent(nonce, gas); // Only the response may have been lost.
        throw e;
      }
      accepted = true;
      budget.sent(nonce, gas);
    }

    /**
     * Returns the receipt, or empty if the nonce is still unused. Does not wait if the provider has
     * accepted nothing, as when its pool holds an earlier transaction with a higher fee.
     */
    Optional<JsonNode> await() throws IOException, InterruptedException {
      long begin = nanoClock.getAsLong();
      for (long pause = 50; ; pause = Math.min(1_000, 2 * pause)) {
        boolean used = nextNonce(provider) > nonce;
        Optional<JsonNode> receipt = used ? receipt() : Optional.empty();
        if (receipt.isPresent()) {
          return receipt;
        }
        if (!accepted || nanoClock.getAsLong() - begin >= patience.toNanos()) {
          if (used) {
            throw new IOException(
                provider.server()
                    + " has no receipt for nonce "
                    + nonce
                    + ": it is still indexing, or another transaction of the account was mined");
          }
          return Optional.empty();
        }
        sleeper.sleep(pause);
      }
    }

    private Optional<JsonNode> receipt() throws IOException {
      for (SignedTransaction transaction : offered) {
        JsonNode receipt = lookUp("eth_getTransactionReceipt", transaction);
        if (receipt.path("blockNumber").isTextual()) {
          budget.mined(
              nonce, number(receipt.path("gasUsed")).min(BigInteger.valueOf(gas)).longValue());
          return Optional.of(receipt);
        }
      }
      return Optional.empty();
    }

    /** While geth builds its index, it returns an error for a hash that it does not know. */
    private JsonNode lookUp(String method, SignedTransaction transaction) throws IOException {
      try {
        return provider.call(method, transaction.hash().toString());
      } catch (JsonRpcException e) {
        return MissingNode.getInstance();
      }
    }

    IOException failure() {
      return new IOException(
          accepted
              ? "the L1 transaction with nonce " + nonce + " is still pending"
              : provider.server() + " rejected the transaction: " + refusal);
    }
  }

  static BigInteger number(JsonNode quantity) throws IOException {
    return JsonRpcClient.quantity(quantity, "the L1 provider");
  }
}

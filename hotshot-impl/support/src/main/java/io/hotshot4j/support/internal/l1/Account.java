package io.hotshot4j.support.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.ethereum.EthereumTransaction;
import io.hotshot4j.support.internal.ethereum.EthereumTransaction.Type;
import io.hotshot4j.support.internal.ethereum.Mnemonic;
import io.hotshot4j.support.internal.ethereum.SignedTransaction;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.http.RpcErrorException;
import io.hotshot4j.support.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Backoff;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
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
public final class Account {
  private static final Logger LOG = LoggerFactory.getLogger(Account.class);

  /** More gas than the estimate, for what changes until the transaction is mined. */
  private static final double MARGIN = 1.2;

  private static final int MOST_RAISES = 8;

  private static final long MOST_RESERVED_GAS = 5_000_000;

  /** Thrown if a transaction would exceed the daily gas limit. Nothing was sent. */
  static final class OverBudgetException extends IOException {
    private static final long serialVersionUID = 1L;

    OverBudgetException(long limit) {
      super("the daily limit of " + limit + " gas is reached (--gas-per-day, or gasPerDay)");
    }
  }

  /** Waits between polls. */
  @FunctionalInterface
  public interface Sleeper {
    /** Waits for this long. */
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

  private record Call(Optional<EthereumAddress> to, Bytes data, BigInteger wei) {}

  /** The calls of {@link #sendOnce} that L1 may have mined, or may still mine, unobserved. */
  private final Map<Call, Attempt> unresolved = new HashMap<>();

  private final EthereumKey key;
  private final Duration patience;
  private final BigInteger maxGasPrice;
  private final GasBudget budget;
  private final LongSupplier nanoClock;
  private final Sleeper sleeper;

  /**
   * Creates an account.
   *
   * @param patience how long a transaction may wait before its fee is raised
   * @param maxGasPrice the maximum gas price in wei, whatever a provider says
   */
  public Account(EthereumKey key, Duration patience, long maxGasPrice, long gasPerDay) {
    this(key, patience, maxGasPrice, gasPerDay, System::nanoTime, Thread::sleep);
  }

  /** Creates an account with another clock, for tests. */
  public Account(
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

  /** Parses a private key in hex, or a mnemonic, whose first account is used. */
  public static EthereumKey key(String payer) {
    String secret = payer.strip();
    if (secret.matches("(0x)?[0-9a-fA-F]{64}")) {
      return EthereumKey.of(Bytes.ofHex(secret));
    }
    if (secret.matches("\\S*")) {
      throw new IllegalArgumentException(
          "the payer must be a private key of 64 hex digits, or a mnemonic of 12 to 24 words");
    }
    return Mnemonic.account(secret, 0);
  }

  /** Returns the account's address. */
  public EthereumAddress address() {
    return key.address();
  }

  /** Returns the gas of the last 24 hours. Any thread may call this. */
  long gasUsedToday() {
    return budget.used();
  }

  /**
   * Returns the gas limit for a call; throws {@link RpcErrorException} if the contract refuses it.
   * It names the latest block: in a pending one, a stuck transaction makes its replacement revert.
   */
  long estimate(Rpc provider, Optional<EthereumAddress> to, Bytes data, BigInteger wei)
      throws IOException {
    Map<String, String> call = new HashMap<>();
    call.put("from", key.address().toString());
    call.put("data", "0x" + data.toHex());
    if (wei.signum() > 0) {
      requireBalance(provider, wei); // Clients report this in different words.
      call.put("value", "0x" + wei.toString(16));
    }
    to.ifPresent(address -> call.put("to", address.toString()));
    return (long)
        (provider.call("eth_estimateGas", call, "latest").quantity().doubleValue() * MARGIN);
  }

  /**
   * Sends a transaction and waits until it is mined, with higher fees if it takes too long.
   *
   * @param canWait whether it must leave half of the daily gas, and at most 5 million, to others
   * @return its receipt
   * @throws IOException if it cannot be sent or no receipt comes; it may be mined nevertheless
   */
  Json send(
      Rpc provider,
      Optional<EthereumAddress> to,
      Bytes data,
      BigInteger wei,
      long gas,
      boolean canWait)
      throws IOException, InterruptedException {
    long nonce = nextNonce(provider, "latest");
    long reserve = canWait ? Math.min(budget.limit() / 2, MOST_RESERVED_GAS) : 0;
    if (!budget.allows(nonce, gas + reserve)) {
      throw new OverBudgetException(budget.limit());
    }
    return send(new Call(to, data, wei), new Attempt(provider, nonce, gas));
  }

  /**
   * Sends a call that must not be mined twice, regardless of the daily limit. After a failure, the
   * same call resumes it with the same nonce, or returns its receipt.
   */
  Json sendOnce(Rpc provider, Optional<EthereumAddress> to, Bytes data, BigInteger wei)
      throws IOException, InterruptedException {
    Call call = new Call(to, data, wei);
    Attempt attempt = unresolved.get(call);
    if (attempt == null) {
      long gas = estimate(provider, to, data, wei);
      attempt = new Attempt(provider, nextNonce(provider, "latest"), gas);
      attempt.toleratesFailedPolls = true;
      unresolved.put(call, attempt);
    }
    try {
      Optional<Json> receipt = attempt.mayBeMined ? attempt.resume() : Optional.empty();
      return receipt.isPresent() ? receipt.get() : send(call, attempt);
    } catch (IOException e) {
      if (!attempt.mayBeMined) {
        throw e;
      }
      throw new IOException(
          ("%s. The transaction with nonce %d and the hash %s may be mined nevertheless. Repeat the"
                  + " same call on this wallet object, which never sends it twice; from any other,"
                  + " only after that nonce is used by a transaction with another hash")
              .formatted(e.getMessage(), attempt.nonce, attempt.hashes()),
          e);
    } finally {
      if (!attempt.mayBeMined) {
        unresolved.remove(call);
      }
    }
  }

  private Json send(Call call, Attempt attempt) throws IOException, InterruptedException {
    Rpc provider = attempt.provider;
    long gas = attempt.gas;
    long chainId = provider.call("eth_chainId").quantity().longValue();
    Fees fees = marketFees(provider);
    requireBalance(provider, fees.cap().multiply(BigInteger.valueOf(gas)).add(call.wei()));
    for (int raise = 0; raise <= MOST_RAISES; raise++) {
      attempt.offer(
          new EthereumTransaction(
                  Type.DYNAMIC_FEE,
                  chainId,
                  attempt.nonce,
                  fees.tip(),
                  fees.cap(),
                  gas,
                  call.to(),
                  call.wei(),
                  call.data(),
                  List.of())
              .sign(key));
      Optional<Json> receipt = attempt.await();
      if (receipt.isPresent()) {
        return receipt.get();
      }
      fees = fees.raised().atMost(maxGasPrice);
    }
    throw attempt.failure();
  }

  private long nextNonce(Rpc provider, String block) throws IOException {
    return provider
        .call("eth_getTransactionCount", address().toString(), block)
        .quantity()
        .longValue();
  }

  private Fees marketFees(Rpc provider) throws IOException {
    BigInteger baseFee =
        provider.call("eth_getBlockByNumber", "latest", false).field("baseFeePerGas").quantity();
    BigInteger tip = suggestedTip(provider, baseFee).max(BigInteger.ONE);
    if (baseFee.add(tip).compareTo(maxGasPrice) > 0) {
      throw new IOException(
          ("the L1 gas price is %s wei according to %s, above the limit of %s wei"
                  + " (--max-gas-price, or maxGasPrice)")
              .formatted(baseFee.add(tip), provider.server(), maxGasPrice));
    }
    return new Fees(tip, baseFee.shiftLeft(1).add(tip)).atMost(maxGasPrice);
  }

  private static BigInteger suggestedTip(Rpc provider, BigInteger baseFee) throws IOException {
    try {
      return provider.call("eth_maxPriorityFeePerGas").quantity();
    } catch (RpcErrorException e) {
      return provider.call("eth_gasPrice").quantity().subtract(baseFee);
    }
  }

  /** Some pools accept a transaction that its sender cannot pay for, and never mine it. */
  private void requireBalance(Rpc provider, BigInteger cost) throws IOException {
    BigInteger balance = provider.call("eth_getBalance", address().toString(), "latest").quantity();
    if (balance.compareTo(cost) < 0) {
      throw new IOException(
          "the L1 account %s has %s wei and needs %s for its next transaction; fund it"
              .formatted(address(), balance, cost));
    }
  }

  /** The transactions that differ only in their fees. L1 mines at most one of them. */
  private final class Attempt {
    private final Rpc provider;
    private final long nonce;
    private final long gas;
    private final List<SignedTransaction> offered = new ArrayList<>();
    private boolean accepted;
    private boolean mayBeMined;
    private boolean toleratesFailedPolls;
    private String refusal = "";

    Attempt(Rpc provider, long nonce, long gas) {
      this.provider = provider;
      this.nonce = nonce;
      this.gas = gas;
    }

    /** Returns the receipt of an earlier offer, or prepares for new ones. */
    Optional<Json> resume() throws IOException, InterruptedException {
      accepted = false;
      // A nonce that a reorganization has freed, and that nothing in the pool has, blocks this one.
      for (long free = nextNonce(provider, "latest");
          free < nonce && nextNonce(provider, "pending") == free;
          free++) {
        Call filler = new Call(Optional.of(address()), Bytes.EMPTY, BigInteger.ZERO);
        long needed = estimate(provider, filler.to(), filler.data(), filler.wei());
        send(filler, new Attempt(provider, free, needed));
      }
      return receipt();
    }

    String hashes() {
      return offered.stream()
          .map(it -> it.hash().toString())
          .distinct()
          .collect(Collectors.joining(" or "));
    }

    void offer(SignedTransaction transaction) throws IOException {
      if (accepted) {
        LOG.info("the L1 transaction with nonce {} is still pending, sending it again", nonce);
      }
      offered.add(transaction);
      try {
        provider.call("eth_sendRawTransaction", "0x" + transaction.encoded().toHex());
      } catch (RpcErrorException e) {
        if (lookUp("eth_getTransactionByHash", transaction).isEmpty()) {
          refusal = refusal.isEmpty() ? Json.excerpt(e.reason()) : refusal;
          return;
        }
      } catch (RpcException e) {
        if (!e.isUnreachable()) {
          mayBeMined = true;
          budget.sent(nonce, gas); // Only the response may have been lost.
        }
        throw e;
      }
      accepted = true;
      mayBeMined = true;
      budget.sent(nonce, gas);
    }

    /**
     * Returns the receipt, or empty if the nonce is still unused. Does not wait if the provider has
     * accepted nothing, as when its pool holds an earlier transaction with a higher fee.
     */
    Optional<Json> await() throws IOException, InterruptedException {
      long begin = nanoClock.getAsLong();
      Backoff pauses = new Backoff(50, 1_000);
      while (true) {
        boolean isOver = !accepted || nanoClock.getAsLong() - begin >= patience.toNanos();
        long next = nonce;
        try {
          next = nextNonce(provider, "latest");
          Optional<Json> receipt = next > nonce ? receipt() : Optional.empty();
          if (receipt.isPresent()) {
            return receipt;
          }
        } catch (IOException e) {
          if (isOver || !toleratesFailedPolls) {
            throw e; // A writer turns to its next provider.
          }
        }
        // No fee gets a transaction past a gap. Earlier ones that are back in the pool may close
        // it.
        if (next < nonce && (isOver || nextNonce(provider, "pending") < nonce)) {
          throw new IOException(
              ("the L1 transaction with nonce %d waits for an earlier one that %s no longer shows as"
                      + " mined, as after a reorganization; it may still be mined once that nonce is used again")
                  .formatted(nonce, provider.server()));
        }
        if (isOver) {
          if (next > nonce) {
            throw new IOException(
                provider.server()
                    + " has no receipt for nonce "
                    + nonce
                    + ": it is still indexing, or another transaction of the account was mined");
          }
          return Optional.empty();
        }
        sleeper.sleep(pauses.next());
      }
    }

    private Optional<Json> receipt() throws IOException {
      for (SignedTransaction transaction : offered) {
        Optional<Json> receipt = lookUp("eth_getTransactionReceipt", transaction);
        if (receipt.isPresent() && receipt.get().field("blockNumber").isText()) {
          BigInteger used = receipt.get().field("gasUsed").quantity();
          budget.mined(nonce, used.min(BigInteger.valueOf(gas)).longValue());
          unresolved.values().removeIf(any -> any.nonce == nonce); // It is this, or replaced.
          return receipt;
        }
      }
      return Optional.empty();
    }

    /** While geth builds its index, it returns an error for a hash that it does not know. */
    private Optional<Json> lookUp(String method, SignedTransaction transaction) throws IOException {
      try {
        return Optional.of(provider.call(method, transaction.hash().toString()))
            .filter(Json::isObject);
      } catch (RpcErrorException e) {
        return Optional.empty();
      }
    }

    IOException failure() {
      return new IOException(
          accepted
              ? "the L1 transaction with nonce " + nonce + " is still pending"
              : provider.server() + " rejected the transaction: " + refusal);
    }
  }
}

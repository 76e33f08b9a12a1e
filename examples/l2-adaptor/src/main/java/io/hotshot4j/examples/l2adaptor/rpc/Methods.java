package io.hotshot4j.examples.l2adaptor.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.ethereum.EthereumAddress;
import io.hotshot4j.examples.ethereum.EthereumTransaction;
import io.hotshot4j.examples.ethereum.JsonRpcClient.Call;
import io.hotshot4j.examples.ethereum.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.outbox.Outbox;
import io.hotshot4j.examples.l2adaptor.outbox.OutboxException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Carries out one call. */
public final class Methods {
  private static final String LATEST = "latest";

  /** How long the answer about a receipt may wait for it, and how many answers may. */
  private static final Duration RECEIPT_PATIENCE = Duration.ofSeconds(2);

  private static final int WAITING_ANSWERS = 12;

  private final ReadingMethods reading;
  private final Rules rules;
  private final Outbox outbox;
  private final Semaphore waiting = new Semaphore(WAITING_ANSWERS);

  Methods(Backend backend, ReadingMethods reading) {
    this.reading = reading;
    this.rules = backend.rules();
    this.outbox = backend.outbox();
  }

  JsonNode call(String method, JsonNode parameters) throws RpcError {
    return switch (method) {
      case "eth_sendRawTransaction" -> send(text(method, parameters));
      case "eth_getTransactionCount" -> count(parameters);
      case "eth_getTransactionByHash" -> transaction(method, parameters);
      case "eth_getTransactionReceipt" -> receipt(method, parameters);
      case "eth_accounts" -> JsonNodeFactory.instance.arrayNode(); // No key of anybody is here.
      default -> ask(method, parameters);
    };
  }

  /** What somebody sent, fit for a message. */
  static String shown(String text) {
    String cut = text.length() > 64 ? text.substring(0, 64) + "..." : text;
    return "'" + cut.replaceAll("[^\\x20-\\x7e]", "?") + "'";
  }

  private JsonNode ask(String method, JsonNode parameters) throws RpcError {
    return reading.call(method, parameters);
  }

  private static RpcError unavailable() {
    return new RpcError(RpcError.UNAVAILABLE, "the rollup node is unavailable; try again later");
  }

  // ---------------------------------------------------------------- transactions

  private JsonNode send(String hex) throws RpcError {
    SignedTransaction transaction = read(hex);
    List<JsonNode> state = state(transaction.sender());
    long nonce = number(state.get(0)).longValue();
    requireExecutable(
        transaction.transaction(),
        nonce,
        number(state.get(1)),
        number(state.get(2).path("baseFeePerGas")),
        number(state.get(2).path("gasLimit")));
    try {
      outbox.add(transaction, nonce);
    } catch (OutboxException e) {
      throw new RpcError(
          e.isFull() ? RpcError.LIMIT : RpcError.REFUSED, String.valueOf(e.getMessage()));
    }
    return TextNode.valueOf(transaction.hash().toString());
  }

  private SignedTransaction read(String hex) throws RpcError {
    if (hex.length() > 2 * Rules.MAX_BYTES + 2) {
      throw new RpcError(
          RpcError.LIMIT,
          "oversized data: the transaction size limit is " + Rules.MAX_BYTES + " bytes");
    }
    if (!hex.matches("0x([0-9a-fA-F]{2})*")) {
      throw new RpcError(
          RpcError.INVALID_PARAMS, "the transaction must be 0x followed by pairs of hex digits");
    }
    Bytes raw = Bytes.ofHex(hex);
    try {
      SignedTransaction transaction = SignedTransaction.decode(raw);
      EthereumTransaction content = transaction.transaction();
      if (content.chainId() != rules.chainId()) {
        throw new RpcError(
            RpcError.REFUSED,
            "invalid chain id: the transaction is for chain "
                + content.chainId()
                + ", but this is chain "
                + rules.chainId());
      }
      if (content.intrinsicGas() > content.gasLimit()) {
        throw new RpcError(
            RpcError.INTRINSIC_GAS,
            "intrinsic gas too low: the transaction needs "
                + content.intrinsicGas()
                + " gas before execution, but its gas limit is "
                + content.gasLimit());
      }
      // The rest of what everybody who follows the namespace leaves out.
      return rules.read(new Envelope(0, raw).encoded());
    } catch (DecodeException e) {
      throw new RpcError(RpcError.INVALID_PARAMS, String.valueOf(e.getMessage()));
    }
  }

  private List<JsonNode> state(EthereumAddress account) throws RpcError {
    return reading.batch(
        List.of(
            new Call("eth_getTransactionCount", account.toString(), LATEST),
            new Call("eth_getBalance", account.toString(), LATEST),
            new Call("eth_getBlockByNumber", LATEST, false)));
  }

  private static void requireExecutable(
      EthereumTransaction transaction,
      long nonce,
      BigInteger balance,
      BigInteger baseFee,
      BigInteger gasLimit)
      throws RpcError {
    if (transaction.nonce() < nonce) {
      throw new RpcError(
          RpcError.NONCE_TOO_LOW,
          "nonce too low: the next nonce is " + nonce + ", not " + transaction.nonce());
    }
    if (transaction.upfrontCost().compareTo(balance) > 0) {
      throw new RpcError(
          RpcError.BALANCE,
          "insufficient funds for gas * price + value: the account has "
              + balance
              + " wei, but the transaction costs up to "
              + transaction.upfrontCost());
    }
    if (BigInteger.valueOf(transaction.gasLimit()).compareTo(gasLimit) > 0) {
      throw new RpcError(
          RpcError.LIMIT,
          "exceeds block gas limit: the limit is " + gasLimit + ", got " + transaction.gasLimit());
    }
    if (transaction.maxFee().compareTo(baseFee) < 0) {
      throw new RpcError(
          RpcError.FEE_TOO_LOW,
          "max fee per gas less than block base fee: the base fee is "
              + baseFee
              + " wei, but the fee cap is "
              + transaction.maxFee());
    }
  }

  /** Of the pending state it is behind what waits here: the rollup node knows nothing of that. */
  private JsonNode count(JsonNode parameters) throws RpcError {
    if (!parameters.path(1).asText().equals("pending")) {
      return ask("eth_getTransactionCount", parameters);
    }
    EthereumAddress account;
    try {
      account = EthereumAddress.parse(parameters.path(0).asText());
    } catch (IllegalArgumentException e) {
      throw new RpcError(RpcError.INVALID_PARAMS, String.valueOf(e.getMessage()));
    }
    long latest = number(ask("eth_getTransactionCount", parameters)).longValue();
    while (true) {
      long next = outbox.nextNonce(account, latest);
      long now = number(ask("eth_getTransactionCount", parameters)).longValue();
      if (now == latest) {
        return TextNode.valueOf("0x" + Long.toHexString(next));
      }
      // One was executed meanwhile, and may have left the outbox before it was looked at.
      latest = now;
    }
  }

  /** Wallets take a transaction for lost that nobody knows. */
  private JsonNode transaction(String method, JsonNode parameters) throws RpcError {
    // Looked up first: it may be executed while the rollup node says that it knows nothing of it.
    Optional<SignedTransaction> waits = inOutbox(parameters);
    JsonNode known = ask(method, parameters);
    return known.isNull() ? waits.<JsonNode>map(PendingTransaction::json).orElse(known) : known;
  }

  private Optional<SignedTransaction> inOutbox(JsonNode parameters) {
    String hash = parameters.path(0).asText();
    return hash.matches("0x[0-9a-fA-F]{64}") ? outbox.find(Hash.parse(hash)) : Optional.empty();
  }

  /**
   * A receipt that is about to come is waited for. A wallet that is told that there is none may
   * look again with the next block only, and without other transactions that does not come.
   */
  private JsonNode receipt(String method, JsonNode parameters) throws RpcError {
    // Looked up first: it may be executed while the rollup node says that it knows nothing of it.
    Optional<SignedTransaction> coming = inOutbox(parameters);
    JsonNode known = ask(method, parameters);
    if (!known.isNull() || coming.isEmpty() || !waiting.tryAcquire()) {
      return known;
    }
    try {
      outbox.awaitEnd(coming.get().hash(), RECEIPT_PATIENCE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      waiting.release();
    }
    return ask(method, parameters);
  }

  private static String text(String method, JsonNode parameters) throws RpcError {
    if (!parameters.isArray() || parameters.size() != 1 || !parameters.get(0).isTextual()) {
      throw new RpcError(
          RpcError.INVALID_PARAMS, method + " takes one parameter, a hex-encoded transaction");
    }
    return parameters.get(0).textValue();
  }

  private static BigInteger number(@Nullable JsonNode quantity) throws RpcError {
    String text = quantity == null ? "" : quantity.asText();
    if (!text.matches("0x[0-9a-fA-F]{1,64}")) {
      throw unavailable();
    }
    return new BigInteger(text.substring(2), 16);
  }
}

package io.hotshot4j.examples.l2adaptor.rpc;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.outbox.Outbox;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Carries out the calls that concern the pool, and hands on all others. */
public final class Methods {
  /** How long the answer about a receipt may wait for it. */
  private static final Duration RECEIPT_TIMEOUT = Duration.ofSeconds(2);

  /** Half of the requests that one client may have under way. */
  private static final int WAITING_ANSWERS = 8;

  /** The fields of the supported transaction types. */
  private static final Set<String> FIELDS =
      Set.of(
          "accessList",
          "chainId",
          "data",
          "from",
          "gas",
          "gasPrice",
          "input",
          "maxFeePerGas",
          "maxPriorityFeePerGas",
          "nonce",
          "to",
          "type",
          "value");

  private final ReadingMethods reading;
  private final Submissions submissions;
  private final Outbox outbox;
  private final Semaphore waiting = new Semaphore(WAITING_ANSWERS);

  Methods(Backend backend, ReadingMethods reading) {
    this.reading = reading;
    this.submissions = new Submissions(backend.rules(), backend.outbox(), reading);
    this.outbox = backend.outbox();
  }

  JsonNode call(String method, JsonNode parameters) throws RpcError {
    return switch (method) {
      case "eth_sendRawTransaction" ->
          StringNode.valueOf(submissions.send(text(method, parameters)).toString());
      case "eth_getTransactionCount" -> count(method, parameters);
      case "eth_fillTransaction" -> fill(method, parameters.path(0));
      case "eth_getTransactionByHash" -> transaction(method, parameters);
      case "eth_getTransactionReceipt" -> receipt(method, parameters);
      case "eth_accounts" -> JsonNodeFactory.instance.arrayNode(); // No key of anybody is here.
      default -> reading.call(method, parameters);
    };
  }

  /** Shortens a client's text for use in a message. */
  static String shown(String text) {
    String cut = text.length() > 64 ? text.substring(0, 64) + "..." : text;
    return "'" + cut.replaceAll("[^\\x20-\\x7e]", "?") + "'";
  }

  /**
   * The pending nonce follows the transactions in the pool, which the rollup node does not know.
   */
  private JsonNode count(String method, JsonNode parameters) throws RpcError {
    return parameters.path(1).asString("").equals("pending")
        ? pendingNonce(parameters.path(0))
        : reading.call(method, parameters);
  }

  private JsonNode pendingNonce(JsonNode address) throws RpcError {
    EthereumAddress account;
    try {
      account = EthereumAddress.parse(address.asString(""));
    } catch (IllegalArgumentException e) {
      throw Values.invalid(String.valueOf(e.getMessage()));
    }
    JsonNode latest = reading.call("eth_getTransactionCount", Values.JSON.arrayNode().add(address));
    return Values.hex(outbox.nextNonce(account, Values.quantity(latest, "the node's nonce")));
  }

  /**
   * Completes a transaction for signing, which saves viem three requests. The node adds only the
   * fees: it does not know the pool's nonces, and its own gas estimate has no limit.
   */
  private JsonNode fill(String method, JsonNode request) throws RpcError {
    if (!request.path("from").isString()) {
      throw Values.invalid(method + " takes a transaction object with a 'from' address");
    }
    if (!request.path("authorizationList").isEmpty()
        || !request.path("blobVersionedHashes").isEmpty()
        || !request.path("blobs").isEmpty()) {
      throw new RpcError(
          RpcError.REFUSED, "transaction type not supported: supported types are 0, 1 and 2");
    }
    ObjectNode filled = request.deepCopy().asObject().retain(FIELDS).removeNulls();
    if (!filled.has("gas")) {
      filled.set("gas", reading.call("eth_estimateGas", Values.JSON.arrayNode().add(filled)));
    }
    if (!filled.has("nonce")) {
      filled.set("nonce", pendingNonce(filled.path("from")));
    }
    return reading.node().read(method, filled);
  }

  /** Wallets take a transaction for lost that nobody knows. */
  private JsonNode transaction(String method, JsonNode parameters) throws RpcError {
    // Looked up first: it may be executed while the rollup node says that it knows nothing of it.
    Optional<SignedTransaction> waits = inOutbox(parameters);
    JsonNode known = reading.call(method, parameters);
    return known.isNull() ? waits.<JsonNode>map(PendingTransaction::json).orElse(known) : known;
  }

  private Optional<SignedTransaction> inOutbox(JsonNode parameters) {
    String hash = parameters.path(0).asString("");
    return hash.matches("0x[0-9a-fA-F]{64}") ? outbox.find(Hash.parse(hash)) : Optional.empty();
  }

  /**
   * A receipt that is about to come is waited for. A wallet that is told that there is none may
   * look again with the next block only, and without other transactions that does not come.
   */
  private JsonNode receipt(String method, JsonNode parameters) throws RpcError {
    // Looked up first: it may be executed while the rollup node says that it knows nothing of it.
    Optional<SignedTransaction> coming = inOutbox(parameters);
    JsonNode known = reading.call(method, parameters);
    if (!known.isNull() || coming.isEmpty() || !waiting.tryAcquire()) {
      return known;
    }
    try {
      outbox.awaitEnd(coming.get().hash(), RECEIPT_TIMEOUT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      waiting.release();
    }
    return reading.call(method, parameters);
  }

  private static String text(String method, JsonNode parameters) throws RpcError {
    if (!parameters.isArray() || parameters.size() != 1 || !parameters.get(0).isString()) {
      throw new RpcError(
          RpcError.INVALID_PARAMS, method + " takes one parameter, a hex-encoded transaction");
    }
    return parameters.get(0).stringValue(null);
  }
}

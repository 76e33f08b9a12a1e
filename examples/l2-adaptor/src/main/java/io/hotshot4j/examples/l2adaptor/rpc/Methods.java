package io.hotshot4j.examples.l2adaptor.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.ethereum.EthereumAddress;
import io.hotshot4j.examples.ethereum.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.outbox.Outbox;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Carries out the calls that concern the pool, and hands on all others. */
public final class Methods {
  /** How long the answer about a receipt may wait for it. */
  private static final Duration RECEIPT_PATIENCE = Duration.ofSeconds(2);

  /** Half of the requests that one client may have under way. */
  private static final int WAITING_ANSWERS = 8;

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
          TextNode.valueOf(submissions.send(text(method, parameters)).toString());
      case "eth_getTransactionCount" -> count(method, parameters);
      case "eth_getTransactionByHash" -> transaction(method, parameters);
      case "eth_getTransactionReceipt" -> receipt(method, parameters);
      case "eth_accounts" -> JsonNodeFactory.instance.arrayNode(); // No key of anybody is here.
      default -> reading.call(method, parameters);
    };
  }

  /** What somebody sent, fit for a message. */
  static String shown(String text) {
    String cut = text.length() > 64 ? text.substring(0, 64) + "..." : text;
    return "'" + cut.replaceAll("[^\\x20-\\x7e]", "?") + "'";
  }

  /**
   * The pending nonce follows the transactions in the pool, which the rollup node does not know.
   */
  private JsonNode count(String method, JsonNode parameters) throws RpcError {
    if (!parameters.path(1).asText().equals("pending")) {
      return reading.call(method, parameters);
    }
    EthereumAddress account;
    try {
      account = EthereumAddress.parse(parameters.path(0).asText());
    } catch (IllegalArgumentException e) {
      throw Values.invalid(String.valueOf(e.getMessage()));
    }
    long latest = Values.quantity(reading.call(method, parameters), "the node's nonce");
    return Values.hex(outbox.nextNonce(account, latest));
  }

  /** Wallets take a transaction for lost that nobody knows. */
  private JsonNode transaction(String method, JsonNode parameters) throws RpcError {
    // Looked up first: it may be executed while the rollup node says that it knows nothing of it.
    Optional<SignedTransaction> waits = inOutbox(parameters);
    JsonNode known = reading.call(method, parameters);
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
    JsonNode known = reading.call(method, parameters);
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
    return reading.call(method, parameters);
  }

  private static String text(String method, JsonNode parameters) throws RpcError {
    if (!parameters.isArray() || parameters.size() != 1 || !parameters.get(0).isTextual()) {
      throw new RpcError(
          RpcError.INVALID_PARAMS, method + " takes one parameter, a hex-encoded transaction");
    }
    return parameters.get(0).textValue();
  }
}

package io.hotshot4j.harness;

import static io.hotshot4j.harness.ProxyProvider.result;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.harness.HostedProvider.Trouble;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Makes anvil answer like a full node of Geth. Anvil only executes blocks; the pool, the fees and
 * finality are kept here. Not thread-safe.
 */
final class GethNode {
  private static final int STATES = 128;
  private static final int EPOCH = 4;
  private static final long GWEI = 1_000_000_000;

  private final Anvil anvil;
  private final Consumer<Trouble> troubles;
  private final Map<String, GethPool> pools = new TreeMap<>();
  private final NavigableSet<Long> checkpoints = new TreeSet<>();
  private String hurried = "";
  private long head;
  private long finalityDepth = 1;
  private long baseFee = GWEI;

  GethNode(Anvil anvil, Consumer<Trouble> troubles) {
    this.anvil = anvil;
    this.troubles = troubles;
  }

  void multiplyBaseFee(int factor) {
    baseFee *= factor;
  }

  void mine() throws IOException {
    anvil.call("anvil_setNextBlockBaseFeePerGas", Json.quantity(baseFee));
    pools.values().removeIf(GethPool::isEmpty);
    boolean isHurried = false;
    for (Map.Entry<String, GethPool> pool : pools.entrySet()) {
      long nonce = nonce(pool.getKey(), head);
      for (SignedTransaction each : pool.getValue().take(nonce, baseFee)) {
        anvil.call("eth_sendRawTransaction", each.encoded());
        nonce++;
        finalizeThisEpoch();
        isHurried |= pool.getKey().equalsIgnoreCase(hurried);
      }
      if (pool.getValue().pendingNonce(nonce) > nonce) {
        troubles.accept(Trouble.CAP_BELOW_BASE_FEE);
      }
    }
    anvil.mine(1);
    head++;
    if (isHurried) {
      finalizeBeyondStates();
    }
  }

  void hurry(String account) {
    hurried = account;
  }

  /**
   * Finality skips epochs without transactions. Nodes read their contracts whenever it moves, which
   * is every 6 minutes on Ethereum, and would use up the rate limit if it were every few seconds.
   */
  private void finalizeThisEpoch() {
    checkpoints.add((head / EPOCH + 1) * EPOCH);
  }

  void finalizeBeyondStates() throws IOException {
    finalizeThisEpoch();
    finalityDepth = STATES;
    anvil.mine(STATES + EPOCH);
    head += STATES + EPOCH;
    // Empty blocks have lowered anvil's base fee, which a late answer must not show either.
    mine();
    mine();
  }

  /** Answers as a node that lacks the newest {@code lag} blocks. */
  JsonNode answer(JsonNode request, int lag) throws IOException {
    long known = Math.max(0, head - lag);
    String first = request.at("/params/0").asString("");
    String method = ProxyProvider.method(request);
    return switch (method) {
      case "eth_chainId" -> anvil.answer(request);
      case "eth_blockNumber" -> result(Json.quantity(known));
      case "eth_maxPriorityFeePerGas" -> result(Json.quantity(GWEI));
      case "eth_gasPrice" -> result(Json.quantity(baseFee + GWEI));
      case "eth_sendRawTransaction" -> send(Bytes.ofHex(first));
      case "eth_call", "eth_estimateGas", "eth_getBalance", "eth_getCode" ->
          state(request, 1, known);
      case "eth_getStorageAt" -> state(request, 2, known);
      case "eth_getTransactionCount" ->
          request.at("/params/1").asString("").equals("pending")
              ? result(Json.quantity(pool(first).pendingNonce(nonce(first, known))))
              : state(request, 1, known);
      case "eth_getBlockByNumber" -> upTo(known, "number", at(request, 0, number(first, known)));
      case "eth_getBlockByHash" -> upTo(known, "number", request);
      case "eth_getTransactionReceipt" -> upTo(known, "blockNumber", request);
      case "eth_getTransactionByHash" ->
          pending(Hash.parse(first)).orElse(upTo(known, "blockNumber", request));
      case "eth_getLogs" -> logs(request, known);
      default ->
          ProxyProvider.error(-32601, "the method " + method + " does not exist/is not available");
    };
  }

  private long number(String tag, long known) {
    return switch (tag) {
      case "", "latest", "pending" -> known;
      case "safe", "finalized" ->
          Objects.requireNonNullElse(checkpoints.floor(known - finalityDepth), 0L);
      case "earliest" -> 0;
      default -> Long.decode(tag);
    };
  }

  private JsonNode state(JsonNode request, int position, long known) throws IOException {
    long number = number(request.path("params").path(position).asString(""), known);
    if (number > known) {
      return error("header not found");
    }
    if (number <= known - STATES) {
      troubles.accept(Trouble.PRUNED_STATE);
      String root = anvil.block(number).path("stateRoot").asString("");
      return error(
          "missing trie node %s (path ) state %s is not available"
              .formatted(root.substring(2), root));
    }
    return anvil.answer(at(request, position, number));
  }

  private static JsonNode at(JsonNode request, int position, long block) {
    JsonNode copy = request.deepCopy();
    ArrayNode parameters = (ArrayNode) copy.get("params");
    parameters.remove(position);
    parameters.insert(position, Json.quantity(block));
    return copy;
  }

  private JsonNode upTo(long known, String field, JsonNode request) throws IOException {
    JsonNode response = anvil.answer(request);
    return Long.decode(response.path("result").path(field).asString("0")) > known
        ? result(null)
        : response;
  }

  private JsonNode logs(JsonNode request, long known) throws IOException {
    JsonNode response = anvil.answer(request);
    if (response.get("result") instanceof ArrayNode logs) {
      logs.removeIf(log -> Long.decode(log.path("blockNumber").asString("")) > known);
    }
    return response;
  }

  private JsonNode send(Bytes raw) throws IOException {
    try {
      SignedTransaction signed = SignedTransaction.decode(raw);
      String from = signed.sender().toString();
      BigInteger balance = anvil.rpc().balance(from);
      return pool(from)
          .add(signed, nonce(from, head), balance)
          .map(GethNode::error)
          .orElse(result(signed.hash().toString()));
    } catch (DecodeException e) {
      return error("" + e.getMessage());
    }
  }

  private Optional<JsonNode> pending(Hash hash) {
    return pools.values().stream()
        .flatMap(pool -> pool.find(hash).stream())
        .findAny()
        .map(GethNode::describe);
  }

  private static JsonNode describe(SignedTransaction signed) {
    EthereumTransaction it = signed.transaction();
    return result(
        ProxyProvider.JSON
            .createObjectNode()
            .putNull("blockNumber")
            .putNull("blockHash")
            .put("hash", signed.hash().toString())
            .put("from", signed.sender().toString().toLowerCase(Locale.ROOT))
            .put("nonce", Json.quantity(it.nonce()))
            .put("maxFeePerGas", "0x" + it.maxFee().toString(16))
            .put("maxPriorityFeePerGas", "0x" + it.maxPriorityFee().toString(16)));
  }

  private GethPool pool(String account) {
    return pools.computeIfAbsent(account.toLowerCase(Locale.ROOT), _ -> new GethPool());
  }

  private long nonce(String account, long block) throws IOException {
    return anvil.rpc().call("eth_getTransactionCount", account, Json.quantity(block)).counter();
  }

  private static JsonNode error(String message) {
    return ProxyProvider.error(-32000, message);
  }
}

package io.hotshot4j.examples.l2adaptor.rpc;

import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.examples.l2adaptor.feed.Progress;
import java.util.Optional;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;

/**
 * Answers the methods that change nothing. Only listed methods reach the rollup node, which also
 * has methods that sign, mine or change the state, and more of them with each release. Thread-safe.
 */
final class ReadingMethods {
  private static final int MAX_PERCENTILES = 100;
  private static final int MAX_PROOF_KEYS = 1024;

  /** Clients that see the node's own name use its development methods. */
  private static final StringNode CLIENT = StringNode.valueOf("hotshot4j-l2-adaptor");

  private final long chainId;
  private final SyncState sync;
  private final NodeReader node;
  private final BlockTags tags;
  private final Simulations simulations;
  private final Filters filters;

  /** {@code finalizedUntil} gives the HotShot height that L1 has finalized, if there is an L1. */
  ReadingMethods(
      JsonRpc rollup,
      long chainId,
      Progress progress,
      SyncState sync,
      Optional<LongSupplier> finalizedUntil) {
    this.chainId = chainId;
    this.sync = sync;
    this.node = new NodeReader(rollup, sync);
    this.tags = new BlockTags(progress, sync, finalizedUntil);
    this.simulations = new Simulations(node);
    this.filters = new Filters(node, tags);
  }

  SyncState sync() {
    return sync;
  }

  NodeReader node() {
    return node;
  }

  Filters filters() {
    return filters;
  }

  JsonNode call(String method, JsonNode parameters) throws RpcError {
    JsonNode first = parameters.path(0);
    return switch (method) {
      case "eth_chainId" -> Values.hex(chainId);
      case "net_version" -> StringNode.valueOf(Long.toString(chainId));
      case "web3_clientVersion" -> CLIENT;
      case "eth_syncing" -> sync.json();
      case "eth_blobBaseFee",
          "eth_blockNumber",
          "eth_gasPrice",
          "eth_getBlockByHash",
          "eth_getBlockTransactionCountByHash",
          "eth_getTransactionByBlockHashAndIndex",
          "eth_getTransactionReceipt",
          "eth_getUncleByBlockHashAndIndex",
          "eth_getUncleCountByBlockHash",
          "eth_maxPriorityFeePerGas",
          "net_listening",
          "net_peerCount",
          "web3_sha3" ->
          node.read(method, spread(parameters));
      case "eth_getTransactionByHash" -> executed(node.read(method, spread(parameters)));
      case "eth_getBlockByNumber",
          "eth_getBlockReceipts",
          "eth_getBlockTransactionCountByNumber",
          "eth_getTransactionByBlockNumberAndIndex",
          "eth_getUncleByBlockNumberAndIndex",
          "eth_getUncleCountByBlockNumber" ->
          node.read(method, spread(atBlock(parameters, 0)));
      case "eth_getBalance", "eth_getCode", "eth_getTransactionCount" ->
          node.read(method, spread(atBlock(parameters, 1)));
      case "eth_getStorageAt" -> node.read(method, spread(atBlock(parameters, 2)));
      case "eth_feeHistory" -> {
        requireAtMost(MAX_PERCENTILES, parameters.path(2), "reward percentiles");
        yield node.read(method, spread(atBlock(parameters, 1)));
      }
      case "eth_getProof" -> {
        requireAtMost(MAX_PROOF_KEYS, parameters.path(1), "storage keys");
        yield node.readExpensive(method, spread(atBlock(parameters, 2)));
      }
      case "eth_call", "eth_createAccessList" -> simulations.run(method, atBlock(parameters, 1));
      case "eth_estimateGas" -> simulations.estimate(atBlock(parameters, 1));
      case "eth_getLogs" -> filters.logs(first);
      case "eth_newFilter" -> filters.newLogFilter(first);
      case "eth_newBlockFilter" -> filters.newBlockFilter();
      case "eth_newPendingTransactionFilter" -> filters.newTransactionFilter();
      case "eth_getFilterChanges" -> filters.changes(first);
      case "eth_getFilterLogs" -> filters.allLogs(first);
      case "eth_uninstallFilter" -> filters.uninstall(first);
      case "eth_subscribe", "eth_unsubscribe" ->
          throw new RpcError(
              RpcError.METHOD_NOT_FOUND,
              "notifications not supported over HTTP; open a WebSocket to the same port");
      default ->
          throw new RpcError(
              RpcError.METHOD_NOT_FOUND,
              "the method "
                  + Methods.shown(method)
                  + " does not exist here; use eth_sendRawTransaction or a read-only method");
    };
  }

  /** Returns a copy in which the block at this index, by default the latest, is translated. */
  private ArrayNode atBlock(JsonNode parameters, int index) throws RpcError {
    if (parameters.size() < Math.max(1, index)) {
      throw Values.invalid("missing value for required argument " + parameters.size());
    }
    ArrayNode copy = Values.JSON.arrayNode();
    parameters.forEach(each -> copy.add(each.deepCopy()));
    JsonNode block = tags.translate(copy.path(index));
    if (copy.has(index)) {
      copy.set(index, block);
    } else {
      copy.add(block);
    }
    return copy;
  }

  /** Hides a transaction of the block that the feed is building. */
  private static JsonNode executed(JsonNode transaction) {
    return transaction.path("blockHash").isNull() ? NullNode.instance : transaction;
  }

  private static void requireAtMost(int limit, JsonNode list, String name) throws RpcError {
    if (list.size() > limit) {
      throw Values.invalid("at most " + limit + " " + name + " are allowed, not " + list.size());
    }
  }

  static Object[] spread(JsonNode parameters) {
    return parameters.valueStream().toArray();
  }
}

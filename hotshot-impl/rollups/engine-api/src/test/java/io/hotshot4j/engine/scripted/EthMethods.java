package io.hotshot4j.engine.scripted;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;

/** The {@code eth_} and {@code txpool_} methods. The caller holds the client's lock. */
final class EthMethods {
  private final EngineMethods engine;

  EthMethods(EngineMethods engine) {
    this.engine = engine;
  }

  /** The methods that the Engine API's port serves as well. */
  JsonNode common(String method, JsonNode params) {
    return switch (method) {
      case "eth_chainId" -> new StringNode(Json.hex(Transactions.CHAIN_ID));
      case "eth_syncing" -> BooleanNode.FALSE;
      case "eth_blockNumber" -> new StringNode(Json.hex(engine.chain.latest.number()));
      case "eth_getBlockByNumber" -> describe(byNumber(params.path(0)), params);
      case "eth_getBlockByHash" -> describe(byHash(Json.hash(params.path(0))), params);
      case "eth_getCode" -> new StringNode("0x");
      case "eth_getBalance" ->
          new StringNode("0x" + balance(params.path(0).asString("")).toString(16));
      case "eth_sendRawTransaction" ->
          new StringNode(Json.hex(send(Bytes.wrap(Json.bytes(params.path(0).asString(""))))));
      default -> throw RpcError.noSuchMethod(method);
    };
  }

  JsonNode call(String method, JsonNode params) {
    if (engine.setup.has(Quirk.NO_FILTERS) && method.contains("Filter")
        || engine.setup.has(Quirk.NO_TXPOOL) && method.startsWith("txpool_")) {
      throw RpcError.noSuchMethod(method);
    }
    Pool pool = engine.pool;
    return switch (method) {
      case "eth_newPendingTransactionFilter" -> new StringNode(pool.newFilter());
      case "eth_getFilterChanges" -> Json.array(pool.changes(params.path(0).asString("")));
      case "eth_uninstallFilter" ->
          BooleanNode.valueOf(pool.uninstall(params.path(0).asString("")));
      case "eth_getTransactionByHash" -> transaction(Json.hash(params.path(0)));
      case "eth_gasPrice" -> new StringNode("0x1");
      case "net_peerCount" -> new StringNode(Json.hex(engine.peers));
      case "txpool_content" -> pool.content();
      default -> common(method, params);
    };
  }

  /** The wei that withdrawals have credited. The toy's transactions move nothing. */
  BigInteger balance(String address) {
    BigInteger gwei = BigInteger.ZERO;
    for (ToyBlock block : engine.chain.canonical()) {
      for (JsonNode each : block.withdrawals()) {
        if (each.path("address").asString("").equalsIgnoreCase(address)) {
          gwei = gwei.add(BigInteger.valueOf(Json.number(each.path("amount"))));
        }
      }
    }
    return gwei.multiply(BigInteger.TEN.pow(9));
  }

  Hash send(Bytes raw) {
    String text = Json.hex(raw.toByteArray());
    if (engine.chain.canonical().stream()
        .anyMatch(block -> block.hexTransactions().contains(text))) {
      throw new RpcError(-32000, "nonce too low");
    }
    return engine.pool.add(raw);
  }

  private JsonNode transaction(Hash hash) {
    JsonNode pending = engine.pool.find(hash);
    if (pending != null) {
      return pending;
    }
    for (ToyBlock block : engine.chain.canonical()) {
      for (Bytes raw : block.transactions()) {
        if (Transactions.hash(raw).equals(hash)) {
          return Transactions.toJson(raw)
              .put("blockHash", Json.hex(block.hash()))
              .put("blockNumber", Json.hex(block.number()));
        }
      }
    }
    return NullNode.instance;
  }

  private @Nullable ToyBlock byHash(Hash hash) {
    ToyChain chain = engine.chain;
    return hash.equals(chain.latest.hash()) ? chain.latest : chain.executed.get(hash);
  }

  private @Nullable ToyBlock byNumber(JsonNode tag) {
    ToyChain chain = engine.chain;
    return switch (tag.asString("")) {
      case "latest", "pending" -> chain.latest;
      case "earliest" -> chain.genesis;
      case "safe" -> known(chain.safe, "safe");
      case "finalized" -> known(chain.finalized, "finalized");
      default -> {
        long number = Json.number(tag);
        if (number == chain.latest.number()) {
          yield chain.latest;
        }
        yield number > chain.head.number() ? null : chain.ancestorAt(chain.head, number);
      }
    };
  }

  private static ToyBlock known(@Nullable ToyBlock block, String label) {
    if (block == null) {
      throw new RpcError(-39001, label + " block not found");
    }
    return block;
  }

  private static JsonNode describe(@Nullable ToyBlock block, JsonNode params) {
    if (!params.path(1).isBoolean()) {
      throw RpcError.invalidParams("missing value for required argument 1");
    }
    return block == null ? NullNode.instance : block.describe(params.path(1).asBoolean());
  }
}

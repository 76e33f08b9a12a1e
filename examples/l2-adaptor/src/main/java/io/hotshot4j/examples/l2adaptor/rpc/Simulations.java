package io.hotshot4j.examples.l2adaptor.rpc;

import java.util.List;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Limits the gas of methods that run the EVM, during which the node executes no transaction. */
final class Simulations {
  /** The same as geth's default. */
  static final long GAS_CAP = 50_000_000;

  /** The node's own estimate runs a call about 20 times without a pause. */
  static final long NODE_ESTIMATE_CAP = 2_000_000;

  /** An estimate above the node's cap is too high by at most one part in this many. */
  private static final int PRECISION = 64;

  private static final int BLOCK_OVERRIDES = 3;

  private final NodeReader node;

  Simulations(NodeReader node) {
    this.node = node;
  }

  /** Runs eth_call or eth_createAccessList. */
  JsonNode run(String method, ArrayNode parameters) throws RpcError {
    OptionalLong gas = takeGas(parameters);
    // The default is the block's gas limit, which is safe unless the caller overrides it.
    return gas.isEmpty() && !parameters.has(BLOCK_OVERRIDES)
        ? node.readExpensive(method, ReadingMethods.spread(parameters))
        : withGas(method, parameters, gas.orElse(GAS_CAP));
  }

  JsonNode estimate(ArrayNode parameters) throws RpcError {
    OptionalLong gas = takeGas(parameters);
    long limit = gas.orElse(GAS_CAP);
    try {
      return withGas("eth_estimateGas", parameters, Math.min(limit, NODE_ESTIMATE_CAP));
    } catch (RpcError e) {
      if (limit <= NODE_ESTIMATE_CAP || NodeReader.isUnanswered(e)) {
        throw e;
      }
      // With a price, the sender would have to afford the highest limit that is tried.
      transaction(parameters).remove(List.of("gasPrice", "maxFeePerGas", "maxPriorityFeePerGas"));
      long enough = gas.isPresent() ? limit : Math.min(limit, blockGasLimit());
      withGas("eth_call", parameters, enough);
      if (succeeds(parameters, NODE_ESTIMATE_CAP)) {
        throw e; // The gas was not the reason.
      }
      return Values.hex(search(parameters, enough));
    }
  }

  /** Bisects with separate calls, between which the node can execute blocks. */
  private long search(ArrayNode parameters, long enough) throws RpcError {
    long low = NODE_ESTIMATE_CAP;
    long high = enough;
    while (high - low > high / PRECISION) {
      long middle = Math.min((low + high) / 2, 2 * low);
      if (succeeds(parameters, middle)) {
        high = middle;
      } else {
        low = middle;
      }
    }
    return high;
  }

  private boolean succeeds(ArrayNode parameters, long gas) throws RpcError {
    try {
      withGas("eth_call", parameters, gas);
      return true;
    } catch (RpcError e) {
      if (NodeReader.isUnanswered(e)) {
        throw e;
      }
      return false;
    }
  }

  private long blockGasLimit() throws RpcError {
    JsonNode block = node.read("eth_getBlockByNumber", "latest", false);
    return Values.quantity(block.path("gasLimit"), "the block's gas limit");
  }

  private JsonNode withGas(String method, ArrayNode parameters, long gas) throws RpcError {
    transaction(parameters).set("gas", Values.hex(gas));
    return node.readExpensive(method, ReadingMethods.spread(parameters));
  }

  /** Removes the gas limit, under both names that the node accepts, and returns it capped. */
  private static OptionalLong takeGas(ArrayNode parameters) throws RpcError {
    OptionalLong gas = OptionalLong.empty();
    for (String name : List.of("gasLimit", "gas")) {
      JsonNode value = transaction(parameters).path(name);
      if (!Values.isAbsent(value)) {
        long asked = Values.quantity(value, name);
        gas = asked == 0 ? gas : OptionalLong.of(Math.min(asked, GAS_CAP));
      }
      transaction(parameters).remove(name);
    }
    return gas;
  }

  private static ObjectNode transaction(ArrayNode parameters) throws RpcError {
    if (parameters.path(0) instanceof ObjectNode transaction) {
      return transaction;
    }
    throw Values.invalid("the first parameter must be a transaction object");
  }
}

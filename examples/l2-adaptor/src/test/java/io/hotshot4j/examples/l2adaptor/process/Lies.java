package io.hotshot4j.examples.l2adaptor.process;

import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.ProxyProvider;
import io.hotshot4j.harness.ProxyProvider.Fault;
import io.hotshot4j.support.internal.json.Json;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** A provider's false answers about a rollup's contract. */
final class Lies {
  /** The contract has everything. */
  static final Fault COMPLETE =
      reads(it -> it.length() > 60 ? "0x" + "00".repeat(28) + "7fffffff" + it.substring(66) : it);

  private Lies() {}

  /** A contract of phase I continues with this height. */
  static Fault ahead(long height) {
    return reads(it -> it.length() == 2 + 128 ? "0x%064x%064x".formatted(height, 0) : it);
  }

  /** Contracts are as they were ten blocks ago. */
  static Fault stale(Anvil chain) {
    return (request, next) -> {
      if (ProxyProvider.method(request).equals("eth_call")) {
        long head = chain.rpc().call("eth_blockNumber").counter();
        ((ArrayNode) request.get("params")).set(1, Json.quantity(Math.max(1, head - 10)));
      }
      return next.answer(request);
    };
  }

  /** Searches only so many blocks for events, and may omit the first event of each response. */
  static Fault events(long maxBlocks, boolean omitsOne) {
    return (request, next) -> {
      JsonNode response = next.answer(request);
      if (ProxyProvider.method(request).equals("eth_getLogs")) {
        long from = Long.decode(request.at("/params/0/fromBlock").asString(""));
        if (Long.decode(request.at("/params/0/toBlock").asString("")) - from >= maxBlocks) {
          return ProxyProvider.error(-32005, "too many blocks");
        } else if (omitsOne) {
          ((ArrayNode) response.get("result")).remove(0);
        }
      }
      return response;
    };
  }

  private static Fault reads(UnaryOperator<String> change) {
    return (request, next) -> {
      JsonNode response = next.answer(request);
      return ProxyProvider.method(request).equals("eth_call") && response.has("result")
          ? ProxyProvider.result(change.apply(response.get("result").asString("")))
          : response;
    };
  }
}

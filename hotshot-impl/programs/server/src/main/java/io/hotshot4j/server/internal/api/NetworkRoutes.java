package io.hotshot4j.server.internal.api;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateSummary;
import io.hotshot4j.state.request.RequestException;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The HTTP routes that describe the network and the node, and list the withdrawals that can be
 * claimed from the bridge on L1. They may block.
 */
record NetworkRoutes(ReplicatedState<?> node, Optional<Bridge> bridge, ObjectNode declared) {
  static final int ADDRESS_BYTES = 20;

  record Bridge(Rollup<?> rollup, String address) {}

  record Info(
      String genesis,
      String genesisHash,
      String height,
      String epoch,
      int rules,
      int machineVersion,
      @Nullable String bridge,
      @Nullable String l1ChainId,
      String l1Messages,
      @JsonAnyGetter Map<String, JsonNode> declared) {}

  record Claimable(
      String index,
      String to,
      String gwei,
      @Nullable String refundOf,
      String count,
      List<String> path,
      String encoded) {
    static Claimable of(Claim claim) {
      Withdrawal owed = claim.withdrawal();
      return new Claimable(
          Long.toString(owed.index()),
          Responses.hex(owed.to()),
          Long.toString(owed.gwei()),
          Responses.decimal(owed.refundOf()),
          Long.toString(claim.count()),
          claim.path().stream().map(Hash::toString).toList(),
          Responses.hex(claim.encoded()));
    }
  }

  void info(Context context) throws IOException {
    Membership members = node.engine().epochs().latest();
    // Read this before the height, so that the state at that height includes these messages.
    long delivered = node.l1Status().position().map(L1Position::next).orElse(0L);
    StateSummary state = node.summary();
    Map<String, JsonNode> fields = new LinkedHashMap<>();
    declared.forEachEntry(fields::put);
    Json.write(
        context,
        new Info(
            Responses.hex(members.genesis().encoded()),
            members.genesis().hash().toString(),
            state.height().toString(),
            members.epoch().toString(),
            state.rules(),
            state.machineVersion(),
            bridge.map(Bridge::address).orElse(null),
            bridge.map(it -> Responses.decimal(it.rollup().l1ChainId())).orElse(null),
            Long.toString(delivered),
            fields));
  }

  void claims(Context context) throws IOException {
    UrlQuery query = new UrlQuery(context.queryString(), "to", "from");
    String to = Responses.hex(query.bytes("to", ADDRESS_BYTES, ADDRESS_BYTES));
    long from = query.number("from", 0, Long.MAX_VALUE, 0);
    Rollup<?> rollup = bridge.orElseThrow(NetworkRoutes::noBridge).rollup();
    try {
      Json.write(
          context, Map.of("claims", rollup.claims(to, from).stream().map(Claimable::of).toList()));
    } catch (RequestException e) {
      throw Responses.Failure.of(e).ofRead();
    }
  }

  static ApiError noBridge() {
    return ApiError.notFound("no_bridge", "this node has no bridge");
  }

  void ready(Context context) throws IOException {
    NodeReadiness readiness = node.readiness();
    if (!readiness.isReady()) {
      throw ApiError.unavailable("not_ready", readiness.detail());
    }
    Json.write(context, Map.of("status", "ready", "detail", readiness.detail()));
  }
}

package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.program.internal.http.Throttle;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The HTTP routes for each epoch's members, the proofs of past epoch changes ({@link EpochEnd}) and
 * the node's current epoch.
 */
record EpochRoutes(Chain chain, NodeGateway node, Throttle large) {
  private static final int PAGE_ENDS = 64;

  /** The size limit of one {@code epoch-ends} response. The entry that reaches it is included. */
  private static final int PAGE_BYTES = 1 << 20;

  void register(RoutesConfig routes, String base) {
    routes.get(base + "/node/stake-table/current", c -> stakeTable(c, chain.epochs().current()));
    routes.get(base + "/node/stake-table/{epoch}", c -> stakeTable(c, ofEpoch(c)));
    routes.get(base + "/availability/stake-table/{height}", c -> stakeTable(c, atHeight(c)));
    routes.get(base + "/node/epoch-ends/{from}", large.around(this::ends));
    routes.get(
        base + "/status/epoch",
        c -> Json.write(c, EpochReport.of(node, node.epochStatus().orElseThrow(node::notStarted))));
  }

  /**
   * A committee member in JSON: {@code {"stake_table_entry": {"stake_key": "0x..", "stake_amount":
   * 1}}}.
   */
  record MemberBody(StakeEntry stakeTableEntry) {}

  /** A committee member's public key and stake. */
  record StakeEntry(String stakeKey, long stakeAmount) {}

  private static void stakeTable(Context context, Membership membership) throws IOException {
    List<MemberBody> members =
        membership.committee().members().stream()
            .map(member -> new StakeEntry("0x" + member.key(), member.stake()))
            .map(MemberBody::new)
            .toList();
    Json.write(context, members);
  }

  private Membership ofEpoch(Context context) {
    Epoch epoch = new Epoch(Parameters.height(context, "epoch"));
    EpochHistory known = chain.epochs().through(epoch);
    return known
        .membership(epoch)
        .orElseThrow(() ->
            ApiError.notFound(
                "unknown_epoch",
                "epoch %s does not exist; the first is 1 and the latest so far is %s"
                    .formatted(epoch, known.latest().epoch())));
  }

  /**
   * Returns the membership in effect at the path parameter {@code height}, even if that block is
   * pruned.
   */
  private Membership atHeight(Context context) {
    long height = Parameters.height(context, "height");
    chain.requireDecided(height);
    return chain.epochs().all().at(new BlockHeight(height));
  }

  record EndBody(
      long epoch,
      long height,
      String leaf,
      String checkpoint,
      int nextProtocolVersion,
      List<Shapes.Seat> nextMembers,
      String encoded) {
    static EndBody of(EpochEnd end) {
      return new EndBody(
          end.epoch().value(),
          end.block().height().value(),
          end.block().commitment().toString(),
          Checkpoint.of(end).toString(),
          end.next().protocolVersion(),
          Shapes.Seat.of(end.next().committee()),
          Shapes.hex(end.encoded()));
    }
  }

  record EndsAnswer(long latestEpoch, List<EndBody> ends) {}

  private void ends(Context context) throws IOException {
    long from = Parameters.height(context, "from");
    if (from < Epoch.FIRST.value()) {
      throw ApiError.badRequest("invalid_number", "from '0' is not an epoch; the first is 1");
    }
    EpochHistory known = chain.epochs().all();
    List<EpochEnd> page = new ArrayList<>();
    CanonicalWriter encoded = new CanonicalWriter(4096);
    int length = 0;
    for (EpochEnd end : known.ends(new Epoch(from), PAGE_ENDS)) {
      if (length >= PAGE_BYTES) {
        break;
      }
      Bytes bytes = end.encoded();
      page.add(end);
      encoded.bytes(bytes);
      length += bytes.length();
    }
    long latest = known.latest().epoch().value();
    if (Binary.isWanted(context)) {
      CanonicalWriter writer = new CanonicalWriter(length + 1024).i64(latest).i32(page.size());
      Binary.write(context, writer.raw(encoded.toBytes()).toBytes());
    } else {
      Json.write(context, new EndsAnswer(latest, page.stream().map(EndBody::of).toList()));
    }
  }
}

package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.SyncState;
import io.hotshot4j.query.Totals;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for the chain's transaction and byte totals, and the node's status. */
final class NodeRoutes {
  private final Chain blocks;
  private final ChainReader chain;
  private final NodeGateway node;
  private final Clock clock;

  NodeRoutes(Chain blocks, NodeGateway node, Clock clock) {
    this.blocks = blocks;
    this.chain = blocks.reader();
    this.node = node;
    this.clock = clock;
  }

  void register(RoutesConfig routes, String base) {
    for (String module : List.of("/status", "/node")) {
      routes.get(base + module + "/block-height", c -> Json.write(c, chain.height()));
    }
    routes.get(base + "/status/time-since-last-decide", this::timeSinceLastDecide);
    routes.get(base + "/status/success-rate", this::successRate);
    totals(routes, base + "/node/transactions/count", Totals::transactions);
    totals(routes, base + "/node/payloads/size", Totals::payloadBytes);
    routes.get(
        base + "/node/payloads/total-size",
        c -> Json.write(c, upTo(chain.height()).payloadBytes()));
    routes.get(base + "/node/sync-status", this::syncStatus);
  }

  /**
   * How complete the query database is.
   *
   * @param missingBlocks the number of decided blocks that it lacks, or lacks the payload of
   * @param missingLeaves the number of decided blocks that it lacks
   * @param missingPayloads the lowest heights that it holds without their payload
   * @param missingVidCommon always 0, because the database stores no erasure-coded shares
   * @param missingVidShares always 0, for the same reason
   * @param prunedHeight the highest pruned height; null if nothing is pruned
   */
  record SyncStatus(
      long missingBlocks,
      long missingLeaves,
      List<Long> missingPayloads,
      long missingVidCommon,
      long missingVidShares,
      @Nullable Long prunedHeight) {}

  private void totals(RoutesConfig routes, String path, ToLongFunction<Totals> which) {
    routes.get(path, c -> Json.write(c, which.applyAsLong(upTo(chain.height()))));
    routes.get(path + "/{to}", c -> Json.write(c, which.applyAsLong(upTo(knownHeight(c, "to")))));
    routes.get(
        path + "/{from}/{to}",
        c -> {
          checkOrder(Parameters.height(c, "from"), Parameters.height(c, "to"));
          long from = knownHeight(c, "from");
          Totals below = from == 0 ? Totals.NONE : upTo(from - 1);
          Json.write(c, which.applyAsLong(upTo(knownHeight(c, "to")).minus(below)));
        });
  }

  private static void checkOrder(long from, long to) {
    if (from > to) {
      throw ApiError.badRequest(
          "invalid_range", "the start height " + from + " must not be above the end height " + to);
    }
  }

  private long knownHeight(Context context, String name) {
    long height = Parameters.height(context, name);
    blocks.requireDecided(height);
    return height;
  }

  /**
   * Returns the chain's transaction and byte totals up to a height. Throws an API error if they
   * have been pruned.
   */
  private Totals upTo(long height) {
    blocks.lookups().requireComplete();
    if (height > 0) {
      blocks.requireKept(height + 1, height + 2);
    }
    return chain.totals(height);
  }

  private void timeSinceLastDecide(Context context) throws IOException {
    long height = chain.height();
    if (height == 0) {
      blocks.lookups().awaitBlock(1);
      height = chain.height();
    }
    if (height == 0) {
      throw ApiError.notFound("nothing_decided", "no block has been decided yet; try again later");
    }
    long decided = chain.headerAt(height).map(Block::header).orElseThrow().timestampMillis();
    Json.write(context, Math.max(0, clock.millis() - decided) / 1000);
  }

  private void successRate(Context context) throws IOException {
    NodeStatus status = node.status().orElseThrow(node::notStarted);
    long views = status.view().value();
    long timedOut = Math.min(views, status.viewsTimedOut());
    Json.write(context, views == 0 ? 1.0 : (double) (views - timedOut) / views);
  }

  private void syncStatus(Context context) throws IOException {
    long decided =
        node.status()
            .filter(status -> status.state() == NodeState.RUNNING)
            .map(status -> status.decidedHeight().value())
            .orElse(0L);
    long missing = Math.max(0, decided - chain.height());
    SyncState payloads = chain.syncState();
    Long pruned = chain.oldest() > 1 ? chain.oldest() - 1 : null;
    Json.write(
        context,
        new SyncStatus(missing + payloads.missing(), missing, payloads.lowest(), 0, 0, pruned));
  }
}

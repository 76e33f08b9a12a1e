package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.common.http.ApiError;
import io.hotshot4j.examples.common.http.Json;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.TransactionPlace;
import io.hotshot4j.storage.GenesisFile;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What clients ask beside the chain: which network this is, what became of a transaction. */
record Following(ChainReader chain, NodeGateway node) {
  private static final Logger LOG = LoggerFactory.getLogger(Following.class);

  void register(RoutesConfig routes, String base) {
    routes.get(base + "/config/genesis", this::genesis);
    routes.get(base + "/submit/status/{hash}", this::status);
  }

  private void genesis(Context context) throws IOException {
    Genesis genesis = node.genesis().orElseThrow(node::notStarted);
    OutdatedClients.check(context, genesis);
    if (Binary.isWanted(context)) {
      Binary.write(context, genesis.encoded());
    } else {
      context.contentType("application/json").result(GenesisFile.format(genesis));
    }
  }

  /** How far a transaction is; in binary by ordinal. */
  enum Progress {
    UNKNOWN,
    PENDING,
    DECIDED
  }

  /**
   * What became of a transaction.
   *
   * @param status unknown, pending or decided
   * @param height of its block, if it is decided
   */
  record Status(String status, @Nullable Long height) {}

  private void status(Context context) throws IOException, InterruptedException {
    Hash hash = Parameters.hash(context);
    // In this order, or one that is decided between the two questions would be unknown.
    boolean pending = node.isPending(hash);
    Optional<Long> height = height(hash);
    long decided = node.status().map(status -> status.decidedHeight().value()).orElse(0L);
    if (height.isEmpty() && !pending && isBehind(decided)) {
      boolean mayBeMissing = chain.height() < decided && !node.readiness().ready();
      height = height(hash);
      if (height.isEmpty() && mayBeMissing) {
        throw ApiError.unavailable(
            "database",
            "the query database lacks decided blocks; try again later or ask another node");
      }
    }
    Progress progress =
        height.isPresent() ? Progress.DECIDED : pending ? Progress.PENDING : Progress.UNKNOWN;
    if (Binary.isWanted(context)) {
      CanonicalWriter writer = new CanonicalWriter(1 + Long.BYTES).u8(progress.ordinal());
      height.ifPresent(writer::i64);
      Binary.write(context, writer.toBytes());
    } else {
      String status = progress.name().toLowerCase(Locale.ROOT);
      Json.write(context, new Status(status, height.orElse(null)));
    }
  }

  private Optional<Long> height(Hash transaction) {
    return chain.transaction(transaction).map(TransactionPlace::height);
  }

  /**
   * Whether the node has decided more than can be queried. What has just left its pool is there in
   * a moment, for which this waits.
   */
  private boolean isBehind(long decided) throws InterruptedException {
    if (chain.height() >= decided) {
      return false;
    }
    try {
      chain.arrival(decided, Duration.ofMillis(500)).get();
    } catch (ExecutionException e) {
      LOG.debug("the query database is behind consensus: block {} is not stored yet", decided);
    }
    return true;
  }
}

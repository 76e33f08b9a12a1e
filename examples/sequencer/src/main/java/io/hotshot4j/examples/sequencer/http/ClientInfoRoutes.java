package io.hotshot4j.examples.sequencer.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.TransactionPlace;
import io.hotshot4j.storage.GenesisFile;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The HTTP routes that return the network's genesis and a transaction's status. */
record ClientInfoRoutes(ChainReader chain, NodeGateway node) {

  void register(RoutesConfig routes, String base) {
    routes.get(base + "/config/genesis", this::genesis);
    routes.get(base + "/submit/status/{hash}", this::status);
  }

  private void genesis(Context context) throws IOException {
    Genesis genesis = node.genesis().orElseThrow(node::notStarted);
    if (Binary.isWanted(context)) {
      Binary.write(context, genesis.encoded());
    } else {
      context.contentType("application/json").result(GenesisFile.format(genesis));
    }
  }

  /** The progress of a transaction. Binary responses contain the ordinal. */
  enum Progress {
    UNKNOWN,
    PENDING,
    DECIDED
  }

  /**
   * The status of a transaction.
   *
   * @param status unknown, pending or decided
   * @param height of its block, if it is decided
   * @param inDoubt whether it is unknown because this node has dropped it, and lacks blocks that
   *     may contain it
   */
  record Status(
      String status,
      @Nullable Long height,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean inDoubt) {}

  private void status(Context context) throws IOException {
    Hash hash = Parameters.hash(context);
    // Ask the pool before the chain. Otherwise a transaction that is decided between the two
    // look-ups would be reported as unknown.
    boolean pending = node.isPending(hash);
    boolean inDoubt = node.isInDoubt(hash);
    Optional<Long> height =
        (pending || inDoubt ? chain.transaction(hash) : new Lookups(chain, node).transaction(hash))
            .map(TransactionPlace::height);
    Progress progress =
        height.isPresent() ? Progress.DECIDED : pending ? Progress.PENDING : Progress.UNKNOWN;
    if (Binary.isWanted(context)) {
      CanonicalWriter writer = new CanonicalWriter(1 + Long.BYTES).u8(progress.ordinal());
      height.ifPresent(writer::i64);
      Binary.write(context, writer.toBytes());
    } else {
      String status = progress.name().toLowerCase(Locale.ROOT);
      Json.write(
          context,
          new Status(status, height.orElse(null), progress == Progress.UNKNOWN && inDoubt));
    }
  }
}

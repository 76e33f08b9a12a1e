package io.hotshot4j.examples.evmnode.http;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.engine.ExecutionBlock;
import io.hotshot4j.examples.evmnode.http.ExecutionIndex.Found;
import io.hotshot4j.examples.sequencer.http.Lookups;
import io.hotshot4j.examples.sequencer.http.NodeGateway;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.program.internal.http.Throttle;
import io.hotshot4j.query.ChainReader;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Says which HotShot block carries an execution block, and what made it final. */
public final class BlockRoute {
  /** Each search holds whole payloads in memory. */
  private static final int SEARCHES = 4;

  private final ExecutionIndex index;
  private final ChainReader chain;
  private final LongSupplier anchor;
  private final NodeGateway node;
  private final Lookups lookups;

  /**
   * Creates the route.
   *
   * @param anchor gives the number of the block after which the network begins, or 0 if unknown
   */
  public BlockRoute(ChainReader chain, NodeGateway node, LongSupplier anchor) {
    this.chain = chain;
    this.anchor = anchor;
    this.index = new ExecutionIndex(chain);
    this.node = node;
    this.lookups = new Lookups(chain, node);
  }

  /** Adds the route under the path of the API's version. */
  public void register(RoutesConfig routes, String base) {
    routes.get(base + "/evm/block/{number}", new Throttle(SEARCHES).around(this::answer));
  }

  record Answer(
      long number,
      String hash,
      String parentHash,
      String stateRoot,
      long timestamp,
      int transactionCount,
      String feeRecipient,
      long height,
      long view,
      long epoch,
      String leaf,
      Leader proposer,
      Finality finality) {}

  record Leader(int index, String key) {}

  /** The deciding certificate: a commit certificate, or the quorum certificate of a later block. */
  record Finality(String certificate, long height, long view, List<Integer> signers) {
    static Finality of(CommitProof proof) {
      return new Finality(
          proof.commitCertificate().isPresent() ? "commit" : "quorum",
          proof.child().height().value(),
          proof.child().view().value(),
          Arrays.stream(proof.childQc().signers().indices()).boxed().toList());
    }
  }

  private void answer(Context context) throws IOException {
    Found found = find(context);
    ExecutionBlock block = found.block();
    Block carrier = found.carrier().block();
    Proposer proposer =
        node.epochs()
            .flatMap(epochs -> epochs.membership(carrier.leaf().epoch()))
            .orElseThrow(node::notStarted)
            .leader(carrier.view());
    Json.write(
        context,
        new Answer(
            block.number(),
            block.hash().toString(),
            block.parentHash().toString(),
            block.stateRoot().toString(),
            block.timestamp(),
            block.transactions().size(),
            "0x" + block.feeRecipient().toHex(),
            carrier.height().value(),
            carrier.view().value(),
            carrier.leaf().epoch().value(),
            carrier.commitment().toString(),
            new Leader(proposer.index(), "0x" + proposer.key()),
            Finality.of(found.carrier().proof().orElseThrow())));
  }

  private Found find(Context context) {
    if (context.pathParam("number").equals("latest")) {
      return lookups.inBlocks(index::latest).orElseThrow(this::noneStored);
    }
    long number = Parameters.height(context, "number");
    return index.find(number).orElseGet(() -> findLate(number));
  }

  /** Reads the latest block first, because the one that is wanted may arrive meanwhile. */
  private Found findLate(long number) {
    if (number <= anchor.getAsLong()) {
      throw notCarried(number);
    }
    Optional<Long> latest = lookups.inBlocks(index::latest).map(it -> it.block().number());
    if (latest.isEmpty() && isPruned()) {
      throw noneStored();
    }
    long highest = latest.orElse(anchor.getAsLong());
    if (number > highest) {
      throw unknown(number, highest);
    }
    return lookups
        .inBlocks(() -> index.find(number))
        .orElseThrow(() ->
            isPruned()
                ? pruned("execution block " + number + " has been pruned")
                : notCarried(number));
  }

  private boolean isPruned() {
    return chain.oldest() > 1;
  }

  private ApiError noneStored() {
    return isPruned()
        ? pruned("all execution blocks so far have been pruned")
        : unknown(anchor.getAsLong() + 1, anchor.getAsLong());
  }

  private ApiError pruned(String what) {
    return ApiError.notFound(
        "pruned",
        "%s; this node has the HotShot blocks from height %s on; try another node"
            .formatted(what, chain.oldest()));
  }

  private static ApiError notCarried(long number) {
    return ApiError.notFound(
        "genesis_block",
        "no HotShot block carries execution block %s; the network begins after the block whose hash is the genesis's initialState"
            .formatted(number));
  }

  private static ApiError unknown(long number, long latest) {
    return ApiError.notFound(
        "unknown_number",
        "execution block %s has not been decided yet (the latest is %s); try again later"
            .formatted(number, latest));
  }
}

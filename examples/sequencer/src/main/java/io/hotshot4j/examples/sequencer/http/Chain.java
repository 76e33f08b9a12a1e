package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.ChainReader;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Looks up the blocks that requests name. For missing data it throws an API error that says whether
 * the data may still arrive.
 */
final class Chain {
  private final ChainReader reader;
  private final boolean retrieves;
  private final KnownEpochs epochs;
  private final Lookups lookups;
  private final RecentTrees trees = new RecentTrees();

  Chain(ChainReader reader, NodeGateway node) {
    this.reader = reader;
    this.retrieves = node.retrieves();
    this.epochs = new KnownEpochs(reader, node);
    this.lookups = new Lookups(reader, node);
  }

  Lookups lookups() {
    return lookups;
  }

  KnownEpochs epochs() {
    return epochs;
  }

  ChainReader reader() {
    return reader;
  }

  /** Returns the decided block at a height, or throws an API error if it is pruned or unknown. */
  ArchivedBlock block(long height) {
    requireKept(height);
    return at(height, reader::blockAt);
  }

  private <T> T at(long height, LongFunction<Optional<T>> read) {
    return read.apply(height)
        .or(() -> {
          lookups.awaitBlock(height);
          return read.apply(height);
        })
        .orElseThrow(() -> unknown(height));
  }

  /** Throws an API error if no block is decided at this height yet. */
  void requireDecided(long height) {
    if (height > reader.height()) {
      lookups.awaitBlock(height);
      if (height > reader.height()) {
        throw unknown(height);
      }
    }
  }

  /**
   * Returns the block at a height, or empty while this node may still receive it or, if {@code
   * withPayload} is set, its payload. Throws an API error if the node never will.
   */
  Optional<ArchivedBlock> arrived(long height, boolean withPayload) {
    requireKept(height);
    Optional<ArchivedBlock> block = reader.blockAt(height);
    if (withPayload && block.isPresent() && reader.firstMissing(height, height + 1).isPresent()) {
      if (!retrieves) {
        throw missing(height);
      }
      return Optional.empty();
    }
    return block;
  }

  /** Returns the leaf and header at a height, or throws an API error if they are missing. */
  Block header(long height) {
    return at(height, reader::headerAt);
  }

  /**
   * Responds with a JSON array of {@code answer} for each height from the path parameter {@code
   * from} to {@code until}, exclusive. Clients infer heights from positions, so a range that is too
   * long or incomplete is refused before the response begins.
   */
  void writeRange(Context context, int limit, boolean needsPayloads, LongFunction<?> answer)
      throws IOException {
    long from = Parameters.height(context, "from");
    long until = Parameters.height(context, "until");
    if (from > until || until - from > limit) {
      throw ApiError.badRequest(
          "invalid_range",
          "the range from %s until %s (exclusive) must contain 0 to %s heights"
              .formatted(from, until, limit));
    }
    if (from < until) {
      header(until - 1);
      requireKept(from, until);
    }
    if (needsPayloads) {
      requirePayloads(from, until);
    }
    Json.writeRange(context, from, until, answer);
  }

  /** Throws an API error unless {@code index} is below the block's transaction count. */
  static void requireIndex(long height, int index, int count) {
    if (index >= count) {
      throw ApiError.notFound(
          "no_such_transaction",
          "block %s has %s transactions, so index %s will never exist"
              .formatted(height, count, index));
    }
  }

  /** Returns a block's payload, or throws an API error if it is missing. */
  Payload payload(ArchivedBlock block) {
    return block.payload().orElseThrow(() -> missing(block.height()));
  }

  /** Returns a block's encoded payload, or throws an API error if it is missing. */
  Bytes encodedPayload(ArchivedBlock block) {
    return block.encodedPayload().get().orElseThrow(() -> missing(block.height()));
  }

  /**
   * Returns the Merkle tree over a block's payload, from which proofs are built. Throws an API
   * error if the payload is missing or invalid.
   */
  NamespaceTree provable(ArchivedBlock block) {
    return trees
        .of(
            block.block().commitment(),
            block.block().header().payloadCommitment(),
            () -> payload(block))
        .orElseThrow(() ->
            ApiError.notFound(
                "no_payload",
                "block %s commits to an invalid payload, so it counts as empty and has no proofs"
                    .formatted(block.height())));
  }

  /** Throws an API error if a payload in the range is missing. Call it before responding. */
  void requirePayloads(long from, long until) {
    reader
        .firstMissing(from, until)
        .ifPresent(height -> {
          throw missing(height);
        });
  }

  /** Throws an API error if a block in the range is pruned. {@code until} is exclusive. */
  void requireKept(long from, long until) {
    if (from < until) {
      requireKept(Math.min(Math.max(from, 1), until - 1));
    }
  }

  private void requireKept(long height) {
    if (height == 0 || height >= reader.oldest()) {
      return;
    }
    lookups.requireComplete();
    long oldest = reader.oldest(); // The block may have been restored just now.
    if (height < oldest) {
      throw ApiError.notFound(
          "pruned",
          "block %s has been pruned; this node has genesis and blocks from %s on; try another node"
              .formatted(height, oldest));
    }
  }

  /**
   * Throws an API error if this node cannot prove the block at this height to be an ancestor of
   * later ones, because its Merkle tree of blocks starts higher.
   */
  void requireProvable(long height) {
    long oldest = reader.oldest();
    long from = Math.max(reader.provableFrom(), oldest > 1 ? oldest - 1 : 0);
    if (height < from) {
      lookups.requireComplete();
      throw ApiError.notFound(
          "pruned",
          "this node has the block tree only from height %s on; try another node".formatted(from));
    }
  }

  private ApiError missing(long height) {
    String reason =
        retrieves
            ? "has not been retrieved yet; try again later"
            : "is missing and this node does not retrieve payloads; try another node";
    return ApiError.notFound("missing_payload", "the payload of block " + height + " " + reason);
  }

  /** Returns the height of the block whose leaf hash is the path parameter {@code hash}. */
  long heightOfBlock(Context context) {
    return heightOfBlock(context, Parameters.hash(context));
  }

  /** Returns the height of the block with this leaf hash, which the caller has parsed. */
  long heightOfBlock(Context context, Hash hash) {
    return lookups
        .inBlocks(() -> reader.heightOfBlock(hash))
        .orElseThrow(() -> unknownHash("block", context));
  }

  /**
   * Returns the height of the first block whose payload hash is the path parameter {@code hash}.
   */
  long heightOfPayload(Context context) {
    return heightOfPayload(context, Parameters.hash(context));
  }

  /** Returns the height of the first block with this payload hash, which the caller has parsed. */
  long heightOfPayload(Context context, Hash hash) {
    return lookups
        .inBlocks(() -> reader.heightOfPayload(hash))
        .orElseThrow(() -> unknownHash("payload", context));
  }

  /** Returns the API error for a transaction hash that is not in the chain. */
  ApiError unknownTransaction(String hash) {
    return ApiError.notFound(
        "unknown_transaction",
        "transaction %s not found up to height %s; it may be decided later"
            .formatted(hash, reader.height()));
  }

  ApiError unknown(long height) {
    requireKept(height);
    if (height == 0) {
      return ApiError.notFound(
          "unknown_height",
          "the network has not started, so there is no genesis block yet; try again later");
    }

    return ApiError.notFound(
        "unknown_height",
        "no block has been decided at height %s yet (the latest is %s); try again later"
            .formatted(height, reader.height()));
  }

  private ApiError unknownHash(String what, Context context) {
    return ApiError.notFound(
        "unknown_hash",
        "no %s up to height %s has hash %s; it may be decided later"
            .formatted(what, reader.height(), context.pathParam("hash")));
  }
}

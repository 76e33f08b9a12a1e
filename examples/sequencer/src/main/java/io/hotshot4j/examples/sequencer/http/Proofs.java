package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.light.TransactionProof;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.program.internal.http.Throttle;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.TransactionPlace;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.Optional;

/**
 * The routes whose responses carry proofs, so that clients need not trust the node.
 *
 * @param lasting marks immutable responses as cacheable
 * @param large limits concurrent responses that read a whole payload
 * @param headersHaveRoots whether each header contains the Merkle root of all earlier blocks; if
 *     not, only the states signed for contracts do
 */
record Proofs(
    Chain chain,
    BlockAnswers answers,
    DecidedDataCaching lasting,
    Throttle large,
    boolean headersHaveRoots) {
  void register(RoutesConfig routes, String base) {
    String path = base + "/availability";
    routes.get(
        path + "/block/{height}/namespace/{namespace}",
        lasting.around(large.around(this::namespace)));
    routes.get(path + "/transaction/hash/{hash}", this::transactionByHash);
    routes.get(
        path + "/transaction/{height}/{index}",
        lasting.around(large.around(this::transactionByIndex)));
    routes.get(base + "/block-state/block-height", c -> Json.write(c, chain.reader().height()));
    routes.get(base + "/block-state/{height}/{key}", lasting.around(this::blockState));
  }

  private void namespace(Context context) throws IOException {
    ArchivedBlock block = chain.block(Parameters.height(context));
    long namespace = Parameters.namespace(context);
    NamespaceTree tree = chain.provable(block);
    BlockAnswers.OfNamespace found =
        new BlockAnswers.OfNamespace(
            block, Optional.of(tree.prove(namespace)), tree.transactions(namespace));
    if (Binary.isWanted(context)) {
      Binary.write(context, answers.bytes(found));
    } else {
      Json.write(context, answers.json(found));
    }
  }

  private void transactionByIndex(Context context) throws IOException {
    long height = Parameters.height(context);
    int index = Parameters.index(context, "index");
    transaction(context, chain.block(height), index);
  }

  /**
   * Serves a transaction by hash. The look-up may wait, so it runs outside the limit on concurrent
   * large responses.
   */
  private void transactionByHash(Context context) throws Exception {
    Hash hash = Parameters.hash(context);
    TransactionPlace place =
        chain
            .lookups()
            .transaction(hash)
            .orElseThrow(() -> chain.unknownTransaction(hash.toString()));
    large.around(c -> transactionAt(c, place)).handle(context);
  }

  private void transactionAt(Context context, TransactionPlace place) throws IOException {
    ArchivedBlock block = chain.block(place.height());
    transaction(context, block, place.index());
  }

  private void transaction(Context context, ArchivedBlock block, int index) throws IOException {
    NamespaceTree tree = chain.provable(block);
    Chain.requireIndex(block.height(), index, tree.payload().transactions().size());
    Transaction transaction = tree.payload().transactions().get(index);
    TransactionProof proof = tree.proveTransaction(index);
    if (Binary.isWanted(context)) {
      CanonicalWriter writer = Binary.leaf(new CanonicalWriter(4096), block);
      Binary.write(context, proof.write(writer.bytes(transaction.bytes())).toBytes());
    } else {
      Json.write(
          context,
          ProofShapes.TransactionAnswer.of(block, index, transaction, proof, chain.epochs()));
    }
  }

  /** Serves the proof that block {@code key} is an ancestor of block {@code height}. */
  private void blockState(Context context) throws IOException {
    long height = Parameters.height(context);
    long key = Parameters.height(context, "key");
    if (key >= height) {
      throw ApiError.badRequest(
          "invalid_range",
          "key "
              + key
              + " must be below height "
              + height
              + ": a block commits to earlier blocks only");
    }
    ArchivedBlock below = chain.block(height);
    ArchivedBlock block = chain.block(key);
    chain.requireProvable(key);
    BlockProof proof = chain.reader().proofOf(key, height);
    if (headersHaveRoots && !proof.verify(block.block().leaf(), below.block())) {
      throw ApiError.notFound(
          "no_root",
          "block %s has no block tree root (its leader was late); use another height above %s"
              .formatted(height, key));
    }
    if (Binary.isWanted(context)) {
      CanonicalWriter writer = block.block().write(new CanonicalWriter(4096));
      Binary.write(context, proof.write(Binary.leaf(writer, below)).toBytes());
    } else {
      Json.write(context, ProofShapes.BlockStateAnswer.of(proof, block, below, chain.epochs()));
    }
  }
}

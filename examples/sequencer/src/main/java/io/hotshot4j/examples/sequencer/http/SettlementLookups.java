package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.SettlementProof;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.settlement.types.SettlementTree;
import io.hotshot4j.support.internal.thread.FutureFailures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;

/**
 * Reads the node's {@link SettlementTree}, the Merkle tree of decided blocks that members sign in a
 * network with a data availability (DA) committee. Waits for missing entries and signatures, or
 * throws an API error that says what the node lacks.
 */
record SettlementLookups(Chain chain, NodeGateway node) {
  /**
   * The minimum time that a request waits for the node to learn whether a stored block's payload is
   * valid. Programs that post states to L1 time out after 5 s.
   */
  private static final Duration MIN_WAIT = Duration.ofSeconds(3);

  /** Returns the {@link System#nanoTime} until which a request waits. */
  static long deadline(Duration wait) {
    return System.nanoTime() + Math.max(wait.toNanos(), MIN_WAIT.toNanos());
  }

  /** Throws an API error unless the network has a data availability (DA) committee. */
  void requireCommittee() {
    if (!node.genesis().orElseThrow(node::notStarted).availability().isDispersed()) {
      throw ApiError.notFound(
          "not_dispersed",
          "this network has no DA committee, so no block is void; use availability/block and block-state");
    }
  }

  /**
   * Throws an API error if the epoch has no {@link SettlementTree}, which needs a data availability
   * committee and protocol version 3.
   */
  void requireVersion(Membership epoch) {
    if (epoch.hasSettlementTree()) {
      return;
    }
    EpochHistory epochs = chain.epochs().all();
    String advice =
        epochs.ends(epoch.epoch(), Integer.MAX_VALUE).stream()
            .filter(end -> end.next().protocolVersion() >= SigningDomain.DA_SETTLEMENT_VERSION)
            .findFirst()
            .map(end -> "it begins at height " + end.block().height().next())
            .orElse("to switch, restart the members one at a time with --protocol-version 3");
    throw ApiError.notFound(
        "dispersed",
        "this network uses a DA committee, so contracts and clients need protocol version 3; "
            + advice);
  }

  private Membership epochAt(long height) {
    return chain.epochs().all().at(new BlockHeight(height));
  }

  SettlementTree tree() {
    return node.settlementTree()
        .orElseThrow(() ->
            ApiError.unavailable(
                "not_running", "this node has no settlement tree now; see its /readyz"));
  }

  /**
   * Returns whether the {@link SettlementTree} contains the decided block at a height, after
   * letting it catch up. Throws an API error if it never will.
   */
  boolean has(long height) {
    requireVersion(epochAt(height));
    SettlementTree tree = tree();
    if (height < tree.first().orElse(0)) {
      throw lacks(height);
    }
    // Asking for a root makes the tree catch up on which blocks are void.
    if (tree.rootBelow(height + 1).isPresent() && covers(height)) {
      return true;
    }
    requireRetrieval(tree.size(), height + 1);
    return false;
  }

  /** Returns whether the {@link SettlementTree} contains the block at a height now. */
  boolean covers(long height) {
    return node.settlementTree()
        .filter(tree -> tree.first().orElse(Long.MAX_VALUE) <= height && height < tree.size())
        .isPresent();
  }

  /**
   * Returns whether a decided block's payload is stored. Throws an API error if it never will be.
   */
  boolean hasPayload(long height) {
    if (chain.reader().firstMissing(height, height + 1).isEmpty()) {
      return true;
    }
    requireRetrieval(height, height + 1);
    if (epochAt(height).hasSettlementTree() && height < tree().first().orElse(0)) {
      throw lacks(height); // The tree has skipped it, because the members have pruned it.
    }
    return false;
  }

  private void requireRetrieval(long from, long until) {
    if (!node.retrieves()) {
      chain.requirePayloads(from, until);
    }
  }

  /**
   * Returns a future that completes once {@code holds} is true for the height, or fails with an API
   * error at the deadline.
   */
  CompletableFuture<?> await(Deferred request, long height, long deadline, LongPredicate holds) {
    return request.poll(
        () -> CompletableFuture.completedFuture(Optional.of(height).filter(holds::test)),
        deadline,
        () -> notSettled("has not retrieved all payloads up to block " + height));
  }

  /**
   * Returns a future for the members' signatures on the {@link SettlementTree} at or above a height
   * that it contains. The signers belong to the latest epoch that this node or the client knows.
   */
  CompletableFuture<TreeCertificate> certificate(
      Deferred request, long height, long clientEpoch, long deadline) {
    return request.poll(
        () ->
            tree()
                .certificate(height)
                .toCompletableFuture()
                .handleAsync(
                    (encoded, failure) -> {
                      if (failure != null) {
                        throw ApiError.unavailable(
                            "no_certificate",
                            "this node has no certificate for block %s: %s"
                                .formatted(height, FutureFailures.cause(failure).getMessage()));
                      }
                      long latest =
                          Math.max(clientEpoch, chain.epochs().all().latest().epoch().value());
                      return Optional.of(decode(encoded))
                          .filter(it -> it.signers().value() >= latest);
                    },
                    request.threads()),
        deadline,
        () -> notSettled("has no certificate from the members of the latest epoch"));
  }

  private static TreeCertificate decode(Bytes encoded) {
    try {
      return TreeCertificate.decode(encoded);
    } catch (DecodeException e) {
      throw new IllegalStateException("this node's own certificate is malformed", e);
    }
  }

  Block settled(Block block) {
    return tree().settled(block).orElseThrow(() -> lacks(block.height().value()));
  }

  Hash rootBelow(long height) {
    return tree().rootBelow(height).orElseThrow(() -> lacks(height));
  }

  /**
   * Returns the Merkle path of the block at {@code height} in the {@link SettlementTree} as of
   * height {@code state}. It is empty if the two heights are equal.
   */
  BlockProof path(long height, long state) {
    return new BlockProof(
        height == state ? List.of() : tree().path(height, state).orElseThrow(() -> lacks(height)));
  }

  /**
   * Returns the proof that these blocks are in the Merkle tree that the certificate signs. For a
   * block with an invalid payload, pass the empty replacement that {@link #settled} returns.
   */
  SettlementProof prove(List<Block> forms, TreeCertificate certificate) {
    var certified =
        new SettlementProof.Tree(certificate.height(), certificate.leaf(), certificate.blocks());
    List<BlockProof> paths = new ArrayList<>();
    for (Block form : forms) {
      BlockProof path = path(form.height().value(), certificate.height());
      if (!certified.contains(form, path)) {
        throw Lookups.cannotTell(
            "database", "its database and the certified tree differ at block " + form.height());
      }
      paths.add(path);
    }
    return paths.isEmpty()
        ? SettlementProof.NONE
        : new SettlementProof(certificate.encoded(), paths);
  }

  private ApiError lacks(long height) {
    return ApiError.notFound(
        "pruned",
        "this node's settlement tree lacks block %s, and starts at height %s; try another node"
            .formatted(height, tree().first().orElse(0)));
  }

  private static ApiError notSettled(String why) {
    return ApiError.notFound("not_settled", "this node " + why + " yet; try again later");
  }
}

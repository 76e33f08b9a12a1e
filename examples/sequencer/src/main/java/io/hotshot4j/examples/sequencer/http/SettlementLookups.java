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

/** Waits for the node's settlement tree and its certificates, and explains what the node lacks. */
record SettlementLookups(Chain chain, NodeGateway node) {
  /**
   * The minimum time to wait until it is known whether a stored block is void. L1 writers time out
   * after 5 s.
   */
  private static final Duration MIN_WAIT = Duration.ofSeconds(3);

  /** Returns the {@link System#nanoTime} until which a request waits. */
  static long deadline(Duration wait) {
    return System.nanoTime() + Math.max(wait.toNanos(), MIN_WAIT.toNanos());
  }

  /** Refuses a network without a DA committee. */
  void requireCommittee() {
    if (!node.genesis().orElseThrow(node::notStarted).availability().isDispersed()) {
      throw ApiError.notFound(
          "not_dispersed",
          "this network has no DA committee, so no block is void; use availability/block and block-state");
    }
  }

  /** Refuses an epoch of a network with a DA committee before protocol version 3. */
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
        .orElseThrow(
            () ->
                ApiError.unavailable(
                    "not_running", "this node has no settlement tree now; see its /readyz"));
  }

  /** Returns whether the tree has a decided height. Refuses one that it will never have. */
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

  /** Returns whether the tree has a height now. */
  boolean covers(long height) {
    return node.settlementTree()
        .filter(tree -> tree.first().orElse(Long.MAX_VALUE) <= height && height < tree.size())
        .isPresent();
  }

  /** Returns whether a decided block's payload is stored. Refuses one that never will be. */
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

  /** Completes once a condition on the block at a height holds. */
  CompletableFuture<?> await(Deferred request, long height, long deadline, LongPredicate holds) {
    return request.poll(
        () -> CompletableFuture.completedFuture(Optional.of(height).filter(holds::test)),
        deadline,
        () -> notSettled("has not retrieved all payloads up to block " + height));
  }

  /**
   * Completes with a certificate at or above a height that the tree has. Its signers are of the
   * latest epoch that this node or the client knows.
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
   * Returns the path of a block in the state at a height, which is empty for that state's block.
   */
  BlockProof path(long height, long state) {
    return new BlockProof(
        height == state ? List.of() : tree().path(height, state).orElseThrow(() -> lacks(height)));
  }

  /**
   * Returns the proof that these blocks are in the certified tree. A void block must be given as
   * its stand-in.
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

package io.hotshot4j.client;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.PayloadVerifier;
import io.hotshot4j.light.RangeProof;
import io.hotshot4j.light.SettlementProof;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Fetches and verifies blocks from one node of a network with a DA committee. There a decided block
 * can be void: its payload is never delivered, and it counts as empty. So a block's contents must
 * also be proven against a Merkle root that members have signed. See
 * doc/spec/committee.md#certificates. Thread-safe.
 */
record SettledReads(
    NodeConnection node, Network network, Connections connections, ClientTimeouts timeouts) {
  private static final String ROUTE = "availability/settled/";

  /**
   * A block as contracts on L1 see it, which is an empty copy if its payload is never delivered,
   * and the Merkle root over all earlier blocks in that form. Both are verified.
   */
  record Entry(Block form, Hash rootBelow) {}

  private record Range(RangeProof blocks, SettlementProof proof) {
    static Range decode(Bytes bytes) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(bytes);
      RangeProof blocks = RangeProof.read(reader);
      return new Range(blocks, rest(reader, blocks.blocks().size()));
    }
  }

  private static SettlementProof rest(CanonicalReader reader, int maxPaths) throws DecodeException {
    SettlementProof proof = SettlementProof.read(reader, maxPaths);
    reader.end();
    return proof;
  }

  /**
   * Fetches and verifies a namespace's transactions in a range of blocks. Returns empty if the node
   * does not have the first block yet, or cannot prove yet whether its payload counts.
   */
  CompletableFuture<Optional<NodeConnection.Batch>> blocks(
      long namespace, long from, long until, Duration wait) {
    String path = ROUTE + from + "/" + until + "/namespace/" + Long.toUnsignedString(namespace);
    return ask(
        path,
        from,
        wait,
        answer ->
            answer.isNotFound("unknown_height") || answer.isNotFound("not_settled")
                ? CompletableFuture.completedFuture(Optional.empty())
                : checked(namespace, from, NodeConnection.successful(answer))
                    .thenApply(Optional::of));
  }

  private CompletableFuture<NodeConnection.Batch> checked(
      long namespace, long from, Answer answer) {
    Range range = NodeConnection.decode(answer, Range::decode);
    RangeProof blocks = range.blocks();
    return node.evidence(blocks.epoch(), NodeConnection.height(from), blocks.last())
        .thenAccept(ancestry ->
            NodeFault.refuse(
                ancestry
                    .map(known -> blocks.objectionToBlocks(from, known.proof(), known.end()))
                    .orElseGet(() -> blocks.objectionToBlocks(from, network.finality()))))
        .thenCompose(isFinal -> tree(range.proof()))
        .thenApply(tree -> {
          NodeFault.refuse(blocks.objectionToContent(namespace, tree, range.proof().paths()));
          return node.batch(from, blocks, answer);
        });
  }

  private record Decided(Block block, Optional<CommitProof> proof) {
    static Decided decode(Bytes bytes) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(bytes);
      Block block = Block.read(reader);
      Bytes proof = reader.bytes(reader.remaining(), "length of a commit proof");
      return new Decided(
          block,
          proof.isEmpty()
              ? Optional.empty()
              : Optional.of(CommitProof.read(new CanonicalReader(proof))));
    }
  }

  /**
   * Fetches and verifies the block at a height, with its header as decided. That needs neither the
   * payload nor a proof of whether the payload counts.
   */
  CompletableFuture<Block> block(long height) {
    return block(height, true);
  }

  private CompletableFuture<Block> block(long height, boolean mayUseDescendant) {
    return node.askForProof("availability/leaf/" + height, timeouts.answer())
        .thenComposeAsync(
            answer -> {
              Decided claim =
                  NodeConnection.decode(NodeConnection.successful(answer), Decided::decode);
              Block block = claim.block();
              if (block.height().value() != height) {
                throw NodeFault.of(
                    "the node returned block " + block.height() + " instead of " + height);
              }
              long subject = claim.proof().map(it -> it.subject().height().value()).orElse(height);
              return node.isFinal(block, claim.proof())
                  .thenCompose(isFinal -> {
                    if (isFinal) {
                      return CompletableFuture.completedFuture(block);
                    }
                    if (!mayUseDescendant || subject <= height) {
                      throw NodeFault.of("there is no proof that a quorum decided block " + height);
                    }
                    return block(subject, false)
                        .thenCompose(newer -> node.auditPath(block, newer))
                        .thenApply(path -> block);
                  });
            },
            connections.threads());
  }

  /**
   * Fetches and verifies the {@link HotShotClient#settled} form of a final block, and the Merkle
   * root over the blocks before it.
   */
  CompletableFuture<Entry> entry(Block block) {
    long height = block.height().value();
    return ask(
        ROUTE + height,
        height,
        Duration.ZERO,
        answer -> {
          SettlementProof proof =
              NodeConnection.decode(
                  NodeConnection.successful(answer), bytes -> rest(new CanonicalReader(bytes), 1));
          return tree(proof)
              .thenApply(tree ->
                  tree.flatMap(it -> entry(block, it, proof.paths().get(0)))
                      .orElseThrow(() -> NodeFault.of("no certificate covers block " + height)));
        });
  }

  private static Optional<Entry> entry(Block block, SettlementProof.Tree tree, BlockProof path) {
    Block form = tree.contains(block, path) ? block : PayloadVerifier.standIn(block);
    return tree.rootBelow(form, path).map(root -> new Entry(form, root));
  }

  /**
   * Fetches and verifies the Merkle path from the {@link HotShotClient#settled} form of {@code
   * older} to the root over the blocks before {@code newer}.
   */
  CompletableFuture<List<Hash>> auditPath(Block older, Block newer) {
    long height = older.height().value();
    long size = newer.height().value();
    return ask(
        ROUTE + height + "/at/" + size,
        height,
        Duration.ZERO,
        answer -> {
          BlockProof path =
              NodeConnection.decode(NodeConnection.successful(answer), SettledReads::path);
          return entry(newer)
              .thenApply(top -> {
                if (Stream.of(older, PayloadVerifier.standIn(older))
                    .noneMatch(form -> path.verify(form.leaf(), size, top.rootBelow()))) {
                  throw NodeFault.of("the audit path is false");
                }
                return path.path();
              });
        });
  }

  private static BlockProof path(Bytes answer) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(answer);
    Block.read(reader);
    return BlockProof.read(reader);
  }

  /**
   * Verifies the members' signatures on the Merkle root in a proof, and returns the signed tree;
   * empty if the proof has no Merkle paths, and so needs none.
   */
  private CompletableFuture<Optional<SettlementProof.Tree>> tree(SettlementProof proof) {
    if (proof.paths().isEmpty()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    TreeCertificate certificate =
        NodeConnection.decode(proof.certificate(), TreeCertificate::decode);
    return node.learn(certificate.signers())
        .thenApply(ignored -> {
          if (!network.finality().knows(certificate.signers())) {
            network.requireSupported(latest().root().height().next());
          }
          node.requireKnown(certificate.signers());
          return Optional.of(network.certificates().verify(certificate, latest()));
        });
  }

  /**
   * Sends a request that names the latest known epoch, and verifies the answer. If the client
   * learns of a later epoch meanwhile, an honest node's certificate may no longer count, so a
   * request that fails is then repeated.
   */
  private <T> CompletableFuture<T> ask(
      String path, long height, Duration wait, Function<Answer, CompletableFuture<T>> verify) {
    Epoch known = latest().epoch();
    CompletableFuture<Answer> asked =
        node.askForProof(
            path + "?wait=" + wait.toMillis() + "&epoch=" + known, wait.plus(timeouts.answer()));
    Function<Throwable, CompletableFuture<T>> retry =
        failure ->
            latest().epoch().equals(known)
                ? CompletableFuture.failedFuture(failure)
                : ask(path, height, wait, verify);
    return Connections.linked(
        asked,
        asked.thenComposeAsync(
            answer ->
                answer.isNotFound("dispersed")
                    ? block(height)
                        .thenCompose(isFinal -> node.epochs())
                        .thenApply(epochs -> {
                          throw beforeTree(height, epochs);
                        })
                    : verify.apply(answer).exceptionallyCompose(retry),
            connections.threads()));
  }

  /**
   * Returns the fault to raise when a node claims that a final block predates protocol version 3:
   * the node's own if the claim is false, and otherwise {@link NodeFault#unreadable}.
   */
  private static NodeFault beforeTree(long height, EpochHistory epochs) {
    Membership epoch = epochs.at(NodeConnection.height(height));
    if (epoch.hasSettlementTree()) {
      return NodeFault.of(
          "the node falsely claims that block " + height + " predates protocol version 3");
    }
    String advice =
        Stream.iterate(
                Optional.of(epoch),
                Optional::isPresent,
                it -> epochs.membership(it.orElseThrow().epoch().next()))
            .flatMap(Optional::stream)
            .filter(Membership::hasSettlementTree)
            .findFirst()
            .map(first -> "the first readable height is " + first.root().height().next())
            .orElse("the members must raise the version, and only later blocks will be readable");
    return NodeFault.unreadable(
        "block %d cannot be verified, because a network with a DA committee needs protocol version 3: %s"
            .formatted(height, advice));
  }

  private Membership latest() {
    return network.finality().epochs().latest();
  }
}

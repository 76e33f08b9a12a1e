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
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Fetches and verifies blocks from one node of a network with a DA committee. There a decided block
 * can be void: its payload is never delivered, and it counts as empty. So a block's contents must
 * also be proven against a Merkle root that members have signed. See
 * doc/spec/committee.md#certificates. Thread-safe.
 */
record SettledReads(NodeConnection node, Network network, ClientTimeouts timeouts) {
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
  Optional<NodeConnection.Batch> blocks(long namespace, long from, long until, Duration wait) {
    String path = ROUTE + from + "/" + until + "/namespace/" + Long.toUnsignedString(namespace);
    return ask(
        path,
        from,
        wait,
        answer ->
            answer.isNotFound("unknown_height") || answer.isNotFound("not_settled")
                ? Optional.empty()
                : Optional.of(checked(namespace, from, NodeConnection.successful(answer))));
  }

  private NodeConnection.Batch checked(long namespace, long from, Answer answer) {
    Range range = NodeConnection.decode(answer, Range::decode);
    RangeProof blocks = range.blocks();
    NodeFault.refuse(
        node.evidence(blocks.epoch(), NodeConnection.height(from), blocks.last())
            .map(known -> blocks.objectionToBlocks(from, known.proof(), known.end()))
            .orElseGet(() -> blocks.objectionToBlocks(from, network.finality())));
    NodeFault.refuse(
        blocks.objectionToContent(namespace, tree(range.proof()), range.proof().paths()));
    return node.batch(from, blocks, answer);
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
  Block block(long height) {
    return block(height, true);
  }

  private Block block(long height, boolean mayUseDescendant) {
    Answer answer = node.askForProof("availability/leaf/" + height, timeouts.answer());
    Decided claim = NodeConnection.decode(NodeConnection.successful(answer), Decided::decode);
    Block block = claim.block();
    if (block.height().value() != height) {
      throw NodeFault.of("the node returned block " + block.height() + " instead of " + height);
    }
    if (!node.isFinal(block, claim.proof())) {
      long subject = claim.proof().map(it -> it.subject().height().value()).orElse(height);
      if (!mayUseDescendant || subject <= height) {
        throw NodeFault.of("there is no proof that a quorum decided block " + height);
      }
      node.auditPath(block, block(subject, false));
    }
    return block;
  }

  /**
   * Fetches and verifies the {@link HotShotClient#settled} form of a final block, and the Merkle
   * root over the blocks before it.
   */
  Entry entry(Block block) {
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
              .flatMap(it -> entry(block, it, proof.paths().getFirst()))
              .orElseThrow(() -> NodeFault.of("no certificate covers block " + height));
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
  List<Hash> auditPath(Block older, Block newer) {
    long height = older.height().value();
    long size = newer.height().value();
    return ask(
        ROUTE + height + "/at/" + size,
        height,
        Duration.ZERO,
        answer -> {
          BlockProof path =
              NodeConnection.decode(NodeConnection.successful(answer), SettledReads::path);
          Hash root = entry(newer).rootBelow();
          if (Stream.of(older, PayloadVerifier.standIn(older))
              .noneMatch(form -> path.verify(form.leaf(), size, root))) {
            throw NodeFault.of("the audit path is false");
          }
          return path.path();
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
  private Optional<SettlementProof.Tree> tree(SettlementProof proof) {
    if (proof.paths().isEmpty()) {
      return Optional.empty();
    }
    TreeCertificate certificate =
        NodeConnection.decode(proof.certificate(), TreeCertificate::decode);
    node.learn(certificate.signers());
    if (!network.finality().knows(certificate.signers())) {
      network.requireSupported(latest().root().height().next());
    }
    node.requireKnown(certificate.signers());
    return Optional.of(network.certificates().verify(certificate, latest()));
  }

  /**
   * Sends a request that names the latest known epoch, and verifies the answer. If the client
   * learns of a later epoch meanwhile, an honest node's certificate may no longer count, so a
   * request that fails is then repeated.
   */
  private <T> T ask(String path, long height, Duration wait, Function<Answer, T> verify) {
    Epoch known = latest().epoch();
    Answer answer =
        node.askForProof(
            path + "?wait=" + wait.toMillis() + "&epoch=" + known, wait.plus(timeouts.answer()));
    if (answer.isNotFound("dispersed")) {
      block(height); // Shows that the block is final.
      throw beforeTree(height, node.epochs());
    }
    try {
      return verify.apply(answer);
    } catch (NodeFault e) {
      if (latest().epoch().equals(known)) {
        throw e;
      }
      return ask(path, height, wait, verify);
    }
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

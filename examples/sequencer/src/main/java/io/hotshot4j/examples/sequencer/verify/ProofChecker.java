package io.hotshot4j.examples.sequencer.verify;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.light.PayloadVerifier;
import io.hotshot4j.light.SettlementProof;
import io.hotshot4j.vid.NamespaceRanges;
import io.hotshot4j.vid.VidScheme;
import java.util.Optional;
import java.util.function.Predicate;

/** Verifies the proofs in downloaded API responses ({@link ProofDocument}) for one network. */
public final class ProofChecker {
  private final Genesis genesis;
  private final FinalityVerifier finality;

  /** Creates a checker for the first epoch of a network that uses Ed25519 signatures. */
  public ProofChecker(Genesis genesis) {
    this(genesis, new FinalityVerifier(genesis, Ed25519.quorumScheme()));
  }

  /** Creates a checker for the epochs that a verifier of this network knows. */
  public ProofChecker(Genesis genesis, FinalityVerifier finality) {
    this.genesis = genesis;
    this.finality = finality;
  }

  /**
   * Verifies a downloaded response, optionally with the block's payload. In a network with a data
   * availability (DA) committee, the payload is needed to prove that transactions are in the block.
   *
   * @param ofBlock a second document that proves the same block final, if the first does not
   * @param encoded the claimed payload
   */
  public Verdict check(
      ProofDocument document, Optional<ProofDocument> ofBlock, Optional<Bytes> encoded) {
    return check(document, ofBlock, encoded, Optional.empty());
  }

  /**
   * Verifies a downloaded response. In a network with a data availability committee, proving that
   * transactions are in a block needs either the payload ({@code encoded}) or the members' signed
   * confirmation that it is valid ({@code settlement}).
   */
  public Verdict check(
      ProofDocument document,
      Optional<ProofDocument> ofBlock,
      Optional<Bytes> encoded,
      Optional<SettlementProof> settlement) {
    Verdict block = isFinal(document);
    if (!block.proven() && ofBlock.isPresent()) {
      Hash leaf = document.block().leaf().commitment();
      if (!ofBlock.get().block().leaf().commitment().equals(leaf)) {
        return Verdict.no("the --block document is about another block, not " + leaf);
      }
      block = isFinal(ofBlock.get());
    }
    if (!block.proven()) {
      return block;
    }
    if (!isHeaderOfLeaf(document.block())) {
      return Verdict.no("the block's header does not match the commitment in its leaf");
    }
    Optional<String> excess =
        membership(document.block()).limits().objectionTo(document.block().header());
    if (excess.isPresent()) {
      return Verdict.no(excess.get());
    }
    if (!hasRightProposer(document.block())
        || document instanceof ProofDocument.OfOlderBlock older
            && !hasRightProposer(older.below())) {
      return Verdict.no("the header's proposer is not the leader of the block's view");
    }
    PayloadVerifier payloads =
        new PayloadVerifier(
            membership(document.block()),
            bytes -> scheme(document.block()).commitment(bytes, NamespaceRanges.NONE));
    if (encoded.isPresent()
        && payloads.payload(document.block().header(), encoded.get()).isEmpty()) {
      return Verdict.no("this is not the payload of block " + document.height());
    }
    Optional<String> objection = settlement.flatMap(proof -> objection(proof, document.block()));
    return objection
        .map(Verdict::no)
        .orElse(
            content(
                document,
                block,
                encoded.isPresent() || settlement.isPresent() || payloads.isVouchedFor()));
  }

  private Optional<String> objection(SettlementProof proof, Evidence evidence) {
    Block block = new Block(evidence.leaf(), evidence.header());
    try {
      TreeCertificate certificate = TreeCertificate.decode(proof.certificate());
      Optional<String> objection = certificate.objectionOfClient(finality.epochs().latest());
      var tree =
          new SettlementProof.Tree(certificate.height(), certificate.leaf(), certificate.blocks());
      Predicate<Block> covers =
          form -> proof.paths().stream().anyMatch(path -> tree.contains(form, path));
      if (objection.isPresent() || covers.test(block)) {
        return objection;
      }
      return Optional.of(
          covers.test(PayloadVerifier.standIn(block))
              ? "block " + block.height() + " is void, so it has no transactions"
              : "the certificate does not cover block " + block.height());
    } catch (DecodeException e) {
      return Optional.of("the certificate is malformed: " + e.getMessage());
    }
  }

  private Verdict content(ProofDocument document, Verdict block, boolean isKnown) {
    return switch (document) {
      case ProofDocument.OfNamespace namespace -> namespace(namespace, block, isKnown);
      case ProofDocument.OfTransaction transaction -> transaction(transaction, block, isKnown);
      case ProofDocument.OfCommon common -> common(common, block);
      case ProofDocument.OfShare share -> share(share, block);
      case ProofDocument.OfLeaf _, ProofDocument.OfOlderBlock _ -> block;
    };
  }

  private static Verdict namespace(
      ProofDocument.OfNamespace document, Verdict block, boolean payloadKnown) {
    Hash commitment = document.block().header().payloadCommitment();
    String namespace = Long.toUnsignedString(document.proof().namespace());
    int count = document.transactions().size();
    if (!document.proof().verify(document.transactions(), commitment)) {
      return Verdict.no(
          count == 0
              ? "the proof does not show that namespace " + namespace + " is absent"
              : "the transactions of namespace " + namespace + " are wrong or incomplete");
    }
    if (count > 0 && !payloadKnown) {
      return unseen(document, "these " + count + " transactions of namespace " + namespace);
    }
    return Verdict.yes(
        count == 0
            ? "block %s has no transactions in namespace %s; %s"
                .formatted(document.height(), namespace, block.text())
            : "these %s are all the transactions of namespace %s in block %s; %s"
                .formatted(count, namespace, document.height(), block.text()));
  }

  private static Verdict transaction(
      ProofDocument.OfTransaction document, Verdict block, boolean payloadKnown) {
    Hash hash = document.transaction().hash();
    Hash commitment = document.block().header().payloadCommitment();
    if (!document.proof().verify(hash, commitment)) {
      return Verdict.no("the proof does not show that the block contains transaction " + hash);
    }
    if (!payloadKnown) {
      return unseen(document, "transaction " + hash);
    }
    return Verdict.yes(
        "transaction %s is in block %s, at position %s of namespace %s; %s"
            .formatted(
                hash,
                document.block().height(),
                document.proof().position(),
                Long.toUnsignedString(document.proof().namespace()),
                block.text()));
  }

  /**
   * Returns the "not proven" verdict for transactions of a block whose payload is not known to be
   * valid. Such a block may count as empty, so only a proof of absence holds without the payload.
   */
  private static Verdict unseen(ProofDocument document, String what) {
    return Verdict.no(
        ("the header of block %s commits to %s, and the block is final; but this"
                + " network has a DA committee, so voters may not have seen a matching payload:"
                + " download availability/payload/%s and pass it with --payload, or (from protocol"
                + " version 3) availability/settled/%s with --certificate")
            .formatted(document.height(), what, document.height(), document.height()));
  }

  private Verdict common(ProofDocument.OfCommon document, Verdict block) {
    Hash commitment = document.block().header().vidCommitment();
    if (!scheme(document.block()).verify(commitment, document.common())) {
      return Verdict.no("the VID common data does not match the header's vid_commitment");
    }
    return Verdict.yes(
        "this is the VID common data of block %s, whose payload has %s bytes; %s"
            .formatted(document.block().height(), document.common().payloadLength(), block.text()));
  }

  private Verdict share(ProofDocument.OfShare document, Verdict block) {
    Hash commitment = document.block().header().vidCommitment();
    VidScheme scheme = scheme(document.block());
    if (!scheme.verify(commitment, document.common(), document.share())) {
      return Verdict.no(
          "the shares of member "
              + document.share().member()
              + " do not match the header's vid_commitment");
    }
    return Verdict.yes(
        "these are the shares of member %s for block %s, %s of %s; %s"
            .formatted(
                document.share().member(),
                document.block().height(),
                scheme.shape().sharesOf(document.share().member()),
                scheme.shape(),
                block.text()));
  }

  private Verdict isFinal(ProofDocument document) {
    if (!(document instanceof ProofDocument.OfOlderBlock older)) {
      return isFinal(document.block());
    }
    if (!isHeaderOfLeaf(older.below())) {
      return Verdict.no("the newer block's header does not match the commitment in its leaf");
    }
    Block newer = new Block(older.below().leaf(), older.below().header());
    if (!older.proof().verify(older.block().leaf(), newer)) {
      return Verdict.no(
          "the path does not show that the block is an ancestor of block "
              + older.below().height());
    }
    Verdict below = isFinal(older.below());
    return below.proven()
        ? Verdict.yes(
            name(older.block()) + " is final: it is an ancestor of a final block; " + below.text())
        : below;
  }

  private Verdict isFinal(Evidence block) {
    if (finality.isGenesis(block.leaf())) {
      return Verdict.yes(name(block) + " is the genesis block");
    }
    if (finality.isEnd(block.leaf())) {
      return Verdict.yes(name(block) + " is final: it ends epoch " + block.leaf().epoch());
    }
    Optional<String> obstacle = obstacle(block.leaf());
    if (obstacle.isPresent()) {
      return Verdict.no(obstacle.get());
    }
    if (block.proof().isEmpty()) {
      return Verdict.no("there is no commit proof, and it is not the genesis block");
    }
    CommitProof proof = block.proof().get();
    boolean byCommitVotes = proof.commitCertificate().isPresent();
    if (byCommitVotes && block.header().end().isPresent()) {
      return Verdict.no("commit votes cannot decide the end of an epoch");
    }
    Optional<String> objection = finality.objectionTo(block.leaf(), proof);
    if (objection.isEmpty()) {
      Committee committee = membership(block).committee();
      SignerSet signers = proof.childQc().signers();
      return Verdict.yes(
          "%s is final: %ssigned by %s of %s members%s with stake %s of %s"
              .formatted(
                  name(block),
                  byCommitVotes ? "commit votes " : "",
                  signers.size(),
                  committee.size(),
                  hasChanged() ? " of epoch " + block.leaf().epoch() : "",
                  committee.weightOf(signers),
                  committee.totalStake()));
    }
    Optional<Block> end = finality.endAbove(block.leaf());
    if (end.isPresent() && finality.isBelowCheckpoint(block.leaf())) {
      return Verdict.no(
          ("block %s is below the checkpoint, where certificates do not count: download"
                  + " block-state/%s/%s and pass it with --block")
              .formatted(block.height(), end.get().height(), block.height()));
    }
    if (!proof.isAbout(block.leaf().commitment())) {
      return Verdict.no(
          ("the commit proof is about another block, at height %s: download"
                  + " block-state/:height/%s for a later height and pass it with --block")
              .formatted(proof.subject().height(), block.height()));
    }
    if (!proof.isLinked()) {
      return Verdict.no("the leaves of the commit proof are not linked");
    }
    return Verdict.no(
        hasChanged() || byCommitVotes
            ? "the commit proof is refused: " + objection.get()
            : "the certificate is not signed by a quorum of the members in this genesis");
  }

  /** Returns why this leaf's certificate cannot be checked, or empty if it can. */
  private Optional<String> obstacle(Leaf leaf) {
    String advice = "; name a node with --url, or pass node/epoch-ends/%s with --ends";
    Epoch latest = finality.epochs().latest().epoch();
    if (!finality.knows(Epoch.FIRST)) {
      return Optional.of(
          "the known ends of epochs do not reach the checkpoint, which must be the last block of an epoch"
              + advice.formatted(latest));
    }
    return finality
        .upgradeFor(leaf.height())
        .or(() ->
            finality.knows(leaf.epoch())
                ? Optional.empty()
                : Optional.of(
                    "block %s is from epoch %s, but the end of epoch %s is not known"
                            .formatted(leaf.height(), leaf.epoch(), latest)
                        + advice.formatted(latest)));
  }

  private boolean hasChanged() {
    return finality.knows(Epoch.FIRST.next());
  }

  /** Returns the membership of a block that has been proven final. */
  private Membership membership(Evidence block) {
    return finality.epochs().at(block.leaf().height());
  }

  private VidScheme scheme(Evidence block) {
    return VidScheme.of(membership(block).committee());
  }

  private boolean hasRightProposer(Evidence block) {
    return block.proposer().isEmpty()
        || block.height() > 0
            && membership(block).leader(block.leaf().view()).equals(block.proposer().get());
  }

  private static boolean isHeaderOfLeaf(Evidence block) {
    return block.leaf().header().equals(block.header().commitment());
  }

  private static String name(Evidence block) {
    return "block " + block.height() + " (" + block.leaf().commitment() + ")";
  }
}

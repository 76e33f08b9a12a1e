package io.hotshot4j.examples.sequencer.verify;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.View;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.node.members.ChainFormat;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A block as an API response claims it, not yet verified: {@code {leaf, header, commit_proof}}.
 *
 * @param header the claimed header of the leaf
 * @param proof the claimed proof of finality
 * @param proposer the claimed proposer; earlier releases name none
 */
public record Evidence(
    Leaf leaf, BlockHeader header, Optional<CommitProof> proof, Optional<Proposer> proposer) {
  static Evidence read(Fields fields) throws DocumentException {
    Optional<CommitProof> proof =
        fields.has("commit_proof")
            ? Optional.of(proof(fields.object("commit_proof")))
            : Optional.empty();
    Leaf leaf = leaf(fields.object("leaf"));
    Fields header = fields.object("header");
    Optional<Proposer> proposer =
        header.has("proposer")
            ? Optional.of(proposer(header.object("proposer")))
            : Optional.empty();
    return new Evidence(leaf, header(header, leaf), proof, proposer);
  }

  private static Proposer proposer(Fields fields) throws DocumentException {
    return new Proposer(fields.integer("index"), fields.key("key"));
  }

  long height() {
    return leaf.height().value();
  }

  private static Leaf leaf(Fields fields) throws DocumentException {
    Leaf leaf =
        new Leaf(
            new View(fields.number("view_number", View.MAX_VALUE)),
            new Epoch(fields.number("epoch", View.MAX_VALUE)),
            new BlockHeight(fields.number("height", View.MAX_VALUE)),
            fields.hash("parent_commitment"),
            fields.hash("header_commitment"));
    if (!leaf.commitment().equals(fields.hash("commitment"))) {
      throw new DocumentException(
          "'"
              + fields.where()
              + "' does not match its stated commitment; the actual commitment is "
              + leaf.commitment());
    }
    return leaf;
  }

  /**
   * Parses a block header from the JSON fields that its hash covers. The other fields repeat the
   * leaf's, and must match.
   */
  private static BlockHeader header(Fields fields, Leaf leaf) throws DocumentException {
    long millis = fields.number("timestamp_millis", Long.MAX_VALUE);
    if (fields.number("height", Long.MAX_VALUE) != leaf.height().value()
        || fields.number("view", Long.MAX_VALUE) != leaf.view().value()
        || fields.number("epoch", Long.MAX_VALUE) != leaf.epoch().value()
        || fields.number("timestamp", Long.MAX_VALUE) != millis / 1000
        || !fields.hash("parent").equals(leaf.parent())) {
      throw new DocumentException(
          "'" + fields.where() + "' contradicts the leaf in height, view, epoch, parent or time");
    }
    Bytes application = fields.has("application") ? fields.bytes("application") : Bytes.EMPTY;
    if (application.length() > BlockHeader.MAX_APPLICATION_BYTES) {
      throw new DocumentException(
          "'%s.application' is longer than %d bytes"
              .formatted(fields.where(), BlockHeader.MAX_APPLICATION_BYTES));
    }
    BlockHeader header =
        new BlockHeader(
            fields.hash("payload_commitment"),
            fields.integer("payload_length"),
            fields.integer("num_transactions"),
            fields.hash("vid_commitment"),
            millis,
            fields.hash("block_merkle_tree_root"),
            application);
    if (fields.has("next_epoch")) {
      header = header.ending(next(fields.object("next_epoch")));
    }
    if (fields.has("l1_position")) {
      requirePosition(fields.object("l1_position"), header);
    }
    return header;
  }

  private static void requirePosition(Fields fields, BlockHeader header) throws DocumentException {
    L1Block block =
        new L1Block(
            fields.number("number", Long.MAX_VALUE),
            fields.hash("hash"),
            fields.number("timestamp", Long.MAX_VALUE));
    long next = fields.number("next", Long.MAX_VALUE);
    Bytes inbox = fields.encoded("inbox", bytes -> bytes);
    if (inbox.length() != EthereumAddress.LENGTH
        || !ChainFormat.l1Position(header)
            .equals(Optional.of(new L1Position(inbox, block, next)))) {
      throw new DocumentException(
          "'" + fields.where() + "' contradicts the header's application data");
    }
  }

  private static NextEpoch next(Fields fields) throws DocumentException {
    NextEpoch next =
        fields.encoded(
            "encoded",
            bytes -> {
              CanonicalReader reader = new CanonicalReader(bytes);
              NextEpoch read = NextEpoch.read(reader);
              reader.end();
              return read;
            });
    List<Map.Entry<PublicKey, Long>> stated =
        fields.list(
            "members",
            Committee.MAX_MEMBERS,
            (node, where) -> {
              Fields member = Fields.of(node, where);
              return Map.entry(member.key("key"), member.number("stake", Long.MAX_VALUE));
            });
    List<Map.Entry<PublicKey, Long>> actual =
        next.committee().members().stream().map(it -> Map.entry(it.key(), it.stake())).toList();
    if (!stated.equals(actual) || fields.integer("protocol_version") != next.protocolVersion()) {
      throw new DocumentException(
          "'" + fields.where() + "' contradicts its encoding in members or protocol version");
    }
    return next;
  }

  private static CommitProof proof(Fields fields) throws DocumentException {
    List<Leaf> path =
        fields.list("path", CommitProof.MAX_PATH, (node, where) -> leaf(Fields.of(node, where)));
    if (path.isEmpty()) {
      throw new DocumentException("'" + fields.where() + ".path' has no leaf");
    }
    if (fields.has("commit_certificate")) {
      if (fields.has("child") || fields.has("child_qc")) {
        throw new DocumentException(
            "'%s' must have either commit_certificate, or child and child_qc"
                .formatted(fields.where()));
      }
      return new CommitProof(
          path, path.getLast(), certificate(fields.object("commit_certificate")));
    }
    CommitProof proof =
        new CommitProof(path, leaf(fields.object("child")), certificate(fields.object("child_qc")));
    if (proof.quorumCertificate().isEmpty()) {
      throw new DocumentException(
          "'" + fields.where() + ".child' is the path's last leaf instead of its child");
    }
    return proof;
  }

  private static QuorumCertificate certificate(Fields fields) throws DocumentException {
    BitSet signers = new BitSet();
    fields
        .list(
            "signers",
            Committee.MAX_MEMBERS,
            (node, where) -> (int) Fields.number(node, where, Committee.MAX_MEMBERS - 1))
        .forEach(signers::set);
    return new QuorumCertificate(
        fields.hash("leaf"),
        new View(fields.number("view_number", View.MAX_VALUE)),
        new Epoch(fields.number("epoch", View.MAX_VALUE)),
        SignerSet.copyOf(signers),
        fields.bytes("proof"));
  }
}

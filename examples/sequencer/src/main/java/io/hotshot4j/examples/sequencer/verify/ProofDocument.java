package io.hotshot4j.examples.sequencer.verify;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.light.NamespaceEntry;
import io.hotshot4j.light.NamespaceProof;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.light.SettlementProof;
import io.hotshot4j.light.TransactionProof;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.vid.NamespaceRanges;
import io.hotshot4j.vid.VidCommon;
import io.hotshot4j.vid.VidShare;
import java.util.List;

/** A downloaded API response that contains a proof. It has not been verified yet. */
public sealed interface ProofDocument {
  /** Returns the block that the proof is about. */
  Evidence block();

  /** Returns the height of the block that the proof is about. */
  default long height() {
    return block().height();
  }

  /** A response of {@code availability/leaf/...}, which proves that a block is final. */
  record OfLeaf(Evidence block) implements ProofDocument {}

  /**
   * A response of {@code block-state/:height/:key}, which proves that {@code block} is an ancestor
   * of the newer {@code below}.
   */
  record OfOlderBlock(BlockProof proof, Evidence block, Evidence below) implements ProofDocument {}

  /**
   * A response of {@code availability/block/:height/namespace/:namespace}, with all transactions of
   * a namespace in a block.
   */
  record OfNamespace(NamespaceProof proof, List<Transaction> transactions, Evidence block)
      implements ProofDocument {}

  /**
   * A response of {@code availability/transaction/...}, which proves that a transaction is in a
   * block.
   */
  record OfTransaction(TransactionProof proof, Transaction transaction, Evidence block)
      implements ProofDocument {}

  /**
   * A response of {@code availability/vid/common/:height}, with the data common to all
   * erasure-coded shares of a payload.
   */
  record OfCommon(VidCommon common, Evidence block) implements ProofDocument {}

  /**
   * A response of {@code node/vid/share/:height}, with one member's erasure-coded shares of a
   * payload.
   */
  record OfShare(VidShare share, VidCommon common, Evidence block) implements ProofDocument {}

  /**
   * Parses a response, ignoring unknown fields.
   *
   * @throws DocumentException if it is not a response with a proof, or contradicts itself
   */
  static ProofDocument parse(byte[] json) throws DocumentException {
    Fields fields = root(json);
    if (fields.has("transactions")) {
      return namespace(fields);
    }
    if (fields.has("transaction")) {
      return transaction(fields);
    }
    if (fields.has("below")) {
      return new OfOlderBlock(
          new BlockProof(fields.object("proof").hashes("path", MerklePath.MAX_LENGTH)),
          Evidence.read(fields.object("block")),
          Evidence.read(fields.object("below")));
    }
    if (fields.has("common")) {
      return dispersed(fields);
    }
    if (fields.has("leaf")) {
      return new OfLeaf(Evidence.read(fields));
    }
    if (fields.has("status") && fields.has("message")) {
      String said = fields.text("message").replaceAll("[^\\x20-\\x7e]", "?");
      throw new DocumentException("the node returned an error: " + said);
    }
    throw new DocumentException(
        "it is not a response with a proof; use availability/leaf, .../block/:height/namespace/:ns,"
            + " .../transaction, .../vid/common, node/vid/share or block-state");
  }

  /**
   * Reads the payload from a response of {@code availability/payload/...} or {@code
   * availability/block/...}.
   *
   * @throws DocumentException if it is not such a response
   */
  static Bytes parsePayload(byte[] json) throws DocumentException {
    Fields fields = root(json);
    return fields.object(fields.has("data") ? "data" : "payload").bytes("raw_payload");
  }

  /**
   * Parses a response of {@code availability/settled/:height}, the members' signed statement of
   * whether a block's payload is valid.
   *
   * @throws DocumentException if it is not such a response
   */
  static SettlementProof parseSettlement(byte[] json) throws DocumentException {
    Fields fields = root(json);
    return new SettlementProof(
        fields.encoded("certificate", bytes -> bytes),
        List.of(new BlockProof(fields.hashes("path", MerklePath.MAX_LENGTH))));
  }

  /**
   * Reads the proofs of epoch changes from a response of {@code node/epoch-ends/:from}.
   *
   * @throws DocumentException if it is not such a response
   */
  static List<EpochEnd> parseEnds(byte[] json) throws DocumentException {
    return root(json)
        .list(
            "ends",
            Integer.MAX_VALUE,
            (node, where) -> Fields.of(node, where).encoded("encoded", EpochEnd::decode));
  }

  private static ProofDocument namespace(Fields fields) throws DocumentException {
    Fields proof = fields.object("proof");
    return new OfNamespace(
        new NamespaceProof(
            proof.namespace(),
            proof.integer("namespaces"),
            proof.list("entries", 2, (node, where) -> entry(Fields.of(node, where)))),
        fields.list(
            "transactions",
            Genesis.MOST_BLOCK_BYTES,
            (node, where) -> body(Fields.of(node, where))),
        Evidence.read(fields.object("block")));
  }

  private static ProofDocument transaction(Fields fields) throws DocumentException {
    Transaction transaction = body(fields.object("transaction"));
    Evidence block = Evidence.read(fields.object("block"));
    if (!transaction.hash().equals(fields.hash("hash"))) {
      throw new DocumentException(
          "'hash' does not match the hash of 'transaction', which is " + transaction.hash());
    }
    if (!block.leaf().commitment().equals(fields.hash("block_hash"))
        || block.height() != fields.number("block_height", Long.MAX_VALUE)) {
      throw new DocumentException("'block_hash' or 'block_height' does not match 'block'");
    }
    Fields proof = fields.object("proof");
    return new OfTransaction(
        new TransactionProof(
            proof.integer("position"),
            proof.hashes("path", MerklePath.MAX_LENGTH),
            proof.integer("namespaces"),
            entry(proof.object("entry"))),
        transaction,
        block);
  }

  private static ProofDocument dispersed(Fields fields) throws DocumentException {
    VidCommon common = common(fields.object("common"));
    Evidence block = Evidence.read(fields.object("block"));
    if (!fields.has("share")) {
      return new OfCommon(common, block);
    }
    Fields share = fields.object("share");
    return new OfShare(
        new VidShare(
            (int) share.number("member", Committee.MAX_MEMBERS - 1),
            share.bytes("data"),
            share.hashes("path", VidShare.MAX_PATH)),
        common,
        block);
  }

  private static VidCommon common(Fields fields) throws DocumentException {
    try {
      return new VidCommon(
          fields.integer("payload_length"),
          NamespaceRanges.of(
              fields.list(
                  "ns_table",
                  NamespaceRanges.MAX_ENTRIES,
                  (node, where) -> range(Fields.of(node, where)))),
          fields.hash("shares_root"));
    } catch (IllegalArgumentException e) {
      throw new DocumentException("'" + fields.where() + "': " + e.getMessage());
    }
  }

  private static NamespaceRanges.Range range(Fields fields) throws DocumentException {
    return new NamespaceRanges.Range(
        fields.namespace(), fields.integer("offset"), fields.integer("length"));
  }

  private static NamespaceProof.Located entry(Fields fields) throws DocumentException {
    return new NamespaceProof.Located(
        new NamespaceEntry(fields.namespace(), fields.integer("count"), fields.hash("root")),
        fields.integer("index"),
        fields.hashes("path", MerklePath.MAX_LENGTH));
  }

  private static Transaction body(Fields fields) throws DocumentException {
    return new NamespacedTransaction(fields.namespace(), fields.bytes("payload")).toTransaction();
  }

  private static Fields root(byte[] json) throws DocumentException {
    try {
      return Fields.of(Json.parseStrictly(json), "");
    } catch (IllegalArgumentException e) {
      throw new DocumentException(String.valueOf(e.getMessage()));
    }
  }
}

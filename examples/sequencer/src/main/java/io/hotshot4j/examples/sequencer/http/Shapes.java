package io.hotshot4j.examples.sequencer.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.light.NamespaceEntry;
import io.hotshot4j.light.NamespaceTable;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.program.internal.l1.L1PositionBody;
import io.hotshot4j.query.ArchivedBlock;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON objects of the API. Hashes are {@code 0x} and 64 hex digits, bytes are base64. */
final class Shapes {
  private Shapes() {}

  record ChainConfig(
      long chainId, int maxBlockSize, int maxTransactions, @Nullable Integer daCommitteeSize) {
    static ChainConfig of(Membership epoch) {
      Availability availability = epoch.genesis().availability();
      return new ChainConfig(
          epoch.genesis().chainId(),
          epoch.limits().maxBlockBytes(),
          epoch.limits().maxTransactions(),
          availability.isDispersed() ? availability.committeeSize() : null);
    }
  }

  record ProposerBody(int index, String key) {
    /**
     * Returns a block's proposer, or null for the genesis block and while the node does not know
     * the block's epoch.
     */
    static @Nullable ProposerBody of(Block block, KnownEpochs epochs) {
      return epochs
          .membership(block.leaf().epoch())
          .filter(_ -> block.height().isAfter(BlockHeight.GENESIS))
          .map(known -> known.leader(block.view()))
          .map(proposer -> new ProposerBody(proposer.index(), "0x" + proposer.key()))
          .orElse(null);
    }
  }

  /** A member of a committee. */
  record Seat(String key, long stake) {
    static List<Seat> of(Committee committee) {
      return committee.members().stream()
          .map(member -> new Seat("0x" + member.key(), member.stake()))
          .toList();
    }
  }

  /**
   * The next epoch's members and protocol version, as the last block of an epoch names them. The
   * header's commitment covers {@code encoded}, from which the other fields are derived.
   */
  record NextEpochBody(int protocolVersion, List<Seat> members, String encoded) {
    static NextEpochBody of(NextEpoch next) {
      return new NextEpochBody(
          next.protocolVersion(),
          Seat.of(next.committee()),
          hex(next.write(new CanonicalWriter(next.encodedLength())).toBytes()));
    }
  }

  record Header(
      long height,
      long view,
      long epoch,
      long timestamp,
      long timestampMillis,
      String parent,
      String payloadCommitment,
      int payloadLength,
      int numTransactions,
      String vidCommitment,
      String blockMerkleTreeRoot,
      @Nullable ChainConfig chainConfig,
      @Nullable ProposerBody proposer,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) byte[] application,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable NextEpochBody nextEpoch,
      @JsonInclude(JsonInclude.Include.NON_NULL) @JsonProperty("l1_position")
          @Nullable L1PositionBody l1Position) {
    static Header of(Block block, KnownEpochs epochs) {
      return new Header(
          block.height().value(),
          block.view().value(),
          block.leaf().epoch().value(),
          block.header().timestampMillis() / 1000,
          block.header().timestampMillis(),
          block.leaf().parent().toString(),
          block.header().payloadCommitment().toString(),
          block.header().payloadLength(),
          block.header().transactionCount(),
          block.header().vidCommitment().toString(),
          block.header().stateCommitment().toString(),
          epochs.membership(block.leaf().epoch()).map(ChainConfig::of).orElse(null),
          ProposerBody.of(block, epochs),
          block.header().application().toByteArray(),
          block.header().end().map(NextEpochBody::of).orElse(null),
          L1Positions.namedBy(block).map(L1PositionBody::of).orElse(null));
    }
  }

  record TableEntry(BigInteger namespace, String namespaceText, int numTransactions) {
    static TableEntry of(NamespaceEntry entry) {
      return new TableEntry(
          unsigned(entry.namespace()), Long.toUnsignedString(entry.namespace()), entry.count());
    }
  }

  record PayloadBody(byte[] rawPayload, List<TableEntry> nsTable) {
    static PayloadBody of(Payload payload) {
      List<TableEntry> entries =
          NamespaceTree.of(payload).entries().stream().map(TableEntry::of).toList();
      return new PayloadBody(payload.encoded().toByteArray(), entries);
    }
  }

  record BlockBody(Header header, PayloadBody payload, String hash, int size, int numTransactions) {
    static BlockBody of(Block block, Payload payload, KnownEpochs epochs) {
      return new BlockBody(
          Header.of(block, epochs),
          PayloadBody.of(payload),
          block.commitment().toString(),
          payload.encoded().length(),
          payload.transactions().size());
    }
  }

  record BlockSummary(
      Header header, String hash, int size, int numTransactions, List<TableEntry> namespaces) {
    /**
     * Summarizes a block. An empty {@code table} means that its payload is invalid, so the block
     * counts as empty.
     */
    static BlockSummary of(Block block, Optional<NamespaceTable> table, KnownEpochs epochs) {
      return new BlockSummary(
          Header.of(block, epochs),
          block.commitment().toString(),
          table.isEmpty() ? 0 : block.header().payloadLength(),
          table.isEmpty() ? 0 : block.header().transactionCount(),
          table.stream().flatMap(all -> all.entries().stream()).map(TableEntry::of).toList());
    }
  }

  record PayloadAnswer(long height, String blockHash, String hash, int size, PayloadBody data) {
    static PayloadAnswer of(Block block, Payload payload) {
      return new PayloadAnswer(
          block.height().value(),
          block.commitment().toString(),
          block.header().payloadCommitment().toString(),
          payload.encoded().length(),
          PayloadBody.of(payload));
    }
  }

  record LeafBody(
      long viewNumber,
      long epoch,
      long height,
      String parentCommitment,
      String headerCommitment,
      String commitment) {
    static LeafBody of(Leaf leaf) {
      return new LeafBody(
          leaf.view().value(),
          leaf.epoch().value(),
          leaf.height().value(),
          leaf.parent().toString(),
          leaf.header().toString(),
          leaf.commitment().toString());
    }
  }

  record Certificate(String leaf, long viewNumber, long epoch, int[] signers, byte[] proof) {
    static Certificate of(QuorumCertificate certificate) {
      return new Certificate(
          certificate.leaf().toString(),
          certificate.view().value(),
          certificate.epoch().value(),
          certificate.signers().indices(),
          certificate.proof().toByteArray());
    }
  }

  /**
   * The JSON form of a {@link CommitProof}, which shows that a block is final. It has either a
   * child leaf with its quorum certificate, or a certificate of commit votes.
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Finality(
      List<LeafBody> path,
      @Nullable LeafBody child,
      @Nullable Certificate childQc,
      @Nullable Certificate commitCertificate) {
    static Finality of(CommitProof proof) {
      List<LeafBody> path = proof.path().stream().map(LeafBody::of).toList();
      Certificate certificate = Certificate.of(proof.childQc());
      return proof.commitCertificate().isPresent()
          ? new Finality(path, null, null, certificate)
          : new Finality(path, LeafBody.of(proof.child()), certificate, null);
    }
  }

  record LeafAnswer(LeafBody leaf, Header header, @Nullable Finality commitProof) {
    /** Returns a copy without the commit proof, for responses that prove finality otherwise. */
    LeafAnswer withoutProof() {
      return new LeafAnswer(leaf, header, null);
    }

    static LeafAnswer of(ArchivedBlock block, KnownEpochs epochs) {
      return new LeafAnswer(
          LeafBody.of(block.block().leaf()),
          Header.of(block.block(), epochs),
          block.proof().map(Finality::of).orElse(null));
    }
  }

  static String hex(Bytes bytes) {
    return "0x" + bytes.toHex();
  }

  /**
   * Converts an unsigned 64-bit value for JSON. Responses also carry it as text, because JavaScript
   * rounds numbers of more than 53 bits.
   */
  static BigInteger unsigned(long value) {
    return new BigInteger(Long.toUnsignedString(value));
  }
}

package io.hotshot4j.examples.sequencer.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.light.NamespacedTransaction;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The JSON objects that clients of the Espresso sequencer decode. Each depends only on the chain,
 * never on the node, because some clients compare the answers of several nodes.
 */
final class EspressoShapes {
  private static final String NO_ACCOUNT = "0x" + "00".repeat(20);
  private static final String NO_BUILDER = TaggedBase64.BUILDER_COMMITMENT.text(Hash.ZERO);
  private static final int BLOCK_TREE_HEIGHT = 32;
  private static final int FEE_TREE_HEIGHT = 20;
  private static final String NO_FEES =
      TaggedBase64.MERKLE_COMM.text(EspressoEncoding.tree(Hash.ZERO, FEE_TREE_HEIGHT, 0));

  private EspressoShapes() {}

  record ChainConfig(
      String chainId,
      String maxBlockSize,
      String baseFee,
      @Nullable String feeContract,
      String feeRecipient) {
    static ChainConfig of(Membership epoch) {
      return new ChainConfig(
          Long.toUnsignedString(epoch.genesis().chainId()),
          Integer.toString(epoch.limits().maxBlockBytes()),
          "0",
          null,
          NO_ACCOUNT);
    }
  }

  record Table(byte[] bytes) {}

  record FeeInfo(String account, String amount) {}

  /** An L1 block. Its time is a 256-bit number of seconds, which Espresso writes in hexadecimal. */
  record L1BlockInfo(long number, String timestamp, String hash) {
    static L1BlockInfo of(L1Block block) {
      return new L1BlockInfo(
          block.number(), "0x" + Long.toHexString(block.timeSeconds()), block.hash().toString());
    }
  }

  /** A block header in Espresso's format version 0.1, the only one without a version field. */
  record Header(
      Map<String, Map<String, ChainConfig>> chainConfig,
      long height,
      long timestamp,
      @JsonProperty("l1_head") long l1Head,
      @JsonProperty("l1_finalized") @Nullable L1BlockInfo l1Finalized,
      String payloadCommitment,
      String builderCommitment,
      Table nsTable,
      String blockMerkleTreeRoot,
      String feeMerkleTreeRoot,
      FeeInfo feeInfo,
      @Nullable Object builderSignature) {
    static Header of(Block block, Table table, Membership epoch, Optional<L1Block> l1) {
      long height = block.height().value();
      return new Header(
          Map.of("chain_config", Map.of("Left", ChainConfig.of(epoch))),
          height,
          seconds(block),
          l1.map(L1Block::number).orElse(0L),
          l1.map(L1BlockInfo::of).orElse(null),
          payloadHashOf(block),
          NO_BUILDER,
          table,
          TaggedBase64.MERKLE_COMM.text(
              EspressoEncoding.tree(block.header().stateCommitment(), BLOCK_TREE_HEIGHT, height)),
          NO_FEES,
          new FeeInfo(NO_ACCOUNT, "0"),
          null);
    }
  }

  /**
   * The block headers of a span of time.
   *
   * @param window the headers, cut off if there are too many
   * @param prev the header before the first, if this node has one
   * @param next the first header after the span; null unless the window is complete
   */
  record Window(List<Header> window, @Nullable Header prev, @Nullable Header next) {}

  record PayloadBody(byte[] rawPayload, Table nsTable) {
    static PayloadBody of(List<Transaction> transactions) {
      Map<Long, List<Transaction>> namespaces = EspressoEncoding.byNamespace(transactions);
      return new PayloadBody(
          EspressoEncoding.rawPayload(namespaces), new Table(EspressoEncoding.table(namespaces)));
    }
  }

  record PayloadAnswer(long height, String blockHash, String hash, int size, PayloadBody data) {
    static PayloadAnswer of(Block block, List<Transaction> transactions) {
      PayloadBody data = PayloadBody.of(transactions);
      return new PayloadAnswer(
          block.height().value(),
          hashOf(block),
          payloadHashOf(block),
          data.rawPayload().length,
          data);
    }
  }

  record BlockAnswer(
      Header header, PayloadBody payload, String hash, int size, long numTransactions) {
    static BlockAnswer of(
        Block block, List<Transaction> transactions, Membership epoch, Optional<L1Block> l1) {
      PayloadBody payload = PayloadBody.of(transactions);
      return new BlockAnswer(
          Header.of(block, payload.nsTable(), epoch, l1),
          payload,
          hashOf(block),
          payload.rawPayload().length,
          transactions.stream()
              .mapToLong(NamespacedTransaction::namespaceOf)
              .filter(EspressoEncoding::fitsTable)
              .count());
    }
  }

  record TransactionBody(BigInteger namespace, byte[] payload) {
    static TransactionBody of(Transaction transaction) {
      return new TransactionBody(
          Shapes.unsigned(NamespacedTransaction.namespaceOf(transaction)),
          EspressoEncoding.payload(transaction).toByteArray());
    }
  }

  record TransactionAnswer(
      TransactionBody transaction,
      String hash,
      int index,
      @Nullable Object proof,
      String blockHash,
      long blockHeight,
      BigInteger namespace,
      int posInNamespace) {
    static TransactionAnswer of(Block block, Transaction transaction, int index, int position) {
      TransactionBody body = TransactionBody.of(transaction);
      return new TransactionAnswer(
          body,
          hashOf(transaction),
          index,
          null,
          hashOf(block),
          block.height().value(),
          body.namespace(),
          position);
    }
  }

  record NamespaceAnswer(
      ProofShapes.@Nullable OfNamespace proof, List<TransactionBody> transactions) {
    static NamespaceAnswer withoutProof(BlockAnswers.OfNamespace found) {
      return new NamespaceAnswer(
          null, found.transactions().stream().map(TransactionBody::of).toList());
    }

    /**
     * Returns the response with one block's transactions in a namespace, and a proof if there are
     * any. Espresso's Go SDK requires that proof, although it does not read it.
     */
    static NamespaceAnswer of(BlockAnswers.OfNamespace found) {
      return new NamespaceAnswer(
          found
              .proof()
              .filter(_ -> !found.transactions().isEmpty())
              .map(ProofShapes.OfNamespace::of)
              .orElse(null),
          withoutProof(found).transactions());
    }
  }

  record Common(int payloadLength, String vidCommitment) {}

  /**
   * The response of {@code vid/common}, which describes a payload's erasure coding. Espresso's Go
   * SDK fetches it for every block that has transactions, and does not read it.
   */
  record CommonAnswer(long height, String blockHash, String payloadHash, Common common) {
    static CommonAnswer of(Block block) {
      return new CommonAnswer(
          block.height().value(),
          hashOf(block),
          payloadHashOf(block),
          new Common(block.header().payloadLength(), block.header().vidCommitment().toString()));
    }
  }

  record Details(
      String hash,
      long height,
      boolean blockConfirmed,
      int offset,
      int numTransactions,
      int size,
      String time,
      List<Object> sequencingFees,
      List<Object> feeDetails) {}

  record Detail(Details details, List<TransactionBody> data) {}

  record ExplorerAnswer(Detail transactionDetail) {
    static ExplorerAnswer of(Block block, TransactionAnswer found) {
      Details details =
          new Details(
              found.hash(),
              found.blockHeight(),
              true,
              found.index(),
              block.header().transactionCount(),
              found.transaction().payload().length,
              Instant.ofEpochSecond(seconds(block)).toString(),
              List.of(),
              List.of());
      return new ExplorerAnswer(new Detail(details, List.of(found.transaction())));
    }
  }

  static String hashOf(Transaction transaction) {
    return TaggedBase64.TX.text(EspressoEncoding.hash(transaction));
  }

  private static String hashOf(Block block) {
    return TaggedBase64.BLOCK.text(block.commitment());
  }

  private static String payloadHashOf(Block block) {
    return TaggedBase64.HASH.text(block.header().payloadCommitment());
  }

  private static long seconds(Block block) {
    return block.header().timestampMillis() / 1000;
  }
}

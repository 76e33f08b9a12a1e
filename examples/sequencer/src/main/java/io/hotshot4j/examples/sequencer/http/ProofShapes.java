package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.NamespaceProof;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.light.RangeProof;
import io.hotshot4j.light.TransactionProof;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.QueryException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON objects that carry proofs. Each can be verified with only the genesis. */
final class ProofShapes {
  private ProofShapes() {}

  record TransactionBody(BigInteger namespace, String namespaceText, byte[] payload) {
    static TransactionBody of(Transaction transaction) {
      try {
        NamespacedTransaction parsed = NamespacedTransaction.of(transaction);
        return new TransactionBody(
            Shapes.unsigned(parsed.namespace()),
            Long.toUnsignedString(parsed.namespace()),
            parsed.payload().toByteArray());
      } catch (DecodeException e) {
        throw new QueryException("transaction " + transaction.hash() + " is damaged", e);
      }
    }
  }

  /** One namespace's leaf in a payload's Merkle tree of namespaces, with its Merkle path. */
  record Entry(
      BigInteger namespace,
      String namespaceText,
      int count,
      String root,
      int index,
      List<String> path) {
    static Entry of(NamespaceProof.Located located) {
      return new Entry(
          Shapes.unsigned(located.entry().namespace()),
          Long.toUnsignedString(located.entry().namespace()),
          located.entry().count(),
          located.entry().root().toString(),
          located.index(),
          hashes(located.path()));
    }
  }

  record OfTransaction(int position, List<String> path, int namespaces, Entry entry) {
    static OfTransaction of(TransactionProof proof) {
      return new OfTransaction(
          proof.position(), hashes(proof.path()), proof.namespaces(), Entry.of(proof.located()));
    }
  }

  record OfNamespace(
      BigInteger namespace, String namespaceText, int namespaces, List<Entry> entries) {
    static OfNamespace of(NamespaceProof proof) {
      return new OfNamespace(
          Shapes.unsigned(proof.namespace()),
          Long.toUnsignedString(proof.namespace()),
          proof.namespaces(),
          proof.entries().stream().map(Entry::of).toList());
    }
  }

  record TransactionAnswer(
      TransactionBody transaction,
      String hash,
      int index,
      OfTransaction proof,
      String blockHash,
      long blockHeight,
      Shapes.LeafAnswer block) {
    static TransactionAnswer of(
        ArchivedBlock block,
        int index,
        Transaction transaction,
        TransactionProof proof,
        KnownEpochs epochs) {
      return new TransactionAnswer(
          TransactionBody.of(transaction),
          transaction.hash().toString(),
          index,
          OfTransaction.of(proof),
          block.block().commitment().toString(),
          block.height(),
          Shapes.LeafAnswer.of(block, epochs));
    }
  }

  record NamespaceAnswer(
      @Nullable OfNamespace proof, List<TransactionBody> transactions, Shapes.LeafAnswer block) {
    static NamespaceAnswer of(
        ArchivedBlock block,
        Optional<NamespaceProof> proof,
        List<Transaction> transactions,
        KnownEpochs epochs) {
      return new NamespaceAnswer(
          proof.map(OfNamespace::of).orElse(null),
          transactions.stream().map(TransactionBody::of).toList(),
          Shapes.LeafAnswer.of(block, epochs));
    }
  }

  /**
   * One block in a range response: its transactions in the requested namespace, and their proof.
   */
  record RangeBlock(
      Shapes.LeafBody leaf,
      Shapes.Header header,
      OfNamespace proof,
      List<TransactionBody> transactions) {
    static RangeBlock of(RangeProof.Content content, KnownEpochs epochs) {
      return new RangeBlock(
          Shapes.LeafBody.of(content.block().leaf()),
          Shapes.Header.of(content.block(), epochs),
          OfNamespace.of(content.proof()),
          content.transactions().stream().map(TransactionBody::of).toList());
    }
  }

  record RangeAnswer(
      List<RangeBlock> blocks, List<Shapes.LeafBody> above, Shapes.@Nullable Finality commitProof) {
    static RangeAnswer of(RangeProof range, KnownEpochs epochs) {
      return new RangeAnswer(
          range.blocks().stream().map(content -> RangeBlock.of(content, epochs)).toList(),
          range.above().stream().map(Shapes.LeafBody::of).toList(),
          range.finality().map(Shapes.Finality::of).orElse(null));
    }
  }

  /** The Merkle path that proves a block to be an ancestor of a later block. */
  record OfBlock(List<String> path) {}

  record BlockStateAnswer(OfBlock proof, Shapes.LeafAnswer block, Shapes.LeafAnswer below) {
    static BlockStateAnswer of(
        BlockProof proof, ArchivedBlock block, ArchivedBlock below, KnownEpochs epochs) {
      return new BlockStateAnswer(
          new OfBlock(hashes(proof.path())),
          Shapes.LeafAnswer.of(block, epochs).withoutProof(),
          Shapes.LeafAnswer.of(below, epochs));
    }
  }

  static List<String> hashes(List<Hash> path) {
    return path.stream().map(Hash::toString).toList();
  }
}

package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespaceProof;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.NamespaceReader;
import java.util.List;
import java.util.Optional;

/** Builds the JSON and binary forms of a block, for both HTTP responses and WebSocket streams. */
record BlockAnswers(Chain chain) {
  Shapes.LeafAnswer leaf(ArchivedBlock block) {
    return Shapes.LeafAnswer.of(block, chain.epochs());
  }

  Bytes leafBytes(ArchivedBlock block) {
    return Binary.leaf(new CanonicalWriter(1024), block).toBytes();
  }

  Shapes.Header header(Block block) {
    return Shapes.Header.of(block, chain.epochs());
  }

  Shapes.BlockBody block(ArchivedBlock block) {
    return Shapes.BlockBody.of(block.block(), chain.payload(block), chain.epochs());
  }

  /** Returns a block's summary, without reading its payload. */
  Shapes.BlockSummary summary(ArchivedBlock block) {
    return Shapes.BlockSummary.of(block.block(), indexed(block).table(), chain.epochs());
  }

  /**
   * Returns a block with the index of the namespaces in its payload, or throws an API error if its
   * payload is missing.
   */
  NamespaceReader.Indexed indexed(ArchivedBlock block) {
    long height = block.height();
    chain.requirePayloads(height, height + 1);
    return chain.reader().namespaces().read(height, height + 1).stream()
        .findFirst()
        .orElseThrow(() -> chain.unknown(height));
  }

  Bytes blockBytes(ArchivedBlock block) {
    Bytes payload = chain.encodedPayload(block);
    CanonicalWriter writer = new CanonicalWriter(1024 + payload.length());
    block.block().write(writer).bytes(payload);
    return writer.bytes(block.encodedProof().orElse(Bytes.EMPTY)).toBytes();
  }

  Shapes.PayloadAnswer payload(ArchivedBlock block) {
    return Shapes.PayloadAnswer.of(block.block(), chain.payload(block));
  }

  /**
   * The transactions that one namespace (a rollup's ID) has in a block.
   *
   * @param block the block
   * @param proof proves that the transactions are complete; empty if the payload is invalid
   * @param transactions the namespace's transactions
   */
  record OfNamespace(
      ArchivedBlock block, Optional<NamespaceProof> proof, List<Transaction> transactions) {}

  /**
   * Returns a namespace's transactions in a block, with a proof built from the stored namespace
   * index. Reads the payload only if the namespace has transactions in it.
   */
  OfNamespace namespace(ArchivedBlock block, long namespace) {
    NamespaceReader.Indexed indexed = indexed(block);
    return new OfNamespace(
        block,
        indexed.table().map(table -> table.prove(namespace)),
        chain.reader().namespaces().transactions(indexed, namespace));
  }

  ProofShapes.NamespaceAnswer json(OfNamespace found) {
    return ProofShapes.NamespaceAnswer.of(
        found.block(), found.proof(), found.transactions(), chain.epochs());
  }

  /** Encodes the block, followed by the proof and the transactions if there is a proof. */
  Bytes bytes(OfNamespace found) {
    CanonicalWriter writer = Binary.leaf(new CanonicalWriter(4096), found.block());
    found
        .proof()
        .ifPresent(proof -> {
          proof.write(writer).i32(found.transactions().size());
          found.transactions().forEach(transaction -> writer.bytes(transaction.bytes()));
        });
    return writer.toBytes();
  }
}

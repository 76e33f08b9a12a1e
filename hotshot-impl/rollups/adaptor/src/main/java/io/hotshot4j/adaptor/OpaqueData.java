package io.hotshot4j.adaptor;

import io.hotshot4j.adaptor.internal.DataBatches;
import io.hotshot4j.adaptor.internal.Namespace;
import io.hotshot4j.adaptor.internal.Records;
import io.hotshot4j.adaptor.internal.RollupTransactionScan;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.light.NamespacedTransaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Encodes and decodes the data that a rollup posts to L1 when it posts its transactions themselves
 * (phase 1). Each block's record holds all transactions of the namespace as uninterpreted bytes, as
 * {@code doc/spec/rollup.md} specifies.
 */
final class OpaqueData {
  private static final int FORMAT = 2;

  private final long namespace;
  private final Records records = new Records(FORMAT);

  /**
   * Creates a decoder of the data that a rollup has posted to L1, which must be given every posted
   * part in order, from the first. Not thread-safe.
   */
  OpaqueData(long namespace) {
    this.namespace = namespace;
  }

  /** Returns a builder of the contract calls that post all transactions of a namespace to L1. */
  static DataBatches batches(Namespace namespace) {
    return new DataBatches(
        RollupTransactionScan.of(namespace),
        () ->
            Optional.of(
                new DataBatches.Format(
                    all -> byBlock(all).stream().map(OpaqueData::cut).toList(),
                    namespace.height().getAsLong() + 1)));
  }

  /** Returns the transactions of each block that has any, in the order of the blocks. */
  static Collection<List<OrderedTransaction>> byBlock(List<OrderedTransaction> transactions) {
    return transactions.stream()
        .collect(
            Collectors.groupingBy(
                OrderedTransaction::height, TreeMap::new, Collectors.toUnmodifiableList()))
        .values();
  }

  /**
   * Encodes one block's transactions, of which there is at least one, as a record for L1, split
   * into parts that each fit into a contract call.
   */
  static DataBatches.Cut cut(List<OrderedTransaction> block) {
    CanonicalWriter body = new CanonicalWriter(1024).i64(block.getFirst().timestampMillis());
    block.forEach(transaction -> body.bytes(transaction.payload()));
    return new DataBatches.Cut(
        block.getFirst().height(), Records.cut(FORMAT, body.toBytes()), true);
  }

  /**
   * Consumes the next part of a block's record as posted to L1. Returns the block's transactions if
   * this part completes the record, and otherwise an empty list.
   */
  List<OrderedTransaction> add(long height, Bytes part) throws DecodeException {
    Optional<Bytes> body = records.add(height, part);
    if (body.isEmpty()) {
      return List.of();
    }
    CanonicalReader reader = new CanonicalReader(body.get());
    long time = reader.counter("the time");
    List<OrderedTransaction> block = new ArrayList<>();
    do {
      Bytes payload = reader.bytes(reader.remaining(), "length of a transaction");
      Hash hash = new NamespacedTransaction(namespace, payload).toTransaction().hash();
      block.add(new OrderedTransaction(height, block.size(), time, payload, hash));
    } while (reader.remaining() > 0);
    return List.copyOf(block);
  }
}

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
 * Encodes and decodes the phase 1 data that holds all entries of a namespace, as {@code
 * doc/spec/rollup.md} specifies it.
 */
final class OpaqueData {
  private static final int FORMAT = 2;

  private final long namespace;
  private final Records records = new Records(FORMAT);

  /** Creates a reader of a rollup's parts, from its first one. Not thread-safe. */
  OpaqueData(long namespace) {
    this.namespace = namespace;
  }

  /** Returns the batches that post a namespace. */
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

  /** Returns the record of one block's transactions, of which there is at least one. */
  static DataBatches.Cut cut(List<OrderedTransaction> block) {
    CanonicalWriter body = new CanonicalWriter(1024).i64(block.get(0).timestampMillis());
    block.forEach(transaction -> body.bytes(transaction.payload()));
    return new DataBatches.Cut(block.get(0).height(), Records.cut(FORMAT, body.toBytes()), true);
  }

  /** Takes the next part, and returns its block's transactions if the part completes them. */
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

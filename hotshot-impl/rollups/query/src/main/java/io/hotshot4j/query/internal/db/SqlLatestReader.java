package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespaceTable;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.query.LatestReader;
import io.hotshot4j.query.NamespaceReader;
import io.hotshot4j.query.TransactionPlace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Implements {@link LatestReader}, which lists the latest blocks and transactions first, with SQL
 * queries on the query database.
 */
public final class SqlLatestReader implements LatestReader {
  /**
   * The number of payload bytes after whose reading a page of listed transactions ends, even if it
   * is not full.
   */
  private static final int ENOUGH_READ = 32 << 20;

  private static final String BLOCKS =
      "SELECT header, leaf, payload_state FROM blocks WHERE height <= ? ORDER BY height DESC LIMIT ?";
  private static final String WITH_TRANSACTIONS =
      "SELECT position FROM totals WHERE level = 0 AND position <= ? AND position >= ?"
          + " AND payload_bytes > 0 ORDER BY position DESC LIMIT ?";
  private static final String WITH_NAMESPACE =
      "SELECT height FROM namespace_blocks WHERE namespace = ? AND height <= ?"
          + " ORDER BY height DESC LIMIT ?";

  /**
   * The query that counts the distinct namespaces by seeking from each to the next, without
   * scanning their blocks.
   */
  private static final String COUNT_NAMESPACES =
      "WITH RECURSIVE each (number, namespace) AS ("
          + "SELECT 1, MIN(namespace) FROM namespace_blocks UNION ALL"
          + " SELECT number + 1, (SELECT MIN(namespace) FROM namespace_blocks"
          + " WHERE namespace > each.namespace)"
          + " FROM each WHERE each.namespace IS NOT NULL AND number < ?)"
          + " SELECT COUNT(namespace) FROM each";

  private final SqlChainReader chain;
  private final BooleanSupplier isIndexed;

  SqlLatestReader(SqlChainReader chain, BooleanSupplier isIndexed) {
    this.chain = chain;
    this.isIndexed = isIndexed;
  }

  @Override
  public List<Line> blocks(long from, int max) {
    return chain.all(
        BLOCKS,
        row -> new Line(ChainWriter.decode(row), row.getInt(3) == PayloadState.VOID.ordinal()),
        from,
        max);
  }

  @Override
  public boolean isIndexed() {
    return isIndexed.getAsBoolean();
  }

  @Override
  public long namespaces(int limit) {
    return chain.all(COUNT_NAMESPACES, row -> row.getLong(1), limit).getFirst();
  }

  @Override
  public Optional<Long> latestOf(long namespace) {
    return heights(new OfNamespace(namespace), Long.MAX_VALUE, 1).stream().findFirst();
  }

  @Override
  public Page transactions(TransactionPlace from, int max, Which which) {
    List<Listed> found = new ArrayList<>();
    long read = 0;
    // Two spare heights: the first block may have no match up to the starting position, and the
    // last one starts the next page.
    for (long height : heights(which, from.height(), max + 2)) {
      int start = height == from.height() ? from.index() : Integer.MAX_VALUE;
      if (found.size() == max || read >= ENOUGH_READ) {
        return new Page(found, Optional.of(new TransactionPlace(height, start)));
      }
      NamespaceReader.Indexed block = chain.namespaces().read(height, height + 1).getFirst();
      read += block.block().header().payloadLength();
      int next = add(found, block, start, max, which);
      if (next >= 0) {
        return new Page(found, Optional.of(new TransactionPlace(height, next)));
      }
    }
    return new Page(found, Optional.empty());
  }

  /**
   * Adds a block's matching transactions to {@code found}, from index {@code start} down, until the
   * page is full. Returns the index at which to continue, or -1 if the block has no more.
   */
  private int add(
      List<Listed> found, NamespaceReader.Indexed block, int start, int max, Which which) {
    List<Transaction> all = chain.namespaces().payload(block.height()).transactions();
    NamespaceTable.Run run =
        which instanceof OfNamespace one
            ? block.table().flatMap(table -> table.run(one.namespace())).orElseThrow()
            : new NamespaceTable.Run(0, all.size());
    int index = Math.min(start, run.first() + run.count() - 1);
    for (; index >= run.first() && found.size() < max; index--) {
      Transaction transaction = all.get(index);
      found.add(
          new Listed(
              transaction.hash(),
              NamespacedTransaction.namespaceOf(transaction),
              transaction.bytes().length() - Long.BYTES,
              index,
              block.block()));
    }
    return index >= run.first() ? index : -1;
  }

  /**
   * Returns the heights of the blocks with transactions that match the filter, the latest first.
   */
  private List<Long> heights(Which which, long from, int max) {
    return switch (which) {
      case OfNamespace(var namespace) ->
          chain.all(WITH_NAMESPACE, row -> row.getLong(1), namespace, from, max);
      case OfBlock(var height) -> heights(height, from, max);
      case All _ -> heights(-1, from, max);
    };
  }

  /**
   * Returns the heights of blocks with transactions; no other than {@code only}, unless that is -1.
   */
  private List<Long> heights(long only, long from, int max) {
    long highest = only < 0 ? from : Math.min(only, from);
    long lowest = Math.max(only, chain.oldest());
    return chain.all(WITH_TRANSACTIONS, row -> row.getLong(1), highest, lowest, max);
  }
}

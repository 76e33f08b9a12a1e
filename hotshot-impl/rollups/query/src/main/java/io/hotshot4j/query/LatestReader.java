package io.hotshot4j.query;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import java.util.List;
import java.util.Optional;

/**
 * Lists blocks and transactions, the latest first, at a cost that does not depend on the length of
 * the chain. Thread-safe. Only this library implements the interface, and may add methods to it.
 */
public interface LatestReader {
  /**
   * One block in the result of {@link LatestReader#blocks}.
   *
   * @param block leaf and header
   * @param isVoid whether its leader committed to an invalid payload, which counts as empty
   */
  record Line(Block block, boolean isVoid) {}

  /** Returns up to {@code max} blocks, from a height downwards. */
  List<Line> blocks(long from, int max);

  /**
   * One transaction in the result of {@link LatestReader#transactions}, without its content.
   *
   * @param hash the transaction's hash
   * @param namespace its namespace
   * @param bytes the length of its content
   * @param index its position in the block
   * @param block leaf and header
   */
  record Listed(Hash hash, long namespace, int bytes, int index, Block block) {}

  /**
   * A page of transactions.
   *
   * @param transactions the latest first
   * @param next where the next page begins; empty on the last page
   */
  record Page(List<Listed> transactions, Optional<TransactionPlace> next) {}

  /** A filter for transactions. */
  sealed interface Which {}

  /** Selects all transactions. */
  record All() implements Which {}

  /** Selects the transactions of one block. */
  record OfBlock(long height) implements Which {}

  /** Selects the transactions of one namespace. */
  record OfNamespace(long namespace) implements Which {}

  /**
   * Returns whether the index by namespace is complete. It is incomplete while the blocks that an
   * earlier release stored are being added to it.
   */
  boolean isIndexed();

  /** Counts the namespaces that have transactions, up to a limit. */
  long namespaces(int limit);

  /** Returns the height of the latest block that has transactions of a namespace. */
  Optional<Long> latestOf(long namespace);

  /**
   * Returns up to {@code max} transactions that match the filter {@code which}, from position
   * {@code from} backwards.
   */
  Page transactions(TransactionPlace from, int max, Which which);
}

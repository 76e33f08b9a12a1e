package io.hotshot4j.query;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.BlockTree;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullUnmarked;

/**
 * Reads the stored chain: its blocks, their proofs and indexes, and notifications of new blocks. As
 * in {@link BlockReader}, every method may block, and throws {@link QueryException} if the database
 * cannot be read. Thread-safe.
 */
public interface ChainReader extends BlockReader {
  /**
   * Returns a future that completes, on the database's writer thread, once the block at {@code
   * height} is stored. It fails with a {@link java.util.concurrent.TimeoutException} if the block
   * is not stored within the timeout.
   */
  @NullUnmarked
  CompletableFuture<Void> arrival(long height, Duration timeout);

  /**
   * Calls a listener for each block and each payload that is stored from now on.
   *
   * @param listener runs on the database's writer thread, and must be quick
   */
  void onChange(Runnable listener);

  /** Receives the transactions of decided blocks. */
  interface Listener {
    /**
     * Receives the transactions of the block at {@code height}, in the block's order. Runs on the
     * database's writer thread, and must be quick.
     */
    void onTransactions(long height, List<Transaction> transactions);
  }

  /**
   * Calls a listener for each non-empty payload that is stored from now on, once it can be queried.
   * A payload may be reported more than once, and one that arrives after its header is reported out
   * of order.
   */
  void onTransactions(Listener listener);

  /**
   * Returns an index that finds transactions by a caller-defined hash, which {@code definition}
   * computes. Every call must pass the same hash function.
   */
  SecondHashes bySecondHash(Function<Transaction, Hash> definition);

  /**
   * Returns a reader of the namespaces in each block, and of a block's transactions in one
   * namespace.
   */
  NamespaceReader namespaces();

  /** Returns the reader of the latest blocks and transactions. */
  LatestReader latest();

  /** Returns the leaf and header at a height, if the block is stored. */
  Optional<Block> headerAt(long height);

  /**
   * Returns the lowest height whose block has this payload commitment, preferring blocks whose
   * payload is stored.
   */
  Optional<Long> heightOfPayload(Hash commitment);

  /** Returns the lowest height in a range whose payload is missing; {@code until} is excluded. */
  Optional<Long> firstMissing(long from, long until);

  /**
   * Returns why the database may lack blocks or index entries that the node retains, or empty if it
   * is complete. While it is incomplete, a look-up that finds nothing does not prove absence, so
   * call this before the look-up. It does not cover missing payloads, or the blocks that were
   * decided a moment ago.
   */
  Optional<String> incompleteness();

  /** Returns which payloads are missing. */
  SyncState syncState();

  /**
   * Returns the lowest height from which the stored {@link BlockTree} is complete, so that blocks
   * can be proven. It is above the oldest block while the blocks below a snapshot are being
   * restored, or if their part of the tree is lost.
   */
  long provableFrom();

  /** Returns the Merkle tree over the blocks below the stored block at {@code height}. */
  BlockTree treeBelow(long height);

  /**
   * Returns the root of the {@link BlockTree} over the blocks below {@code height}, if the block at
   * that height is the last of an epoch and this database has pruned it.
   */
  Optional<Hash> rootBelowPrunedEnd(long height);

  /**
   * Returns the Merkle proof that the stored block at {@code height} is an ancestor of the stored
   * block at height {@code below}.
   */
  BlockProof proofOf(long height, long below);

  /**
   * Returns the number of transactions and payload bytes in all blocks up to and including a
   * height.
   */
  Totals totals(long height);
}

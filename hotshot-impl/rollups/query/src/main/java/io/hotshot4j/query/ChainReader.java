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
 * Reads the stored chain: its blocks, their proofs and indexes, and notifications of new blocks.
 * The rules of {@link BlockReader} apply. Thread-safe.
 */
public interface ChainReader extends BlockReader {
  /**
   * Completes when there is a block at a height, on the thread that writes; fails with a {@link
   * java.util.concurrent.TimeoutException} if there is none in time.
   */
  @NullUnmarked
  CompletableFuture<Void> arrival(long height, Duration timeout);

  /**
   * Calls a listener for each block and each payload that is stored from now on.
   *
   * @param listener runs on the thread that writes, and must be quick
   */
  void onChange(Runnable listener);

  /** Receives the transactions of decided blocks. */
  interface Listener {
    /** Runs on the thread that writes, and must be quick. The list is in the block's order. */
    void onTransactions(long height, List<Transaction> transactions);
  }

  /**
   * Reports each payload with transactions from now on, once it can be queried. A payload may be
   * reported more than once, and one that arrives after its header is reported out of order.
   */
  void onTransactions(Listener listener);

  /** Returns the look-up by a second hash of transactions. Every call must define the same hash. */
  SecondHashes bySecondHash(Function<Transaction, Hash> definition);

  /** Returns the reader by namespace. */
  NamespaceReader namespaces();

  /** Returns the reader of the latest blocks and transactions. */
  LatestReader latest();

  /** Returns the leaf and header at a height, if the block is stored. */
  Optional<Block> headerAt(long height);

  /** Returns the first height with a payload commitment, preferring one whose payload is stored. */
  Optional<Long> heightOfPayload(Hash commitment);

  /** Returns the lowest height in a range whose payload is missing; {@code until} is excluded. */
  Optional<Long> firstMissing(long from, long until);

  /**
   * Returns why the database may lack blocks or index entries that the node retains, if it may. An
   * empty look-up proves nothing then, so ask this before the look-up. It does not cover missing
   * payloads, or the blocks that were decided a moment ago.
   */
  Optional<String> incompleteness();

  /** Returns which payloads are missing. */
  SyncState syncState();

  /**
   * Returns the lowest height for which the block tree is complete. It is above the oldest block
   * while the blocks below a snapshot are being restored, or if their tree is lost.
   */
  long provableFrom();

  /** Returns the tree over the blocks below a stored block. */
  BlockTree treeBelow(long height);

  /**
   * Returns the root of the block tree below a block that ends an epoch, if this database has
   * pruned that block.
   */
  default Optional<Hash> rootBelowPrunedEnd(long height) {
    return Optional.empty();
  }

  /** Returns the proof that one stored block is an ancestor of another. */
  BlockProof proofOf(long height, long below);

  /** Returns the sums over the chain up to and including a height. */
  Totals totals(long height);
}

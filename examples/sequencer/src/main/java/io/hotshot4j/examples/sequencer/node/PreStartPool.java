package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.NodeRemovedException;
import io.hotshot4j.api.NotAdmittedException;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds transactions that arrive before consensus starts, up to the mempool's limits. Each stays
 * until the mempool accepts it, because the mempool's per-sender limit is lower. Thread-safe.
 */
final class PreStartPool {
  private static final Logger LOG = LoggerFactory.getLogger(PreStartPool.class);

  /** The bytes that a payload's encoding adds to a single transaction. */
  private static final int ENVELOPE =
      Payload.of(List.of(Transaction.ofUtf8(""))).encoded().length();

  private final PoolLimits limits;
  private final Map<Hash, Transaction> waiting = new LinkedHashMap<>();
  private long bytes;

  /**
   * Whether the mempool refuses the waiting transactions because this node was removed from the
   * committee.
   */
  private boolean isStranded;

  /** The size limit of a block, which is the default until the genesis is known. */
  private int blockBytes = Genesis.DEFAULT_MAX_BLOCK_BYTES;

  PreStartPool(PoolLimits limits) {
    this.limits = limits;
  }

  /** Takes the size limit of a block from the latest known epoch. */
  synchronized void learn(BlockLimits latest) {
    blockBytes = latest.maxBlockBytes();
  }

  /** Adds a transaction if it fits both this pool and a block. */
  synchronized SubmitResult add(Transaction transaction) {
    int length = transaction.bytes().length();
    if (length > limits.transactionBytes() || length + ENVELOPE > blockBytes) {
      return SubmitResult.TOO_LARGE;
    }
    if (waiting.containsKey(transaction.hash())) {
      return SubmitResult.DUPLICATE;
    }
    if (waiting.size() >= limits.transactions() || bytes + length > limits.bytes()) {
      return SubmitResult.POOL_FULL;
    }
    waiting.put(transaction.hash(), transaction);
    bytes += length;
    return SubmitResult.ACCEPTED;
  }

  synchronized int size() {
    return waiting.size();
  }

  /** Returns whether this pool holds the transaction. */
  synchronized boolean contains(Hash transaction) {
    return waiting.containsKey(transaction);
  }

  /**
   * Offers the waiting transactions to the consensus engine's mempool, oldest first. Those that it
   * has no space for stay in this pool.
   */
  void offer(Function<Transaction, CompletionStage<SubmitResult>> engine) {
    List<Transaction> all;
    synchronized (this) {
      all = new ArrayList<>(waiting.values());
    }
    for (Transaction transaction : all) {
      engine
          .apply(transaction)
          .whenComplete((result, failure) -> answered(transaction, result, failure));
    }
  }

  private void answered(
      Transaction transaction, @Nullable SubmitResult result, @Nullable Throwable failure) {
    boolean isStopped =
        failure instanceof IllegalStateException && !(failure instanceof NotAdmittedException);
    if (isStopped || result == SubmitResult.POOL_FULL) {
      return;
    }
    if (failure instanceof NodeRemovedException) {
      strand(failure); // Keep them, or the accepted log would consider them decided.
      return;
    }
    if (failure != null) {
      LOG.warn(
          "transaction {}, accepted before the network started, was rejected: {}. The node"
              + " drops it; if it is valid, resubmit it to a member",
          transaction.hash(),
          failure.getMessage());
    } else if (result == SubmitResult.TOO_LARGE) {
      LOG.warn(
          "transaction {}, accepted before the network started, is too large for this network's"
              + " blocks and was dropped; with --genesis, a node rejects such transactions"
              + " immediately",
          transaction.hash());
    }
    synchronized (this) {
      if (waiting.remove(transaction.hash()) != null) {
        bytes -= transaction.bytes().length();
      }
    }
  }

  private synchronized void strand(Throwable why) {
    if (!isStranded) {
      LOG.warn(
          "cannot hand over {} accepted transactions, because {}. If the key was removed,"
              + " use 'sequencer resubmit'",
          waiting.size(),
          why.getMessage());
    }
    isStranded = true;
  }

  /**
   * Returns whether transactions are still waiting for space in the mempool. Later submissions must
   * not overtake them.
   */
  synchronized boolean waitsForRoom() {
    return !waiting.isEmpty() && !isStranded;
  }
}

package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.internal.db.QueryDatabase;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts transactions: into a pool of its own before the engine starts, into the engine's after
 * that, and into the accepted log if there is one. Guarded by the monitor of the node's state.
 */
final class Submissions {
  private static final Logger LOG = LoggerFactory.getLogger(Submissions.class);

  private final RunState state;
  private final PreStartPool early;
  private Optional<AcceptedLog> accepted = Optional.empty();

  Submissions(RunState state, PoolLimits limits) {
    this.state = state;
    this.early = new PreStartPool(limits);
  }

  /** Applies the size limits of a network to early transactions. */
  void learn(Genesis network) {
    early.learn(network);
  }

  /** Opens the accepted log for the life of the process. The caller closes it. */
  AcceptedLog keepIn(Path file, QueryDatabase database) {
    AcceptedLog log =
        AcceptedLog.open(
            file, PoolLimits.defaults(), hash -> database.reader().transaction(hash).isPresent());
    database.beforeForgetting(log::letGo);
    keepIn(log);
    return log;
  }

  /** Stores accepted transactions in a log, which replaces any earlier one. */
  void keepIn(AcceptedLog log) {
    synchronized (state) {
      accepted.ifPresent(log::takeOver);
      accepted = Optional.of(log);
    }
  }

  private Optional<AcceptedLog> log() {
    synchronized (state) {
      return accepted;
    }
  }

  CompletionStage<SubmitResult> submit(Transaction transaction) {
    return offer(transaction)
        .thenCompose(
            result ->
                log()
                    .filter(log -> result == SubmitResult.ACCEPTED)
                    .map(log -> log.add(transaction).thenApply(stored -> result))
                    .orElseGet(() -> CompletableFuture.completedStage(result)));
  }

  private CompletionStage<SubmitResult> offer(Transaction transaction) {
    Optional<HotShotNode> running;
    synchronized (state) {
      Optional<String> refusal = state.refusal();
      if (refusal.isPresent()) {
        return CompletableFuture.failedStage(new IllegalStateException(refusal.get()));
      }
      running = state.running();
      if (running.isEmpty()) {
        return CompletableFuture.completedStage(early.add(transaction));
      }
    }
    // Earlier transactions go first. Otherwise clients that retry would take all free capacity.
    return early.size() == 0
        ? running.get().submit(transaction)
        : CompletableFuture.completedStage(
            early.contains(transaction.hash()) ? SubmitResult.DUPLICATE : SubmitResult.POOL_FULL);
  }

  boolean isPending(Hash transaction) {
    return early.contains(transaction)
        || state.running().filter(node -> node.isPending(transaction)).isPresent()
        || log().filter(log -> log.isUnfinished(transaction)).isPresent();
  }

  /** Hands the early transactions to an engine that has just started, oldest first. */
  void handOver(HotShotNode node) {
    if (early.size() > 0) {
      LOG.info("submitting {} transactions accepted before the network started", early.size());
    }
    early.offer(node::submit);
  }

  /**
   * Retries the early transactions that the engine had no capacity for. Once the node and its query
   * database have caught up, also resubmits those that were accepted before the last shutdown.
   */
  void offerAgain() {
    state.running().ifPresent(node -> early.offer(node::submit));
    if (state.readiness().ready()) {
      state.running().ifPresent(node -> log().ifPresent(log -> log.resume(node::submit)));
    }
  }

  /** Returns the number of transactions that have not reached the engine yet. */
  int early() {
    return early.size();
  }

  /** Returns the number of transactions that this node holds and has not seen decided. */
  int pending() {
    // In the order in which a transaction moves, so that none is missed.
    return log().map(AcceptedLog::unfinished).orElse(0)
        + early()
        + state.running().map(node -> node.status().poolTransactions()).orElse(0);
  }

  /** Logs what happens to the pending transactions at shutdown. */
  void logPending() {
    int waiting = early() + state.running().map(node -> node.status().poolTransactions()).orElse(0);
    if (waiting > 0) {
      LOG.warn(
          log().isEmpty()
              ? "{} transactions are still in the pool and will be lost: clients can safely"
                  + " resubmit any that are not decided"
              : "{} transactions are still in the pool: they are stored and will be resubmitted at"
                  + " the next start",
          waiting);
    }
  }
}

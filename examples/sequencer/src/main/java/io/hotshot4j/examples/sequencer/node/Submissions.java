package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NotAdmittedException;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.TransactionRefusedException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.examples.sequencer.node.SubmitQueue.Request;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.store.QueryStore;
import io.hotshot4j.support.internal.chain.IsolatedMemberSubmissionCutoff;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts transactions: into a pool of its own before the engine starts, into the engine's after
 * that, and into the accepted log if there is one. Thread-safe. The lock is held while the log is
 * written, so only {@link #handOver}, {@link #offerAgain} and the thread of the {@link SubmitQueue}
 * wait for it.
 */
final class Submissions {
  private static final Logger LOG = LoggerFactory.getLogger(Submissions.class);

  private static final long NONE = -1;

  /** Resubmission waits this many checks for missing payloads, which might never arrive. */
  static final int PAYLOAD_CHECKS = 60;

  /** How completely the query database has stored the blocks up to a height. */
  enum Stored {
    NOT_YET,
    WITHOUT_SOME_PAYLOADS,
    WHOLE
  }

  private final RunState state;
  private final PoolLimits limits;
  private final boolean retrieves;
  private final PreStartPool early;
  private volatile Optional<AcceptedLog> accepted = Optional.empty();
  private volatile Optional<SubmitGate> gate = Optional.empty();
  private volatile Optional<SubmitQueue> queue = Optional.empty();
  private volatile LongFunction<Stored> stored = height -> Stored.WHOLE;
  private final AtomicInteger checksWithoutPayloads = new AtomicInteger();

  /** The engine whose pool holds the log's transactions. Changed under the lock. */
  private volatile @Nullable HotShotNode engine;

  /** Whether the last request found the pool full. If so, the next is not hashed in advance. */
  private volatile boolean wasFull;

  /** Whether the warning was logged that a removed member cannot resubmit its transactions. */
  private volatile boolean isStranded;

  /** The height that the query database must reach before unfinished transactions are offered. */
  private volatile long awaited = NONE;

  /**
   * Starts without an engine and without a log.
   *
   * @param retrieves whether missing payloads are fetched
   */
  Submissions(RunState state, PoolLimits limits, boolean retrieves) {
    this.state = state;
    this.limits = limits;
    this.retrieves = retrieves;
    this.early = new PreStartPool(limits);
  }

  /** Applies the size limits of a network to early transactions. */
  void learn(Genesis network) {
    early.learn(network);
  }

  /** Sets the gate that is checked before any transaction is accepted. */
  void guardWith(SubmitGate asked) {
    gate = Optional.of(asked);
  }

  /** Registers the metrics of the accepted log. */
  void bindTo(MeterRegistry registry) {
    FunctionCounter.builder(
            "hotshot.accepted.log.damages",
            this,
            self -> self.accepted.map(AcceptedLog::damages).orElse(0L))
        .description("Times that the accepted log was found damaged or changed by another program.")
        .register(registry);
    FunctionCounter.builder(
            "hotshot.accepted.log.lost.records",
            this,
            self -> self.accepted.map(AcceptedLog::lostRecords).orElse(0L))
        .description("Records of the accepted log that damage has made unreadable.")
        .register(registry);
  }

  /** Opens the accepted log, before the first submission. The caller closes it. */
  AcceptedLog keepIn(Path file, QueryStore database) {
    AcceptedLog log = AcceptedLog.open(file, limits, hash -> isDecided(database, hash));
    database.pruner().guardWith(log::letGo);
    keepIn(log, height -> stored(database, height));
    return log;
  }

  /**
   * Starts the writer's queue, after which {@link #submit} never waits. A node without a log needs
   * it too, because the pools take locks whose holders may write to a file. The caller closes the
   * queue.
   */
  SubmitQueue startQueue() {
    SubmitQueue started =
        new SubmitQueue(this::write, () -> accepted.ifPresent(AcceptedLog::check));
    queue = Optional.of(started);
    return started;
  }

  /** Uses a log, and a test for whether all transactions up to a height can be looked up. */
  void keepIn(AcceptedLog log, LongFunction<Stored> database) {
    log.follow(this::isPooled);
    stored = database;
    accepted = Optional.of(log);
  }

  /** Looks a transaction up in the database. Fails at once while that is unavailable. */
  private static boolean isDecided(QueryStore database, Hash transaction) {
    Optional<String> trouble = database.trouble();
    if (trouble.isPresent()) {
      throw new QueryException(trouble.get());
    }
    return database.chain().transaction(transaction).isPresent();
  }

  private Stored stored(QueryStore database, long height) {
    try {
      if (database.chain().height() < height || database.chain().incompleteness().isPresent()) {
        return Stored.NOT_YET;
      }
      return retrieves && database.chain().firstMissing(0, height + 1).isPresent()
          ? Stored.WITHOUT_SOME_PAYLOADS
          : Stored.WHOLE;
    } catch (QueryException e) {
      return Stored.NOT_YET;
    }
  }

  /**
   * Completes with a result for each transaction after the accepted ones are stored, or with an
   * {@link IllegalStateException} if the node takes no transactions.
   */
  CompletableFuture<List<SubmitResult>> submit(List<Transaction> transactions) {
    if (!wasFull) {
      Transaction.hashAll(transactions);
    }
    Optional<SubmitQueue> writer = queue;
    if (writer.isPresent()) {
      return writer.get().add(transactions);
    }
    Request request = new Request(transactions, new CompletableFuture<>(), 0, 0);
    write(List.of(request));
    return request.results();
  }

  /** Stores a group of requests with one write, and answers them without the lock. */
  private void write(List<Request> group) {
    Optional<String> refusal = state.refusal();
    List<Outcome> outcomes = new ArrayList<>(group.size());
    boolean isStored;
    synchronized (this) {
      for (Request request : group) {
        outcomes.add(
            refusal.isPresent()
                ? new Outcome(List.of(), new IllegalStateException(refusal.get()))
                : accept(request.transactions()));
      }
      isStored = accepted.map(AcceptedLog::commit).orElse(true);
    }
    for (int i = 0; i < group.size(); i++) {
      outcomes.get(i).complete(group.get(i).results(), isStored);
    }
  }

  private record Outcome(List<SubmitResult> results, @Nullable RuntimeException failure) {
    void complete(CompletableFuture<List<SubmitResult>> future, boolean isStored) {
      if (failure != null) {
        future.completeExceptionally(failure);
        return;
      }
      if (!isStored) {
        results.replaceAll(each -> each == SubmitResult.TOO_LARGE ? each : SubmitResult.POOL_FULL);
      }
      future.complete(results);
    }
  }

  /**
   * Offers a request's transactions to the pool. While that is full, they are offered one by one
   * until it takes one.
   */
  private Outcome accept(List<Transaction> all) {
    Optional<AcceptedLog> log = accepted;
    List<SubmitResult> results = new ArrayList<>(all.size());
    boolean isFull = wasFull;
    Transaction refused = null;
    try {
      gate.ifPresent(it -> it.check(engine != null));
      for (int from = 0; from < all.size(); from = results.size()) {
        if (refused != null && isAlike(all.get(from), refused)) {
          results.add(SubmitResult.POOL_FULL);
          continue;
        }
        List<Transaction> part = all.subList(from, isFull ? from + 1 : all.size());
        results.addAll(log.isPresent() ? log.get().accept(part, this::offer) : offer(part));
        isFull = results.get(from) == SubmitResult.POOL_FULL;
        refused = isFull ? all.get(from) : refused;
      }
    } catch (IllegalStateException e) {
      return new Outcome(results, e);
    }
    wasFull = results.contains(SubmitResult.POOL_FULL);
    return new Outcome(results, null);
  }

  /**
   * Returns whether a full pool would refuse {@code next} as it did {@code refused}. Not asking it
   * keeps a flood from taking the pool's lock, which consensus needs too, for each transaction.
   */
  private static boolean isAlike(Transaction next, Transaction refused) {
    return next.bytes().length() <= refused.bytes().length() // So it is not too large either.
        && NamespacedTransaction.namespaceOf(next) == NamespacedTransaction.namespaceOf(refused);
  }

  private List<SubmitResult> offer(List<Transaction> transactions) {
    HotShotNode node = engine;
    if (node == null) {
      return transactions.stream().map(early::add).toList();
    }
    // Earlier transactions go first. Otherwise clients that retry would take all free capacity.
    if (early.waitsForRoom()) {
      return transactions.stream()
          .map(it -> early.contains(it.hash()) ? SubmitResult.DUPLICATE : SubmitResult.POOL_FULL)
          .toList();
    }
    List<SubmitResult> results = new ArrayList<>(transactions.size());
    List<CompletionStage<SubmitResult>> answers = node.submitAll(transactions);
    answers.forEach(Submissions::refuseIfPostponed);
    for (CompletionStage<SubmitResult> answer : answers) {
      results.add(resultOf(answer));
    }
    return results;
  }

  /**
   * Refuses a transaction that the engine has postponed until it reaches the members. The caller
   * holds the lock, so it cannot wait for that.
   */
  private static void refuseIfPostponed(CompletionStage<SubmitResult> answer) {
    CompletableFuture<SubmitResult> result = answer.toCompletableFuture();
    if (!result.isDone()) {
      result.completeExceptionally(
          new NotAdmittedException(IsolatedMemberSubmissionCutoff.REFUSAL));
    }
  }

  /** Returns a submission's result. It never waits, as the pool answers on the calling thread. */
  private static SubmitResult resultOf(CompletionStage<SubmitResult> answer) {
    try {
      return answer.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof NotAdmittedException refusal
          ? refusal
          : new IllegalStateException("the engine did not take the transaction", e.getCause());
    }
  }

  /**
   * Returns whether either pool holds a transaction. Checks them in the order in which transactions
   * move, so that none is missed.
   */
  private boolean isPooled(Hash transaction) {
    if (early.contains(transaction)) {
      return true;
    }
    HotShotNode node = engine;
    return node != null && node.isPending(transaction);
  }

  boolean isPending(Hash transaction) {
    return accepted.filter(log -> log.isUnfinished(transaction)).isPresent()
        || isPooled(transaction);
  }

  /** Hands the early transactions to an engine that has just started, oldest first. */
  synchronized void handOver(HotShotNode node) {
    retire(engine);
    engine = node;
    if (early.size() > 0) {
      LOG.info("submitting {} transactions accepted before the network started", early.size());
    }
    early.offer(node::resubmit);
    var unused = node.termination().whenComplete((end, failure) -> retire(node));
  }

  @SuppressWarnings("ReferenceEquality")
  private synchronized void retire(@Nullable HotShotNode stopped) {
    if (stopped != null && stopped == engine) {
      accepted.ifPresent(log -> log.recall(early::contains));
      engine = null;
      awaited = NONE;
    }
  }

  /**
   * Retries the early transactions that the engine had no capacity for. Once the node and its query
   * database have caught up, also resubmits those that were accepted before the last shutdown.
   */
  void offerAgain() {
    HotShotNode node = engine;
    if (node != null) {
      if (early.size() > 0) {
        offerEarly(node);
      }
      accepted.filter(log -> log.unfinished() > 0).ifPresent(log -> resume(log, node));
    }
  }

  /**
   * Offers the early transactions to the engine if it is still the current one. Holds the lock,
   * because a transaction that reached an engine after it was retired would be lost.
   */
  @SuppressWarnings("ReferenceEquality")
  private synchronized void offerEarly(HotShotNode node) {
    if (node == engine) {
      early.offer(node::resubmit);
    }
  }

  private void resume(AcceptedLog log, HotShotNode node) {
    if (!knowsWhatIsDecided(node)) {
      log.postpone();
      return;
    }
    try {
      log.resume(transaction -> resubmit(node, transaction));
    } catch (NotAdmittedException e) {
      if (!isStranded) {
        LOG.warn(
            "cannot resubmit {} transactions accepted before the last shutdown: {}. If the"
                + " key was removed, use 'sequencer resubmit'",
            log.unfinished(),
            e.getMessage());
      }
      isStranded = true;
    } catch (IllegalStateException e) {
      LOG.debug("resubmission is postponed", e);
    }
  }

  /**
   * Resubmits a transaction. A refused one is reported as a duplicate, so that it leaves the log
   * and blocks no other.
   */
  private static SubmitResult resubmit(HotShotNode node, Transaction transaction) {
    try {
      return resultOf(node.resubmit(transaction));
    } catch (IllegalStateException e) {
      if (!(e.getCause() instanceof TransactionRefusedException refusal)) {
        throw e;
      }
      LOG.warn(
          "transaction {}, accepted before the last shutdown, is now refused and was dropped: {}",
          transaction.hash(),
          refusal.getMessage());
      return SubmitResult.DUPLICATE;
    }
  }

  /**
   * Returns whether every decided transaction can be recognized: by the database up to the awaited
   * height, and by the pool above it.
   */
  private boolean knowsWhatIsDecided(HotShotNode node) {
    if (!state.readiness().ready()) {
      awaited = NONE;
      return false;
    }
    long height = awaited == NONE ? node.status().decidedHeight().value() : awaited;
    boolean knows =
        switch (stored.apply(height)) {
          case NOT_YET -> false;
          case WITHOUT_SOME_PAYLOADS -> hasWaitedForPayloads();
          case WHOLE -> true;
        };
    awaited = knows ? NONE : height;
    return knows;
  }

  private boolean hasWaitedForPayloads() {
    int checks = checksWithoutPayloads.incrementAndGet();
    if (checks == PAYLOAD_CHECKS) {
      LOG.warn(
          "some payloads are still missing; resubmitting the transactions accepted before"
              + " the last shutdown, of which some may be decided twice. Check that the payloads"
              + " arrive");
    }
    return checks >= PAYLOAD_CHECKS;
  }

  /** Returns the number of transactions that have not reached the engine yet. */
  int early() {
    return early.size();
  }

  /** Returns the number of transactions that this node holds and has not seen decided. */
  int pending() {
    // Count in the order in which transactions move, so that none is missed.
    return accepted.map(AcceptedLog::unfinished).orElse(0)
        + early()
        + state.running().map(node -> node.status().poolTransactions()).orElse(0);
  }

  /** Logs what happens to the pending transactions at shutdown. */
  void logPending() {
    int waiting = early() + state.running().map(node -> node.status().poolTransactions()).orElse(0);
    if (waiting > 0) {
      LOG.warn(
          accepted.isEmpty()
              ? "{} transactions are still in the pool and will be lost: clients can safely"
                  + " resubmit any that are not decided"
              : "{} transactions are still in the pool: they are stored and will be resubmitted at"
                  + " the next start",
          waiting);
    }
  }
}

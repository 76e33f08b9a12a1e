package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NotAdmittedException;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.TransactionInDoubtException;
import io.hotshot4j.api.TransactionRefusedException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.examples.sequencer.node.SubmitQueue.Request;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.store.QueryStore;
import io.hotshot4j.support.internal.chain.IsolatedMemberSubmissionCutoff;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts transactions from clients: into a {@link PreStartPool} until consensus starts, into the
 * mempool after that, and also into the {@link AcceptedLog} if there is one. Thread-safe. The lock
 * is held while the log is written, so only {@link #handOver}, {@link #offerAgain} and the thread
 * of the {@link SubmitQueue} wait for it.
 */
final class Submissions {
  private static final Logger LOG = LoggerFactory.getLogger(Submissions.class);

  private static final long NONE = -1;

  /**
   * How far back a missing payload counts as still awaited at a shutdown. Older gaps do not,
   * because a node without retrieval has them everywhere.
   */
  private static final long LATE_PAYLOADS = 256;

  /**
   * How many calls of {@link #offerAgain}, about a second apart, wait for the same missing payload
   * before the transactions from before a restart go to the mempool. That holds them back until it
   * has the payload, or drops them as in doubt.
   */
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
  private volatile LongFunction<Stored> stored = _ -> Stored.WHOLE;
  private final AtomicInteger checksWithoutPayloads = new AtomicInteger();
  private volatile long awaitedPayload = NONE;

  /**
   * The running consensus engine, whose mempool holds the accepted transactions; null while none
   * runs. Changed under this object's lock.
   */
  private volatile @Nullable HotShotNode engine;

  /**
   * Whether the last request found the mempool full. If so, the next request's transactions are not
   * hashed in advance, as they will probably be refused.
   */
  private volatile boolean wasFull;

  /** Whether the warning was logged that a removed member cannot resubmit its transactions. */
  private volatile boolean isStranded;

  /**
   * The height that the query database must reach before transactions from before a restart are
   * resubmitted.
   */
  private volatile long awaited = NONE;

  /**
   * Creates an instance that has no consensus engine and no {@link AcceptedLog} yet.
   *
   * @param retrieves whether missing payloads are fetched
   */
  Submissions(RunState state, PoolLimits limits, boolean retrieves) {
    this.state = state;
    this.limits = limits;
    this.retrieves = retrieves;
    this.early = new PreStartPool(limits);
  }

  /**
   * Applies the latest known block size limit to transactions that arrive before consensus starts.
   */
  void learn(BlockLimits latest) {
    early.learn(latest);
  }

  /** Sets the admission check that runs before any transaction is accepted. */
  void guardWith(SubmitGate asked) {
    gate = Optional.of(asked);
  }

  /** Registers the metrics of the {@link AcceptedLog}. */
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

  /**
   * Opens the file that stores pending transactions. Call it before the first submission, and close
   * the result.
   */
  AcceptedLog keepIn(Path file, QueryStore database) {
    AcceptedLog log = AcceptedLog.open(file, limits, hash -> isDecided(database, hash));
    log.searchIn(
        checkedByEarlierRelease(database.chain()), above -> completeUpTo(database.chain(), above));
    database.pruner().guardWith(log::letGo);
    keepIn(log, height -> stored(database, log.unfinishedChecked(), height));
    return log;
  }

  /**
   * Starts the queue and thread that process submissions, after which {@link #submit} never blocks.
   * A node without an {@link AcceptedLog} needs it too, because the mempools take locks whose
   * holders may write to a file. The caller closes the queue.
   */
  SubmitQueue startQueue() {
    SubmitQueue started =
        new SubmitQueue(this::write, () -> accepted.ifPresent(AcceptedLog::check));
    queue = Optional.of(started);
    return started;
  }

  /**
   * Records accepted transactions in {@code log} from now on. {@code database} reports how
   * completely the query database has stored the blocks up to a height.
   */
  void keepIn(AcceptedLog log, LongFunction<Stored> database) {
    log.follow(this::isPooled);
    log.followHeight(this::checkedHeight);
    stored = database;
    accepted = Optional.of(log);
  }

  /** Returns whether the query database has a transaction. Throws at once if it is unavailable. */
  private static boolean isDecided(QueryStore database, Hash transaction) {
    Optional<String> trouble = database.trouble();
    if (trouble.isPresent()) {
      throw new QueryException(trouble.get());
    }
    return database.chain().transaction(transaction).isPresent();
  }

  /**
   * Returns the checked height for a log that has none. The node that wrote it had marked the
   * transactions of every payload that it had, but the latest payloads may not have arrived.
   */
  static long checkedByEarlierRelease(ChainReader chain) {
    try {
      long height = chain.height();
      long from = Math.max(1, Math.max(chain.oldest(), height - LATE_PAYLOADS));
      return from > height ? height : chain.firstMissing(from, height + 1).orElse(height + 1) - 1;
    } catch (QueryException _) {
      return 0; // Nothing counts as checked, which is safe.
    }
  }

  /** Returns the height up to which the database has every transaction above a height. */
  static long completeUpTo(ChainReader chain, long above) {
    long height = chain.height();
    if (height <= above || chain.incompleteness().isPresent() || chain.oldest() > above + 1) {
      return above;
    }
    return chain.firstMissing(above + 1, height + 1).orElse(height + 1) - 1;
  }

  private OptionalLong checkedHeight() {
    HotShotNode node = engine;
    return node == null ? OptionalLong.empty() : OptionalLong.of(node.checkedHeight().value());
  }

  private Stored stored(QueryStore database, long checked, long height) {
    try {
      if (database.chain().height() < height || database.chain().incompleteness().isPresent()) {
        return Stored.NOT_YET;
      }
      long missing =
          retrieves && checked < height
              ? database.chain().firstMissing(checked + 1, height + 1).orElse(NONE)
              : NONE;
      if (missing != awaitedPayload) {
        awaitedPayload = missing;
        checksWithoutPayloads.set(0);
      }
      return missing == NONE ? Stored.WHOLE : Stored.WITHOUT_SOME_PAYLOADS;
    } catch (QueryException _) {
      return Stored.NOT_YET;
    }
  }

  /**
   * Submits transactions. The future completes with a result for each after the accepted ones are
   * stored, or fails with an {@link IllegalStateException} if the node takes no transactions.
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

  /**
   * Offers several requests' transactions to the mempool, stores the accepted ones with one write,
   * and then completes the requests outside the lock.
   */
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
   * Offers a request's transactions to the mempool. While that is full, they are offered one by one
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
   * Returns whether a full mempool would refuse {@code next} as it did {@code refused}. Skipping
   * such transactions keeps a flood from taking the mempool's lock, which consensus needs too, for
   * each transaction.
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
   * Fails a submission that the consensus engine has left unanswered until it can reach the other
   * members. The caller holds the lock, so it cannot wait for that.
   */
  private static void refuseIfPostponed(CompletionStage<SubmitResult> answer) {
    CompletableFuture<SubmitResult> result = answer.toCompletableFuture();
    if (!result.isDone()) {
      result.completeExceptionally(
          new NotAdmittedException(IsolatedMemberSubmissionCutoff.REFUSAL));
    }
  }

  /**
   * Returns a submission's result. It never waits, as the mempool answers on the calling thread.
   */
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
   * Returns whether the {@link PreStartPool} or the mempool holds a transaction. Checks them in the
   * order in which transactions move, so that none is missed.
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

  boolean isInDoubt(Hash transaction) {
    HotShotNode node = engine;
    return node != null && node.isInDoubt(transaction) && !isPending(transaction);
  }

  /**
   * Switches to a consensus engine that has just started, and gives it the transactions accepted
   * before its start, oldest first.
   */
  synchronized void handOver(HotShotNode node) {
    retire(engine);
    engine = node;
    if (early.size() > 0) {
      LOG.info("submitting {} transactions accepted before the network started", early.size());
    }
    early.offer(node::resubmit);
    accepted.ifPresent(AcceptedLog::sweep); // The engine may have started from a snapshot.
    var _ = node.termination().whenComplete((_, _) -> retire(node));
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
   * Offers the mempool those transactions in the {@link PreStartPool} that it had no space for.
   * Once the node and its query database have caught up, also resubmits those that were accepted
   * before the last shutdown.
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
   * Offers the transactions in the {@link PreStartPool} to {@code node}, if that is still the
   * current consensus engine. Holds the lock, because a transaction that reached a stopped engine
   * would be lost.
   */
  @SuppressWarnings("ReferenceEquality")
  private synchronized void offerEarly(HotShotNode node) {
    if (node == engine) {
      early.offer(node::resubmit);
    }
  }

  private void resume(AcceptedLog log, HotShotNode node) {
    long height = awaited == NONE ? node.status().decidedHeight().value() : awaited;
    if (!knowsWhatIsDecided(height)) {
      log.postpone();
      return;
    }
    try {
      log.resume(transaction -> resubmit(node, transaction, log.unfinishedChecked(), height));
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
   * Resubmits a transaction from before a restart. One that is refused or in doubt is reported as a
   * duplicate, so that it leaves the {@link AcceptedLog} and blocks no other.
   *
   * @param reached a height that the query database has reached. If the transaction is checked up
   *     to it, the database has no gap and will settle a doubt once it has stored later blocks
   */
  private static SubmitResult resubmit(
      HotShotNode node, Transaction transaction, long checked, long reached) {
    try {
      return resultOf(node.resubmit(transaction, new BlockHeight(checked)));
    } catch (IllegalStateException e) {
      Throwable cause = e.getCause();
      if (!(cause instanceof TransactionRefusedException
          || (cause instanceof TransactionInDoubtException && checked < reached))) {
        throw e;
      }
      LOG.warn(
          "transaction {}, accepted before the last shutdown, was dropped: {}",
          transaction.hash(),
          cause.getMessage());
      return SubmitResult.DUPLICATE;
    }
  }

  /**
   * Returns whether the query database has caught up to a height, so that the mempool needs to
   * remember only the blocks above it. If not, that height stays {@code awaited}.
   */
  private boolean knowsWhatIsDecided(long height) {
    if (!state.followsChain()) {
      awaited = NONE;
      return false;
    }
    boolean knows =
        switch (stored.apply(height)) {
          case NOT_YET -> false;
          case WITHOUT_SOME_PAYLOADS -> checksWithoutPayloads.incrementAndGet() >= PAYLOAD_CHECKS;
          case WHOLE -> true;
        };
    awaited = knows ? NONE : height;
    return knows;
  }

  /** Returns the number of transactions still waiting in the {@link PreStartPool}. */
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

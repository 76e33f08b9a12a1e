package io.hotshot4j.examples.sequencer.http;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.program.internal.http.AddressRange;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.ClientBudget;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.TransactionPlace;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds {@code submit/wait} requests until their transaction is decided and in the query database,
 * without using a thread for each. Thread-safe.
 */
final class Waiters implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Waiters.class);

  /**
   * The limit on waiting requests. One counts until it is answered, because the server does not
   * notice a client that disconnects.
   */
  static final int MAX_WAITERS = 1024;

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(300);
  private static final long DOUBT_MILLIS = 500;
  private static final Pattern QUERY = Pattern.compile("timeout=([0-9]{1,9}(?:\\.[0-9]{1,3})?)");

  /**
   * The response for a decided transaction: its hash and its place in the chain.
   *
   * @param index its position in the block
   */
  record Decided(String hash, long blockHeight, int index) {}

  private final ChainReader chain;
  private final NodeGateway node;
  private final ClientBudget places;
  private final Duplicates duplicates;

  /**
   * The threads that look transactions up in the query database, which may take long if the
   * database is on a server.
   */
  private final ThreadPoolExecutor lookups =
      new ThreadPoolExecutor(
          2, 2, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), named("submit-lookup"));

  /**
   * The thread that completes waiting requests, so that the database's writer does not write to
   * sockets.
   */
  private final ScheduledThreadPoolExecutor answers =
      new ScheduledThreadPoolExecutor(1, named("submit-wait"));

  // Guarded by this.
  private final ListMultimap<Hash, CompletableFuture<Decided>> waiting =
      ArrayListMultimap.create(16, 1);
  private boolean closed;

  /** Allows up to {@code most} requests to wait, of which one client may have half. */
  Waiters(ChainReader chain, NodeGateway node, int most) {
    this.chain = chain;
    this.node = node;
    this.places = new ClientBudget(most);
    this.duplicates = new Duplicates(chain, node, answers, lookups);
    answers.setRemoveOnCancelPolicy(true);
    chain.onTransactions(this::stored);
  }

  private static ThreadFactory named(String name) {
    return new ThreadFactoryBuilder().setNameFormat(name).setDaemon(true).build();
  }

  /** Parses the timeout in a request's query string, or returns the default if there is none. */
  static Duration timeout(@Nullable String query) {
    if (query == null || query.isEmpty()) {
      return DEFAULT_TIMEOUT;
    }
    Matcher given = QUERY.matcher(query);
    long millis =
        given.matches() ? new BigDecimal(given.group(1)).movePointRight(3).longValue() : 0;
    if (millis == 0 || millis > MAX_TIMEOUT.toMillis()) {
      throw ApiError.badRequest(
          "invalid_query",
          "expected the query timeout=SECONDS, from 0.001 to %s, but got '%s'"
              .formatted(MAX_TIMEOUT.toSeconds(), ApiError.echo(query)));
    }
    return Duration.ofMillis(millis);
  }

  /**
   * Submits a transaction and completes once it is decided. One that the database already has is
   * not submitted, because the mempool may no longer remember it. The future fails with an {@link
   * ApiError}, or with the submission's failure.
   */
  synchronized CompletableFuture<Decided> await(
      AddressRange client,
      Transaction transaction,
      Duration timeout,
      Function<Transaction, CompletableFuture<SubmitResult>> submit) {
    Hash hash = transaction.hash();
    if (closed) {
      throw stopping(hash);
    }
    if (!places.take(client, 1)) {
      throw ApiError.of(
          429,
          "too_many_waiters",
          "too many requests are waiting, and nothing was submitted; try again later, or use"
              + " submit/submit");
    }
    CompletableFuture<Decided> result = new CompletableFuture<>();
    // Register before the lookup, or a block that is stored in between would be missed.
    waiting.put(hash, result);
    FutureTask<?> lookup =
        new FutureTask<>(() -> submitIfUnknown(transaction, submit, result), null);
    lookups.execute(lookup);
    Future<?> timer =
        answers.schedule(
            () -> result.completeExceptionally(late(hash, timeout)),
            timeout.toNanos(),
            TimeUnit.NANOSECONDS);
    var _ =
        result.whenComplete((_, _) -> {
          if (lookup.cancel(false)) {
            lookups.remove(lookup);
          }
          timer.cancel(false);
          forget(client, hash, result);
        });
    return result;
  }

  private synchronized void forget(AddressRange client, Hash hash, Future<Decided> result) {
    waiting.remove(hash, result);
    places.release(client, 1);
  }

  private void submitIfUnknown(
      Transaction transaction,
      Function<Transaction, CompletableFuture<SubmitResult>> submit,
      CompletableFuture<Decided> result) {
    Hash hash = transaction.hash();
    try {
      Optional<TransactionPlace> place = chain.transaction(hash);
      if (place.isPresent()) {
        result.complete(
            new Decided(transaction.hash().toString(), place.get().height(), place.get().index()));
      } else {
        var _ =
            submit
                .apply(transaction)
                .whenComplete((taken, failure) -> {
                  if (failure != null) {
                    result.completeExceptionally(failure);
                    return;
                  }
                  if (taken == SubmitResult.DUPLICATE) {
                    duplicates.resolve(hash, result);
                  }
                  failIfInDoubt(hash, result);
                });
      }
    } catch (QueryException e) {
      LOG.debug("cannot look up transaction {}", transaction.hash(), e);
      result.completeExceptionally(
          ApiError.unavailable(
              "database", "the query database is unavailable, and nothing was submitted"));
    } catch (RuntimeException e) {
      // Failure policy: the request reports it.
      result.completeExceptionally(e);
    }
  }

  /** Checks periodically, until a request is answered, whether its transaction is in doubt. */
  private synchronized void failIfInDoubt(Hash hash, CompletableFuture<Decided> result) {
    if (closed) {
      return;
    }
    Runnable check =
        () -> {
          if (node.isInDoubt(hash)) {
            result.completeExceptionally(inDoubt(hash));
          }
        };
    Future<?> checks =
        answers.scheduleWithFixedDelay(check, DOUBT_MILLIS, DOUBT_MILLIS, TimeUnit.MILLISECONDS);
    var _ = result.whenComplete((_, _) -> checks.cancel(false));
  }

  private static ApiError inDoubt(Hash hash) {
    return ApiError.of(
        409,
        "in_doubt",
        ("this node has dropped transaction %s, because it lacks blocks that may contain it; look it"
                + " up on a node that has them before you submit it again")
            .formatted(hash));
  }

  private synchronized void stored(long height, List<Transaction> payload) {
    List<Runnable> found = new ArrayList<>();
    for (int index = 0; index < payload.size() && !waiting.isEmpty(); index++) {
      Hash hash = payload.get(index).hash();
      if (waiting.containsKey(hash)) {
        Decided decided = new Decided(hash.toString(), height, index);
        waiting.removeAll(hash).forEach(each -> found.add(() -> each.complete(decided)));
      }
    }
    if (!found.isEmpty()) {
      answers.execute(() -> found.forEach(Runnable::run));
    }
  }

  private static ApiError late(Hash hash, Duration timeout) {
    return ApiError.of(
        504,
        "not_decided",
        ("this node has not seen transaction %s decided within %s s, but it may still be: repeat"
                + " the request, or ask submit/status")
            .formatted(
                hash,
                BigDecimal.valueOf(timeout.toMillis(), 3).stripTrailingZeros().toPlainString()));
  }

  private static ApiError stopping(Hash hash) {
    return ApiError.unavailable(
        "not_running",
        "the node is shutting down, and transaction "
            + hash
            + " may still be decided: ask another");
  }

  /** Fails the requests that still wait, and stops the threads. */
  @Override
  public void close() {
    ListMultimap<Hash, CompletableFuture<Decided>> left;
    synchronized (this) {
      closed = true;
      left = ArrayListMultimap.create(waiting);
      waiting.clear();
    }
    left.forEach((hash, result) -> result.completeExceptionally(stopping(hash)));
    lookups.shutdown();
    answers.shutdown();
  }
}

package io.hotshot4j.adaptor.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the envelopes (HotShot transactions in the rollup's namespace) that have been submitted
 * and are not known to be decided, and decides when to submit more. It never blocks. Not
 * thread-safe: the outbox, which queues the rollup's transactions, guards it with its own lock.
 */
public final class InFlightEnvelopes<E extends InFlightEnvelopes.PendingEnvelope> {
  private static final Logger LOG = LoggerFactory.getLogger(InFlightEnvelopes.class);

  /**
   * How long a submitted HotShot transaction may stay undecided before HotShot is asked for its
   * status.
   */
  private static final long OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The pause after a failed submission. */
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The most overdue submissions whose status is requested from HotShot in one check. */
  private static final int MAX_QUESTIONS = 100;

  /**
   * One HotShot transaction in the rollup's namespace, which carries the rollup's own transactions,
   * and whose outcome is awaited.
   */
  public interface PendingEnvelope {
    /** Returns the bytes to submit. Any thread may call it. */
    Bytes envelope();

    /**
     * Returns the hashes of the rollup transactions in this submission whose outcome is still
     * unknown.
     */
    List<Hash> pending();
  }

  /** The queue of pending rollup transactions from which submissions are made. */
  public interface Source<E> {
    /** Returns whether transactions may be ready to submit, so that a batch is worth starting. */
    boolean mayHaveMore();

    /**
     * Takes back a submission that is no longer tracked: no HotShot node accepted it or, if {@code
     * wasDecided}, the same bytes had been decided before it was sent.
     */
    void recall(E entry, boolean wasDecided);
  }

  private final Source<E> source;
  private final EnvelopeSubmitter<E> submitter;
  private final LongSupplier nanoClock;

  /**
   * The submissions that await a decision, each with the time in nanoseconds at which it was last
   * sent to HotShot or its status was last requested.
   */
  private final Map<E, Long> inFlight = new LinkedHashMap<>();

  /** The overdue submissions that were still undecided when HotShot was asked for their status. */
  private final Set<E> late = new HashSet<>();

  private boolean sending;
  private long pausedUntilNanos;
  private long fedUntil;
  private String problem = "";

  /**
   * Creates a tracker with nothing in flight, which starts {@code submitter} whenever {@code
   * source} has transactions to submit.
   */
  public InFlightEnvelopes(
      Source<E> source, EnvelopeSubmitter<E> submitter, LongSupplier nanoClock) {
    this.source = source;
    this.submitter = submitter;
    this.nanoClock = nanoClock;
    this.pausedUntilNanos = now();
  }

  private long now() {
    return nanoClock.getAsLong();
  }

  /**
   * Returns why the last batch of submissions to HotShot failed, or else a message that accepted
   * transactions are still undecided, or an empty string if neither applies.
   */
  public String problem() {
    if (problem.isEmpty() && late.stream().anyMatch(it -> !it.pending().isEmpty())) {
      return "transactions are overdue: a node has accepted them, but they are not decided";
    }
    return problem;
  }

  /**
   * Records that the queue of pending transactions has seen all decided blocks below a height, and
   * submits the transactions that are ready.
   */
  public void reached(long height) {
    fedUntil = height;
    send();
  }

  /**
   * Stops tracking the submissions that have no pending transaction left, and submits the queued
   * transactions that are ready.
   */
  public void tidy() {
    inFlight.keySet().removeIf(entry -> entry.pending().isEmpty());
    late.retainAll(inFlight.keySet());
    send();
  }

  /**
   * Starts submitting the queued transactions in the background, unless that is under way already
   * or paused after a failure.
   */
  public void send() {
    if (sending || !source.mayHaveMore() || now() - pausedUntilNanos < 0) {
      return;
    }
    sending = true;
    submitter.start();
  }

  /**
   * Fills a batch with the submissions that {@code packer} supplies, and tracks them as in flight.
   * An empty batch stops the {@link EnvelopeSubmitter}.
   */
  public SubmitBatch<E> nextBatch(Supplier<Optional<E>> packer) {
    SubmitBatch<E> batch = new SubmitBatch<>();
    while (now() - pausedUntilNanos >= 0 && !batch.isFull()) {
      Optional<E> next = packer.get();
      if (next.isEmpty()) {
        break;
      }
      inFlight.put(next.get(), now());
      batch.add(next.get());
    }
    sending = !batch.isEmpty();
    return batch;
  }

  /**
   * Records the result of submitting a batch. Any failed entries go back to the {@link Source}, and
   * submitting then pauses for a second.
   */
  void submitted(Map<E, Throwable> failures) {
    if (failures.isEmpty()) {
      problem = "";
      return;
    }
    List<Hash> left = failures.keySet().stream().flatMap(it -> it.pending().stream()).toList();
    failures.keySet().forEach(entry -> recall(entry, false));
    problem = String.valueOf(failures.values().iterator().next().getMessage());
    LOG.warn(
        "cannot submit {}, will retry: {}. If this continues, check the sequencers",
        left.size() == 1 ? left.getFirst() : left.size() + " transactions",
        problem);
    pausedUntilNanos = now() + RETRY_NANOS;
  }

  private void recall(E entry, boolean wasDecided) {
    inFlight.remove(entry);
    late.remove(entry);
    source.recall(entry, wasDecided);
  }

  /**
   * Restarts the timer after which a submission counts as overdue. Called just before HotShot is
   * asked for its status.
   */
  void asking(E entry) {
    inFlight.replace(entry, now());
  }

  /** Records that HotShot reports an overdue submission as still undecided. */
  void undecided(E entry) {
    late.add(entry);
  }

  /**
   * Returns the submissions that are still pending {@link #OVERDUE_NANOS} after they were last sent
   * or checked, the oldest first and at most {@link #MAX_QUESTIONS}.
   */
  List<E> overdue() {
    long now = now();
    return inFlight.entrySet().stream()
        .filter(it -> now - it.getValue() >= OVERDUE_NANOS && !it.getKey().pending().isEmpty())
        .sorted(Comparator.comparingLong(it -> it.getValue() - now))
        .limit(MAX_QUESTIONS)
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Handles a submission that HotShot reports as decided at a height. If the adaptor has already
   * read past that height, the same bytes were decided before this submission, so the entry goes
   * back to the {@link Source} as decided.
   */
  void decided(E entry, long height) {
    if (height < fedUntil) {
      recall(entry, true);
      send();
    }
  }
}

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
 * Tracks an outbox's submitted envelopes, and decides when to submit more. It never blocks. Not
 * thread-safe: the outbox guards it together with its transactions.
 */
public final class InFlightEnvelopes<E extends InFlightEnvelopes.PendingEnvelope> {
  private static final Logger LOG = LoggerFactory.getLogger(InFlightEnvelopes.class);

  /** How long an envelope may stay undecided before HotShot is asked for its status. */
  private static final long OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The pause after a failed submission. */
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The number of envelopes that one check asks about, at most. */
  private static final int MAX_QUESTIONS = 100;

  /**
   * A submitted envelope, which is one entry of the rollup's namespace, whose outcome is awaited.
   */
  public interface PendingEnvelope {
    /** Returns the bytes to submit. Any thread may call it. */
    Bytes envelope();

    /** Returns the hashes of its transactions whose outcome is unknown. */
    List<Hash> pending();
  }

  /** The outbox's transactions. */
  public interface Source<E> {
    /** Returns whether transactions may be ready to submit, so that a batch is worth starting. */
    boolean mayHaveMore();

    /** Takes back an envelope that no node accepted, or that was decided before it was sent. */
    void recall(E entry, boolean wasDecided);
  }

  private final Source<E> source;
  private final EnvelopeSubmitter<E> submitter;
  private final LongSupplier nanoClock;

  /** When HotShot was last given each envelope, or asked about it. */
  private final Map<E, Long> inFlight = new LinkedHashMap<>();

  /** The envelopes in flight that were still undecided when HotShot was asked about them. */
  private final Set<E> late = new HashSet<>();

  private boolean sending;
  private long pausedUntilNanos;
  private long fedUntil;
  private String problem = "";

  /** Creates an empty set, which starts the submitter whenever the source has more. */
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

  /** Returns why the last batch failed, or else that envelopes are overdue, or an empty string. */
  public String problem() {
    if (problem.isEmpty() && late.stream().anyMatch(it -> !it.pending().isEmpty())) {
      return "transactions are overdue: a node has accepted them, but they are not decided";
    }
    return problem;
  }

  /** Notes that the source has seen all blocks below a height, and submits what is ready. */
  public void reached(long height) {
    fedUntil = height;
    send();
  }

  /** Removes the envelopes that have no pending transaction left, and submits what is ready. */
  public void tidy() {
    inFlight.keySet().removeIf(entry -> entry.pending().isEmpty());
    late.retainAll(inFlight.keySet());
    send();
  }

  /** Submits what is ready, without waiting. */
  public void send() {
    if (sending || !source.mayHaveMore() || now() - pausedUntilNanos < 0) {
      return;
    }
    sending = true;
    submitter.start();
  }

  /** Fills a batch with the packer's envelopes. An empty batch stops the submitter. */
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

  /** Takes the result of a batch. Failed envelopes are recalled, and submissions pause. */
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
        left.size() == 1 ? left.get(0) : left.size() + " transactions",
        problem);
    pausedUntilNanos = now() + RETRY_NANOS;
  }

  private void recall(E entry, boolean wasDecided) {
    inFlight.remove(entry);
    late.remove(entry);
    source.recall(entry, wasDecided);
  }

  /** Restarts the time after which an envelope is overdue. */
  void asking(E entry) {
    inFlight.replace(entry, now());
  }

  /** Notes that an overdue envelope is not decided. */
  void undecided(E entry) {
    late.add(entry);
  }

  /** Returns the envelopes to ask HotShot about, the oldest first. */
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
   * Handles an envelope that HotShot reports as decided at a height. If the feed has passed that
   * height without reporting it, it was decided before this submission, and is recalled.
   */
  void decided(E entry, long height) {
    if (height < fedUntil) {
      recall(entry, true);
      send();
    }
  }
}

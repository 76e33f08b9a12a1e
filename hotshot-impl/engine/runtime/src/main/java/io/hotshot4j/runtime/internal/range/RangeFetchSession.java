package io.hotshot4j.runtime.internal.range;

import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.range.RangeFetcher.Request;
import io.hotshot4j.runtime.internal.range.RangeFetcher.Status;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The ranges that one requester wants from the {@link RangeFetcher}, and what it has learned about
 * the suppliers. A range is wanted until the requester cancels it. Each round asks more suppliers
 * at once, and no answer postpones a round, so faulty suppliers gain nothing by answering. One
 * thread at a time.
 */
public final class RangeFetchSession {
  /** The requester must call {@link #takeAnswers} and {@link #send} at least this often. */
  public static final long TICK_NANOS = 250_000_000L;

  private static final long MAX_ROUND_NANOS = 4_000_000_000L;
  private static final int MAX_PER_ROUND = 32;

  /**
   * The time that a supplier may use before it is no longer asked, in request timeouts. The time
   * that its blocks take at 32 KiB/s is allowed in addition.
   */
  private static final int MAX_TIMEOUTS = 4;

  private static final long NANOS_PER_BYTE = 1_000_000_000L / (32 << 10);
  private static final int BLOCK_BYTES = 1 << 10;

  /**
   * The extra time charged to a peer's time budget for a request that brings no blocks, so that a
   * faulty peer cannot trickle out single blocks.
   */
  private static final long FAILURE_NANOS = 500_000_000L;

  private final RangeFetcher fetcher;
  private final Supplier<? extends Collection<PeerId>> suppliers;
  private final boolean isUrgent;
  private final Runnable wake;
  private final TreeMap<Long, Wanted> wanted = new TreeMap<>();
  private final Map<PeerId, Account> accounts = new HashMap<>();

  /** A verified range with blocks, the length of its frame, and the time that it has taken. */
  public record Answer(PeerId supplier, RangeResponse range, int bytes, long nanos) {}

  private final class Wanted {
    final long from;
    final long until;
    final List<Request> requests = new ArrayList<>();
    final Set<PeerId> supplied = new HashSet<>();
    final Backoff rounds;
    final Backoff widths = new Backoff(isUrgent ? 2 : 1, MAX_PER_ROUND);
    long roundNanos = fetcher.nanoTime.getAsLong();

    /** The number of suppliers that may be asked at once. */
    long width;

    Wanted(long from, long until, long patienceNanos) {
      this.from = from;
      this.until = until;
      this.rounds = new Backoff(patienceNanos, Math.max(patienceNanos, MAX_ROUND_NANOS));
    }
  }

  /**
   * Records which heights one peer has answered that it lacks, and whether it is still worth
   * asking. Logs have no gaps, so one such answer covers more than one height.
   */
  private static final class Account {
    long prunedUpTo;
    long lacksFrom = Long.MAX_VALUE;
    long decided;

    /**
     * The time that requests to this peer have taken, minus a transfer allowance for the blocks
     * that it supplied. Above a limit, it is no longer asked.
     */
    long excessNanos;

    boolean isSilent;
    boolean isFalse;
  }

  /**
   * Creates a search that wants nothing yet.
   *
   * @param isUrgent whether to ask two suppliers at first, and also those that seem to be absent
   * @param wake runs on any thread when an answer has arrived
   */
  public RangeFetchSession(
      RangeFetcher fetcher,
      Supplier<? extends Collection<PeerId>> suppliers,
      boolean isUrgent,
      Runnable wake) {
    this.fetcher = fetcher;
    this.suppliers = suppliers;
    this.isUrgent = isUrgent;
    this.wake = wake;
  }

  /**
   * Adds the range that begins at a height.
   *
   * @param until the first height that the requester does not need from it
   * @param patienceNanos how long to wait at first before more peers are asked
   */
  public void want(long from, long until, long patienceNanos) {
    wanted.putIfAbsent(from, new Wanted(from, until, patienceNanos));
  }

  /** Returns the wanted block ranges, as a map from first height to exclusive end height. */
  public NavigableMap<Long, Long> wanted() {
    NavigableMap<Long, Long> ranges = new TreeMap<>();
    wanted.forEach((from, range) -> ranges.put(from, range.until));
    return ranges;
  }

  /** Stops asking for a range. */
  public void cancel(long from) {
    Wanted range = wanted.remove(from);
    if (range != null) {
      range.requests.forEach(fetcher::cancel);
    }
  }

  /** Cancels all ranges, and forgets what the suppliers have answered. */
  public void clear() {
    List.copyOf(wanted.keySet()).forEach(this::cancel);
    accounts.clear();
  }

  /** Returns the verified ranges that have arrived, and records the other results of requests. */
  public List<Answer> takeAnswers() {
    List<Answer> answers = new ArrayList<>();
    for (Wanted range : wanted.values()) {
      for (Request request : List.copyOf(range.requests)) {
        Status status = fetcher.update(request);
        if (status != Status.OPEN) {
          range.requests.remove(request);
          onEnded(range, request, status).ifPresent(answers::add);
        }
      }
    }
    return answers;
  }

  private Optional<Answer> onEnded(Wanted range, Request request, Status status) {
    Account account = account(request.peer);
    long nanos = request.endedNanos - request.beganNanos;
    account.excessNanos += nanos + (status == Status.SUPPLIED ? 0 : FAILURE_NANOS);
    account.isSilent |= status == Status.TIMED_OUT;
    if (status == Status.DENIED) {
      account.decided = request.decided;
      if (request.decided < range.from) {
        account.lacksFrom = request.decided + 1;
      } else {
        account.prunedUpTo = Math.max(account.prunedUpTo, range.from);
      }
    }
    if (status != Status.SUPPLIED) {
      return Optional.empty();
    }
    range.supplied.add(request.peer);
    Optional<RangeResponse> verified = fetcher.takeAnswer(request);
    account.isFalse |= verified.isEmpty();
    account.excessNanos -=
        verified.stream()
            .flatMap(it -> it.blocks().stream().limit(range.until - range.from))
            .mapToLong(entry -> (BLOCK_BYTES + entry.payload().length()) * NANOS_PER_BYTE)
            .sum();
    return verified.map(it -> new Answer(request.peer, it, request.bytes, nanos));
  }

  /** Sends the requests that are due, for the highest ranges first. */
  public void send() {
    long now = fetcher.nanoTime.getAsLong();
    Collection<PeerId> all = suppliers.get();
    for (Wanted range : wanted.descendingMap().values()) {
      if (now >= range.roundNanos) {
        range.roundNanos = now + range.rounds.next();
        range.width += range.widths.next();
      }
      ask(range, all.stream().filter(fetcher.isPresent).toList());
      if (isUrgent) {
        ask(range, all); // The transport may be wrong about absent members.
      }
    }
  }

  private void ask(Wanted range, Collection<PeerId> peers) {
    while (range.requests.size() < range.width) {
      Stream<PeerId> unasked =
          candidates(range, peers)
              .filter(peer -> range.requests.stream().noneMatch(it -> it.peer.equals(peer)));
      Optional<Request> request = fetcher.ask(unasked, range.from, wake);
      if (request.isEmpty()) {
        return;
      }
      range.requests.add(request.get());
    }
  }

  private Stream<PeerId> candidates(Wanted range, Collection<PeerId> peers) {
    return peers.stream()
        .filter(peer -> !range.supplied.contains(peer) && mayHave(peer, range.from))
        .filter(peer -> isUsable(account(peer)));
  }

  private boolean isUsable(Account account) {
    return !account.isSilent
        && !account.isFalse
        && account.excessNanos < MAX_TIMEOUTS * fetcher.timeoutNanos();
  }

  /** Returns whether no connected supplier is left that could answer for a wanted range. */
  public boolean isExhausted(long from) {
    Wanted range = wanted.get(from);
    return range != null && candidates(range, suppliers.get()).noneMatch(fetcher.isPresent);
  }

  /** Returns the suppliers that have sent a wanted range. */
  public Set<PeerId> suppliersOf(long from) {
    Wanted range = wanted.get(from);
    return range == null ? Set.of() : Collections.unmodifiableSet(range.supplied);
  }

  /**
   * Returns whether a peer may have the block at a height: none of its answers has ruled that out.
   */
  public boolean mayHave(PeerId peer, long height) {
    return !hasPruned(peer, height) && height < account(peer).lacksFrom;
  }

  /** Returns whether a peer has answered that it lacks a height that it has already decided. */
  public boolean hasPruned(PeerId peer, long height) {
    return height <= account(peer).prunedUpTo;
  }

  /**
   * Returns the decided height that a supplier has reported when it last answered that it lacks a
   * range, or 0.
   */
  public long decidedBy(PeerId peer) {
    return account(peer).decided;
  }

  /** Returns whether a request to a supplier has timed out. */
  public boolean isSilent(PeerId peer) {
    return account(peer).isSilent;
  }

  /** Stops asking a supplier whose blocks have turned out not to be on this node's chain. */
  public void reject(PeerId peer) {
    account(peer).isFalse = true;
  }

  /** Lets the suppliers that have answered that they lack a range be asked for it again. */
  public void forgetDenials() {
    for (Account account : accounts.values()) {
      account.prunedUpTo = 0;
      account.lacksFrom = Long.MAX_VALUE;
    }
  }

  /** Lets every supplier be asked again, unless it has sent an invalid range. */
  public void forgetAnswers() {
    accounts.values().removeIf(account -> !account.isFalse);
    wanted.values().forEach(range -> range.supplied.clear());
  }

  private Account account(PeerId peer) {
    return accounts.computeIfAbsent(peer, _ -> new Account());
  }
}

package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtime.internal.pool.SuspectTransactions;
import io.hotshot4j.runtime.internal.pool.SuspectTransactions.Group;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The transactions that one call of {@code build} may use: those that have passed in this turn, and
 * some of one more group. They come from the engine's pool, and from those that the application
 * passes to {@code BlockStamp.withoutUndecided}. Thread-safe.
 */
final class BuildTransactionOffer {
  private final SuspectTransactions suspects;
  private final ToIntFunction<Group> rank;
  private final List<Transaction> passed;
  private final int maxCount;
  private final long wantedBytes;
  private final Set<Transaction> offered;
  private final List<Transaction> added = new ArrayList<>();
  private final Set<Group> waiting = new HashSet<>();
  private final Map<Transaction, Throwable> named = new LinkedHashMap<>();
  private List<Transaction> pending = List.of();
  private @Nullable Group group;
  private long bytes;
  private boolean isCut;

  /**
   * Creates an offer without candidates.
   *
   * @param rank the precedence of a group, or 0 if it is not offered
   */
  BuildTransactionOffer(
      SuspectTransactions suspects,
      ToIntFunction<Group> rank,
      List<Transaction> passed,
      int maxCount,
      long wantedBytes) {
    this.suspects = suspects;
    this.rank = rank;
    this.passed = passed;
    this.maxCount = maxCount;
    this.wantedBytes = wantedBytes;
    offered = new LinkedHashSet<>(passed);
    bytes = passed.stream().mapToLong(Payload::encodedLength).sum();
  }

  /** Adds candidates from the engine's pool, which has applied its limits to the fresh ones. */
  synchronized void addPending(List<Transaction> candidates, int maxTransactions, int maxBytes) {
    if (passed.isEmpty()
        && candidates.size() <= maxCount
        && candidates.stream().allMatch(it -> suspects.groupOf(it) == Group.FRESH)) {
      pending = candidates;
      group = candidates.isEmpty() ? null : Group.FRESH;
    } else {
      var admitted =
          admit(candidates, Math.min(maxCount, maxTransactions), maxBytes - Integer.BYTES);
      // The added transactions come last, because they may need those that have passed.
      pending = offered.stream().filter(new HashSet<>(admitted)::contains).toList();
    }
  }

  synchronized List<Transaction> pending() {
    return pending;
  }

  /** Returns the candidates from the application's own pool that this build may use. */
  synchronized List<Transaction> admit(List<Transaction> candidates) {
    return admit(candidates, maxCount, Long.MAX_VALUE);
  }

  /** The first call with candidates chooses the group: the oldest of the highest rank. */
  private List<Transaction> admit(List<Transaction> candidates, int count, long room) {
    Map<Group, List<Transaction>> groups = new LinkedHashMap<>();
    for (Transaction each : candidates) {
      Group its = suspects.groupOf(each);
      if (its != null && !offered.contains(each)) {
        groups.computeIfAbsent(its, _ -> new ArrayList<>()).add(each);
      }
    }
    if (group == null) {
      Stream<Group> allowed = groups.keySet().stream().filter(it -> rank.applyAsInt(it) > 0);
      group = allowed.max(Comparator.comparingInt(rank)).orElse(null);
    }
    int trialSize = suspects.trialSize(group());
    for (Transaction each : groups.getOrDefault(group, List.of())) {
      int length = Payload.encodedLength(each);
      isCut |= offered.size() >= count || bytes >= wantedBytes || bytes + length > room;
      if (!isCut && added.size() < trialSize && offered.add(each)) {
        added.add(each);
        bytes += length;
      }
    }
    groups.values().removeIf(offered::containsAll);
    waiting.addAll(groups.keySet());
    return candidates.stream().filter(offered::contains).toList();
  }

  /** Records that the application has failed on a transaction. */
  synchronized void name(Transaction culprit, Throwable cause) {
    named.putIfAbsent(culprit, cause);
  }

  /** Returns the transactions that the application has failed on, with the causes. */
  synchronized Map<Transaction, Throwable> named() {
    return new LinkedHashMap<>(named);
  }

  synchronized Group group() {
    return group == null ? Group.FRESH : group;
  }

  /** Returns the transactions that have not passed in this turn. */
  synchronized List<Transaction> added() {
    return passed.isEmpty() ? all() : List.copyOf(added);
  }

  synchronized List<Transaction> all() {
    if (offered.isEmpty()) {
      return pending;
    }
    Set<Transaction> all = new LinkedHashSet<>(passed);
    all.addAll(pending);
    all.addAll(added);
    return List.copyOf(all);
  }

  /** Returns the groups of the candidates that are not offered, and do not rest. */
  synchronized List<Group> waiting() {
    return List.copyOf(waiting);
  }

  /** Returns whether the limit on the count or the bytes has kept a transaction out. */
  synchronized boolean isCut() {
    return isCut;
  }
}

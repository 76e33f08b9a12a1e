package io.hotshot4j.micrometer;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.PublicKey;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * The metrics of the epoch, and those tagged with a member's key. The latter are removed once they
 * no longer apply, so their number does not grow with membership changes. Equivocation counters are
 * kept for a limited number of former members. Thread-safe.
 */
final class EpochMeters {
  /**
   * The most members that get a {@code change.unready} gauge, which shows that a member is not
   * ready for a pending epoch change. The full count of unready members is a separate metric.
   */
  private static final int MAX_UNREADY = 100;

  /**
   * The number of former members whose equivocation counters are kept; the latest offenders stay.
   */
  private static final int MAX_FORMER_OFFENDERS = 100;

  private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final MeterRegistry registry;
  private final Supplier<Optional<EpochStatus>> status;

  /**
   * The vote counter of each member. The map is concurrent because consensus threads update it and
   * must not wait for this object's lock.
   */
  private final Map<PublicKey, Counter> votes = new ConcurrentHashMap<>();

  // Guarded by this.
  private final Map<PublicKey, Set<Meter>> counters = new HashMap<>();
  private final Map<PublicKey, Set<Meter>> unready = new HashMap<>();
  private final Map<PublicKey, Set<Meter>> contradictions = new LinkedHashMap<>(16, 0.75f, true);
  private long refreshedAt;

  EpochMeters(MeterRegistry registry, Supplier<Optional<EpochStatus>> status) {
    this.registry = registry;
    this.status = status;
  }

  /** Registers the metrics. */
  void bind() {
    gauge("epoch", "The node's current epoch.", s -> s.membership().epoch().value());
    gauge(
        "protocol.version", "The epoch's protocol version.", s -> s.membership().protocolVersion());
    gauge(
        "protocol.supported",
        "1 if this release implements the epoch's protocol version.",
        s -> s.isSupported() ? 1 : 0);
    gauge(
        "block.limit.bytes",
        "The epoch's limit on the size of a block.",
        s -> s.membership().limits().maxBlockBytes());
    gauge(
        "block.limit.transactions",
        "The epoch's limit on the transactions in a block.",
        s -> s.membership().limits().maxTransactions());
    gauge(
        "change.pending",
        "1 while a change of members, limits or protocol version is due.",
        s -> s.change().isPresent() ? 1 : 0);
    gauge(
        "change.pending.seconds",
        "Seconds for which the change has been due; 0 if none is.",
        s -> s.change().map(this::secondsDue).orElse(0.0));
    gauge(
        "change.missing",
        "Number of current and named members that are not ready for the change.",
        s -> missing(s).size());
    gauge("may.leave", "1 if the network no longer needs this node.", s -> s.mayLeave() ? 1 : 0);
    FunctionCounter.builder(
            "hotshot.decided.by.commit.votes",
            status,
            now -> now.get().map(EpochStatus::decidedByCommitVotes).orElse(0L))
        .description("Blocks that commit votes have decided.")
        .register(registry);
    refresh();
  }

  /** Registers the number of members, and of those that this node reaches. */
  void bindPresence(Supplier<Set<PublicKey>> unreachable) {
    ToDoubleFunction<EpochStatus> size = s -> s.membership().committee().size();
    gauge("members", "Number of members in the current epoch.", size);
    gauge(
        "members.present",
        "Number of reachable members, including this node if it is a member.",
        s -> size.applyAsDouble(s) - unreachable.get().size());
  }

  private double secondsDue(EpochStatus.Change change) {
    long millis = registry.config().clock().wallTime() - change.dueSince().toEpochMilli();
    return Math.max(0, millis) / 1000.0;
  }

  private static List<PublicKey> missing(EpochStatus status) {
    return status.change().map(EpochStatus.Change::missing).orElse(List.of());
  }

  private Gauge gauge(
      String name, String what, ToDoubleFunction<EpochStatus> value, String... tags) {
    return Gauge.builder(
            "hotshot." + name,
            status,
            now -> now.get().map(value::applyAsDouble).orElse(Double.NaN))
        .description(what)
        .tags(tags)
        .strongReference(true)
        .register(registry);
  }

  synchronized void countLeaderFailure(PublicKey leader) {
    String description = "Views of a leader in which this node timed out.";
    count(counters, "hotshot.leader.failures", description, "leader", leader);
  }

  /**
   * Counts a conflicting statement. The count stays when the member leaves, because an application
   * may eject a double signer before the next scrape.
   */
  synchronized void countContradiction(PublicKey member) {
    String description = "Conflicting statements that a member has signed.";
    count(contradictions, "hotshot.contradictions", description, "member", member);
  }

  private void count(
      Map<PublicKey, Set<Meter>> meters,
      String name,
      String description,
      String tag,
      PublicKey member) {
    Counter counter =
        Counter.builder(name)
            .description(description)
            .tag(tag, member.toString())
            .register(registry);
    meters.computeIfAbsent(member, _ -> new HashSet<>()).add(counter);
    counter.increment();
  }

  void countVote(PublicKey member) {
    votes(member).increment();
  }

  private Counter votes(PublicKey member) {
    return votes.computeIfAbsent(
        member,
        key ->
            Counter.builder("hotshot.votes")
                .description("Votes that this node has seen of a member, including late ones.")
                .tag("member", key.toString())
                .register(registry));
  }

  /**
   * Refreshes the per-member metrics when an epoch begins or an epoch change becomes pending, and
   * on any other event at most once a second. The latter is needed because events may be lost, and
   * none reports that a member has become ready for that change.
   */
  synchronized void onEvent(NodeEvent event) {
    switch (event) {
      case NodeEvent.EpochBegun begun -> {
        keepCountersOf(begun.committee());
        refresh();
      }
      case NodeEvent.ChangeDue _ -> refresh();
      case NodeEvent.ViewEntered _,
          NodeEvent.ViewTimedOut _,
          NodeEvent.BlockDecided _,
          NodeEvent.Equivocation _,
          NodeEvent.ForkSeen _,
          NodeEvent.ConnectionChanged _,
          NodeEvent.VersionUnknown _,
          NodeEvent.Trouble _ -> {
        if (registry.config().clock().monotonicTime() - refreshedAt >= REFRESH_NANOS) {
          refresh();
        }
      }
    }
  }

  private synchronized void refresh() {
    refreshedAt = registry.config().clock().monotonicTime();
    Optional<EpochStatus> now = status.get();
    now.ifPresent(known -> keepCountersOf(known.membership().committee()));
    List<PublicKey> missing =
        now.stream().flatMap(known -> missing(known).stream()).limit(MAX_UNREADY).toList();
    keep(unready, missing::contains);
    missing.forEach(member -> unready.computeIfAbsent(member, key -> Set.of(unready(key))));
  }

  private Meter unready(PublicKey member) {
    return gauge(
        "change.unready",
        "1 for a member that is not ready for the change.",
        s -> missing(s).contains(member) ? 1 : 0,
        "member",
        member.toString());
  }

  private void keepCountersOf(Committee committee) {
    committee.members().forEach(member -> votes(member.key())); // A silent member shows as 0.
    votes.forEach((key, counter) -> {
      if (committee.indexOf(key).isEmpty() && votes.remove(key, counter)) {
        registry.remove(counter);
      }
    });
    keep(counters, key -> committee.indexOf(key).isPresent());
    List<PublicKey> former =
        contradictions.keySet().stream().filter(key -> committee.indexOf(key).isEmpty()).toList();
    List<PublicKey> evicted = former.subList(0, Math.max(0, former.size() - MAX_FORMER_OFFENDERS));
    keep(contradictions, key -> !evicted.contains(key));
  }

  private void keep(Map<PublicKey, Set<Meter>> meters, Predicate<PublicKey> applies) {
    for (PublicKey key : List.copyOf(meters.keySet())) {
      if (!applies.test(key)) {
        meters.getOrDefault(key, Set.of()).forEach(registry::remove);
        meters.remove(key);
      }
    }
  }
}

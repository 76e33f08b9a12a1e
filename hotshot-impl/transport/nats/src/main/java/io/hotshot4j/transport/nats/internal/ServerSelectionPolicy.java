package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.transport.PeerId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Decides when a node surveys the other NATS servers, and to which one it moves. A group is the
 * members that are heard on one server. All nodes rank groups alike, so the best group stays and
 * the others join it. Time is counted in ticks. Not thread-safe.
 */
final class ServerSelectionPolicy {
  /**
   * The ticks to wait for a member that is heard only on other NATS servers to join this node's
   * side of a split cluster. After that, it is considered unable to switch servers.
   */
  static final int WAIT_TICKS = 5;

  /**
   * The ticks after which this node forgets which members seemed unable to switch NATS servers,
   * since that guess may be wrong.
   */
  static final int MEMORY_TICKS = 120;

  private static final int SHORTEST_PAUSE = 2;
  private static final int LONGEST_PAUSE = 12;

  /**
   * The rank of the members heard on one NATS server: by the stake of those that cannot switch
   * servers, then total stake, then lowest member index. Nodes move to the highest-ranked server.
   */
  private record Rank(long fixedStake, long stake, int firstMember) {
    static final Comparator<Rank> ORDER =
        Comparator.comparingLong(Rank::fixedStake)
            .thenComparingLong(Rank::stake)
            .thenComparingInt(rank -> -rank.firstMember);
  }

  private final PeerId self;
  private final RandomGenerator random;
  private final Map<PeerId, Long> awaitedSince = new HashMap<>();
  private final Set<PeerId> fixed = new HashSet<>();
  private Set<PeerId> joined = Set.of();
  private long now;
  private long forgetAt;
  private long surveyAt = SHORTEST_PAUSE;
  private int pause = SHORTEST_PAUSE;

  ServerSelectionPolicy(PeerId self, RandomGenerator random) {
    this.self = self;
    this.random = random;
  }

  /** Lets one tick pass with these peers present, and returns whether they hold a quorum. */
  boolean tick(Committee committee, Set<PeerId> present) {
    now++;
    boolean hasQuorum = rank(committee, withSelf(present)).stake() >= committee.quorum();
    if (hasQuorum) {
      pause = SHORTEST_PAUSE;
      surveyAt = now + pause;
      awaitedSince.clear();
    }
    if (hasQuorum || now >= forgetAt) {
      fixed.clear();
    }
    return hasQuorum;
  }

  boolean isSurveyDue() {
    return now >= surveyAt;
  }

  /**
   * Compares the peers heard on each NATS server, and returns a better server to move to, if any.
   *
   * @param heardHere the peers whose member heartbeats arrived on the node's own connection
   * @param elsewhere the peers heard on each other server, listening no longer than for {@code
   *     heardHere}
   */
  <S> Optional<S> choose(
      Committee committee, Set<PeerId> heardHere, Map<S, Set<PeerId>> elsewhere) {
    Set<PeerId> here = withSelf(heardHere);
    Set<PeerId> all = new HashSet<>(here);
    elsewhere.values().forEach(all::addAll);
    learnWhoIsFixed(committee, here, all);

    Comparator<Set<PeerId>> byRank =
        Comparator.comparing(group -> rank(committee, group), Rank.ORDER);
    boolean hearsOtherMembers = !rank(committee, all).equals(rank(committee, here));
    // If no further member is heard on other servers, rank the servers by the number of peers heard
    // instead of by stake: this node's committee may be out of date.
    Comparator<Set<PeerId>> order = hearsOtherMembers ? byRank : ServerSelectionPolicy.bySize(self);
    Optional<Map.Entry<S, Set<PeerId>>> best =
        elsewhere.entrySet().stream()
            .filter(each -> order.compare(each.getValue(), here) > 0)
            .max(Map.Entry.comparingByValue(order));

    joined = best.map(Map.Entry::getValue).orElse(Set.of());
    if (best.isPresent()) {
      awaitedSince.clear();
    }
    boolean isUnsettled = best.isPresent() || !awaitedSince.isEmpty();
    pause = isUnsettled ? SHORTEST_PAUSE : Math.min(2 * pause, LONGEST_PAUSE);
    surveyAt = now + pause + random.nextInt(2);
    return best.map(Map.Entry::getKey);
  }

  private static Comparator<Set<PeerId>> bySize(PeerId self) {
    return Comparator.comparingInt(group -> group.size() - (group.contains(self) ? 1 : 0));
  }

  /**
   * Updates the set of members that seem unable to switch NATS servers, because they lack that
   * feature or reach only one server. Their server is then preferred, provided that moving there
   * could lead to a quorum.
   */
  private void learnWhoIsFixed(Committee committee, Set<PeerId> here, Set<PeerId> all) {
    fixed.removeIf(peer -> joined.contains(peer) && !here.contains(peer));
    boolean isMember = rank(committee, Set.of(self)).stake() > 0;
    if (!isMember || rank(committee, all).stake() < committee.quorum()) {
      awaitedSince.clear();
      return;
    }
    List<PeerId> away =
        committee.members().stream()
            .map(member -> member.key().toPeerId())
            .filter(peer -> all.contains(peer) && !here.contains(peer) && !fixed.contains(peer))
            .toList();
    awaitedSince.keySet().retainAll(Set.copyOf(away));
    for (PeerId peer : away) {
      if (now - awaitedSince.computeIfAbsent(peer, _ -> now) >= WAIT_TICKS) {
        fixed.add(peer);
        forgetAt = now + MEMORY_TICKS;
      }
    }
  }

  private Set<PeerId> withSelf(Set<PeerId> others) {
    Set<PeerId> group = new HashSet<>(others);
    group.add(self);
    return group;
  }

  private Rank rank(Committee committee, Set<PeerId> group) {
    long fixedStake = 0;
    long stake = 0;
    int first = committee.size();
    for (int index = committee.size() - 1; index >= 0; index--) {
      Member member = committee.member(index);
      PeerId peer = member.key().toPeerId();
      if (group.contains(peer)) {
        fixedStake += fixed.contains(peer) ? member.stake() : 0;
        stake += member.stake();
        first = index;
      }
    }
    return new Rank(fixedStake, stake, first);
  }
}

package io.hotshot4j.runtime.internal.epoch;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DaCommittee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Announcement;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Ready;
import io.hotshot4j.transport.PeerId;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records which members are ready to end one epoch, and implements rule V7: vote for the epoch's
 * last block only if enough current and next members are ready. Only the current members and those
 * that the application names are recorded. Any thread.
 *
 * <p>An announcement is for one committee, and the application may name another in every block. A
 * member's readiness depends only on the size of the committee, so its latest announcement also
 * counts for any committee that is no larger. That holds only while the announcement is fresh and
 * came from the member itself, so that nobody can replay it for an unrelated change.
 *
 * <p>An announcement also covers the limits of a raise, and counts for all that are no higher. A
 * raise needs every next member, without a timeout. A member that cannot take it announces the
 * change without it, which withdraws its earlier announcements of a raise.
 *
 * <p>Each member has its own timeout for missing members, which a restart resets. A member shows
 * that its timeout has passed by relaying another member's announcement, as a leader does before it
 * proposes the end. Leaders wait for a quorum of such members, because the others would not vote.
 */
public final class EpochChangeReadiness {
  /**
   * The age at which an announcement becomes stale, so that a leader no longer counts it. Members
   * repeat their announcement at least every 64 s.
   */
  private static final long FRESH_NANOS = 150_000_000_000L;

  /**
   * The number of committees for which each member's announcements are kept. More than one, because
   * an announcement may arrive before this node has seen the change that it is for.
   */
  private static final int COMMITTEES_PER_MEMBER = 3;

  /**
   * The number of recent candidates for the next committee whose sizes are remembered. A member
   * whose latest announcement is for an older one does not count as ready.
   */
  private static final int RECENT_COMMITTEES = 1_024;

  private final Membership membership;
  private final Verifier signatures;
  private final long timeoutNanos;
  private final LongSupplier nanoTime;
  private final Function<Committee, Map<PublicKey, String>> discounted;

  // Guarded by this.
  private final Map<PublicKey, Map<Hash, TimedAnnouncement>> heard = new LinkedHashMap<>();
  private final Map<PublicKey, LatestAnnouncement> latestAnnouncement = new HashMap<>();
  private final SequencedMap<Hash, Demands> recentDemands = new LinkedHashMap<>();
  private final Map<PublicKey, Boolean> doneWaiting = new HashMap<>();
  private Map<PublicKey, Long> namedSince = Map.of();
  private @Nullable Due due;
  private long directAnnouncements;

  /**
   * The pending epoch change: the next committee and limits that the application has chosen, with
   * the protocol version that this node allows.
   *
   * @param hashes its committee hashes without and with the raise
   * @param hasTimeout whether it changes more than the limits
   * @param sinceNanos since when the change counts as pending; restarts when the committee replaces
   *     one for which too few members were ready
   */
  private record Due(NextEpoch next, List<Hash> hashes, boolean hasTimeout, long sinceNanos) {}

  /** The properties of a next epoch on which a member's readiness depends. */
  private record Demands(int members, BlockLimits limits) {}

  /** A member's latest own announcement for a committee whose size this node knows. */
  private record LatestAnnouncement(Demands demands, int protocolVersion, long nanos) {}

  /**
   * An announcement, and the time at which its signer last confirmed it.
   *
   * @param order its position among those that came from their signers, or 0 if it was only
   *     relayed. Unlike the time, it does not change when the signer is absent
   */
  private record TimedAnnouncement(Announcement announcement, long nanos, long order) {}

  /** Creates a tracker in which no member is ready yet. */
  public EpochChangeReadiness(
      Membership membership,
      Verifier signatures,
      Duration timeout,
      LongSupplier nanoTime,
      Function<Committee, Map<PublicKey, String>> discounted) {
    this.membership = membership;
    this.signatures = signatures;
    this.timeoutNanos = timeout.toNanos();
    this.nanoTime = nanoTime;
    this.discounted = discounted;
  }

  /** Returns the epoch that is to end. */
  public Membership membership() {
    return membership;
  }

  /**
   * Sets the pending epoch change. For each member that is new in its committee, starts the timeout
   * after which the change stops waiting for that member.
   */
  public synchronized void setDue(Optional<NextEpoch> change) {
    long now = nanoTime.getAsLong();
    // The timeouts do not run while only a raise waits. It may wait for days, and a member that is
    // named afterwards would get no time.
    Optional<NextEpoch> timed =
        change.map(NextEpoch::withoutRaise).filter(next -> membership.objectionTo(next).isEmpty());
    long since =
        due != null && due.hasTimeout() && hasQuorums(due.next().committee())
            ? due.sinceNanos()
            : now;
    due =
        change
            .map(next ->
                new Due(
                    next,
                    forms(next).map(NextEpoch::committeeHash).toList(),
                    timed.isPresent(),
                    since))
            .orElse(null);
    Map<PublicKey, Long> named = new HashMap<>();
    for (Member member : timed.map(next -> next.committee().members()).orElse(List.of())) {
      named.put(member.key(), namedSince.getOrDefault(member.key(), now));
    }
    namedSince = named;
    heard.keySet().removeIf(key -> !isConcerned(key));
    latestAnnouncement.keySet().retainAll(heard.keySet());
    doneWaiting.keySet().retainAll(heard.keySet());
    change.stream().flatMap(EpochChangeReadiness::forms).forEach(this::remember);
  }

  /** Returns a change without its raise and, if it has one, with it. */
  private static Stream<NextEpoch> forms(NextEpoch next) {
    return Stream.of(next.withoutRaise(), next).distinct();
  }

  /**
   * Returns whether the required quorums are ready for this committee. Counts announcements for
   * committees of any size, because members may not have had time to announce for a larger one.
   */
  private boolean hasQuorums(Committee named) {
    NextEpoch next = NextEpoch.of(membership.protocolVersion(), named);
    return missingQuorum(named, ready(next, false, 0)).isEmpty();
  }

  private void remember(NextEpoch next) {
    Hash committee = next.committeeHash();
    recentDemands.remove(committee);
    recentDemands.put(
        committee, new Demands(next.committee().size(), membership.limitsAfter(next)));
    if (recentDemands.size() > RECENT_COMMITTEES) {
      recentDemands.pollFirstEntry();
    }
    for (Map<Hash, TimedAnnouncement> ofSigner : heard.values()) {
      Optional.ofNullable(ofSigner.get(committee)).ifPresent(this::stand);
    }
  }

  private void stand(TimedAnnouncement said) {
    Announcement announcement = said.announcement();
    Demands demands = recentDemands.get(announcement.committee());
    if (demands != null) {
      latestAnnouncement.merge(
          announcement.signer(),
          new LatestAnnouncement(demands, announcement.protocolVersion(), said.nanos()),
          (before, now) -> now.nanos() >= before.nanos() ? now : before);
    }
  }

  private boolean isConcerned(PublicKey key) {
    return membership.committee().indexOf(key).isPresent()
        || due != null && due.next().committee().indexOf(key).isPresent();
  }

  /** Returns the statement that a member signs when it is ready. */
  public Statement statement(Hash committee, int protocolVersion) {
    return Statement.ready(
        membership.domain(), membership.epoch().next(), committee, protocolVersion);
  }

  /** Records announcements; returns false if the message is invalid. */
  public synchronized boolean add(PeerId from, Ready ready) {
    Set<PublicKey> signers = new HashSet<>();
    for (Announcement each : ready.announcements()) {
      if (!signers.add(each.signer()) || isConcerned(each.signer()) && !add(from, each)) {
        return false;
      }
    }
    signers.stream()
        .filter(key -> key.toPeerId().equals(from) && isConcerned(key))
        .forEach(sender -> doneWaiting.put(sender, signers.size() > 1));
    return true;
  }

  /**
   * Records this node's announcement, and returns the message to send. If the node is done waiting
   * for missing members, the message also relays the latest announcement of another member.
   */
  public synchronized Ready addOwn(Ready own, boolean isDoneWaiting) {
    Announcement said = own.announcements().getFirst();
    add(said.signer().toPeerId(), own);
    doneWaiting.put(said.signer(), isDoneWaiting);
    return heard.values().stream()
        .flatMap(ofSigner -> ofSigner.values().stream())
        .filter(each -> isDoneWaiting && !each.announcement().signer().equals(said.signer()))
        .max(Comparator.comparingLong(TimedAnnouncement::nanos))
        .map(other -> new Ready(own.next(), List.of(said, other.announcement())))
        .orElse(own);
  }

  private boolean add(PeerId from, Announcement said) {
    Map<Hash, TimedAnnouncement> ofSigner =
        heard.computeIfAbsent(said.signer(), _ -> new LinkedHashMap<>());
    TimedAnnouncement known = ofSigner.get(said.committee());
    boolean direct = from.equals(said.signer().toPeerId());
    // Ignore a relayed announcement that does not raise the version. Only the member itself can
    // lower its version, or show that it is still online.
    if (known != null
        && !direct
        && known.announcement().protocolVersion() >= said.protocolVersion()) {
      return true;
    }
    if ((known == null || !known.announcement().equals(said))
        && !signatures.verify(
            said.signer(), statement(said.committee(), said.protocolVersion()), said.signature())) {
      return false;
    }
    long now = nanoTime.getAsLong();
    if (known != null && !direct && now - known.nanos() < FRESH_NANOS) {
      // Keep the member's recent announcement. The relayed one may be a replay from before the
      // member lowered its protocol version.
      return true;
    }
    TimedAnnouncement recorded =
        direct
            ? new TimedAnnouncement(said, now, ++directAnnouncements)
            : new TimedAnnouncement(said, now - FRESH_NANOS, known == null ? 0 : known.order());
    ofSigner.put(said.committee(), recorded);
    stand(recorded);
    if (ofSigner.size() > COMMITTEES_PER_MEMBER) {
      Due own = due;
      ofSigner.keySet().stream()
          .filter(hash -> own == null || !own.hashes().contains(hash))
          .findFirst()
          .ifPresent(ofSigner::remove);
    }
    return true;
  }

  /**
   * Marks the announcements of an unreachable peer as stale, so that this node proposes no epoch
   * end that relies on that peer.
   */
  public synchronized void onAbsent(PeerId peer) {
    long stale = nanoTime.getAsLong() - FRESH_NANOS;
    heard.forEach((key, ofSigner) -> {
      if (key.toPeerId().equals(peer)) {
        ofSigner.replaceAll(
            (_, each) -> new TimedAnnouncement(each.announcement(), stale, each.order()));
        latestAnnouncement.remove(key);
      }
    });
  }

  /** Returns whether a change of committee, limits or protocol version is pending on this node. */
  public synchronized boolean isDue() {
    return due != null;
  }

  /**
   * The reasons not to vote for a block that ends the epoch: a disallowed protocol version, or too
   * few ready members (rule V7).
   */
  public enum Violation {
    VERSION_NOT_ALLOWED("this node does not allow the protocol version"),
    NO_CURRENT_QUORUM("no quorum of the current members is ready"),
    NO_NEXT_QUORUM("no quorum of the next members is ready"),
    NO_DA_QUORUM("no quorum of the next DA committee is ready"),
    MEMBERS_MISSING("not all of the next members are ready"),
    MEMBERS_MISSING_FOR_RAISE("not all of the next members are ready for the higher limits");

    final String text;

    Violation(String text) {
      this.text = text;
    }
  }

  /**
   * Returns why this node must not vote for a block that ends the epoch in favor of {@code next},
   * or empty if the version is allowed and enough members are ready (rule V7).
   */
  public synchronized Optional<Violation> objection(NextEpoch next) {
    return objection(next, ready(next, false));
  }

  /**
   * Returns the next epoch that a leader may propose for this committee, with the highest protocol
   * version for which enough members are ready, or empty if there is none. It keeps the current
   * limits if a member is not ready for these, so that a raise delays no other change.
   */
  public synchronized Optional<NextEpoch> proposal(Committee named, BlockLimits limits) {
    return Stream.of(limits, membership.limits())
        .distinct()
        .flatMap(each -> proposalWith(named, each).stream())
        .findFirst();
  }

  private Optional<NextEpoch> proposalWith(Committee named, BlockLimits limits) {
    int allowed = due == null ? 0 : due.next().protocolVersion();
    for (int version = allowed; version >= membership.protocolVersion(); version--) {
      NextEpoch next = membership.nextEpoch(version, named, limits);
      Set<PublicKey> ready = ready(next, true);
      if (membership.objectionTo(next).isEmpty()
          && objection(next, ready).isEmpty()
          && (missing(named, ready).isEmpty() || isQuorumDoneWaiting(ready))
          && heldBack(next).isEmpty()) {
        return Optional.of(next);
      }
    }
    return Optional.empty();
  }

  /** Returns whether a quorum of the ready members has stopped waiting for missing ones. */
  private boolean isQuorumDoneWaiting(Set<PublicKey> ready) {
    Committee present = membership.committee();
    return weight(present, key -> ready.contains(key) && doneWaiting.getOrDefault(key, false))
        >= present.quorum();
  }

  /**
   * Returns why the host delays this epoch end, or empty if it does not. The host may exclude
   * members from the count; the end is delayed while the other ready members are not a quorum.
   */
  public Optional<String> heldBack(NextEpoch next) {
    return heldBack(next, _ -> true);
  }

  private Optional<String> heldBack(NextEpoch next, Predicate<Committee> matters) {
    return heldBack("current", membership.committee(), next, matters)
        .or(() -> heldBack("next", next.committee(), next, matters));
  }

  private Optional<String> heldBack(
      String which, Committee committee, NextEpoch next, Predicate<Committee> matters) {
    Map<PublicKey, String> reasons = discounted.apply(committee);
    if (reasons.isEmpty() || !matters.test(committee)) {
      return Optional.empty();
    }
    Set<PublicKey> ready = ready(next.withoutRaise(), true);
    long stake = weight(committee, key -> ready.contains(key) && !reasons.containsKey(key));
    return committee.members().stream()
        .flatMap(member -> Stream.ofNullable(reasons.get(member.key())))
        .findFirst()
        .filter(_ -> stake < committee.quorum())
        .map(why ->
            "the %s members that are ready and count have stake %d of the required %d; %s"
                .formatted(which, stake, committee.quorum(), why));
  }

  /**
   * Returns why a member must not announce that it is ready yet, or empty if it may. A member that
   * the host excludes from a committee's count waits until the others are a quorum there, because
   * peers may not know that it does not count.
   */
  public Optional<String> objectionToAnnouncing(PublicKey member, Committee named) {
    NextEpoch next = NextEpoch.of(membership.protocolVersion(), named);
    return heldBack(next, committee -> discounted.apply(committee).containsKey(member));
  }

  private Optional<Violation> objection(NextEpoch next, Set<PublicKey> ready) {
    Committee named = next.committee();
    Due own = due;
    // Check the version against this node's own setting, because announcements can be replayed
    // after operators have gone back to a lower version.
    int allowed = own == null ? membership.protocolVersion() : own.next().protocolVersion();
    if (next.protocolVersion() > allowed) {
      return Optional.of(Violation.VERSION_NOT_ALLOWED);
    }
    if (next.raisedLimits().isPresent() && !missing(named, ready).isEmpty()) {
      return Optional.of(Violation.MEMBERS_MISSING_FOR_RAISE);
    }
    boolean awaitsMember = !missing(named, ready).stream().allMatch(this::isOverdue);
    return missingQuorum(named, ready)
        .or(() -> Optional.of(Violation.MEMBERS_MISSING).filter(_ -> awaitsMember));
  }

  /**
   * Returns whether a next member is overdue, and all that are missing are. None need be missing,
   * because a faulty member may have announced its readiness only to this node.
   */
  public synchronized boolean isDoneWaiting(NextEpoch next) {
    return missing(next.committee(), ready(next.withoutRaise(), true)).stream()
            .allMatch(this::isOverdue)
        && next.committee().members().stream().map(Member::key).anyMatch(this::isOverdue);
  }

  private static List<PublicKey> missing(Committee named, Set<PublicKey> ready) {
    return named.members().stream().map(Member::key).filter(key -> !ready.contains(key)).toList();
  }

  /**
   * Returns whether a change no longer waits for this member: it has been in the proposed next
   * committee for the whole timeout, or the change has been pending for twice the timeout. The
   * second limit keeps a series of newly added, silent members from preventing every change.
   */
  private boolean isOverdue(PublicKey member) {
    long now = nanoTime.getAsLong();
    Long named = namedSince.get(member);
    return named != null && now - named >= timeoutNanos
        || due != null && due.hasTimeout() && (now - due.sinceNanos()) / 2 >= timeoutNanos;
  }

  /**
   * Returns the time until the pending change stops waiting for all these members of the next
   * committee; negative if it already has.
   */
  public synchronized Optional<Duration> timeLeft(List<PublicKey> members) {
    Due own = due;
    if (own == null) {
      return Optional.empty();
    }
    long now = nanoTime.getAsLong();
    Duration timeout = Duration.ofNanos(timeoutNanos);
    Duration limit = timeout.multipliedBy(2).minusNanos(now - own.sinceNanos());
    return members.stream()
        .flatMap(key -> Optional.ofNullable(namedSince.get(key)).stream())
        .map(since -> timeout.minusNanos(now - since))
        .max(Duration::compareTo)
        .map(left -> left.compareTo(limit) < 0 ? left : limit);
  }

  private Optional<Violation> missingQuorum(Committee named, Set<PublicKey> ready) {
    Committee present = membership.committee();
    if (weight(present, ready::contains) < present.quorum()) {
      return Optional.of(Violation.NO_CURRENT_QUORUM);
    }
    if (weight(named, ready::contains) < named.quorum()) {
      return Optional.of(Violation.NO_NEXT_QUORUM);
    }
    DaCommittee keepers = DaCommittee.of(named, membership.genesis().availability());
    SignerSet readyMembers =
        SignerSet.of(ready.stream().flatMapToInt(key -> named.indexOf(key).stream()).toArray());
    return keepers.weightOf(readyMembers) >= keepers.quorum()
        ? Optional.empty()
        : Optional.of(Violation.NO_DA_QUORUM);
  }

  private static long weight(Committee committee, Predicate<PublicKey> counts) {
    return committee.members().stream()
        .filter(each -> counts.test(each.key()))
        .mapToLong(Member::stake)
        .sum();
  }

  /**
   * Returns the members that have announced that they are ready for this next epoch. Only its own
   * members need to be ready for a raise.
   *
   * @param fresh whether to leave out members that may have gone offline since
   */
  public synchronized Set<PublicKey> ready(NextEpoch next, boolean fresh) {
    int size = next.committee().size();
    Set<PublicKey> ready = ready(next.withoutRaise(), fresh, size);
    if (next.raisedLimits().isPresent()) {
      ready.removeIf(key -> next.committee().indexOf(key).isPresent());
      ready.addAll(ready(next, fresh, size));
    }
    return ready;
  }

  private Set<PublicKey> ready(NextEpoch next, boolean fresh, int size) {
    Set<PublicKey> ready = new HashSet<>(announcements(next, fresh).keySet());
    long now = nanoTime.getAsLong();
    latestAnnouncement.forEach((key, each) -> {
      if (each.demands().members() >= size
          && each.demands().limits().covers(membership.limitsAfter(next))
          && each.protocolVersion() >= next.protocolVersion()
          && now - each.nanos() < FRESH_NANOS) {
        ready.add(key);
      }
    });
    return ready;
  }

  /**
   * Returns the readiness announcements for exactly this next epoch's committee and limits, by
   * signer. If it has no raise, those for the pending raise count too, and take precedence.
   *
   * @param fresh whether to leave out members that may have gone offline since
   */
  synchronized Map<PublicKey, Announcement> announcements(NextEpoch next, boolean fresh) {
    Map<PublicKey, Announcement> found = exactAnnouncements(next, fresh);
    if (due != null && next.raisedLimits().isEmpty()) {
      due.next()
          .raisedLimits()
          .ifPresent(limits -> found.putAll(exactAnnouncements(next.raisingTo(limits), fresh)));
    }
    return found;
  }

  private Map<PublicKey, Announcement> exactAnnouncements(NextEpoch next, boolean fresh) {
    Hash hash = next.committeeHash();
    long now = nanoTime.getAsLong();
    Map<PublicKey, Announcement> found = new LinkedHashMap<>();
    heard.forEach((key, ofSigner) -> {
      TimedAnnouncement each = ofSigner.get(hash);
      if (each != null
          && each.announcement().protocolVersion() >= next.protocolVersion()
          && (!fresh || now - each.nanos() < FRESH_NANOS)
          && !isWithdrawn(ofSigner.values(), membership.limitsAfter(next))) {
        found.put(key, each.announcement());
      }
    });
    return found;
  }

  /**
   * Returns whether the last announcement that came from a member itself is for lower limits. That
   * holds however old it is, so that neither a replay nor the member's absence undoes a withdrawal.
   */
  private boolean isWithdrawn(Collection<TimedAnnouncement> ofSigner, BlockLimits limits) {
    return ofSigner.stream()
        .filter(
            each -> each.order() > 0 && recentDemands.containsKey(each.announcement().committee()))
        .max(Comparator.comparingLong(TimedAnnouncement::order))
        .map(last -> recentDemands.get(last.announcement().committee()))
        .filter(demands -> !demands.limits().covers(limits))
        .isPresent();
  }
}

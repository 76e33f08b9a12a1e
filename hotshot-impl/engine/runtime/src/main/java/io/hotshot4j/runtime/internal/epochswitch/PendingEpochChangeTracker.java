package io.hotshot4j.runtime.internal.epochswitch;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.epoch.EpochChangeReadiness;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.epoch.HeapRequirement;
import io.hotshot4j.runtime.internal.epoch.NextEpochQuery;
import io.hotshot4j.runtime.internal.forwarding.TransactionForwarder;
import io.hotshot4j.runtime.internal.health.ApplicationLagDetector;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.signing.AttestationSender;
import io.hotshot4j.runtime.internal.verify.EpochContext;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Announcement;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Ready;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.transport.PeerId;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the pending change of members, limits or protocol version, announces when this node is
 * ready for it, and requests blocks while the change needs them. Runs on the replica thread unless
 * stated otherwise.
 */
public final class PendingEpochChangeTracker {
  private static final long CHECK_NANOS = 100_000_000L;
  private static final long FIRST_REPEAT_NANOS = 1_000_000_000L;
  private static final long MAX_REPEAT_NANOS = 64 * FIRST_REPEAT_NANOS;

  /** A transport may need this long to find out whether it can serve a member. */
  private static final long TRANSPORT_CHECK_NANOS = 3_000_000_000L;

  /**
   * The number of blocks after which the network's view is above a rejoining member's signing
   * floor, the view up to which that member must not sign.
   */
  private static final int BLOCKS_PAST_A_FLOOR = 3;

  private final NodeContext node;
  private final ReplicaLoop loop;
  private final TransactionForwarder forwarder;
  private final SafetyGuard guard;
  private final AttestationSender attestationSender;
  private final NextEpochQuery nextEpochQuery;

  private volatile EpochChangeReadiness book;
  private volatile @Nullable Due due;

  /**
   * The latest rise of the version that other members have announced and this one does not allow.
   */
  private volatile @Nullable Due dueOnOthers;

  private int loggedVersion;

  private @Nullable Named named;
  private volatile long appliedHeight;

  /**
   * The earliest time for signing the next announcement that this node is ready for a change. This
   * limits the rate, because the application may name another committee in every block, and each
   * needs a signature.
   */
  private long nextSigningNanos;

  /**
   * The committee and limits last chosen by the application and passed to the replica thread. Used
   * on the application lane.
   */
  private @Nullable Named posted;

  /**
   * The committee and limits that the applied state names, with the epoch of the block that follows
   * that state.
   */
  private record Named(Epoch epoch, NextEpoch next) {}

  /**
   * A pending change to a committee with a fixed set of keys. Their stakes and order, and the
   * limits, may still change.
   */
  private final class Due {
    volatile NextEpoch next;
    final Instant since = Instant.ofEpochMilli(node.scheduling().wallMillis());
    final Set<PeerId> peers = new LinkedHashSet<>();
    @Nullable Ready own;
    boolean isOwnForRaise;
    volatile Optional<String> obstacle = Optional.empty();
    boolean isDoneWaiting;
    volatile long transportFitNanos = node.nanoTime();
    final Backoff repeats = new Backoff(FIRST_REPEAT_NANOS, MAX_REPEAT_NANOS);

    Due(NextEpoch next) {
      this.next = next;
      next.committee().members().forEach(member -> peers.add(member.key().toPeerId()));
    }

    boolean hasKeysOf(NextEpoch other) {
      List<Member> members = other.committee().members();
      return members.size() == peers.size()
          && members.stream().allMatch(member -> peers.contains(member.key().toPeerId()));
    }

    /**
     * Returns whether this node has signed an announcement that it is ready for exactly this
     * committee and these limits.
     */
    boolean isAnnounced(NextEpoch possible) {
      return own != null
          && own.announcements().getFirst().committee().equals(possible.committeeHash());
    }
  }

  public PendingEpochChangeTracker(
      NodeContext node,
      ReplicaLoop loop,
      TransactionForwarder forwarder,
      SafetyGuard guard,
      AttestationSender attestationSender,
      NextEpochQuery nextEpochQuery) {
    this.node = node;
    this.loop = loop;
    this.forwarder = forwarder;
    this.guard = guard;
    this.attestationSender = attestationSender;
    this.nextEpochQuery = nextEpochQuery;
    this.book = newBook();
    warnOfSmallHeap();
  }

  /** Warns a node that had no say in a raise, or whose heap has been lowered since. */
  private void warnOfSmallHeap() {
    BlockLimits limits = book.membership().limits();
    if (!limits.equals(node.components().genesis().limits())) {
      heapProblem(limits)
          .ifPresent(why -> node.reporter().warn("this node may fail, because " + why));
    }
  }

  private Optional<String> heapProblem(BlockLimits limits) {
    return HeapRequirement.objection(node.scheduling().heapBytes(), limits);
  }

  private EpochChangeReadiness newBook() {
    return new EpochChangeReadiness(
        node.epochs().current().membership(),
        node.components().crypto().verifier(),
        node.components().epochSettings().changeTimeout(),
        node::nanoTime,
        node.components().epochSettings().discounted());
  }

  /** Returns the readiness announcements for the end of the replica's epoch. Any thread. */
  public EpochChangeReadiness book() {
    return book;
  }

  /**
   * Reads the committee and limits that the application's state names after this applied block, and
   * updates the pending change. Runs on the application lane.
   */
  public void onApplied(Block block) {
    Membership latest = node.epochs().history().latest();
    if (EpochTable.after(block).equals(latest.epoch())) {
      nextEpochQuery.after(latest, block).ifPresent(next -> post(new Named(latest.epoch(), next)));
    }
    appliedHeight = block.height().value();
  }

  /**
   * Returns the height of the applied state. A task that is passed to the replica thread after this
   * call sees the change that is due in that state.
   */
  long appliedHeight() {
    return appliedHeight;
  }

  private void post(Named now) {
    if (!now.equals(posted)) {
      posted = now;
      loop.execute(() -> {
        named = now;
        update();
      });
    }
  }

  /**
   * Discards the previous epoch's announcements and pending change, after the replica of a new
   * epoch has started.
   */
  void onEpochBegun() {
    book = newBook();
    warnOfSmallHeap();
    dueOnOthers = null;
    nextSigningNanos = 0;
    if (due != null) {
      setDue(Optional.empty());
    }
    update();
  }

  private void update() {
    EpochContext current = node.epochs().current();
    Membership membership = current.membership();
    if (named != null && named.epoch().compareTo(membership.epoch()) > 0) {
      return; // The ending block is applied, and the next replica is about to begin.
    }
    int version =
        Math.max(membership.protocolVersion(), node.components().epochSettings().allowedVersion());
    Optional<NextEpoch> next =
        Optional.ofNullable(named)
            .filter(each -> each.epoch().equals(membership.epoch()) && current.isSupported())
            .map(Named::next)
            .map(each ->
                membership.nextEpoch(version, each.committee(), membership.limitsAfter(each)))
            .filter(each -> membership.objectionTo(each).isEmpty());
    Due before = due;
    if (next.equals(Optional.ofNullable(before).map(each -> each.next))) {
      return;
    }
    if (next.isEmpty()) {
      node.reporter().info("the change has been withdrawn");
    }
    if (before != null && next.filter(before::hasKeysOf).isPresent()) {
      before.next = next.get();
      book.setDue(next);
      allowFramesOf(before.next);
      node.reporter().changeDue(before.next);
    } else {
      setDue(next);
    }
  }

  private void setDue(Optional<NextEpoch> next) {
    Due now = next.map(Due::new).orElse(null);
    due = now;
    book.setDue(next);
    next.ifPresent(this::allowFramesOf);
    node.net().members().setNamed(next.map(NextEpoch::committee));
    Set<PeerId> peers = now == null ? Set.of() : Collections.unmodifiableSet(now.peers);
    node.components().transport().onMembersNamed(peers);
    loop.step(new Input.MembersNamed(peers));
    if (now != null) {
      node.reporter().changeDue(now.next);
      check(now);
      repeatLater(now);
    }
  }

  /** Prepares for the frames of a pending change, except for blocks that the heap cannot take. */
  private void allowFramesOf(NextEpoch next) {
    BlockLimits limits =
        next.raisedLimits()
            .filter(it -> heapProblem(it).isEmpty())
            .orElse(book.membership().limits());
    node.allowFramesOf(next.committee(), limits.maxBlockBytes());
  }

  /**
   * Polls a pending change: announces this node's readiness once it is ready, and asks the network
   * for a block once enough members are ready for a leader to end the epoch.
   */
  private void check(Due change) {
    if (!isCurrent(change)) {
      return;
    }
    if (node.components().transport().membershipProblem().isEmpty()) {
      change.transportFitNanos = node.nanoTime();
    }
    if (isConcerned(change)) {
      announceIfReady(change);
    }
    if (book.isDoneWaiting(change.next) != change.isDoneWaiting) {
      change.isDoneWaiting = !change.isDoneWaiting;
      sendOwn(change, Recipients.EVERYONE);
    }
    if (book.proposal(change.next.committee(), book.membership().limitsAfter(change.next))
        .isPresent()) {
      requestBlocks(1);
    }
    // Check less often for a large committee, which takes longer to scan and to get ready.
    long pause = CHECK_NANOS * (1 + change.peers.size() / 256);
    loop.after(pause, () -> check(change));
  }

  /**
   * Announces the change with its raise if this node is a next member and can take it, and
   * otherwise without.
   */
  private void announceIfReady(Due change) {
    Optional<String> againstRaise = isNamed(change) ? objectionToRaise(change) : Optional.empty();
    NextEpoch possible =
        isNamed(change) && againstRaise.isEmpty() ? change.next : change.next.withoutRaise();
    boolean isAnnounced = change.isAnnounced(possible);
    Optional<String> obstacle = isAnnounced ? Optional.empty() : obstacle(change);
    change.obstacle = againstRaise.or(() -> obstacle);
    if (!isAnnounced && obstacle.isEmpty() && node.nanoTime() >= nextSigningNanos) {
      announce(change, possible);
    }
  }

  /** Returns why this node cannot take the higher limits of a change, if it has any. */
  private Optional<String> objectionToRaise(Due change) {
    NextEpoch next = change.next;
    return next.raisedLimits()
        .flatMap(limits ->
            heapProblem(limits)
                .or(() -> node.frameProblem(next.committee(), limits.maxBlockBytes())));
  }

  private boolean isCurrent(Due change) {
    return change.equals(due) && node.epochs().latest().equals(node.epochs().current().epoch());
  }

  private boolean isConcerned(Due change) {
    return node.isMember() || isNamed(change);
  }

  private boolean isNamed(Due change) {
    return change.peers.contains(node.components().self().toPeerId());
  }

  /**
   * Returns the transport's reason why this node cannot become a member, if a change is pending and
   * the problem has lasted for 3 s. Thread-safe.
   */
  public Optional<String> transportProblem() {
    Due change = due;
    return change == null || node.nanoTime() - change.transportFitNanos < TRANSPORT_CHECK_NANOS
        ? Optional.empty()
        : node.components().transport().membershipProblem();
  }

  /**
   * Returns why this node cannot announce that it is ready for the change yet, or empty if it can.
   */
  private Optional<String> obstacle(Due change) {
    ReplicaStatus status = loop.status();
    Optional<String> problem = unfitness(change);
    if (problem.isPresent()) {
      return problem;
    }
    if (!guard.maySignIn(node.epochs().current().epoch())) {
      return Optional.of("it is waiting for reports from a quorum of the current members");
    }
    if (attestationSender.lane().isRejoining()) {
      return Optional.of("its safety record is not durable yet");
    }
    if (guard.record().floor().isAfter(status.record().highQc().view())) {
      return Optional.of("the network has not passed its signing floor");
    }
    long behind = status.certifiedHeight().value() - status.decided().height().value();
    return !loop.knowsCertifiedBlock() || behind > ApplicationLagDetector.BEHIND_BLOCKS
        ? Optional.of("it is catching up")
        : Optional.empty();
  }

  /**
   * Returns a reason not to announce readiness that also stops the retransmission of an earlier
   * announcement, or empty if there is none.
   */
  private Optional<String> unfitness(Due change) {
    return node.components()
        .transport()
        .membershipProblem()
        .or(() ->
            node.frameProblem(change.next.committee(), book.membership().limits().maxBlockBytes()))
        .or(() -> book.objectionToAnnouncing(node.components().self(), change.next.committee()));
  }

  private void announce(Due change, NextEpoch possible) {
    Hash committee = possible.committeeHash();
    int version = possible.protocolVersion();
    Statement statement = book.statement(committee, version);
    nextSigningNanos = node.nanoTime() + FIRST_REPEAT_NANOS;
    EpochChangeReadiness signedFor = book;
    attestationSender
        .lane()
        .signReady(
            statement,
            signature -> {
              if (signedFor.equals(book)) {
                var own = new Announcement(node.components().self(), committee, version, signature);
                change.own = new Ready(statement.epoch(), List.of(own));
                change.isOwnForRaise = possible.raisedLimits().isPresent();
                sendOwn(change, Recipients.EVERYONE);
              }
            },
            failure ->
                node.reporter()
                    .trouble(
                        "the signer failed to announce readiness: "
                            + FailureText.describe(failure)
                            + ". The node tries again; check the device that holds the key"));
  }

  private void sendOwn(Due change, Recipients to) {
    if (unfitness(change).isPresent()
        || change.isOwnForRaise && objectionToRaise(change).isPresent()) {
      change.own = null; // It announces again once the problem is gone.
    }
    Ready own = change.own;
    if (own != null) {
      node.net().outbound().send(to, book.addOwn(own, change.isDoneWaiting));
    }
  }

  private void repeatLater(Due change) {
    long pause = change.repeats.next();
    loop.after(pause, () -> repeat(change, pause));
  }

  private void repeat(Due change, long pauseNanos) {
    if (!isCurrent(change)) {
      return;
    }
    sendOwn(change, Recipients.EVERYONE);
    boolean isSlow = pauseNanos >= 4 * FIRST_REPEAT_NANOS;
    if (isSlow) {
      objectionToRaise(change)
          .ifPresent(why ->
              node.reporter().warn("this node is not ready for higher limits, because " + why));
    }
    if (isSlow && isConcerned(change)) {
      node.reporter()
          .changeWaits(
              status(change).missing(), change.own == null ? obstacle(change) : Optional.empty());
      book.heldBack(change.next)
          .ifPresent(why -> node.reporter().warn("the change is held back: " + why));
    }
    repeatLater(change);
  }

  /**
   * Verifies and records announcements, sent by a peer, that members are ready for the next epoch.
   */
  void onReady(PeerId from, Ready ready) {
    Optional<NextEpoch> shown = shown().map(change -> change.next);
    if (ready.next().equals(node.epochs().current().epoch().next()) && !book.add(from, ready)) {
      node.net().rejections().add(from, "an announcement of readiness failed verification");
    }
    if (due == null && node.isMember()) {
      noteVersionOfOthers(shown);
    }
  }

  /** Reports the highest version that only other members allow, unless it is already shown. */
  private void noteVersionOfOthers(Optional<NextEpoch> shown) {
    Membership current = node.epochs().current().membership();
    var settings = node.components().epochSettings();
    int allowed = Math.max(current.protocolVersion(), settings.allowedVersion());
    for (int version = settings.highestVersion(); version > allowed; version--) {
      NextEpoch next = NextEpoch.of(version, current.committee());
      if (!book.ready(next, true).isEmpty()) {
        if (!shown.equals(Optional.of(next))) {
          dueOnOthers = new Due(next);
        }
        if (version > loggedVersion) { // A member can withdraw and repeat its announcement at will.
          loggedVersion = version;
          node.reporter()
              .info("a change is due: " + next + "; only other members allow that version so far");
        }
        return;
      }
    }
  }

  /** Returns this node's pending change, or else one that other members still announce. */
  private Optional<Due> shown() {
    return Optional.ofNullable(due)
        .or(() ->
            Optional.ofNullable(dueOnOthers).filter(it -> !book.ready(it.next, true).isEmpty()));
  }

  public void onPeer(PeerId peer, boolean present) {
    Due change = due;
    if (!present) {
      book.onAbsent(peer);
    } else if (change != null && isCurrent(change) && !node.net().nonMembers().appliesTo(peer)) {
      sendOwn(change, Recipients.only(peer));
    }
  }

  /**
   * Makes the network decide a few blocks if a change is pending and a peer without a safety record
   * asks for the members' highest views. That peer will not sign up to a view just above those, and
   * is not ready for the change until the network has passed that view.
   */
  void onReportRequest(PeerId from) {
    if (due != null && !node.net().nonMembers().appliesTo(from)) {
      loop.execute(() -> requestBlocks(BLOCKS_PAST_A_FLOOR));
    }
  }

  /**
   * Makes the network decide {@code count} more blocks even if it is idle. Does nothing unless this
   * node is a signing member.
   */
  public void requestBlocks(int count) {
    if (loop.status().signs()) {
      forwarder.requestUpTo(loop.status().decided().height().value() + count);
    }
  }

  /** Returns the state of the change that is due, if any. Any thread. */
  public Optional<EpochStatus.Change> status() {
    return shown().map(this::status);
  }

  private EpochStatus.Change status(Due change) {
    NextEpoch next = change.next;
    Set<PublicKey> ready = book.ready(next, true);
    Map<Boolean, List<PublicKey>> byReadiness =
        Stream.of(node.epochs().current().membership().committee(), next.committee())
            .flatMap(committee -> committee.members().stream())
            .map(Member::key)
            .distinct()
            .collect(Collectors.partitioningBy(ready::contains, Collectors.toUnmodifiableList()));
    List<PublicKey> missing = byReadiness.getOrDefault(false, List.of());
    Instant now = Instant.ofEpochMilli(node.scheduling().wallMillis());
    return new Pending(
        next.committee(),
        book.membership().limitsAfter(next),
        change.obstacle,
        next.protocolVersion(),
        change.since,
        book.timeLeft(missing).map(now::plus),
        book.heldBack(next).filter(_ -> change.equals(due)),
        byReadiness.getOrDefault(true, List.of()),
        missing);
  }

  private record Pending(
      Committee committee,
      BlockLimits limits,
      Optional<String> obstacle,
      int protocolVersion,
      Instant dueSince,
      Optional<Instant> patienceEnds,
      Optional<String> heldBack,
      List<PublicKey> ready,
      List<PublicKey> missing)
      implements EpochStatus.Change {}
}

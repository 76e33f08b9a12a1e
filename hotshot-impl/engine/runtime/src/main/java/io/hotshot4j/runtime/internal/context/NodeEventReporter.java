package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.crypto.EquivocationProof;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Homecoming;
import io.hotshot4j.core.TraceEvent;
import io.hotshot4j.runtime.internal.event.EventStream;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.time.LongWaitLogger;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.MarkerFactory;

/** Reports the node's events to subscribers and the log. Any thread. */
public final class NodeEventReporter {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog("io.hotshot4j.runtime.HotShot");

  private static final int MISSING_NAMED = 10;
  private static final long LOG_WAIT_NANOS = 2_000_000_000L;
  private static final View FIRST = View.GENESIS.next();

  private final String node;
  private volatile Committee committee;
  private volatile long logOverdueNanos = Long.MAX_VALUE;
  private final EventStream events;
  private final LongSupplier nanoClock;
  private final LongWaitLogger rejoining;
  private final AtomicLong viewsTimedOut = new AtomicLong();
  private final AtomicLong decidedByCommitVotes = new AtomicLong();

  /**
   * The last view of this epoch in which each member has equivocated, by member index. A member
   * gets one log line for each such view, and one proof per epoch.
   */
  private final Map<Integer, View> warned = new ConcurrentHashMap<>();

  /** The first equivocation proof for each member and epoch. */
  private final List<EquivocationProof> proofs = new CopyOnWriteArrayList<>();

  NodeEventReporter(String node, Committee committee, EventStream events, LongSupplier nanoClock) {
    this.node = node;
    this.committee = committee;
    this.events = events;
    this.nanoClock = nanoClock;
    this.rejoining = new LongWaitLogger(nanoClock, LOG.get()::info, LOG.get()::warn);
  }

  LongWaitLogger waitLog() {
    return new LongWaitLogger(nanoClock, this::info, this::warn);
  }

  /** Reports an event of the replica, on its thread. */
  public void trace(TraceEvent event, SigningDomain domain) {
    switch (event) {
      case TraceEvent.ViewEntered entered -> {
        LOG.get().debug("{} entered view {} ({})", node, entered.view(), entered.reason());
        String reason = entered.reason().name().toLowerCase(Locale.ROOT);
        events.publish(number ->
            new NodeEvent.ViewEntered(
                number, entered.view(), committee.member(entered.leader()).key(), reason));
      }
      case TraceEvent.ViewTimedOut timedOut -> {
        viewsTimedOut.incrementAndGet();
        LOG.get().debug("{} timed out in view {}", node, timedOut.view());
        events.publish(number -> new NodeEvent.ViewTimedOut(number, timedOut.view()));
      }
      case TraceEvent.Equivocation equivocation -> reportEquivocation(equivocation, domain);
      case TraceEvent.NotVoted notVoted ->
          LOG.get().debug("{} did not vote in view {}: {}", node, notVoted.view(), notVoted.why());
      case TraceEvent.ReportsAwaited awaited -> reportRejoin(awaited.progress());
      case TraceEvent.Returned returned -> {
        // The floor is the view up to which the member must not sign. It is the first view in a new
        // network, and higher if the member has rejoined a running one.
        boolean isNew = returned.floor().equals(FIRST);
        LOG.get()
            .info(
                isNew
                    ? "{} joined a new network and signs in views above {}"
                    : "{} rejoined and signs again in views above {}",
                node,
                returned.floor());
      }
      case TraceEvent.QcFormed _,
          TraceEvent.DaCertificateFormed _,
          TraceEvent.TcFormed _,
          TraceEvent.Forgotten _ -> {}
    }
  }

  private void reportRejoin(Homecoming progress) {
    List<Integer> silent = new ArrayList<>();
    for (int member = 0; member < committee.size(); member++) {
      if (!progress.reported().contains(member)
          && !progress.unaware().contains(member)
          && !committee.member(member).key().toPeerId().toString().equals(node)) {
        silent.add(member);
      }
    }
    // The only member of a new network does not wait for reports.
    boolean hasBegun = !progress.reported().isEmpty() || progress.reachable() == 0;
    if (hasBegun && progress.reachable() < progress.quorum()) {
      // This warning can be a false alarm: a member of a new network may log it just before it
      // learns that the network is new.
      rejoining.warn(
          ("%s cannot rejoin without its safety record: the other members have a total"
                  + " stake of %d, but reports from a stake of %d are needed. If the members have"
                  + " changed since, start one of them; %s; otherwise, %s")
              .formatted(node, progress.reachable(), progress.quorum(), ifNew(), ifNoQuorum()));
      return;
    }
    LOG.get()
        .info(
            "{} has no safety record and is not signing yet: reports cover a stake of {},"
                + " {} needed; also without a record: {}; no answer yet from {}",
            node,
            progress.weight(),
            progress.quorum(),
            names(progress.unaware()),
            names(silent));
  }

  private String names(List<Integer> members) {
    return names(members.stream().map(member -> committee.member(member).key()), members.size());
  }

  /** Formats the first few keys for a log line. {@code count} is the total number of keys. */
  public static String names(Stream<PublicKey> keys, int count) {
    String named =
        keys.limit(MISSING_NAMED).map(PublicKey::toString).collect(Collectors.joining(", "));
    return count == 0 ? "none" : count > MISSING_NAMED ? named + " and others" : named;
  }

  private void reportEquivocation(TraceEvent.Equivocation equivocation, SigningDomain domain) {
    var culprit = committee.member(equivocation.member()).key();
    String what = equivocation.first() + " and " + equivocation.second();
    View view = equivocation.view();
    if (!warned.containsKey(equivocation.member())) {
      proofs.add(EquivocationProofFactory.of(culprit, equivocation, domain));
    }
    if (view.isAfter(warned.getOrDefault(equivocation.member(), View.GENESIS))) {
      warned.put(equivocation.member(), view);
      LOG.get()
          .warn(
              "{} detected equivocation by member {}: {}. Two nodes use that key, or the member"
                  + " is malicious: stop it, and find out who has its key",
              node,
              culprit,
              what);
    }
    events.publish(number -> new NodeEvent.Equivocation(number, culprit, view, what));
  }

  public void decided(Block block, CommitProof proof) {
    if (proof.commitCertificate().isPresent()) {
      decidedByCommitVotes.incrementAndGet();
    }
    LOG.get().debug("{} decided height {} (view {})", node, block.height(), block.view());
    events.publish(number ->
        new NodeEvent.BlockDecided(
            number,
            block.height(),
            block.view(),
            block.commitment(),
            block.header().transactionCount()));
  }

  /** Member indices refer to this committee from now on. */
  public void setCommittee(Committee next) {
    committee = next;
    warned.clear();
  }

  public void epochBegun(Membership membership, boolean isMember) {
    BlockHeight first = membership.root().height().next();
    info(
        "%s begins at height %s; in that epoch, this node is %s"
            .formatted(membership, first, isMember ? "a member" : "an observer"));
    events.publish(number ->
        new NodeEvent.EpochBegun(
            number,
            membership.epoch(),
            first,
            membership.committee(),
            membership.protocolVersion()));
  }

  public void versionUnknown(Membership membership) {
    LOG.get()
        .error(
            "{} cannot follow epoch {}, which uses protocol version {}. Upgrade this node; until then it only serves the blocks that it has",
            node,
            membership.epoch(),
            membership.protocolVersion());
    events.publish(number ->
        new NodeEvent.VersionUnknown(number, membership.epoch(), membership.protocolVersion()));
  }

  public void changeDue(NextEpoch next) {
    info("a change is due: " + next);
    events.publish(
        number -> new NodeEvent.ChangeDue(number, next.committee(), next.protocolVersion()));
  }

  /**
   * Logs which members a pending change is waiting for. {@code obstacle} is the reason why this
   * node itself is not ready, if any.
   */
  public void changeWaits(List<PublicKey> missing, Optional<String> obstacle) {
    info(
        "the change is waiting; not ready: "
            + names(missing.stream(), missing.size())
            + obstacle.map(why -> "; this node is not ready because " + why).orElse(""));
  }

  /** Reports a non-fatal error. */
  public void trouble(String what) {
    LOG.get().warn("{}: {}", node, what);
    events.publish(number -> new NodeEvent.Trouble(number, what));
  }

  /** Reports a stored block that cannot be read. */
  public void unreadableBlock(UncheckedIOException failure) {
    trouble(
        "cannot read a stored block: "
            + FailureText.message(failure)
            + ". Check the disk, and verify the stored chain with "
            + SettingName.CHECK);
  }

  public void warn(String what) {
    LOG.get().warn("{}: {}", node, what);
  }

  public void info(String what) {
    LOG.get().info("{}: {}", node, what);
  }

  /**
   * Logs that this run is about to send its first vote, proposal or timeout. Keep the wording:
   * operators search the logs for "in views above" to see whether a key has ever signed. Unless the
   * key has signed before, a marker tells an appender with a queue to write this line before it
   * returns.
   */
  public void firstSignature(View view, boolean hasSignedBefore) {
    String what = "signs in view " + view + " and in views above it";
    if (hasSignedBefore) {
      info(what);
      return;
    }
    logOverdueNanos = nanoClock.getAsLong() + LOG_WAIT_NANOS;
    LOG.get().info(MarkerFactory.getDetachedMarker("FIRST_SIGNATURE"), "{}: {}", node, what);
    logOverdueNanos = Long.MAX_VALUE;
  }

  /** Returns whether {@link #firstSignature} has waited for the log for over 2 s. */
  public boolean waitsForLog() {
    return nanoClock.getAsLong() > logOverdueNanos;
  }

  public void failed(Throwable cause) {
    // Omit the stack trace for a failure that the node has detected itself: its message is
    // enough.
    boolean isExplained = cause instanceof HotShotException && cause.getCause() == null;
    if (isExplained) {
      LOG.get().error("{} is stopping: {}", node, cause.getMessage());
    } else {
      LOG.get().error("{} is stopping: {}", node, FailureText.describe(cause), cause);
    }
    if (cause instanceof ForkException fork) {
      events.publish(number -> new NodeEvent.ForkSeen(number, fork.evidence()));
    }
  }

  public List<EquivocationProof> equivocations() {
    return List.copyOf(proofs);
  }

  public long viewsTimedOut() {
    return viewsTimedOut.get();
  }

  public long decidedByCommitVotes() {
    return decidedByCommitVotes.get();
  }

  /**
   * Returns the advice to mark the key if the network is new. A member without a safety record
   * shows it in its log and its readiness.
   */
  public static String ifNew() {
    return "only if the network is new and this key has never signed, stop the node and use "
        + SettingName.MARK_NEW_KEY;
  }

  public static String ifNoQuorum() {
    return "if the members have not changed since this node's epoch, the other members are not a"
        + " quorum, so stop the node and force the rejoin with "
        + SettingName.FORCE_REJOIN;
  }
}

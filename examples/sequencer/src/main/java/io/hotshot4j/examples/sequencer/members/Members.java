package io.hotshot4j.examples.sequencer.members;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's part in changes of members: it verifies a submitted change, holds it, and puts it into
 * the headers that it builds. It holds one change at most, and only in memory; {@code sequencer
 * members submit} hands it in again after a restart. Thread-safe.
 */
public final class Members {
  private static final Logger LOG = LoggerFactory.getLogger(Members.class);
  private static final long POLL_MILLIS = 250;

  /** The state after the latest applied block, and its timestamp if known. */
  record Applied(EpochHistory epochs, MembersState state, long timeMillis) {}

  private final PublicKey self;
  private final Supplier<Optional<HotShotNode>> node;
  private final Clock clock;
  private final Cache<Epoch, Roster> rosters = CacheBuilder.newBuilder().maximumSize(16).build();

  /** Held while a change is verified, so that a flood of them occupies one thread. */
  private final Object verifying = new Object();

  private final AtomicReference<@Nullable Change> held = new AtomicReference<>();
  private final AtomicLong polledAt = new AtomicLong();
  private volatile Set<PublicKey> upgraded = Set.of();
  private volatile @Nullable Applied applied;

  /**
   * Creates the part of a node that has not started yet.
   *
   * @param node supplies the engine while it runs
   */
  public Members(PublicKey self, Supplier<Optional<HotShotNode>> node, Clock clock) {
    this.self = self;
    this.node = node;
    this.clock = clock;
  }

  void applied(EpochHistory epochs, MembersState state, long timeMillis) {
    Applied before = applied;
    applied = new Applied(epochs, state, timeMillis);
    Membership now = state.membership();
    if (!now.epoch().equals(before == null ? Epoch.FIRST : before.state().membership().epoch())) {
      OptionalInt index = now.committee().indexOf(self);
      LOG.info(
          "this node is {} in {}",
          index.isPresent() ? "member " + index.getAsInt() : "an observer",
          now);
    }
    advance();
  }

  /** Returns the committee after the latest applied block, or empty if the node has not started. */
  public Optional<Committee> committee() {
    return Optional.ofNullable(applied).map(now -> now.state().membership().committee());
  }

  /** Returns the members of an epoch with their addresses, if this node knows them. */
  public Optional<Roster> roster(Epoch epoch) {
    Applied now = applied;
    Roster known = rosters.getIfPresent(epoch);
    if (now == null || known != null) {
      return Optional.ofNullable(known);
    }
    Optional<Roster> found = now.epochs().membership(epoch).flatMap(it -> rosterOf(it, now));
    found.ifPresent(roster -> rosters.put(epoch, roster));
    return found;
  }

  private static Optional<Roster> rosterOf(Membership membership, Applied now) {
    if (membership.equals(now.state().membership())) {
      return Optional.of(now.state().roster());
    }
    if (membership.epoch().equals(Epoch.FIRST)) {
      return Optional.of(now.state().base().first().get());
    }
    try {
      HeaderPart.Ending ending = HeaderPart.Ending.of(membership.root());
      return Stream.concat(ending.roster().stream(), now.state().base().unlisted().stream())
          .filter(roster -> roster.hash().equals(ending.hash()))
          .findFirst();
    } catch (DecodeException e) {
      return Optional.empty(); // The epoch belongs to a later protocol version.
    }
  }

  /**
   * Takes a change. One that this node holds, or that is due, is accepted again. The cheap checks
   * come first, so that a caller without approvals costs one signature verification.
   *
   * @return false if the node has not started
   * @throws ChangeException if the change is refused
   */
  public boolean submit(Change change) {
    Applied now = applied;
    if (now == null || node.get().isEmpty()) {
      return false;
    }
    MembersState state = now.state();
    requireEpoch(change, state);
    change.requireQuorum();
    if (state.due().filter(due -> due.terms().equals(change.terms())).isPresent()) {
      return true;
    }
    requireOpen(change, now);
    if (state.membership().committee().indexOf(self).isEmpty()) {
      throw new ChangeException(
          "not_a_member",
          "this node is an observer, which builds no blocks: submit the change to a member");
    }
    synchronized (verifying) {
      Change before = held.get();
      if (before == null || !before.isCopyOf(change)) {
        if (before != null && before.number() >= change.number() && isOpen(before, now)) {
          throw new ChangeException(
              "replayed",
              "this node already holds another change, number %d: propose and approve a new one"
                  .formatted(before.number()));
        }
        change.verifyApprovals();
        MembersState.requirePossible(state.membership(), state.roster(), change.next());
        state.roster().verifyNew(change.next().seats());
        held.set(change);
        LOG.info("took change {}, which names {}", change.number(), change.next().committee());
      }
    }
    advance();
    return true;
  }

  private static void requireEpoch(Change change, MembersState state) {
    Membership membership = state.membership();
    Hash genesis = membership.domain().genesis();
    if (!change.domain().genesis().equals(genesis)) {
      throw new ChangeException(
          "another_network",
          "the change is for another network: its genesis is %s, and this node's is %s"
              .formatted(change.domain().genesis(), genesis));
    }
    int order = change.epoch().compareTo(membership.epoch());
    if (order < 0) {
      throw new ChangeException(
          "replayed",
          ("the change is for epoch %s, which has already ended, and cannot be replayed in epoch"
                  + " %s: %s")
              .formatted(
                  change.epoch(),
                  membership.epoch(),
                  change.next().equals(state.roster())
                      ? "the network already has the members that it names, so there is nothing to do"
                      : "see 'sequencer members status', and propose it again if you still want it"));
    }
    if (order > 0) {
      throw new ChangeException(
          "behind",
          "the change is for epoch %s, but this node is still in epoch %s: wait until it catches up"
              .formatted(change.epoch(), membership.epoch()));
    }
    if (!change.domain().equals(membership.domain())
        || !change.current().equals(membership.committee())) {
      throw ChangeException.invalid(
          "the change does not list the members, chain ID and version of epoch %s: propose again"
              .formatted(change.epoch()));
    }
  }

  /** Throws unless headers can still carry the change. */
  private void requireOpen(Change change, Applied now) {
    requireEpoch(change, now.state());
    if (now.state().transfer().arriving(change.terms()).isEmpty()) {
      now.state().requireNext(change.terms());
    }
    change.terms().requireUnexpired(time(now));
  }

  private boolean isOpen(Change change, Applied now) {
    try {
      requireOpen(change, now);
      return true;
    } catch (ChangeException e) {
      return false;
    }
  }

  /** Returns the timestamp that a block would get now. */
  private long time(Applied now) {
    return Math.max(clock.millis(), now.timeMillis());
  }

  /** Works towards a block with the change that this node holds, if any. Does not block. */
  public void advance() {
    Change change = held.get();
    Applied now = applied;
    if (change == null || now == null) {
      return;
    }
    if (!isOpen(change, now)) {
      held.compareAndSet(change, null);
      return;
    }
    Optional<HotShotNode> running = node.get();
    long time = clock.millis();
    long last = polledAt.get();
    if (running.isPresent()
        && !isUnderstood(now.state())
        && Math.abs(time - last) >= POLL_MILLIS
        && polledAt.compareAndSet(last, time)) {
      upgraded = Set.copyOf(running.get().pollEpochSupport());
    }
    if (isUnderstood(now.state())) {
      running.ifPresent(HotShotNode::requestBlock);
    }
  }

  /** Returns whether a quorum would vote for a header with a change. */
  private boolean isUnderstood(MembersState state) {
    Committee committee = state.membership().committee();
    Set<PublicKey> known = upgraded;
    return !state.isAsReleased()
        || committee.members().stream()
                .filter(member -> known.contains(member.key()))
                .mapToLong(Member::stake)
                .sum()
            >= committee.quorum();
  }

  /** Returns the application's part of a header that does not end the epoch. */
  Bytes partAfter(MembersState parent, BlockStamp stamp) {
    Change change = held.get();
    if (change != null
        && change.epoch().equals(parent.membership().epoch())
        && isUnderstood(parent)) {
      try {
        return parent.carrying(change, stamp.proposer().index(), stamp.timestampMillis());
      } catch (ChangeException e) {
        // An undecided block has this change or a later one, or it has just expired.
        LOG.debug("change {} is left out of a block: {}", change.number(), e.getMessage());
      }
    }
    return parent.repeated();
  }

  /**
   * Returns the status, or empty if the node has not started.
   *
   * @param obstacles why the node must not be stopped, apart from the engine's reasons
   */
  public Optional<MembersStatus> status(List<String> obstacles) {
    advance();
    Applied now = applied;
    Optional<HotShotNode> running = node.get();
    if (now == null || running.isEmpty()) {
      return Optional.empty();
    }
    Set<PublicKey> known = upgraded;
    Optional<MembersStatus.Held> holding =
        Optional.ofNullable(held.get())
            .map(
                change ->
                    MembersStatus.Held.of(
                        change, isUnderstood(now.state()), now.state(), known::contains));
    return Optional.of(
        MembersStatus.of(
            self, now.state(), time(now), running.get().epochStatus(), holding, obstacles));
  }
}

package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.core.tree.Entry;
import io.hotshot4j.core.tree.Path;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Fetches missing blocks and payloads from the members that proposed or certified them, or uses
 * {@link CatchUp} if the node is far behind. Also has the application validate the chain below a
 * block, oldest first.
 */
final class BlockSynchronizer {
  /** The wait before requesting a block that is probably in transit. */
  private static final long LEAF_TIMEOUT_NANOS = 100_000_000L;

  /** The longest wait for a payload, and before a view that lacks something counts as stalled. */
  private static final long MAX_WAIT_NANOS = 500_000_000L;

  /** The gap, in heights, above which the node catches up with range requests. */
  private static final int RANGE_GAP = 8;

  /**
   * The time after which a gap of at most {@code RANGE_GAP} heights is also closed with range
   * requests, if requests for single blocks have not closed it.
   */
  private static final long GAP_TIMEOUT_NANOS = 4_000_000_000L;

  private final ReplicaState state;
  private final PeersToAskForBlocks suppliers;
  private final CatchUp catchUp;
  private final ViewTimeoutSchedule schedule;
  private final BlockFetcher fetcher = new BlockFetcher();

  /**
   * The last decided block at the time when data above it was found missing. {@code gapSinceNanos}
   * has that time.
   */
  private Block belowGap;

  private long gapSinceNanos;

  /** The greatest height of a certified block that has waited for a missing block or payload. */
  private long waitingHeight;

  /** The peer that has supplied a block in this step. It probably has the parent too. */
  private Optional<PeerId> supplier = Optional.empty();

  /** The latest proposal whose whole payload has been fetched for a vote. */
  private Hash fetchedWhole = Hash.ZERO;

  BlockSynchronizer(
      ReplicaState state,
      PeersToAskForBlocks suppliers,
      CatchUp catchUp,
      ViewTimeoutSchedule schedule) {
    this.schedule = schedule;
    this.state = state;
    this.suppliers = suppliers;
    this.catchUp = catchUp;
    this.belowGap = state.membership.root();
  }

  /**
   * Returns the certified block if it and its undecided ancestors are known and accepted by the
   * application. Otherwise requests what is missing and returns empty.
   */
  Optional<Block> judged(QuorumCertificate qc) {
    if (qc.leaf().equals(state.tree.decided().commitment())) {
      return Optional.of(state.tree.decided());
    }
    Optional<Entry> entry = state.tree.find(qc.leaf());
    if (entry.isEmpty()) {
      want(qc, state.now);
      return Optional.empty();
    }
    return isJudged(entry.get(), false) ? Optional.of(entry.get().block()) : Optional.empty();
  }

  /**
   * Returns whether the application has accepted a block and its undecided ancestors. If not,
   * requests the missing data, or the validation of the lowest block that still needs it.
   */
  boolean isJudged(Entry top, boolean aboutToVote) {
    List<Entry> path = pathIfKnown(top);
    for (Entry entry : path) {
      if (entry.certificate().isPresent()) {
        entry.forgetClock();
      }
      if (!mayDoWithout(entry)) {
        path.forEach(this::mayDoWithout); // Fetches the later payloads at the same time.
        return false;
      }
      if (entry.verdict() == Entry.Verdict.ACCEPTED) {
        if (entry == top) {
          return true;
        }
        continue;
      }
      if (entry.verdict() == Entry.Verdict.UNKNOWN) {
        boolean checkClock = aboutToVote && entry == top && entry.certificate().isEmpty();
        if (checkClock && awaitsWholePayload(entry)) {
          wantWholePayload(entry);
          return false;
        }
        entry.asked(checkClock);
        state.emit(new Effect.Validate(entry.block(), checkClock));
      }
      return false;
    }
    return false;
  }

  /**
   * Returns whether validation of a proposal must wait for its whole payload, because the
   * application needs more than the header (rule W2). This wait must not count as validation, which
   * stops the view's clock: a leader could then prolong its view by withholding the payload.
   */
  private boolean awaitsWholePayload(Entry entry) {
    return !holdsWholePayload(entry)
        && !isCertified(entry)
        && state.config.tuning().needsPayload().test(entry.block());
  }

  /**
   * Whether the application needs this block's whole payload to validate it (rule W2), and this
   * member holds that payload. It has then checked the payload as a DA committee member does.
   */
  boolean hasCheckedPayload(Entry entry) {
    return holdsWholePayload(entry) && state.config.tuning().needsPayload().test(entry.block());
  }

  private boolean holdsWholePayload(Entry entry) {
    Block block = entry.block();
    return state.keepsShares()
        ? block.header().payloadLength() == 0
            || state.leads(block.view())
            || fetchedWhole.equals(block.commitment())
        : entry.payloadHeld();
  }

  /**
   * Schedules a request for a block's whole payload. A member that keeps only shares asks at once,
   * because no payload is on its way to it.
   */
  private void wantWholePayload(Entry entry) {
    View view = entry.block().view();
    fetcher.want(
        entry.commitment(),
        view,
        new BlockRequest(entry.commitment(), true),
        keepers(view),
        state.now + (state.keepsShares() ? 0 : patienceNanos()));
  }

  /** Whether the application is validating this block or one of its ancestors. */
  boolean isValidating(Hash leaf) {
    Optional<Entry> entry = state.tree.find(leaf);
    while (entry.isPresent() && entry.get().verdict() == Entry.Verdict.UNKNOWN) {
      entry = state.tree.find(entry.get().block().leaf().parent());
    }
    return entry.isPresent() && entry.get().verdict() == Entry.Verdict.PENDING;
  }

  /** Whether every payload of a path is held, or not needed; asks for those that are missing. */
  boolean holdsPayloads(List<Entry> path) {
    boolean all = true;
    for (Entry entry : path) {
      all &= mayDoWithout(entry);
    }
    // The peers may have pruned a missing payload. Catch-up by ranges detects that and falls back
    // to a snapshot.
    if (!all && isWide(path.getLast()) && !catchUp.isFruitless()) {
      catchUp.begin();
    }
    return all;
  }

  /**
   * Returns whether the payload is held or not needed, and requests it otherwise. With dispersal, a
   * block is validated and decided by its header.
   */
  private boolean mayDoWithout(Entry entry) {
    if (state.dispersed() || entry.payloadHeld()) {
      return true;
    }
    wantPayload(entry);
    return false;
  }

  /** The path to a block if all of it is known; asks for the missing ancestor otherwise. */
  List<Entry> pathIfKnown(Entry top) {
    Path path = state.tree.pathTo(top);
    switch (path) {
      case Path.Complete complete -> {
        return complete.entries();
      }
      case Path.Missing missing -> {
        boolean byRanges = isWide(top) && !catchUp.isFruitless();
        if (byRanges) {
          catchUp.begin();
        }
        // Also requests the single block during catch-up if the node is behind by fewer blocks than
        // there are members. Faulty leaders can cause such a gap, and the next view waits until it
        // is closed.
        if (!byRanges || gap(top) < state.committee.size()) {
          want(missing.certificate(), state.now);
        }
      }
      case Path.Abandoned _ -> {}
    }
    return List.of();
  }

  private boolean isWide(Entry top) {
    if (isCertified(top)) {
      waitingHeight = Math.max(waitingHeight, top.block().height().value());
    }
    Block decided = state.tree.decided();
    if (!decided.equals(belowGap)) {
      belowGap = decided;
      gapSinceNanos = state.now;
    }
    return gap(top) > RANGE_GAP || state.now - gapSinceNanos > GAP_TIMEOUT_NANOS;
  }

  private long gap(Entry top) {
    return top.block().height().value() - state.tree.decided().height().value();
  }

  /** Schedules a delayed request for an unknown certified block, which is probably in transit. */
  void expect(QuorumCertificate qc) {
    if (state.tree.block(qc.leaf()).isEmpty()) {
      want(qc, state.now + LEAF_TIMEOUT_NANOS);
    }
  }

  private void want(QuorumCertificate qc, long dueNanos) {
    if (qc.view().isAfter(state.tree.decided().view())) {
      fetcher.want(
          qc.leaf(),
          qc.view(),
          new BlockRequest(qc.leaf(), !state.dispersed()),
          holders(qc.view(), Optional.of(qc)),
          dueNanos);
    }
  }

  /** Requests the block that is known to end the epoch, and the blocks below it. */
  void wantEnd(Block ending) {
    fetcher.want(
        ending.commitment(),
        ending.view(),
        new BlockRequest(ending.commitment(), !state.dispersed()),
        holders(ending.view(), Optional.empty()),
        state.now);
    if (!catchUp.isFruitless()) {
      catchUp.begin();
    }
  }

  /**
   * Schedules a request for a known block's payload, or for this node's share of it. A large
   * payload gets more time to arrive, but only until its block is certified: from then on, the
   * views of other leaders depend on it.
   */
  void wantPayload(Entry entry) {
    View view = entry.block().view();
    long transit = isCertified(entry) ? 0 : schedule.transitNanos(entry.block());
    fetcher.want(
        entry.commitment(),
        view,
        state.keepsShares()
            ? new ShareRequest(entry.commitment(), state.self.orElse(0))
            : new BlockRequest(entry.commitment(), true),
        state.dispersed() ? keepers(view) : holders(view, entry.certificate()),
        state.now + patienceNanos() + transit);
  }

  private long patienceNanos() {
    return Math.min(schedule.overdueNanos(), MAX_WAIT_NANOS);
  }

  /**
   * Returns the peers to ask for a block: the one that has just supplied a block, the leader, the
   * voters, and then the rest, which may have fetched it before the voters went offline. Each node
   * starts at another voter.
   */
  private List<PeerId> holders(View view, Optional<QuorumCertificate> qc) {
    Set<PeerId> peers = new LinkedHashSet<>();
    supplier.ifPresent(peers::add);
    peers.add(state.peer(state.leaders.leader(view)));
    int size = state.committee.size();
    int start = (int) ((view.value() + state.self.orElse(0)) % size);
    for (int i = 0; i < size; i++) {
      int member = (start + i) % size;
      if (qc.isEmpty() || qc.get().signers().contains(member)) {
        peers.add(state.peer(member));
      }
    }
    for (int i = 0; i < size; i++) {
      peers.add(state.peer((start + i) % size));
    }
    peers.addAll(suppliers.later());
    peers.removeIf(state::isSelf);
    return new ArrayList<>(peers);
  }

  /** Returns the leader that dispersed a payload, and the members that store whole payloads. */
  private List<PeerId> keepers(View view) {
    List<PeerId> peers = holders(view, Optional.empty());
    PeerId leader = state.peer(state.leaders.leader(view));
    peers.removeIf(peer -> !peer.equals(leader) && !state.storesPayloads(peer));
    return peers;
  }

  /** Keeps a block only if it was requested, and returns whether it was. */
  boolean onBlock(PeerId from, BlockResponse response) {
    Block block = response.block();
    var request = new BlockRequest(block.commitment(), true);
    suppliers.answers().onAnswer(from, request, response.payload().length(), state.now);
    if (!fetcher.wants(block.commitment())) {
      return false;
    }
    supplier = Optional.of(from).filter(peer -> state.member(peer).isPresent());
    state.insert(block, response.justify());
    boolean leftOut = state.dispersed() && response.payload().isEmpty();
    if (block.header().payloadLength() > 0 && !leftOut && !state.keepsShares()) {
      state.markAvailable(block.view(), block.header());
    } else if (!leftOut
        && state.tree.find(block.commitment()).filter(this::awaitsWholePayload).isPresent()) {
      fetchedWhole = block.commitment();
      // Also cancels a pending request for the share, which may still be missing.
      fetcher.forgetIf((leaf, _) -> leaf.equals(fetchedWhole));
    }
    fetcher.forgetIf(this::isOfNoUse); // Frees capacity to request the parent.
    return true;
  }

  /** Returns the number of blocks that are being fetched. */
  int fetches() {
    return fetcher.size();
  }

  /** Sends the requests that are due, and sets the timer for the next one. */
  void flush() {
    supplier = Optional.empty();
    if (fetcher.isIdle()) {
      state.cancelTimer(TimerKind.FETCH);
      return; // The common case.
    }
    fetcher.forgetIf(this::isOfNoUse);
    if (leavesToRanges()) {
      // No fetch timer is needed while catch-up fetches ranges: the catch-up's own timer makes this
      // method run again.
      state.cancelTimer(TimerKind.FETCH);
      return;
    }
    OptionalLong hurryNanos = hurry();
    send(fetcher.due(state.now, suppliers.answers().waitNanos(state.now), this::isPresent));
    fetcher
        .nextNanos()
        .ifPresentOrElse(
            at -> state.setTimer(TimerKind.FETCH, Math.min(at, hurryNanos.orElse(at))),
            () -> state.cancelTimer(TimerKind.FETCH));
  }

  /**
   * Returns whether to suspend requests for single blocks, because catch-up fetches the same blocks
   * by ranges and already fills the link. This requires the node to be behind by more blocks than
   * there are members. Faulty leaders cannot cause that, so the others are evidently progressing
   * without this node.
   */
  private boolean leavesToRanges() {
    long gap = waitingHeight - state.tree.decided().height().value();
    return gap > Math.max(RANGE_GAP, state.committee.size()) && catchUp.fillsLink();
  }

  /**
   * Speeds up block requests if the current view has stalled for lack of this member's vote or
   * proposal, so that faulty members that are asked first cannot make an honest leader's view fail.
   * A voter asks the leader, which has every ancestor of its block, after a fixed wait that {@link
   * AdaptiveTimeoutRule} subtracts from its measurements. A leader knows of no member that must
   * have the block, so it doubles its requests. It begins before its proposal is due, because a
   * missing block may already make the proposal due for the other members.
   *
   * @return when to call this again
   */
  private OptionalLong hurry() {
    View view = state.view();
    boolean leads = state.leads(view);
    if (state.self.isEmpty()
        || state.hasGivenUp()
        || !view.isAfter(leads ? state.record.lastProposedView() : state.record.lastVotedView())
        || !leads
            && (schedule.startNanos().isEmpty() || schedule.awaitsProposalSince().isPresent())) {
      return OptionalLong.empty();
    }
    long start = leads ? state.pacemaker.enteredNanos() : schedule.startNanos().getAsLong();
    long patience = leads ? patienceNanos() : AdaptiveTimeoutRule.SHORTEST_NANOS;
    long periods = Math.max(0, state.now - start) / patience;
    if (periods > 0) {
      send(
          leads
              ? fetcher.askMore(state.now, start + periods * patience, view, this::isPresent)
              : fetcher.askLeader(state.now, view, state.peer(state.leader())));
    }
    return OptionalLong.of(start + (periods + 1) * patience);
  }

  private void send(List<BlockFetcher.Request> requests) {
    requests.forEach(request -> suppliers.ask(request.peer(), request.message()));
  }

  /** Whether a block needs no more data. A dispersed payload is needed only for voting. */
  private boolean isComplete(Entry entry) {
    return entry.payloadHeld() && !awaitsWholePayload(entry)
        || state.dispersed() && isCertified(entry);
  }

  /**
   * Returns whether a block is certified: its certificate is known, or the proven end of the epoch
   * names it.
   */
  private boolean isCertified(Entry entry) {
    return entry.certificate().isPresent() || state.ending.isAt(entry.commitment());
  }

  private boolean isPresent(PeerId peer) {
    int index = suppliers.indexOf(peer);
    return index >= 0 && suppliers.isPresent(index);
  }

  /**
   * Whether a request is obsolete: its block is complete, is no later than the decided one, or is
   * uncertified although its view has ended.
   */
  private boolean isOfNoUse(Hash leaf, View view) {
    Optional<Entry> entry = state.tree.find(leaf);
    return !view.isAfter(state.tree.decided().view())
        || entry.filter(this::isComplete).isPresent()
        || state.view().isAfter(view) && entry.filter(each -> !isCertified(each)).isPresent();
  }
}

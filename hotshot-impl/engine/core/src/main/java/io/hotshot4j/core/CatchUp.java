package io.hotshot4j.core;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.transport.PeerId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Catches up by fetching ranges of decided blocks until the members have no more. One member at a
 * time is the source of the blocks. Members take turns in the order of a {@link
 * CatchUpPeerRotation}; a turn lasts one second, or longer if {@link ResponseTimeEstimator} finds
 * the link slow. A member can end its own turn early, but nothing that faulty members send extends
 * a turn, ends another member's turn or changes the order, so they waste only their own turns.
 * {@link BlockRangePrefetcher} makes the requests.
 *
 * <p>A round lasts until every reachable member has had a turn. If its members report that they
 * have pruned the next blocks, the node needs a snapshot.
 */
final class CatchUp {
  /**
   * How long missing blocks are assumed to be undecided, and are fetched one by one, after a
   * catch-up has ended because the peers had no more decided blocks.
   */
  private static final long FRUITLESS_NANOS = 4_000_000_000L;

  /**
   * The divisor for the minimum progress between two passes over all peers: a node that advances by
   * less than its remaining gap divided by this seeks a snapshot. Otherwise a peer with all blocks
   * could prevent that forever, by sending one at a time.
   */
  private static final long MIN_PROGRESS = 16;

  private final ReplicaState state;
  private final PeersToAskForBlocks suppliers;
  private final BlockRangePrefetcher ahead;
  private CatchUpPeerRotation rotation;
  private boolean underway;
  private OptionalLong fruitlessNanos = OptionalLong.empty();

  /** How often the time allotted to a peer has run out since a response last added blocks. */
  private int silent;

  /** Whether the peer that is now asked for blocks was chosen without being known as reachable. */
  private boolean guessed;

  /** Whether a response has added decided blocks during the current pass over all peers. */
  private boolean progressed;

  /**
   * The members that the current pass over all peers is done with: their time to supply blocks has
   * run out, or they had none.
   */
  private final TreeSet<Integer> passed = new TreeSet<>();

  /** The members that have reported no later block since a range last added blocks. */
  private final TreeSet<Integer> exhausted = new TreeSet<>();

  /**
   * The members that have reported, in the current pass over all peers, that they have pruned the
   * needed blocks, and their decided heights.
   */
  private final TreeMap<Integer, Long> pruned = new TreeMap<>();

  /**
   * A height that is proven to be decided: the first height of the highest range that arrived
   * before the blocks below it.
   */
  private long proven;

  /**
   * This node's decided height and the time at the end of the last pass over all peers which found
   * that the next blocks are decided but pruned.
   */
  private Optional<Stranded> stranded = Optional.empty();

  private record Stranded(long height, long nanos) {}

  CatchUp(ReplicaState state, PeersToAskForBlocks suppliers) {
    this.state = state;
    this.suppliers = suppliers;
    this.ahead = new BlockRangePrefetcher(state, suppliers);
    this.rotation = newRotation(state.committee, state.self.orElse(0));
  }

  /**
   * Creates the order in which members are asked for blocks. An observer starts at a member that
   * depends on its key, so that observers spread their load.
   */
  private CatchUpPeerRotation newRotation(Committee committee, int self) {
    if (committee.indexOf(state.config.self()).isPresent()) {
      return new CatchUpPeerRotation(committee, Math.max(0, self));
    }
    int first = Math.floorMod(state.config.self().encoded().hashCode(), committee.size());
    var turns = new CatchUpPeerRotation(committee, first);
    turns.skipLargerThan(first);
    return turns;
  }

  /**
   * Adds the members of the latest epoch as suppliers, and resets the catch-up so that it can start
   * over.
   */
  void alsoAsk(Committee latest, Set<PeerId> present) {
    suppliers.extend(latest, present);
    rotation =
        newRotation(suppliers.committee(), suppliers.indexOf(state.config.self().toPeerId()));
    end();
    fruitlessNanos = OptionalLong.empty();
  }

  /** Whether catch-up has recently ended because the members had no more blocks. */
  boolean isFruitless() {
    return fruitlessNanos.isPresent() && state.now - fruitlessNanos.getAsLong() < FRUITLESS_NANOS;
  }

  /**
   * Returns whether a catch-up is running over a link so slow that fetching the same blocks a
   * second time would overload it.
   */
  boolean fillsLink() {
    return underway && ahead.answerNanos() > BlockRangePrefetcher.ANSWER_NANOS;
  }

  /** Returns the size of the buffered ranges that arrived early. */
  long earlyBytes() {
    return ahead.keptBytes();
  }

  /** Begins to ask for decided blocks, unless that is under way. */
  void begin() {
    if (!underway) {
      underway = true;
      silent = 0;
      beginRound();
      beginTurn();
    }
  }

  /**
   * Ends a running catch-up in a large committee once this member has voted, unless it is proven to
   * be behind. The vote shows that it has the current block's ancestors. The catch-up would
   * otherwise never end, because a third of such a committee cannot be asked between two blocks.
   */
  void onVoted() {
    if (underway && !state.votesGoToEveryone() && !isProvenBehind()) {
      end();
    }
  }

  private void beginRound() {
    progressed = false;
    passed.clear();
    exhausted.clear();
    pruned.clear();
  }

  /**
   * Records whether a peer is reachable, and switches to the next peer if the one that is being
   * asked for blocks is not.
   */
  void onPeer(PeerId peer, boolean present) {
    suppliers.onPeer(peer, present);
    if (underway && suppliers.indexOf(peer) >= 0 && !suppliers.isPresent(rotation.current())) {
      if (guessed) {
        rotation.cancel();
      }
      nextTurn();
    }
  }

  /**
   * Notes the arrival of a range, and returns whether it begins above the next height. If it was
   * requested, it is redelivered once all blocks below it are decided.
   */
  boolean isEarly(Input.Received input, RangeResponse range) {
    ahead.measure(input.message().from(), range);
    if (range.blocks().isEmpty() || range.blocks().getFirst().block().height().value() <= next()) {
      return false;
    }
    boolean isNews = proven < next();
    proven = Math.max(proven, range.blocks().getFirst().block().height().value());
    if (underway && ahead.onAnswer(input.message().from(), range).isPresent()) {
      ahead.keep(input, range);
      fetch();
    } else if (isNews) {
      begin();
    }
    return true;
  }

  /**
   * Handles a range, which is {@code useful} if it led to a decision. Only that counts as progress,
   * so a peer gains nothing by announcing blocks that it never delivers.
   */
  void onRange(PeerId from, RangeResponse response, boolean useful) {
    boolean hasMore = response.decided().value() >= next();
    if (!underway) {
      if (useful || hasMore && !isFruitless()) {
        begin(); // The response came after the round ended, or answers a joint recovery.
      }
      return;
    }
    Optional<BlockRangePrefetcher.Request> answered =
        ahead.onAnswer(from, response).filter(request -> request.from() <= next());
    if (useful) {
      progressed = true;
      silent = 0;
      exhausted.clear();
    } else if (answered.isPresent() && (response.blocks().isEmpty() || !hasMore)) {
      int member = answered.get().member();
      passed.add(member);
      if (hasMore) {
        pruned.put(member, response.decided().value());
      } else {
        exhausted.add(member);
      }
      if (member == rotation.current()) {
        nextTurn();
        return;
      }
    }
    fetch();
  }

  /**
   * Handles the catch-up timer: moves on to the next peer to ask for blocks, or starts a catch-up
   * if none is running.
   */
  void onTimer() {
    if (!underway) {
      begin();
      return;
    }
    silent++;
    passed.add(rotation.current());
    nextTurn();
  }

  private void nextTurn() {
    if (pruned.isEmpty() && includesHonest(exhausted) && !isProvenBehind()) {
      end();
    } else if (!others().filter(reachable()).allMatch(passed::contains)) {
      beginTurn();
    } else {
      endRound();
    }
  }

  /** Whether later blocks are proven to be decided, even if honest members lack them. */
  private boolean isProvenBehind() {
    return state.ending.isKnown() || proven >= next();
  }

  private void endRound() {
    OptionalLong known = decidedByOthers();
    known.ifPresent(this::considerSnapshot);
    if (known.isEmpty() && lacksInQuorum()) {
      pruned.forEach(this::askForProof);
    }
    if (progressed || exhausted.isEmpty() && pruned.isEmpty()) {
      beginRound();
      beginTurn();
      return;
    }
    end();
    if (known.isPresent() || proven >= next()) {
      state.setTimer(TimerKind.CATCH_UP, state.now + FRUITLESS_NANOS);
    }
  }

  /** Asks a member for its last decided block, which comes with a commit proof. */
  private void askForProof(int member, long height) {
    state.send(Recipients.only(suppliers.peer(member)), new RangeRequest(new BlockHeight(height)));
  }

  /** Whether the members that cannot supply the next block, this one included, are a quorum. */
  private boolean lacksInQuorum() {
    return IntStream.range(0, state.committee.size())
            .filter(each -> !isOther(each) || exhausted.contains(each) || pruned.containsKey(each))
            .mapToLong(each -> state.committee.member(each).stake())
            .sum()
        >= state.config.rules().thresholds().quorum();
  }

  private void end() {
    underway = false;
    ahead.clear();
    fruitlessNanos = OptionalLong.of(state.now);
    state.cancelTimer(TimerKind.CATCH_UP);
  }

  private void considerSnapshot(long known) {
    // Leaves time for progress before checking again whether a snapshot is needed. Peers cannot
    // serve a block in a range if the next commit proof is too far above it, so such blocks arrive
    // slowly, one by one.
    if (stranded.isPresent() && state.now - stranded.get().nanos() < FRUITLESS_NANOS) {
      return;
    }
    long decided = state.tree.decided().height().value();
    if (stranded.isPresent()
        && decided - stranded.get().height() < (known - decided) / MIN_PROGRESS + 1) {
      state.emit(new Effect.SeekSnapshot(state.tree.decided().height()));
    }
    stranded = Optional.of(new Stranded(decided, state.now));
  }

  /**
   * Returns a later height that an honest member has decided, according to the members that have
   * pruned the next blocks. If all of those may be faulty, the end of the epoch or a commit proof
   * must show such a height.
   */
  private OptionalLong decidedByOthers() {
    List<Map.Entry<Integer, Long>> highestFirst =
        pruned.entrySet().stream()
            .filter(each -> each.getValue() >= next())
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .toList();
    long weight = 0;
    for (Map.Entry<Integer, Long> each : highestFirst) {
      weight += suppliers.stake(each.getKey());
      if (weight >= suppliers.oneHonest()) {
        return OptionalLong.of(each.getValue());
      }
    }
    // The members that report pruned blocks have too little stake to be trusted. Falls back on a
    // proven height, because most members may be behind as well: in a new committee, or after their
    // backups were restored.
    if (highestFirst.isEmpty()) {
      return OptionalLong.empty();
    }
    if (state.ending.isKnown()) {
      return OptionalLong.of(state.ending.end().orElseThrow().block().height().value());
    }
    return proven >= next() && lacksInQuorum() ? OptionalLong.of(proven) : OptionalLong.empty();
  }

  private boolean includesHonest(TreeSet<Integer> members) {
    return members.stream().mapToLong(suppliers::stake).sum() >= suppliers.oneHonest();
  }

  private void beginTurn() {
    IntPredicate eligible =
        member -> isOther(member) && !exhausted.contains(member) && !pruned.containsKey(member);
    if (rotation.advance(eligible.and(reachable()))) {
      state.setTimer(TimerKind.CATCH_UP, state.now + ahead.answerNanos());
      guessed = !suppliers.isPresent(rotation.current());
      ahead.onNewTurn();
      fetch();
    } else {
      underway = false; // There is no other member.
    }
  }

  private void fetch() {
    ahead.fetch(rotation.current(), next());
  }

  /**
   * Selects the reachable members. If the transport reports none, or all of them have been silent,
   * its reports are ignored and every member is selected.
   */
  private IntPredicate reachable() {
    long present = others().filter(suppliers::isPresent).count();
    return present > 0 && silent <= present ? suppliers::isPresent : _ -> true;
  }

  private IntStream others() {
    return IntStream.range(0, suppliers.size()).filter(this::isOther);
  }

  private boolean isOther(int member) {
    return !state.isSelf(suppliers.peer(member));
  }

  private long next() {
    return state.tree.decided().height().value() + 1;
  }
}

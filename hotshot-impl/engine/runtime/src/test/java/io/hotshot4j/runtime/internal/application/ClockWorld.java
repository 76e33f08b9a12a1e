package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Limits;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Members that propose and vote in turn, in virtual time, and refuse a block for its timestamp
 * only. Those who lie send every member another one, try how far they get, and vote when they like.
 */
final class ClockWorld {
  static final long SECOND = 1_000;
  static final long MINUTE = 60 * SECOND;

  /** A message takes no longer. */
  static final int LATENCY = 150;

  /** How far each member's clock is ahead. */
  final long[] clocks;

  final Set<Integer> liars = new HashSet<>();
  final Set<Integer> dead = new HashSet<>();

  /** How long an idle leader waits before it proposes. */
  int wait;

  long view;
  long decided;

  /** Whether the latest view ended with a certified block. */
  boolean certified;

  private Block parent;
  private long now = 1_800_000_000_000L;
  private long lying;
  private long commonLie;
  private final Random dice;
  private final ProtocolBlockChecks validator;
  private final PeerClockEstimator[] known;
  private final long quorum;

  ClockWorld(int members, long seed) {
    dice = new Random(seed);
    Genesis genesis =
        Genesis.of(
            Committee.ofEqualStake(
                IntStream.range(0, members)
                    .mapToObj(i -> new PublicKey(Bytes.ofUtf8("member " + i)))
                    .toList()));
    quorum = genesis.committee().quorum();
    validator = new ProtocolBlockChecks(genesis, genesis.header().payloadCommitment());
    clocks = new long[members];
    known = new PeerClockEstimator[members];
    Arrays.setAll(known, i -> new PeerClockEstimator(Membership.of(genesis), i, View.GENESIS));
    parent = genesis.block();
  }

  int leader() {
    return (int) (view % clocks.length);
  }

  /** Those who neither lie nor are dead. */
  IntStream honest() {
    return IntStream.range(0, clocks.length).filter(i -> !liars.contains(i) && !dead.contains(i));
  }

  /** That of the highest certified block. */
  long timestamp() {
    return parent.header().timestampMillis();
  }

  /** How far it is ahead of the true time. */
  long ahead() {
    return timestamp() - now;
  }

  /** Plays a view to its end. */
  void play() {
    view++;
    now += dice.nextInt(40) + wait;
    certified = false;
    int leader = leader();
    if (!dead.contains(leader)) {
      long own = time(leader);
      Map<Long, Integer> votes = new HashMap<>();
      honest()
          .forEach(i -> {
            long timestamp = liars.contains(leader) ? lie() : own;
            votes.merge(timestamp, accepts(i, timestamp) ? 1 : 0, Integer::sum);
          });
      int bought = dice.nextBoolean() ? liars.size() : 0;
      votes.forEach((timestamp, count) -> certify(timestamp, count + bought));
    }
    now += certified ? LATENCY : 500 + dice.nextInt(1_500);
  }

  private long time(int member) {
    return Math.max(
        timestamp(), known[member].timestamp(new View(view), timestamp(), now + clocks[member]));
  }

  private boolean accepts(int member, long timestamp) {
    long came = now + dice.nextInt(LATENCY) + clocks[member];
    known[member].onProposal(new View(view), timestamp, timestamp(), came, 0);
    long present = known[member].present(timestamp(), came);
    Block block = block(timestamp);
    return validator.objection(block, parent, Payload.EMPTY, validator.genesis().limits()).isEmpty()
        && validator.clockObjection(block, parent, present).isEmpty();
  }

  private void certify(long timestamp, int votes) {
    if (votes >= quorum) {
      Block block = block(timestamp);
      if (block.view().follows(parent.view())) {
        decided = parent.view().value();
        Arrays.stream(known).forEach(each -> each.decided(parent.view()));
      }
      parent = block;
      certified = true;
    }
  }

  private Block block(long timestamp) {
    BlockHeader header = parent.header();
    return Block.extending(
        parent.leaf(),
        new View(view),
        Epoch.FIRST,
        new BlockHeader(
            header.payloadCommitment(),
            header.payloadLength(),
            header.transactionCount(),
            header.vidCommitment(),
            timestamp,
            header.stateCommitment(),
            header.application()));
  }

  /** In one view the same for all, in another one something else for each. */
  private long lie() {
    if (lying != view) {
      lying = view;
      commonLie = dice.nextInt(3) == 0 ? -1 : dice.nextBoolean() ? nearTheBound() : anything();
    }
    return commonLie < 0 ? anything() : commonLie;
  }

  /** The latest time that as many accept as are needed. */
  private long nearTheBound() {
    long[] bounds =
        honest()
            .mapToLong(i -> known[i].present(timestamp(), now + clocks[i]))
            .map(present -> present + Limits.CLOCK_DRIFT_MILLIS)
            .sorted()
            .toArray();
    int needed = (int) quorum - liars.size();
    return Math.max(timestamp(), bounds[bounds.length - needed]);
  }

  private long anything() {
    long[] ideas =
        LongStream.concat(
                LongStream.of(0, -10 * MINUTE, 10 * MINUTE, 13 * SECOND, 1_000_000 * MINUTE),
                Arrays.stream(clocks))
            .toArray();
    long time = now + ideas[dice.nextInt(ideas.length)];
    return Math.max(timestamp(), dice.nextInt(3) == 0 ? time - time % SECOND : time);
  }

  @Override
  public String toString() {
    return "view %d, clocks %s, liars %s, dead %s, wait %d, timestamp ahead by %d"
        .formatted(view, Arrays.toString(clocks), liars, dead, wait, ahead());
  }
}

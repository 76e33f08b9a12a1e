package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** C-03, C-20: a member that was away, far from the others; a range has four blocks here. */
class BlockRangePrefetcherTest {
  private static final int LATE = 2;
  private static final int BAD = 0;
  private static final int HEIGHT = 160;
  private static final int RANGES = HEIGHT / 4;
  private static final int SEEDS = 40;

  /** What a member makes of a request for a range. */
  private enum Manner {
    SILENT,
    PRUNED,
    PROMISES,
    LIES,
    DRIPS,
    SWELLS
  }

  private final Cluster cluster = new Cluster(4, 0, Fixture.fastTiming());

  private static void leave(Cluster cluster) {
    cluster.start();
    cluster.node(LATE).kill();
    cluster.runUntil("blocks", () -> cluster.node(1).height() >= HEIGHT, 600_000);
  }

  /** Milliseconds until the member that comes back has what the others had. */
  private static long comeBack(Cluster cluster) {
    long start = cluster.now();
    cluster.node(LATE).restart();
    cluster.node(LATE).input(new Input.PeerChanged(cluster.node(BAD).peer(), true));
    cluster.runUntil(
        "catch-up",
        () -> {
          long early = cluster.node(LATE).replica.footprint().earlyBytes();
          assertTrue(early <= Limits.EARLY_BYTES, early + " bytes came before their turn");
          return cluster.node(LATE).height() >= HEIGHT;
        },
        60_000);
    for (int i = 0; i < HEIGHT; i++) {
      assertEquals(
          cluster.node(1).decided.get(i).block(), cluster.node(LATE).decided.get(i).block());
    }
    return (cluster.now() - start) / Cluster.MILLI;
  }

  private static void misbehave(Cluster cluster, Manner manner) {
    Cluster.Node bad = cluster.node(BAD);
    bad.alive = false;
    cluster.byzantine.put(
        BAD,
        (from, message) -> {
          if (message instanceof RangeRequest request) {
            answer(bad, manner, (int) request.from().value())
                .ifPresent(range ->
                    cluster.agenda.after(100 * Cluster.MILLI, () -> bad.forge(from, range)));
          }
        });
  }

  private static Optional<Message> answer(Cluster.Node bad, Manner manner, int from) {
    RangeResponse honest = Fixture.range(bad.decided, from);
    return switch (manner) {
      case SILENT -> Optional.empty();
      case PRUNED -> Optional.of(nothing(honest.decided().value()));
      case PROMISES -> Optional.of(nothing(1_000_000));
      case LIES ->
          Optional.of(
              new RangeResponse(
                  honest.decided(), honest.blocks(), Optional.of(bad.decided.getFirst().proof())));
      case SWELLS -> Optional.of(swollen(honest));
      case DRIPS -> {
        Effect.Decided first = bad.decided.get(Math.min(from, bad.decided.size()) - 1);
        yield first.proof().isAbout(first.block().commitment())
            ? Optional.of(
                new RangeResponse(
                    honest.decided(),
                    List.of(new RangeResponse.Entry(first.block(), Bytes.EMPTY)),
                    Optional.of(first.proof())))
            : Optional.of(honest);
      }
    };
  }

  private static RangeResponse nothing(long decided) {
    return new RangeResponse(new BlockHeight(decided), List.of(), Optional.empty());
  }

  /** The same blocks with payloads of which few fit. */
  private static RangeResponse swollen(RangeResponse range) {
    Bytes payload = Bytes.copyOf(new byte[(int) (Limits.EARLY_BYTES / 4)]);
    return new RangeResponse(
        range.decided(),
        range.blocks().stream()
            .map(each -> new RangeResponse.Entry(each.block(), payload))
            .toList(),
        range.proof());
  }

  @Test
  void allMembersAreAskedAtTheSameTime() {
    leave(cluster);
    cluster.distance = (_, _) -> 49;
    long millis = comeBack(cluster);
    assertTrue(millis < RANGES * 100 / 2, RANGES + " ranges took " + millis + " ms");
  }

  @ParameterizedTest
  @Tag("slow")
  @EnumSource(Manner.class)
  void aMemberThatIsOfNoUseCostsItsOwnRange(Manner manner) {
    leave(cluster);
    misbehave(cluster, manner);
    cluster.distance = (_, _) -> 49;
    long millis = comeBack(cluster);
    assertTrue(millis < RANGES * 100 * 4 / 5, RANGES + " ranges took " + millis + " ms");
  }

  /** What is not taken yet is bounded, whatever peers would send. */
  @Test
  void rangesOfManyBytesAreNotAskedForAhead() {
    leave(cluster);
    cluster.distance = (_, _) -> 49;
    cluster.cut = message -> message instanceof RangeResponse range ? swollen(range) : message;
    TreeSet<Integer> asked = new TreeSet<>();
    cluster.messageLost =
        (to, message) -> {
          if (message instanceof RangeRequest) {
            asked.add(to);
          }
          return false;
        };
    cluster.node(LATE).restart();
    cluster.run(400); // By then it knows who can be reached, and how long a range is.
    asked.clear();
    cluster.run(500);
    assertEquals(1, asked.size(), "one at a time, each for a second");
  }

  /** The others share the line to this member, which takes so long for a range. */
  @ParameterizedTest
  @ValueSource(longs = {600, 1_500})
  void aLineThatIsFullDoesNotCarryRangesManyTimes(long rangeMillis) {
    leave(cluster);
    long[] freeAt = {cluster.now()};
    int[] carried = {0};
    boolean[] bulky = {false};
    cluster.cut =
        message -> {
          bulky[0] = message instanceof RangeResponse range && !range.blocks().isEmpty();
          return message;
        };
    cluster.distance =
        (_, _) -> {
          if (!bulky[0]) {
            return 0;
          }
          carried[0]++;
          freeAt[0] = Math.max(freeAt[0], cluster.now()) + rangeMillis * Cluster.MILLI;
          return (freeAt[0] - cluster.now()) / Cluster.MILLI;
        };
    comeBack(cluster);
    assertTrue(carried[0] < RANGES * 5 / 4, carried[0] + " ranges were sent, not " + RANGES);
  }

  /** What waits for its turn is proven final, and so is the block below: somebody has forked. */
  @Test
  void anEarlyRangeOfAnotherChainStopsTheReplicaWhenItIsItsTurn() {
    leave(cluster);
    Cluster.Node bad = cluster.node(BAD);
    bad.alive = false;
    int[] forged = {0};
    cluster.byzantine.put(
        BAD,
        (from, message) -> {
          if (message instanceof RangeRequest request
              && request.from().value() > cluster.node(LATE).height() + 1) {
            forged[0]++;
            bad.forge(from, fork(bad.decided.get((int) request.from().value() - 1).block()));
          }
        });
    cluster.distance = (_, _) -> 49;
    cluster.node(LATE).restart();
    cluster.run(80);
    cluster.node(LATE).input(new Input.PeerChanged(bad.peer(), true));
    ForkException fork =
        assertThrows(ForkException.class, () -> cluster.run(60_000), () -> forged[0] + " forged");
    assertTrue(String.valueOf(fork.getMessage()).contains("does not extend"), fork::toString);
  }

  /** Another block at the same height, with everybody's signatures. */
  private RangeResponse fork(Block honest) {
    Leaf leaf = honest.leaf();
    Leaf other =
        new Leaf(leaf.view(), leaf.epoch(), leaf.height(), Fixture.hash("fork"), leaf.header());
    Leaf child =
        new Leaf(
            leaf.view().next(),
            leaf.epoch(),
            leaf.height().next(),
            other.commitment(),
            leaf.header());
    Statement statement =
        Statement.vote(cluster.genesis.domain(), child.epoch(), child.view(), child.commitment());
    TreeMap<Integer, Signature> signatures = new TreeMap<>();
    cluster.nodes.forEach(node -> signatures.put(node.index, ToyCrypto.sign(node.key, statement)));
    QuorumCertificate qc =
        new QuorumCertificate(
            child.commitment(),
            child.view(),
            child.epoch(),
            SignerSet.of(0, 1, 2, 3),
            new ToyCrypto().assemble(cluster.genesis.committee(), statement, signatures));
    return new RangeResponse(
        new BlockHeight(HEIGHT),
        List.of(new RangeResponse.Entry(new Block(other, honest.header()), Bytes.EMPTY)),
        Optional.of(new CommitProof(List.of(other), child, qc)));
  }

  @Test
  @Tag("slow")
  void theChainIsTheSameWhateverTheDistances() {
    for (long seed = 1; seed <= SEEDS; seed++) {
      try {
        Random dice = new Random(seed);
        Cluster random = new Cluster(4, 0, Fixture.fastTiming());
        leave(random);
        int[] millis = dice.ints(16, 0, 300).toArray();
        misbehave(random, Manner.values()[dice.nextInt(Manner.values().length)]);
        random.distance = (from, to) -> millis[4 * from + to];
        random.lost = (_, _) -> dice.nextInt(20) == 0;
        random.node(LATE).restart();
        random.run(dice.nextInt(2_000));
        random.node(LATE).kill(); // Whatever has come early is gone with it.
        comeBack(random);
      } catch (AssertionError | RuntimeException e) { // Failure policy: say which seed it was.
        throw new AssertionError("seed " + seed + ": " + e, e);
      }
    }
  }
}

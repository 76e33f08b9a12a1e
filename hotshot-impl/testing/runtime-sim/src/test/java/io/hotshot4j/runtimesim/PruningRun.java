package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.PrunedCounter.Kind;
import io.hotshot4j.sim.kit.Dice;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One seed of an operator who wants to save disk space, for {@code soak}. The operator sets a
 * retention, changes it at restarts, and otherwise follows only what a refusal prints. All nodes
 * restart at once, so that none can help another. Each must come back with the whole state, and
 * must have pruned if its application allows that.
 */
final class PruningRun implements AutoCloseable {
  /** The number of transactions of a round, each of which makes at least one block. */
  private static final int TRANSACTIONS = 60;

  /** A transaction size at which a round has enough bytes for an automatic snapshot. */
  private static final int LARGE_BYTES = 300 << 10;

  private final QuietNetwork network;
  private final Dice dice;
  private final Kind kind;
  private final Consumer<String> log;
  private final List<Integer> nodes;
  private final List<PrunedCounter.Database> databases;
  private final Map<Integer, PrunedCounter> applications = new TreeMap<>();
  private final Map<String, Long> events = new TreeMap<>();
  private long decided;

  private PruningRun(long seed, Consumer<String> log) {
    this.log = log;
    kind = Kind.values()[Math.floorMod(seed, Kind.values().length)];
    int members = Dice.of(seed).pick(List.of(1, 4));
    network = new QuietNetwork(seed, members, members, Availability.ALL, 3);
    network.segmentBytes = 1 << 20;
    dice = network.dice.split();
    nodes = IntStream.range(0, members).boxed().toList();
    databases = nodes.stream().map(_ -> new PrunedCounter.Database()).toList();
    if (kind.hasSnapshots() && dice.chance(0.5)) {
      network.options = network.options.withSnapshotEvery(20); // The program's own choice.
    }
    log.accept("%s on %d nodes, interval %d".formatted(kind, members, interval()));
  }

  /** Takes the number of seeds, the number of threads and the first seed. */
  public static void main(String[] args) throws InterruptedException {
    SeedRunner.run(args, Stream.of(Kind.values()).map(Enum::name).toList(), PruningRun::play);
  }

  /** Returns how often each event took effect, or throws an error that names the seed. */
  static Map<String, Long> play(long seed, Consumer<String> log) {
    try (var run = new PruningRun(seed, log)) {
      try {
        run.play();
        return run.events;
      } catch (AssertionError | IllegalStateException e) {
        throw new AssertionError(
            "Seed %d (%s) fails: %s%nReplay: hotshot-impl/testing/runtime-sim/soak --pruning 1 1 %1$d"
                .formatted(seed, run.kind, e.getMessage()),
            e);
      }
    }
  }

  /** Returns why a seed fails, if it does. */
  static Optional<String> violation(long seed) {
    try {
      play(seed, _ -> {});
      return Optional.empty();
    } catch (AssertionError e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private void play() {
    count(kind.name());
    // With several members, a shorter retention could strand one that is a few blocks behind.
    List<Long> retentions = List.of(nodes.size() == 1 ? 0L : 8L, 8L, 30L);
    boolean isRetaining = start(dice.pick(retentions));
    decide(interval() == 0 && kind.hasSnapshots() ? LARGE_BYTES : Long.BYTES, TRANSACTIONS);
    // The slowest database stores every 70 blocks, and a node prunes only every 32.
    decide(Long.BYTES, TRANSACTIONS);
    List<Boolean> pruned = nodes.stream().map(this::hasPruned).distinct().toList();
    for (int round = 0; round < 3; round++) {
      stop();
      start(
          dice.pick(
              dice.chance(0.7)
                  ? retentions
                  : List.of(NodeOptions.RETAIN_ALL, NodeOptions.AUTOMATIC)));
      decide(Long.BYTES, 1 + dice.below(TRANSACTIONS));
    }
    assertEquals(List.of(kind.allowsPruning), pruned, "whether the nodes have pruned");
    count(isRetaining ? kind.allowsPruning ? "PRUNED" : "KEPT" : "REFUSED");
  }

  private long interval() {
    return network.options.snapshotEvery();
  }

  /** Starts all nodes, and returns whether they accept the retention. */
  private boolean start(long retention) {
    log.accept("starts with a retention of " + retention);
    network.options = network.options.withRetainedBlocks(retention);
    for (int node : nodes) {
      applications.put(node, kind.factory.apply(databases.get(node)));
      network.machine(node).application = Optional.of(applications.get(node));
      network.machine(node).mayBeRefused = true;
      network.machine(node).start();
    }
    network.require(
        "the start",
        () ->
            nodes.stream()
                .map(network::machine)
                .allMatch(it -> it.node != null || it.failure != null));
    if (retention != NodeOptions.RETAIN_ALL && isToldToRemoveTheRetention()) {
      nodes.forEach(network::kill);
      start(NodeOptions.RETAIN_ALL);
      return false;
    }
    nodes.forEach(node -> assertNull(network.machine(node).failure, "the start of node " + node));
    return true;
  }

  private boolean isToldToRemoveTheRetention() {
    String refusal = String.valueOf(network.machine(0).failure);
    return refusal.contains("withRetainedBlocks") && refusal.contains("Remove the setting");
  }

  private void stop() {
    network.run(Duration.ofMillis(dice.below(50)));
    boolean losesPower = dice.chance(0.5);
    log.accept(losesPower ? "loses power" : "kills the nodes");
    count(losesPower ? "POWER_LOSS" : "KILL");
    nodes.stream()
        .map(network::machine)
        .forEach(losesPower ? it -> it.losePower() : it -> it.kill());
  }

  /** Decides transactions one by one, and checks that every node has counted all so far. */
  private void decide(int bytes, int transactions) {
    for (int i = 0; i < transactions; i++) {
      byte[] text = ByteBuffer.allocate(bytes).putLong(decided++).array();
      var _ = network.node(dice.pick(nodes)).submit(Transaction.of(Bytes.wrap(text)));
      assertTrue(
          network.runUntil(
              () -> applications.values().stream().allMatch(it -> it.count == decided),
              Duration.ofMinutes(5)),
          () -> "not every node counts " + decided + " transactions" + network);
    }
  }

  private boolean hasPruned(int index) {
    HotShotNode node = network.node(index);
    return node.decided(new BlockHeight(1)).isEmpty();
  }

  private void count(String event) {
    events.merge(event, 1L, Long::sum);
  }

  @Override
  public void close() {
    network.close();
  }
}

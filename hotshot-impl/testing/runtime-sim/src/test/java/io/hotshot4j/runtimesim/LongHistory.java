package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.runtimesim.node.Host;
import io.hotshot4j.runtimesim.node.Preparation;
import io.hotshot4j.sim.kit.Dice;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One seed of a long history, for {@code soak --history}. Four members that begin at snapshots get
 * new disks, and are all replaced by new keys, as the guide describes. Nodes crash meanwhile, and
 * one member at a time lies about its blocks. Every member must end up with every block, and the
 * proofs must not grow. It leaves out DA committees, lost frames and damaged disks.
 */
final class LongHistory implements AutoCloseable {
  static final int BLOCKS = 2_000;
  static final int DISKS = 100;

  private static final int MEMBERS = 4;
  private static final double MAX_GROWTH = 1.25;

  private final QuietNetwork network;
  private final Dice dice;
  private final WireCodec codec;
  private final Consumer<String> log;
  private final List<Integer> members = new ArrayList<>(List.of(0, 1, 2, 3));
  private final Map<Long, Payload> history = new TreeMap<>();
  private final Map<String, Long> events = new TreeMap<>();
  private int unusedKey = MEMBERS;
  private int liar = -1;
  private LyingSupplier lie = LyingSupplier.HONEST;

  private LongHistory(long seed, Consumer<String> log) {
    this.log = log;
    network = new QuietNetwork(seed, 2 * MEMBERS, MEMBERS, Availability.ALL, 1 + (int) (seed % 3));
    dice = network.dice.split();
    codec = new WireCodec(WireLimits.of(network.genesis, network.crypto));
    network.net.tap = this::pass;
    network.segmentBytes = 256 << 10;
    network.options =
        network
            .options
            .withSnapshotEvery(dice.pick(List.of(8L, 50L)))
            .withRetainedBlocks(dice.pick(List.of(100_000L, NodeOptions.AUTOMATIC)));
  }

  /** Takes the number of seeds, the number of threads and the first seed. */
  public static void main(String[] args) throws InterruptedException {
    List<String> lies = Stream.of(LyingSupplier.values()).map(Enum::name).toList();
    SeedRunner.run(args, lies, (seed, log) -> play(seed, BLOCKS, DISKS, log));
  }

  /** Returns how often each event took effect, or throws an error that names the seed. */
  static Map<String, Long> play(long seed, int blocks, int disks, Consumer<String> log) {
    try (var run = new LongHistory(seed, log)) {
      run.play(blocks, disks);
      return run.events;
    } catch (AssertionError | IllegalStateException e) {
      throw new AssertionError("Seed %d fails: %s".formatted(seed, e.getMessage()), e);
    }
  }

  private void play(int blocks, int disks) {
    for (int member : members) {
      network.machine(member).ledger = network.new SnapshotLedger();
      network.start(member);
    }
    while (network.machine(0).ledger.payloads.size() < blocks) {
      network.decide(0);
    }
    history.putAll(network.machine(0).ledger.payloads);
    network.run(Duration.ofMinutes(2)); // The first snapshots are no longer served after this.
    network.preparation = Preparation.NONE;
    int perChange = dice.pick(List.of(1, 2, MEMBERS));
    double first = 0;
    for (int disk = 0; disk < disks; disk++) {
      int member = members.get(disk < MEMBERS ? disk : dice.below(MEMBERS));
      chooseLiar(List.of(member));
      startEmpty(member);
      crashSometimes(members);
      awaitReadiness(members);
      double bytes = check(member);
      log.accept("disk %d, while %d %s: %.0f bytes a block".formatted(disk, liar, lie, bytes));
      first += disk < MEMBERS ? bytes / MEMBERS : 0;
      assertTrue(
          disk < MEMBERS || bytes <= MAX_GROWTH * first,
          "disk %d has %.0f bytes a block, and the first had %.0f".formatted(disk, bytes, first));
      boolean isDue = disk >= MEMBERS && dice.chance(0.1) || disks - disk <= MEMBERS;
      if (isDue && unusedKey < 2 * MEMBERS) {
        replaceMembers(perChange);
      }
    }
  }

  private void chooseLiar(List<Integer> exempt) {
    liar = dice.pick(members.stream().filter(it -> !exempt.contains(it)).toList());
    lie = dice.pick(List.of(LyingSupplier.values()));
  }

  private Optional<ByteBuffer> pass(int from, int to, ByteBuffer frame) {
    HotShotNode node = network.machine(from).node;
    if (from != liar || node == null || !WireCodec.isRangeResponse(Bytes.wrap(frame))) {
      return Optional.of(frame);
    }
    events.merge(lie.name(), 1L, Long::sum);
    var range = (RangeResponse) assertDoesNotThrow(() -> codec.decode(Bytes.wrap(frame)));
    return lie.spoil(range, node).map(codec::frame);
  }

  private void startEmpty(int node) {
    network.machine(node).wipe();
    network.machine(node).ledger = network.new SnapshotLedger();
    network.machine(node).start();
  }

  /** Kills a node or cuts its power at a random moment, up to three times. */
  private void crashSometimes(List<Integer> nodes) {
    for (int left = dice.pick(List.of(0, 0, 1, 3)); left > 0; left--) {
      network.run(Duration.ofMillis(dice.below(dice.pick(List.of(100, 1_000, 4_000)))));
      int node = dice.pick(nodes);
      if (dice.chance(0.5)) {
        network.machine(node).losePower();
      } else {
        network.kill(node);
      }
      network.run(Duration.ofMillis(dice.below(1_000)));
      network.machine(node).start();
      events.merge("CRASH", 1L, Long::sum);
    }
  }

  /** Replaces founders in one change, and wipes each at the very moment at which it may leave. */
  private void replaceMembers(int count) {
    List<Integer> leaving = new ArrayList<>(members.subList(0, count));
    List<Integer> all = new ArrayList<>(members);
    for (int i = 0; i < count; i++) {
      startEmpty(unusedKey);
      all.add(unusedKey++);
    }
    awaitReadiness(all);
    members.clear();
    members.addAll(all.subList(count, all.size()));
    chooseLiar(List.of());
    network.name(network.committee(members.stream().mapToInt(it -> it).toArray()));
    crashSometimes(all);
    while (!leaving.isEmpty()) {
      underLoad("the change", () -> leaving.stream().anyMatch(this::mayLeave));
      List<Integer> done = leaving.stream().filter(this::mayLeave).toList();
      done.forEach(node -> network.machine(node).wipe());
      leaving.removeAll(done);
    }
    crashSometimes(members);
    awaitReadiness(members);
    members.forEach(this::check);
    log.accept("the members are now " + members);
  }

  private boolean mayLeave(int index) {
    HotShotNode node = network.machine(index).node;
    return node != null && node.epochStatus().mayLeave();
  }

  private void awaitReadiness(List<Integer> nodes) {
    underLoad(
        "readiness",
        () ->
            nodes.stream()
                .map(index -> network.machine(index).node)
                .allMatch(node -> node != null && Host.isReadyOrRemoved(node.readiness())));
  }

  /** Checks a condition every 20 ms, and submits a transaction every 2 s. */
  private void underLoad(String what, BooleanSupplier condition) {
    for (int i = 1; !condition.getAsBoolean(); i++) {
      assertTrue(i < 15_000, () -> "no end of " + what + network);
      if (i % 100 == 0) {
        members.stream()
            .filter(index -> network.machine(index).node != null)
            .findFirst()
            .ifPresent(network::submit);
      }
      network.run(Duration.ofMillis(20));
    }
  }

  /** Checks that a ready member has every block, and returns their mean size with the proof. */
  private double check(int member) {
    long bytes = 0;
    for (Map.Entry<Long, Payload> block : history.entrySet()) {
      Optional<DecidedBlock> stored = network.node(member).decided(new BlockHeight(block.getKey()));
      assertEquals(
          Optional.of(block.getValue()),
          stored.map(DecidedBlock::payload),
          () -> "block %d on node %d".formatted(block.getKey(), member));
      DecidedBlock found = stored.orElseThrow();
      assertTrue(found.proof().fits(found.block()), () -> found.block() + " has no proof");
      CanonicalWriter record = found.proof().write(found.block().write(new CanonicalWriter(8192)));
      bytes += record.toBytes().length() + found.block().header().payloadLength();
    }
    return (double) bytes / history.size();
  }

  @Override
  public void close() {
    network.close();
  }
}

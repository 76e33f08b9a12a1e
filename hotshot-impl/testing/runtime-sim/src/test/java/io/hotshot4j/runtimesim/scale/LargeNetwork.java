package io.hotshot4j.runtimesim.scale;

import static io.hotshot4j.sim.kit.VirtualTime.MILLI;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.storage.MemoryStorage;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Members behind one {@link Relay}, and clients that submit 20 small transactions a second. */
final class LargeNetwork implements AutoCloseable {
  static final long GIGABIT = 1_000_000_000L;
  static final Duration SEQUENCER_SPACING = Duration.ofMillis(55);

  /** The number of members that have clients. */
  static final int ENTRIES = 4;

  private static final long STORAGE_BYTES = 1L << 32;

  final Dice dice;
  final Universe universe;
  final Genesis genesis;
  final Relay relay;
  final List<RelayedNode> nodes = new ArrayList<>();

  /** The committee that the applications want. */
  Optional<Committee> named = Optional.empty();

  /** The last decided block. */
  Leaf decided;

  private long decidedMillis;
  private long longestGapMillis;
  private long submitted;

  LargeNetwork(long seed, int members, long delayMillis, long bitsPerSecond) {
    System.out.printf("seed %d, %d members, %d ms%n", seed, members, delayMillis);
    dice = Dice.of(seed);
    universe = new Universe(dice.split(), null);
    universe.faults.heal();
    relay = new Relay(universe.time, dice.split(), delayMillis * MILLI, bitsPerSecond);
    List<PublicKey> keys = IntStream.range(0, members).mapToObj(LargeNetwork::key).toList();
    genesis = Genesis.of(Committee.ofEqualStake(keys));
    decided = Membership.of(genesis).root().leaf();
    for (PublicKey key : keys) {
      MemoryStorage storage = MemoryStorage.create(STORAGE_BYTES);
      NextStart.of(() -> storage).markNewKey(key);
      nodes.add(new RelayedNode(this, key, storage));
    }
    submit();
  }

  static PublicKey key(int index) {
    return new PublicKey(Bytes.wrap(new CanonicalWriter(4).i32(index).sha256().toByteArray()));
  }

  void add(PublicKey key) {
    nodes.add(new RelayedNode(this, key, MemoryStorage.create(STORAGE_BYTES)));
  }

  private void submit() {
    Bytes bytes = Bytes.wrap(ByteBuffer.allocate(200).putLong(submitted++).array());
    nodes
        .get((int) (submitted % ENTRIES))
        .engine()
        .ifPresent(engine -> engine.submit(Transaction.of(bytes)));
    universe.time.after(50 * MILLI, this::submit);
  }

  long millis() {
    return universe.time.nowNanos() / MILLI;
  }

  /** A node has decided a block. Only the first one to do so counts. */
  void onDecided(DecidedBlock block) {
    if (block.height().isAfter(decided.height())) {
      decided = block.block().leaf();
      longestGapMillis = Math.max(longestGapMillis, millis() - decidedMillis);
      decidedMillis = millis();
    }
  }

  /** Returns the longest time without a decision since the last call. */
  long takeLongestGapMillis() {
    long longest = Math.max(longestGapMillis, millis() - decidedMillis);
    longestGapMillis = 0;
    return longest;
  }

  long bytes() {
    return LongStream.of(relay.bytes).sum();
  }

  /** Returns the index of the member that leads so many views after the last decided one. */
  int leaderIn(int views) {
    return Membership.of(genesis).leader(decided.view().plus(views)).index();
  }

  /** Returns whether the condition has come true within this time. */
  boolean runUntil(BooleanSupplier condition, long mostMillis) {
    long end = millis() + mostMillis;
    while (millis() < end && !condition.getAsBoolean()) {
      universe.time.runNext();
      if (universe.violation().isPresent()) {
        throw universe.violation().get();
      }
    }
    return millis() < end;
  }

  void pass(long millis) {
    runUntil(() -> false, millis);
  }

  /** Runs until so many more blocks are decided, and fails if that takes over a minute. */
  void decide(int blocks) {
    long height = decided.height().value() + blocks;
    Violation.unless(
        runUntil(() -> decided.height().value() >= height, 60_000),
        "progress",
        () ->
            "height %s after %d ms and %d MB".formatted(decided.height(), millis(), bytes() >> 20));
  }

  /** Runs until every running node is ready, and fails if that takes longer than this. */
  void awaitReadiness(long mostMillis) {
    for (long end = millis() + mostMillis; !unready().isEmpty(); pass(250)) {
      Violation.unless(
          millis() < end, "readiness", () -> unready().size() + " like " + unready().getFirst());
    }
  }

  private List<NodeReadiness> unready() {
    return nodes.stream()
        .flatMap(node -> node.engine().stream())
        .map(HotShotNode::readiness)
        .filter(readiness -> !readiness.isReady())
        .toList();
  }

  @Override
  public void close() {
    nodes.forEach(RelayedNode::kill);
  }
}

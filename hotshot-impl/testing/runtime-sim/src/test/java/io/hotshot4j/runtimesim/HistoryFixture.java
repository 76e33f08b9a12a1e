package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.runtimesim.node.Preparation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;

/** A network that prunes, in which one member begins at a snapshot. */
abstract class HistoryFixture {
  static final int NEW = 3;
  static final int OBSERVER = 4;
  static final long LONG = 10_000;

  final QuietNetwork network = new QuietNetwork(1, 5, 4, Availability.ALL, 3);
  private final WireCodec codec = new WireCodec(WireLimits.of(network.genesis, network.crypto));

  /** The height of the chain when the disk is replaced, and the ranges with blocks since then. */
  long height;

  int ranges;

  List<String> troubles = List.of();
  long blocks = 260;
  long snapshotEvery = 8;
  long leavesAt = Long.MAX_VALUE;

  @AfterEach
  void close() {
    network.close();
  }

  /** Starts the other members with these retentions, and decides some ranges' worth of blocks. */
  void begin(long... retentions) {
    network.net.setMostLatencyNanos(5_000_000);
    for (int i = 0; i <= NEW; i++) {
      network.options =
          network
              .options
              .withSnapshotEvery(snapshotEvery)
              .withRetainedBlocks(i < NEW ? retentions[i] : LONG);
      network.machine(i).ledger = network.new SnapshotLedger();
      network.start(i);
    }
    if (leavesAt == 0) {
      network.require("the bootstrap", () -> network.node(NEW).status().rejoining().isEmpty());
    }
    while (network.node(0).status().decidedHeight().value() < blocks) {
      if (network.node(0).status().decidedHeight().value() >= leavesAt) {
        network.kill(NEW);
      }
      network.decide(0);
    }
    network.kill(NEW);
    // A snapshot that a member has offered at the start is served for a minute.
    network.run(Duration.ofMinutes(2));
    height = network.node(0).status().decidedHeight().value();
    alter((_, range) -> Optional.of(range));
  }

  void startEmpty(int node, long retention) {
    network.preparation = Preparation.NONE;
    network.options = network.options.withRetainedBlocks(retention);
    network.machine(node).wipe();
    network.machine(node).ledger = network.new SnapshotLedger();
    network.machine(node).start();
  }

  /** Restarts a member with its chain after the others have pruned the blocks that it needs. */
  void fallBehind(long retention) {
    fallBehind(retention, 20);
  }

  /** A member that has left at height 0 has no blocks that its retention could make it keep. */
  void fallBehind(long retention, long at) {
    leavesAt = at;
    begin(150, 150, 150);
    network.options = network.options.withRetainedBlocks(retention);
    network.start(NEW);
    troubles = network.troublesOf(NEW);
  }

  List<String> losses() {
    network.run(Duration.ofSeconds(1)); // Events are delivered later.
    return troubles.stream().filter(it -> it.startsWith("gave up on the retained")).toList();
  }

  /** Holds back all ranges below the log once the member has written one. */
  void stallFill() {
    AtomicBoolean isDue = new AtomicBoolean();
    alter((_, range) -> {
      if (range.blocks().isEmpty()
          || !isStarted(NEW)
          || !network.node(NEW).isFetchingHistory()
          || first(range) > height - 100) {
        return Optional.of(range);
      }
      isDue.set(true);
      return Optional.empty();
    });
    underLoad(isDue::get);
  }

  void interruptFill() {
    stallFill();
    network.kill(NEW);
  }

  void awaitFill(int node) {
    network.require("the fill", () -> isFilled(node));
  }

  boolean isFilled(int node) {
    return isStarted(node) && !network.node(node).isFetchingHistory();
  }

  NodeReadiness readiness() {
    return network.node(NEW).readiness();
  }

  void awaitChain() {
    underLoad(() -> network.node(NEW).status().appliedHeight().value() > height);
    awaitFill(NEW);
  }

  void assertHoldsUpToTheTip() {
    for (long at = network.node(0).status().decidedHeight().value() - 150; at <= height; at++) {
      assertTrue(network.node(NEW).decided(new BlockHeight(at)).isPresent(), "height " + at);
    }
  }

  void underLoad(BooleanSupplier condition) {
    for (int i = 0; !network.runUntil(condition, Duration.ofMillis(500)); i++) {
      assertTrue(i < 600, network::toString);
      network.submit(0);
    }
  }

  /** Changes or drops the range responses for the new member, given their senders. */
  void alter(BiFunction<Integer, RangeResponse, Optional<RangeResponse>> change) {
    network.net.tap =
        (from, to, frame) -> {
          if (to != NEW || !WireCodec.isRangeResponse(Bytes.wrap(frame))) {
            return Optional.of(frame);
          }
          Optional<RangeResponse> range = change.apply(from, decode(frame));
          ranges += range.filter(it -> !it.blocks().isEmpty()).isPresent() ? 1 : 0;
          return range.map(codec::frame);
        };
  }

  private RangeResponse decode(ByteBuffer frame) {
    try {
      return (RangeResponse) codec.decode(Bytes.wrap(frame));
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
  }

  static long first(RangeResponse range) {
    return range.blocks().getFirst().block().height().value();
  }

  void assertHoldsFrom(long first) {
    awaitFill(NEW);
    long snapshot = snapshotOf(NEW);
    assertTrue(snapshot > height - 16, "it has replayed the chain from height " + snapshot);
    for (long at = first; at <= snapshot; at++) {
      assertEquals(
          Optional.of(Objects.requireNonNull(network.machine(0).ledger.payloads.get(at))),
          network.node(NEW).decided(new BlockHeight(at)).map(block -> block.payload()),
          "height " + at);
    }
  }

  void awaitStart(int node) {
    network.require("the start", () -> isStarted(node));
  }

  boolean isStarted(int node) {
    return network.machine(node).node != null;
  }

  long snapshotOf(int node) {
    return network.machine(node).ledger.blocks.firstKey();
  }

  long lowest(int node) {
    return LongStream.rangeClosed(1, height)
        .filter(at -> network.node(node).decided(new BlockHeight(at)).isPresent())
        .findFirst()
        .orElseThrow();
  }
}

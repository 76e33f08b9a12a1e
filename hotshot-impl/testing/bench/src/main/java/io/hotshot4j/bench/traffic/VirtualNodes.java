package io.hotshot4j.bench.traffic;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.internal.DefaultHotShotNode;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.SimScheduling;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.node.PreparedStorage;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Starts and runs whole nodes in one thread and in virtual time. Their work takes no time. */
final class VirtualNodes {
  private static final long MAX_EVENTS = 100_000_000;

  final Universe universe;
  final Genesis genesis;
  final WireCodec codec;
  final Traffic traffic;
  final List<PeerId> peers;
  final VirtualWire wire;
  private final List<KeyPair> keys;
  private final OnceVerified verifier = new OnceVerified();
  private final Dice dice;
  private final List<HotShotNode> nodes = new ArrayList<>();

  /** Creates a network of members with equal stakes, whose genesis the caller may change. */
  VirtualNodes(int size, UnaryOperator<Genesis> change, VirtualWire.Delays delays, Dice dice) {
    this.dice = dice;
    universe = new Universe(dice.split(), null);
    universe.faults.heal();
    keys = IntStream.range(0, size).mapToObj(Ed25519::insecureKeyPair).toList();
    genesis = change.apply(Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys))));
    codec = new WireCodec(WireLimits.of(genesis, verifier));
    traffic = new Traffic(codec);
    peers = keys.stream().map(key -> key.publicKey().toPeerId()).toList();
    wire = new VirtualWire(universe.time, delays, traffic, peers);
  }

  CryptoSuite crypto(int member) {
    return new CryptoSuite(Ed25519.signer(keys.get(member)), verifier, verifier);
  }

  /** Marks a member's key as new, so that it need not find out that the network is. */
  ConsensusStorage founder(int member, ConsensusStorage storage) {
    return PreparedStorage.marked(storage, genesis, keys.get(member).publicKey());
  }

  /** Starts one more node, whose scheduling the caller may wrap. */
  void start(NodeComponents parts, UnaryOperator<Scheduling> wrap) {
    int index = nodes.size();
    SimScheduling scheduling =
        new SimScheduling(universe, dice.split(), new NodeClock(universe, dice.split()), 0);
    Scheduling wrapped = wrap.apply(scheduling);
    scheduling.onHostThread(
        "start-" + index, () -> nodes.add(DefaultHotShotNode.start(parts, wrapped)));
    run(() -> nodes.size() > index, "node " + index + " started");
  }

  /** Runs until a condition holds. */
  void run(BooleanSupplier done, String what) {
    long limit = universe.time.events() + MAX_EVENTS;
    while (!done.getAsBoolean()) {
      if (!universe.time.runNext() || universe.time.events() > limit) {
        throw new IllegalStateException("The simulation stopped before " + what);
      }
    }
  }

  void runFor(long nanos) {
    long end = nowNanos() + nanos;
    universe.time.at(end, () -> {});
    run(() -> nowNanos() >= end, "its end");
  }

  long nowNanos() {
    return universe.time.nowNanos();
  }

  /** The nodes in the order in which they were started. */
  List<HotShotNode> all() {
    return List.copyOf(nodes);
  }
}

package io.hotshot4j.runtimesim.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.kit.FakeSigner;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FakeCrypto;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;

/** Four members whose calls take virtual time. */
abstract class TimedNetwork {
  static final long MILLI = VirtualTime.MILLI;
  static final long SEED = Long.getLong("rtsim.seed", 1);

  final long seed = seed();
  final Dice dice = Dice.of(seed);
  final Universe universe = new Universe(dice.split(), null);
  final FakeCrypto crypto = new FakeCrypto();
  final List<TimedNode> nodes = new ArrayList<>();
  final List<PublicKey> keys =
      new ArrayList<>(IntStream.range(0, 4).mapToObj(i -> crypto.createKey(i, dice)).toList());
  Genesis genesis = Genesis.of(Committee.ofEqualStake(keys));
  Signer wallet = newWallet(4);
  long sequence;
  boolean hasPriorities;

  /** Returns the seed of a case. It is called before the fields of a subclass are set. */
  long seed() {
    return SEED;
  }

  Signer newWallet(int index) {
    return new FakeSigner(crypto, crypto.createKey(index, dice));
  }

  void start(int protocol, int rules) {
    genesis =
        (rules == 1 ? genesis : new GenesisRulesAndMachineVersion(2, 1).applyTo(genesis))
            .withProtocolVersion(protocol);
    universe.faults.only(List.of(), dice);
    SimNet net =
        new SimNet(universe, dice.split(), keys.stream().map(PublicKey::toPeerId).toList());
    for (PublicKey key : keys) {
      CryptoSuite suite = new CryptoSuite(new FakeSigner(crypto, key), crypto, crypto);
      nodes.add(
          new TimedNode(universe, dice.split(), net, nodes.size(), genesis, suite, hasPriorities));
    }
    pass(3_000);
  }

  @AfterEach
  void stop() {
    nodes.forEach(node -> node.process.kill());
  }

  void pass(long millis) {
    long end = universe.time.nowNanos() + millis * MILLI;
    universe.time.at(end, () -> {});
    while (universe.time.nowNanos() < end && universe.time.runNext()) {
      assertEquals(Optional.empty(), universe.violation(), "seed " + seed);
    }
  }

  long expiry() {
    return NodeClock.EPOCH_MILLIS + universe.time.nowNanos() / MILLI + 600_000;
  }

  CompletableFuture<Applied<Long>> call(int node, String text) {
    return nodes.get(node).frontend().execute(Transaction.ofUtf8(text));
  }

  CompletableFuture<Applied<Long>> callAsWallet(int node, String text) {
    return nodes
        .get(node)
        .frontend()
        .execute(
            Request.sign(
                genesis,
                wallet,
                sequence++,
                Instant.ofEpochMilli(expiry()),
                Transaction.ofUtf8(text)));
  }
}

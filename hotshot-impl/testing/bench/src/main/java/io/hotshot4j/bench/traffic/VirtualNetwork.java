package io.hotshot4j.bench.traffic;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.StartMode;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Whole nodes in one thread and virtual time, where nothing goes wrong: each view decides a full
 * block, and what that takes can be counted to the byte. As under load no pool is ever empty, so
 * that payloads of more than a few transactions are sent ahead.
 */
public final class VirtualNetwork {
  /** Time a frame is under way. */
  public static final Duration LATENCY = Duration.ofMillis(10);

  private static final long SEED = 1;
  private static final long STORAGE_BYTES = 1 << 20;
  private static final Duration FOREVER = Duration.ofHours(1);

  private final VirtualNodes nodes = new VirtualNodes(Dice.of(SEED));
  private final Traffic traffic;
  private final long[] heights;

  /** Where a measurement looks into a node. */
  public interface Probe {
    /** The network, made of the usual one. */
    default Genesis genesis(Genesis usual) {
      return usual;
    }

    /** The node's storage. */
    default ConsensusStorage storage(int node, Universe universe) {
      return MemoryStorage.create(STORAGE_BYTES);
    }

    /** The node's signatures and checks, as it is to see them. */
    default CryptoSuite crypto(int node, CryptoSuite crypto) {
      return crypto;
    }

    /** The node's lanes, as it is to see them. */
    default Scheduling scheduling(int node, Scheduling scheduling) {
      return scheduling;
    }

    /** The node's application, as it is to see it. */
    default Application application(int node, Application application) {
      return application;
    }
  }

  /**
   * Starts so many nodes; nothing is proposed yet.
   *
   * @param transactions in each block
   * @param transactionBytes bytes of each, at least 12
   */
  public VirtualNetwork(int size, int transactions, int transactionBytes, Probe probe) {
    Universe universe = nodes.universe;
    heights = new long[size];
    List<KeyPair> keys = IntStream.range(0, size).mapToObj(Ed25519::insecureKeyPair).toList();
    Genesis genesis = probe.genesis(Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys))));
    OnceVerified crypto = new OnceVerified();
    WireCodec codec = new WireCodec(WireLimits.of(genesis, crypto));
    traffic = new Traffic(codec);
    List<PeerId> peers = keys.stream().map(key -> key.publicKey().toPeerId()).toList();
    VirtualWire wire =
        new VirtualWire(universe.time, (from, to) -> LATENCY.toNanos(), traffic, peers);
    for (int i = 0; i < size; i++) {
      int node = i;
      FixedBlocks blocks =
          new FixedBlocks(transactions, transactionBytes, height -> heights[node] = height);
      NodeComponents parts =
          new NodeComponents(
              genesis,
              probe.crypto(i, new CryptoSuite(Ed25519.signer(keys.get(i)), crypto, crypto)),
              wire.endpoint(i),
              probe.storage(i, universe),
              probe.application(i, blocks),
              options());
      nodes.start(parts, scheduling -> probe.scheduling(node, scheduling));
    }
    settle();
    Bytes waiting =
        codec.encode(
            new TransactionForward(Payload.of(List.of(FixedBlocks.NEVER_PROPOSED)).encoded()));
    for (int i = 0; i < size; i++) {
      wire.endpoint((i + 1) % size).send(peers.get(i), waiting.toFrame());
    }
    HotShotNode first = nodes().get(LeaderSchedule.of(genesis).leader(new View(1)));
    var unused =
        first.submit(
            new FixedBlocks(transactions, transactionBytes, height -> {}).transaction(0, 0));
  }

  /** Lets every node ask a third of the others for blocks, which nobody has. */
  private void settle() {
    nodes.runFor((heights.length / 3 + 3) * 2 * LATENCY.toNanos());
  }

  /**
   * Nobody is in a hurry, so that the first block waits until everybody is there, and nobody has to
   * find out that the network is new.
   */
  private static NodeOptions options() {
    return NodeOptions.defaults()
        .withStartMode(StartMode.FOUNDING)
        .withTiming(
            Timing.defaults().withViewTimeout(FOREVER).withProposeTimes(Duration.ZERO, FOREVER))
        .withPool(new PoolLimits(1_000, 1 << 20, PoolLimits.MAX_TRANSACTION_BYTES))
        .withRetainedBlocks(0);
  }

  /** Lets time pass until every node has decided a height. */
  public void runToHeight(long height) {
    nodes.run(
        () -> {
          for (long each : heights) {
            if (each < height) {
              return false;
            }
          }
          return true;
        },
        "every node decided height " + height);
  }

  /** What has been sent so far. */
  public Traffic traffic() {
    return traffic;
  }

  /** The nodes by index of the member. */
  public List<HotShotNode> nodes() {
    return nodes.all();
  }

  /** Virtual time since the beginning. */
  public Duration time() {
    return Duration.ofNanos(nodes.nowNanos());
  }
}

package io.hotshot4j.bench.traffic;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.VoteBroadcastPolicy;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.storage.MemoryStorage;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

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

  private final VirtualNodes nodes;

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
    nodes = new VirtualNodes(size, probe::genesis, (_, _) -> LATENCY.toNanos(), Dice.of(SEED));
    heights = new long[size];
    for (int i = 0; i < size; i++) {
      int node = i;
      FixedBlocks blocks =
          new FixedBlocks(transactions, transactionBytes, height -> heights[node] = height);
      NodeComponents parts =
          new NodeComponents(
              nodes.genesis,
              probe.crypto(i, nodes.crypto(i)),
              nodes.wire.endpoint(i),
              nodes.founder(i, probe.storage(i, nodes.universe)),
              probe.application(i, blocks),
              options(),
              // The budgets and the tables are for one round of votes. WanRun measures the second.
              new VoteBroadcastPolicy(VoteBroadcastPolicy.DEFAULT.broadcastLimit(), false),
              EpochSettings.defaults(),
              /* history= */ Optional.empty(),
              /* bootstrapObjection= */ Optional::empty);
      nodes.start(parts, scheduling -> probe.scheduling(node, scheduling));
    }
    settle();
    Bytes waiting =
        nodes.codec.encode(
            new TransactionForward(
                Payload.of(List.of(FixedBlocks.NEVER_PROPOSED)).encoded(), Optional.empty()));
    for (int i = 0; i < size; i++) {
      nodes.wire.endpoint((i + 1) % size).send(nodes.peers.get(i), waiting.toFrame());
    }
    HotShotNode first = nodes().get(LeaderSchedule.of(nodes.genesis).leader(new View(1)));
    var _ =
        first.submit(new FixedBlocks(transactions, transactionBytes, _ -> {}).transaction(0, 0));
  }

  /** Lets every node ask a third of the others for blocks, which nobody has. */
  private void settle() {
    nodes.runFor((heights.length / 3 + 3) * 2 * LATENCY.toNanos());
  }

  /** Nobody is in a hurry, so that the first block waits until everybody is there. */
  private static NodeOptions options() {
    return NodeOptions.defaults()
        .withTiming(
            Timing.defaults().withViewTimeout(FOREVER).withProposeTimes(Duration.ZERO, FOREVER))
        .withPool(new PoolLimits(1_000, 1 << 20, PoolLimits.MAX_TRANSACTION_BYTES))
        .withRetainedBlocks(0);
  }

  /** Lets time pass until every node has decided a height. */
  public void runToHeight(long height) {
    nodes.run(
        () -> Arrays.stream(heights).allMatch(each -> each >= height),
        "every node decided height " + height);
  }

  /** What has been sent so far. */
  public Traffic traffic() {
    return nodes.traffic;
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

package io.hotshot4j.runtimesim.load;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.kit.FakeSigner;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.load.Workload.Kind;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FakeCrypto;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Members with a workload, and their clients. It records how long good transactions wait. */
final class LoadNetwork implements AutoCloseable {
  static final long MILLI = VirtualTime.MILLI;

  final Workload workload;
  final Universe universe;
  final Dice dice;
  final Genesis genesis;
  final SimNet net;

  /** The members, except those that {@link #killOne} has stopped. */
  final List<LoadNode> nodes = new ArrayList<>();

  /** The waits of the decided good transactions, in milliseconds. */
  final List<Long> waits = new ArrayList<>();

  /** The good transactions that are not decided, oldest first. */
  final Map<Transaction, Submitted> open = new LinkedHashMap<>();

  /** The largest number of blocks that a quorum's applications have been behind. */
  long mostLag;

  long height;

  /** The number of decided blocks that the last member has proposed. */
  long blocksOfLast;

  /** The last block that has decided a good transaction. */
  long lastFilledHeight;

  /** The end of the last outage of the members' databases. */
  long databaseBackMillis;

  private final FakeCrypto crypto = new FakeCrypto();
  private final Signer client;
  private long submitted;
  private long openCostMillis;
  private long outageEndMillis;
  private long outagesMillis;

  /** A good transaction, with the cost of those that were open at its submission. */
  record Submitted(long millis, long costMillis, long aheadMillis) {}

  LoadNetwork(long seed, Workload workload) {
    this.workload = workload;
    dice = Dice.of(seed);
    universe = new Universe(dice.split(), null);
    universe.faults.only(List.of(), dice);
    List<PublicKey> keys =
        IntStream.range(0, workload.members).mapToObj(i -> crypto.createKey(i, dice)).toList();
    client = new FakeSigner(crypto, crypto.createKey(keys.size(), dice));
    Genesis plain = Genesis.of(Committee.ofEqualStake(keys)).withProtocolVersion(workload.version);
    genesis =
        switch (workload.kind) {
          case STATE_MACHINE -> new GenesisRulesAndMachineVersion(2, 1).applyTo(plain);
          case STATELESS -> plain;
          default -> plain.withInitialState(Counter.INITIAL);
        };
    net = new SimNet(universe, dice.split(), keys.stream().map(PublicKey::toPeerId).toList());
    net.setMostLatencyNanos(workload.latencyMillis * MILLI);
    for (PublicKey key : keys) {
      CryptoSuite suite = new CryptoSuite(new FakeSigner(crypto, key), crypto, crypto);
      nodes.add(new LoadNode(this, nodes.size(), suite, dice.split(), null));
    }
    runUntil(3_000);
  }

  long millis() {
    return universe.time.nowNanos() / MILLI;
  }

  /** Returns the time without the outages. Waits are measured with it. */
  long healthyMillis() {
    return Math.max(millis(), outageEndMillis) - outagesMillis;
  }

  /** Stops the clock of {@link #healthyMillis} for a time, and returns when that ends. */
  long beginOutage(long millis) {
    outagesMillis += millis;
    outageEndMillis = millis() + millis;
    return outageEndMillis;
  }

  /** Returns how long the database stays unavailable to a block with these transactions. */
  long databaseWaitMillis(List<Transaction> transactions) {
    boolean reads = workload.emptyBlocksRead || !transactions.isEmpty();
    return reads ? Math.max(0, databaseBackMillis - millis()) : 0;
  }

  /** Submits a transaction whose text begins with {@code kind} to a member, and returns it. */
  Transaction submit(int node, String kind, long costMillis) {
    return submit(node, kind, costMillis, 0);
  }

  Transaction submit(int node, String kind, long costMillis, int padding) {
    Transaction transaction = create(kind, costMillis, " ".repeat(padding));
    if (workload.kind == Kind.OWN_POOL) {
      for (LoadNode each : nodes) {
        each.addToOwnPool(transaction);
      }
    } else {
      var result = nodes.get(node).engine().submit(transaction).toCompletableFuture().join();
      Violation.unless(
          result == SubmitResult.ACCEPTED, "pool", () -> transaction + " is " + result);
    }
    return transaction;
  }

  /** Returns a new transaction. The wait of a good one begins now. */
  Transaction create(String kind, long costMillis, String suffix) {
    String text = kind + " " + costMillis + " " + submitted++ + suffix;
    Transaction transaction = Transaction.ofUtf8(text);
    if (workload.kind == Kind.STATE_MACHINE) {
      Instant expiry = Instant.ofEpochMilli(NodeClock.EPOCH_MILLIS + millis() + 600_000);
      transaction =
          Transaction.of(Request.sign(genesis, client, submitted, expiry, transaction).encoded());
    }
    if (kind.equals("good")) {
      openCostMillis += costMillis;
      open.put(transaction, new Submitted(healthyMillis(), costMillis, openCostMillis));
    }
    return transaction;
  }

  void onDecided(DecidedBlock block) {
    if (block.height().value() > height) {
      height = block.height().value();
      blocksOfLast += (block.view().value() + 1) % workload.members == 0 ? 1 : 0;
    }
    for (Transaction each : block.transactions()) {
      Submitted known = open.remove(each);
      if (known != null) {
        waits.add(healthyMillis() - known.millis());
        lastFilledHeight = height;
        openCostMillis -= known.costMillis();
      }
    }
  }

  /** Lets time pass, and throws a {@link Violation} if a member stops. */
  void pass(long millis) {
    for (long end = millis() + millis; millis() < end; ) {
      runUntil(Math.min(end, millis() + 100));
      int quorum = workload.members - (workload.members - 1) / 3;
      mostLag =
          Math.max(mostLag, nodes.stream().mapToLong(LoadNode::lag).sorted().toArray()[quorum - 1]);
    }
  }

  void runUntil(long millis) {
    universe.time.at(millis * MILLI, () -> {});
    while (millis() < millis && universe.time.runNext()) {
      if (universe.violation().isPresent()) {
        throw universe.violation().get();
      }
    }
  }

  /** Returns whether all good transactions are decided within so many milliseconds. */
  boolean drains(long millis) {
    for (long end = millis() + millis; !open.isEmpty() && millis() < end; ) {
      pass(100);
    }
    return open.isEmpty();
  }

  /** Stops the last member for good. */
  void killOne() {
    nodes.removeLast().process.kill();
  }

  @Override
  public String toString() {
    return "%s; at %d ms and height %d, %d good transactions are open; %s"
        .formatted(
            workload,
            millis(),
            height,
            open.size(),
            nodes.stream().map(each -> each.engine().readiness().detail()).toList());
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.process.kill());
  }
}

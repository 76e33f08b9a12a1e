package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtime.internal.context.ViewsAbandonedByRecovery;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.node.Preparation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A network whose members lose their disks, with its operators and the checks of J2, J3 and T1. */
final class LostDisks implements AutoCloseable {
  final QuietNetwork network;
  final int[] all;
  private final String seed;
  private final List<QuietNetwork.Ledger> ledgers = new ArrayList<>();
  private final List<Signed> signed = new ArrayList<>();
  private final int[] disks;

  /** The leaves that a recovery from backups certifies again, and the views that it gives up. */
  private final Map<Bytes, ViewsAbandonedByRecovery> restored = new HashMap<>();

  private record Signed(int node, int disk, Statement statement) {}

  LostDisks(long seed, int nodes, int members, Availability availability, int version) {
    this.seed = "seed " + seed + ": ";
    network = new QuietNetwork(seed, nodes, members, availability, version);
    all = IntStream.range(0, nodes).toArray();
    disks = new int[nodes];
    for (int node : all) {
      network.machine(node).onSigned =
          statement -> {
            if (statement.view().value() > 0 && !isResetVote(statement)) {
              signed.add(new Signed(node, disks[node], statement));
            }
          };
    }
  }

  private boolean isResetVote(Statement statement) {
    ViewsAbandonedByRecovery lost = restored.get(statement.body());
    return statement.type() == StatementType.VOTE
        && lost != null
        && lost.block().equals(statement.view());
  }

  /** Returns a plan from backups. Only blocks that are above its block now may be replaced. */
  RecoveryPlan planFromBackups(int... absent) {
    RecoveryPlan plan = plan(absent);
    long height = plan.height().value();
    View view =
        ledgers.stream()
            .flatMap(it -> Stream.ofNullable(it.blocks.get(height)))
            .map(Block::view)
            .findFirst()
            .orElse(View.GENESIS);
    View last = signed.stream().map(it -> it.statement.view()).reduce(view, View::max);
    restored.put(Bytes.wrap(plan.leaf().toByteArray()), new ViewsAbandonedByRecovery(view, last));
    ledgers.forEach(it -> it.blocks.tailMap(height, false).clear());
    return new RecoveryPlan(plan.height(), plan.leaf(), plan.absent(), true);
  }

  LostDisks begin() {
    Arrays.stream(all).forEach(this::addLedger);
    network.preparation = Preparation.MARK;
    network.start(all);
    network.preparation = Preparation.NONE;
    network.decide(0);
    return this;
  }

  /** Replaces the disks of these nodes by empty ones at the same moment, and starts them. */
  void lose(int... nodes) {
    for (int node : nodes) {
      network.machine(node).wipe();
      addLedger(node);
      disks[node]++;
    }
    network.start(nodes);
  }

  /** Replaces the disks of some nodes by copies, and starts those nodes without their records. */
  void restore(Map<Integer, Platter> copies) {
    copies.forEach((node, copy) -> {
      network.machine(node).replaceDisk(copy);
      addLedger(node);
      disks[node]++;
    });
    network.preparation = Preparation.REJOIN;
    copies.keySet().forEach(network::start);
    network.preparation = Preparation.NONE;
  }

  private void addLedger(int node) {
    if (network.options.retainedBlocks() != NodeOptions.RETAIN_ALL) {
      network.machine(node).ledger = network.new SnapshotLedger();
    }
    ledgers.add(network.machine(node).ledger);
  }

  /** Returns the plan for the highest block of the running members. */
  RecoveryPlan plan(int... absent) {
    NodeStatus highest =
        running()
            .filter(node ->
                network
                    .node(node)
                    .epochs()
                    .latest()
                    .committee()
                    .indexOf(network.key(node))
                    .isPresent())
            .mapToObj(node -> network.node(node).status())
            .max(Comparator.comparing(NodeStatus::decidedHeight))
            .orElseThrow();
    return new RecoveryPlan(
        highest.decidedHeight(),
        highest.decidedLeaf(),
        Arrays.stream(absent).mapToObj(network::key).toList(),
        false);
  }

  void recover(RecoveryPlan plan, int... nodes) {
    Arrays.stream(nodes).forEach(node -> network.machine(node).recovery = Optional.of(plan));
    restart(nodes);
  }

  /** A late certificate and the end of the epoch may each make a plan expire. */
  void recoverByTheGuide(int... absent) {
    for (int plans = 0; !decides(0, 20); plans++) {
      assertTrue(plans < 3, this::toString);
      recover(plan(absent), running().toArray());
    }
  }

  boolean hasVoted(int node, View view) {
    return signed.stream()
        .anyMatch(each ->
            each.node == node
                && each.statement.type() == StatementType.VOTE
                && each.statement.view().equals(view));
  }

  void restart(int... nodes) {
    for (int node : nodes) {
      assertEquals(null, network.machine(node).failure, seed);
      network.machine(node).losePower();
    }
    network.start(nodes);
  }

  IntStream running() {
    return Arrays.stream(all).filter(node -> network.machine(node).node != null);
  }

  /** Returns whether all running nodes decide a new transaction within so many seconds. */
  boolean decides(int via, int seconds) {
    String text = network.submit(via);
    return network.runUntil(
        () -> running().allMatch(node -> network.machine(node).ledger.transactions.contains(text)),
        Duration.ofSeconds(seconds));
  }

  String detail(int node) {
    return network.node(node).readiness().detail();
  }

  /** Ends the run, and checks everything that any node has signed or decided on any disk. */
  @Override
  public void close() {
    try (network) {
      running().forEach(node -> assertEquals(null, network.machine(node).failure, seed));
      Map<Long, Hash> chain = new HashMap<>();
      ledgers.forEach(ledger ->
          ledger.blocks.forEach((height, block) ->
              assertEquals(
                  chain.computeIfAbsent(height, _ -> block.commitment()),
                  block.commitment(),
                  seed + "a fork")));
      signed.stream().map(each -> each.statement.epoch()).distinct().forEach(this::check);
    }
  }

  private void check(Epoch epoch) {
    List<Signed> ofEpoch =
        signed.stream().filter(each -> each.statement.epoch().equals(epoch)).distinct().toList();
    Map<List<?>, Integer> diskOfView = new HashMap<>();
    Map<List<?>, Signed> statements = new HashMap<>();
    for (Signed each : ofEpoch) {
      List<?> view = List.of(each.node, each.statement.view());
      assertEquals(
          each.disk, diskOfView.computeIfAbsent(view, _ -> each.disk), () -> seed + "J2: " + each);
      assertEquals(null, statements.put(List.of(view, each.statement.type()), each), seed + "L1");
    }
    running()
        .mapToObj(node -> network.node(node).epochs().membership(epoch))
        .flatMap(Optional::stream)
        .findFirst()
        .ifPresent(membership -> checkLocks(ofEpoch, membership.committee()));
  }

  /** A block counts as decided if the signatures exist, even if no node has seen them all. */
  private void checkLocks(List<Signed> ofEpoch, Committee committee) {
    List<Long> decided = new ArrayList<>(quorums(ofEpoch, committee, StatementType.COMMIT));
    List<Long> certified = quorums(ofEpoch, committee, StatementType.VOTE);
    List<Long> failed = quorums(ofEpoch, committee, StatementType.TIMEOUT);
    certified.stream()
        .filter(view -> certified.contains(view + 1) && !failed.contains(view))
        .forEach(decided::add);
    restored.values().forEach(lost -> decided.removeIf(view -> lost.contain(new View(view))));
    for (Signed each : ofEpoch) {
      Statement timeout = each.statement;
      assertFalse(
          timeout.type() == StatementType.TIMEOUT
              && decided.stream()
                  .anyMatch(
                      view -> timeout.view().value() > view + 1 && timeout.body().toLong() < view),
          () -> seed + "J3: " + each);
    }
  }

  private List<Long> quorums(List<Signed> ofEpoch, Committee committee, StatementType type) {
    Map<Long, Long> stakes = new TreeMap<>();
    for (Signed each : ofEpoch) {
      if (each.statement.type() == type) {
        long stake =
            committee.member(committee.indexOf(network.key(each.node)).orElseThrow()).stake();
        stakes.merge(each.statement.view().value(), stake, Long::sum);
      }
    }
    stakes.values().removeIf(stake -> stake < committee.quorum());
    return List.copyOf(stakes.keySet());
  }

  @Override
  public String toString() {
    return seed
        + network
        + running().mapToObj(node -> "\n  " + node + ": " + detail(node)).toList();
  }
}

package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Replaces a member, and kills one node or all of them at a step of the boundary. The victims' data
 * directories must show that step.
 *
 * <p>The nodes have no hooks for this. Proxies drop the messages that would take the network past
 * the step, or strace delays a sync. If {@code sequencer inspect} shows another step, the kill is
 * repeated.
 */
final class BoundaryKills {
  private static final int ATTEMPTS = 3;

  /** Long enough to kill every node before its sync of the end returns. */
  private static final Duration SYNC_DELAY = Duration.ofMillis(1_500);

  /** Where the file of ends says how many of its bytes count, and where its header ends. */
  private static final int MARK_AT = 8;

  private static final int HEADER_BYTES = 20;

  private final ChangingNetwork network;
  private final Figures report;
  private final Duration longestRecovery;
  private final Random random;

  BoundaryKills(ChangingNetwork network, Duration longestRecovery) {
    this.network = network;
    this.report = network.report;
    this.longestRecovery = longestRecovery;
    this.random = new Random(network.setup.seed());
  }

  /** What {@code inspect} says about a dead node. */
  private record Stored(
      int node, long epoch, long firstHeight, long height, long proposal, long vote, long lock) {
    static Stored of(int node, JsonNode found) {
      return new Stored(
          node,
          found.at("/epoch/number").asLong(1),
          found.at("/epoch/firstHeight").asLong(1),
          found.at("/chain/lastHeight").longValue(0),
          found.at("/signed/proposalView").longValue(0),
          found.at("/signed/voteView").longValue(0),
          found.at("/signed/lockView").longValue(0));
    }

    String text() {
      return "node %s: epoch %s from block %s, decided %s; proposal %s, vote %s, lock %s"
          .formatted(node, epoch, firstHeight, height, proposal, vote, lock);
    }
  }

  /** Runs a change with a kill; the victims get {@code options} when they restart. */
  void run(BoundaryStep step, boolean all, String... options) {
    // A view that times out at the wrong moment makes the kill miss its step.
    for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
      if (attempt(step, all, options)) {
        return;
      }
    }
    report.fault("step " + step.code() + " was missed " + ATTEMPTS + " times");
  }

  private boolean attempt(BoundaryStep step, boolean all, String... options) {
    List<Integer> before = network.members();
    ChangingNetwork.Change change = network.approve(network.join(1), before.subList(0, 1));
    List<Integer> after = Stream.concat(before.stream().skip(1), change.added().stream()).toList();
    int one =
        step == BoundaryStep.SUBMITTED ? change.taker() : before.get(random.nextInt(before.size()));
    List<Integer> victims = all ? network.running() : List.of(one);
    List<SlowDisk> disks = new ArrayList<>();
    Program submit;
    long back;
    try {
      Map<Integer, Long> marks = new HashMap<>();
      if (step == BoundaryStep.END_STORED) {
        for (int node : victims) {
          marks.put(node, mark(node));
          disks.add(slowEnds(node, change));
        }
      }
      network.gate.holdAt(step, change.epoch(), change.taker());
      submit = network.submit(change);
      await(step, change, marks);
      if (!all) {
        victims = List.of(network.gate.caught().map(BoundaryGate.Caught::leader).orElse(one));
      }
      network.signalKill(victims);
    } finally {
      disks.forEach(SlowDisk::abandon);
    }
    network.kill(victims);
    network.gate.open();
    back = System.nanoTime();

    // After the kill of one node, the others must decide without it.
    int probed =
        before.stream()
            .skip(1)
            .filter(node -> all || network.running().contains(node))
            .findFirst()
            .orElseThrow();
    Duration resumed = all ? Duration.ZERO : decidedSince(back, probed);
    List<Stored> stored = inspect(victims);
    victims.forEach(node -> network.configure(node, options));
    long launched = System.nanoTime();
    network.launch(victims);
    String startup = "";
    if (all) {
      Eventually.until("a quorum is back", () -> responds(before) && responds(after));
      back = System.nanoTime();
      startup =
          "; the processes took " + Row.seconds(Duration.ofNanos(back - launched)) + " to start";
      resumed = decidedSince(back, probed);
    }
    network.awaitReady(victims);
    network.complete(change, submit);
    network.retire(change.removed());
    boolean isHit = isAt(step, change.epoch(), stored);
    String what = "kill -9 of %s at %s".formatted(all ? "all" : "one", step.code());
    report.time(
        what + (isHit ? "" : " (missed)"),
        "resumed after",
        resumed,
        longestRecovery,
        "epoch " + network.epoch(probed) + " began" + startup);
    stored.forEach(each -> report.line("    " + each.text()));
    return isHit;
  }

  private void await(BoundaryStep step, ChangingNetwork.Change change, Map<Integer, Long> marks) {
    switch (step) {
      case SUBMITTED ->
          network.awaitStatus(
              change.taker(), "holds the change", status -> status.hasNonNull("held"));
      case DUE ->
          network.awaitStatus(
              "waits for members to be ready", status -> !status.at("/due/not_ready").isEmpty());
      case END_STORED -> awaitEnds(marks);
      default -> awaitProposal(step, change);
    }
  }

  private void awaitProposal(BoundaryStep step, ChangingNetwork.Change change) {
    int leader =
        Eventually.value("the network reaches step " + step.code(), network.gate::caught).leader();
    if (BoundaryGate.delivers(step)) {
      int quorum = ChangingNetwork.quorum(network.members());
      Eventually.until(
          "a quorum has voted",
          () -> network.gate.voters().contains(leader) && network.gate.voters().size() >= quorum);
    }
    if (step.compareTo(BoundaryStep.BEGUN) >= 0) {
      network.awaitStatus(
          "begins the next epoch", status -> status.path("epoch").longValue(0) > change.epoch());
    }
  }

  /** Returns while nodes wait for the last sync of the new end. */
  private void awaitEnds(Map<Integer, Long> marks) {
    Predicate<Integer> hasEnd = node -> mark(node) > marks.getOrDefault(node, 0L);
    Eventually.until("a node stores the end", () -> marks.keySet().stream().anyMatch(hasEnd));
    long latest = System.nanoTime() + SYNC_DELAY.toNanos() / 2;
    Eventually.until(
        "the others store the end",
        () -> marks.keySet().stream().allMatch(hasEnd) || System.nanoTime() > latest);
  }

  private boolean isAt(BoundaryStep step, long epoch, List<Stored> stored) {
    Predicate<Stored> isBefore = each -> each.epoch() == epoch;
    Predicate<Stored> isAtRoot =
        each -> each.epoch() > epoch && each.height() == each.firstHeight() - 1;
    Predicate<Stored> isAhead =
        each -> each.epoch() > epoch && each.height() < each.firstHeight() - 1;
    return switch (step) {
      case SUBMITTED, DUE -> stored.stream().allMatch(isBefore);
      case READY, PROPOSED, CERTIFIED ->
          stored.stream().allMatch(isBefore) && hasProposed(step, stored);
      case END_STORED ->
          stored.stream().allMatch(isBefore.or(isAhead)) && stored.stream().anyMatch(isAhead);
      case BEGUN, FIRST_CERTIFIED ->
          stored.stream().allMatch(isAtRoot) && hasProposed(step, stored);
    };
  }

  /**
   * Whether the leader's safety record ends with the caught proposal and its parent's certificate.
   */
  private boolean hasProposed(BoundaryStep step, List<Stored> stored) {
    BoundaryGate.Caught caught = network.gate.caught().orElseThrow();
    long view = caught.proposal().view().value();
    return stored.stream()
        .filter(each -> each.node() == caught.leader())
        .anyMatch(each ->
            each.proposal() == view
                && each.lock() == caught.proposal().justify().view().value()
                && (each.vote() == view || !BoundaryGate.delivers(step)));
  }

  private List<Stored> inspect(List<Integer> nodes) {
    Map<Integer, Program> runs = new TreeMap<>();
    for (int node : nodes) {
      runs.put(
          node,
          network.commands.start("sequencer", "inspect", "--json", network.processes.state(node)));
    }
    return runs.entrySet().stream()
        .map(run -> Stored.of(run.getKey(), Commands.json(run.getValue())))
        .toList();
  }

  private Duration decidedSince(long nanos, int node) {
    network.awaitDecision(node);
    return Duration.ofNanos(System.nanoTime() - nanos);
  }

  private boolean responds(List<Integer> committee) {
    return committee.stream()
            .filter(node -> network.processes.api(node).body("/v0/members/status").isPresent())
            .count()
        >= ChangingNetwork.quorum(committee);
  }

  private SlowDisk slowEnds(int node, ChangingNetwork.Change change) {
    Path log = network.setup.directory().resolve("strace-" + change.epoch() + "-" + node + ".log");
    return new SlowDisk(network.processes.sequencer(node), SYNC_DELAY, log, ends(node));
  }

  /** How much of a node's file of ends counts. An end counts just before its last sync. */
  private long mark(int node) {
    try (InputStream in = Files.newInputStream(ends(node))) {
      return ByteBuffer.wrap(in.readNBytes(HEADER_BYTES)).getLong(MARK_AT);
    } catch (NoSuchFileException _) {
      return HEADER_BYTES;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path ends(int node) {
    return network.processes.state(node).resolve("consensus").resolve("ends");
  }
}

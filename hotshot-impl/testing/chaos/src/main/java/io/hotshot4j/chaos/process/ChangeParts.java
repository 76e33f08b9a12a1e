package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parts that scenarios with changes of members are made of. Each reports its figures. */
final class ChangeParts {
  static final String RETAIN = "--retain=1000000";

  /**
   * The height of the first snapshot of a node with {@code --retain}, and the distance to the next.
   */
  private static final long SNAPSHOT_EVERY = 500;

  private final ChangingNetwork network;
  private final Figures report;

  ChangeParts(ChangingNetwork network) {
    this.network = network;
    this.report = network.report;
  }

  /** Adds three members, which run with these options. */
  void grow(String... options) {
    timed("4 to 7 members", network.join(3, options), List.of());
  }

  /** Removes the founders, and adds a fourth member to the three that remain. */
  void dropFounders() {
    timed("7 to 4 members, none a founder", network.join(1), network.processes.members());
  }

  void replaceKey() {
    timed("one key replaced", network.join(1), network.members().subList(0, 1));
  }

  /** The pause covers the time from the proposal until the new members have decided alone. */
  private void timed(String what, List<Integer> added, List<Integer> removed) {
    Duration joining = network.watchers.takePause();
    ChangingNetwork.Change change = network.approve(added, removed);
    long begin = System.nanoTime();
    network.complete(change, network.submit(change));
    Duration took = Duration.ofNanos(System.nanoTime() - begin);
    network.retire(removed);
    // A member that is not voting would show as a pause in one of these rounds.
    network.processes.awaitHeight(
        added.getFirst(), network.height() + 2L * network.members().size());
    report.time(
        what,
        "longest pause",
        Collections.max(List.of(joining, network.watchers.takePause())),
        network.setup.longestPause(),
        "%s while nodes started; submit took %s; epoch %s has nodes %s"
            .formatted(
                Row.seconds(joining),
                Row.seconds(took),
                network.epoch(added.getFirst()),
                network.members()));
  }

  /**
   * Kills a member, and replaces one of the others in each of several epochs. The member then has
   * to catch up and vote.
   *
   * @return the heights of the blocks that ended those epochs
   */
  List<Long> outlastAMember(int epochs) {
    int offline = network.members().getFirst();
    int spare = network.join(1).getFirst();
    network.awaitDecision(offline);
    network.kill(List.of(offline));
    List<Long> ends = new ArrayList<>();
    for (int i = 0; i < epochs; i++) {
      int leaver = network.members().get(1 + i % 3);
      network.change(List.of(spare), List.of(leaver));
      ends.add(network.status(spare).path("first_height").longValue(0) - 1);
      spare = leaver;
    }
    report.line(
        "%s epochs ended, at heights %s, while node %s was offline"
            .formatted(epochs, ends, offline));
    bringBack(offline);
    requireVoteOf(offline);
    return ends;
  }

  /** Starts a node that has been offline, and waits until it has caught up. */
  void bringBack(int node) {
    long begin = System.nanoTime();
    network.bringBack(List.of(node));
    caughtUp(node, "came back", begin);
  }

  /** Starts a node with nothing but the genesis. */
  int joinFromGenesis() {
    long begin = System.nanoTime();
    int node = network.join(1).getFirst();
    if (!network.hasAllBlocks(node)) {
      throw new ScenarioException("node " + node + " lacks block 1");
    }
    caughtUp(node, "started from the genesis", begin);
    return node;
  }

  /** Waits for a snapshot from an epoch after the first, and starts a node from it. */
  int joinFromSnapshot(long firstEnd) {
    long snapshot = (firstEnd / SNAPSHOT_EVERY + 1) * SNAPSHOT_EVERY;
    for (long height = network.height(); height < snapshot + 10; height += 10) {
      network.processes.awaitHeight(network.members().getFirst(), height + 10);
    }
    long begin = System.nanoTime();
    int node = network.join(1, RETAIN).getFirst();
    Program program = network.processes.sequencer(node);
    Matcher start = Pattern.compile("from the snapshot at block (\\d+)").matcher(program.log());
    if (!start.find() || Long.parseLong(start.group(1)) < snapshot) {
      throw new ScenarioException(
          "node " + node + " did not start from a recent snapshot:\n" + program.tail());
    }
    caughtUp(node, "started " + start.group(), begin);
    return node;
  }

  /** Pauses the other members that a quorum can do without, so that a decision needs this one. */
  void requireVoteOf(int node) {
    List<Integer> members = network.members();
    List<Integer> paused =
        members.stream()
            .filter(other -> other != node)
            .limit(members.size() - ChangingNetwork.quorum(members))
            .toList();
    paused.forEach(network::withdraw);
    paused.forEach(other -> network.processes.sequencer(other).pause());
    network.awaitDecision(node);
    paused.forEach(other -> network.processes.sequencer(other).resume());
    network.awaitReady(paused);
    report.line(
        "node %s votes: members %s decided while %s was paused".formatted(node, members, paused));
  }

  private void caughtUp(int node, String how, long begin) {
    Duration took = Duration.ofNanos(System.nanoTime() - begin);
    boolean isRemoved = network.wasRemoved(node);
    network.awaitDecision(isRemoved ? network.members().getFirst() : node, node);
    report.line(
        "node %s %s, and was ready in epoch %s after %s"
            .formatted(node, how, network.epoch(node), Row.seconds(took)));
  }
}

package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.ScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Moves a network from protocol version 1 to 2, and checks that commit votes decide its blocks. */
final class VersionSwitch {
  static final String VERSION_2 = "--protocol-version=2";

  private static final String BY_COMMIT_VOTES = "hotshot_decided_by_commit_votes_total";
  private static final String HEIGHT = "hotshot_height_decided";
  private static final int SAMPLE_BLOCKS = 12;

  private final ChangingNetwork network;
  private final Figures report;

  VersionSwitch(ChangingNetwork network) {
    this.network = network;
    this.report = network.report;
  }

  /** Switches, kills one member and then all, and verifies the chain. */
  void run() {
    List<Integer> members = network.members();
    members.forEach(this::allowVersion2);
    long first = awaitVersion2();
    requireCommitVotes("after the switch");
    report.time(
        "switch to version 2",
        "longest pause",
        network.watchers.takePause(),
        network.setup.longestPause(),
        "since the last member was back");

    List<Integer> one = members.subList(0, 1);
    network.kill(one);
    requireCommitVotes("after kill -9 of one");
    network.bringBack(one);
    new ChangeParts(network).requireVoteOf(one.getFirst());
    network.kill(members);
    long killedAt = network.height();
    network.bringBack(members);
    requireCommitVotes("after kill -9 of all");
    Followers followers = new Followers(network);
    followers.verify(one.getFirst(), List.of(first - 1, first, killedAt, killedAt + 1));
    if (network.daCommittee == 0) {
      followers.client(one.getFirst());
    }
  }

  private void allowVersion2(int node) {
    int version = network.status(node).path("protocol_version").intValue(0);
    if (version != 1) {
      throw new ScenarioException(
          "the version is " + version + " before node " + node + " allows it");
    }
    if (metrics(node).sum(BY_COMMIT_VOTES) != 0) {
      throw new ScenarioException("node " + node + " has decided by commit votes in version 1");
    }
    network.stop(node);
    network.configure(node, VERSION_2);
    network.launch(List.of(node));
    // The API responds before the engine starts, and so before the member can consent.
    network.processes.api(node).awaitAnswer("/readyz");
    Duration pause = network.watchers.takePause();
    network.awaitReady(List.of(node));
    network.awaitDecision(node);
    report.line(
        "node %s allows version 2; longest pause while it restarted: %s"
            .formatted(node, Row.seconds(pause)));
  }

  /** Waits until every node runs version 2, and returns the first height of that epoch. */
  long awaitVersion2() {
    network.awaitStatus(
        "runs version 2", status -> status.path("protocol_version").intValue(0) == 2);
    int node = network.members().getFirst();
    long first = network.status(node).path("first_height").longValue(0);
    network.awaitDecision(node);
    report.line(
        "version 2 is in force from height %s, in epoch %s".formatted(first, network.epoch(node)));
    return first;
  }

  /** Requires this of half of the next blocks: a slow node may see a certified child first. */
  void requireCommitVotes(String when) {
    List<Integer> nodes = network.running();
    List<Metrics> before = nodes.stream().map(this::metrics).toList();
    List<String> shares = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      int node = nodes.get(i);
      long from = (long) before.get(i).sum(HEIGHT);
      network.processes.awaitHeight(node, from + SAMPLE_BLOCKS);
      Metrics after = metrics(node);
      long blocks = (long) after.sum(HEIGHT) - from;
      long fast = (long) (after.sum(BY_COMMIT_VOTES) - before.get(i).sum(BY_COMMIT_VOTES));
      shares.add(fast + " of " + blocks);
      if (2 * fast < blocks) {
        report.fault(
            "%s, commit certificates decided only %s blocks on node %s"
                .formatted(when, shares.get(i), node));
      }
    }
    report.line(
        "%s, commit certificates decided %s blocks on nodes %s".formatted(when, shares, nodes));
  }

  private Metrics metrics(int node) {
    return Metrics.of(network.processes.api(node));
  }
}

package io.hotshot4j.examples.chaos.process;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.examples.chaos.history.ChainBlock;
import io.hotshot4j.examples.chaos.history.History;
import io.hotshot4j.examples.chaos.history.HistoryChecker;
import io.hotshot4j.examples.chaos.history.NodeChain;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A network under {@link SteadyLoad}, which must lose nothing that it accepts. One thread drives
 * it.
 */
class LoadedNetwork implements AutoCloseable {
  final ProcessNetwork processes;
  final Commands commands;
  final SteadyLoad load;

  private final History history = new History();
  private final SortedSet<Integer> running = new TreeSet<>();

  LoadedNetwork(ProcessNetwork processes, Commands commands) {
    this.processes = processes;
    this.commands = commands;
    this.load = new SteadyLoad(processes, history);
  }

  /** Starts the founders and the load, but no server; returns when transactions are decided. */
  void start(long seed, int rate) {
    launch(processes.members());
    awaitReady(processes.members());
    load.start(seed, rate);
    awaitDecision(1);
    load.takePause();
  }

  /** The nodes whose process runs. */
  List<Integer> running() {
    return List.copyOf(running);
  }

  long height() {
    return history.height();
  }

  /** Starts the processes of nodes and returns at once. */
  void launch(Collection<Integer> nodes) {
    nodes.forEach(node -> processes.sequencer(node).start());
    running.addAll(nodes);
  }

  /** Waits until nodes are ready and have caught up, and sends them load. */
  void awaitReady(Collection<Integer> nodes) {
    long height = history.height();
    for (int node : nodes) {
      processes.awaitReady(node);
      awaitHeight(node, height);
      load.serve(node);
    }
  }

  /** Kill -9 of nodes at once, while they receive load. */
  void kill(Collection<Integer> nodes) {
    nodes.forEach(node -> processes.sequencer(node).signalKill());
    running.removeAll(nodes);
    nodes.forEach(load::withdraw);
  }

  void awaitExit(Collection<Integer> nodes) {
    nodes.forEach(node -> processes.sequencer(node).awaitEnd());
  }

  /** Submits a transaction to a node and waits until that node has decided it. */
  void awaitDecision(int node) {
    String hash =
        Eventually.value("node " + node + " accepts a transaction", () -> load.submit(node, 0));
    awaitTransaction(node, hash, node);
  }

  /**
   * Ends the load, waits for every accepted transaction, and compares the running nodes' chains
   * with each other and with what clients saw.
   *
   * @return what was checked, in words
   */
  String check() {
    load.close();
    List<Integer> complete = running.stream().filter(this::hasAllBlocks).toList();
    Map<String, Integer> accepted = load.accepted();
    accepted.forEach((hash, by) -> awaitTransaction(complete.get(0), hash, by));
    long height = history.height();
    for (int node : running) {
      awaitPayloads(node, height);
      JsonNode last = processes.api(node).required("/v0/availability/block/" + height);
      history.block(node, height, ChainBlock.digest(last));
    }
    List<NodeChain> chains = processes.chains(complete, height);
    List<String> complaints = HistoryChecker.check(history, chains, false);
    if (!complaints.isEmpty()) {
      throw new ScenarioException(String.join("\n", complaints));
    }
    return "each of %s accepted transactions is decided once; nodes %s agree up to height %s"
        .formatted(accepted.size(), running, height);
  }

  /** Whether a node has the chain from the genesis, rather than from a snapshot. */
  boolean hasAllBlocks(int node) {
    return Eventually.value(
            "node " + node + " responds", () -> processes.api(node).get("/v0/availability/leaf/1"))
        .isOk();
  }

  void awaitHeight(int node, long height) {
    Eventually.until(
        "node " + node + " reaches height " + height,
        () -> {
          requireAlive(node);
          return processes.api(node).height().orElse(-1) >= height;
        });
  }

  @Override
  public void close() {
    commands.close();
    processes.close();
    load.close();
  }

  void awaitPayloads(int node, long height) {
    awaitHeight(node, height);
    Eventually.until(
        "node " + node + " has the payloads up to height " + height,
        () ->
            processes
                .api(node)
                .body("/v0/node/sync-status")
                .filter(sync -> sync.at("/missing_payloads/0").asLong(Long.MAX_VALUE) > height)
                .isPresent());
  }

  private void awaitTransaction(int node, String hash, int acceptedBy) {
    NodeApi.Answer answer =
        Eventually.value(
            "node %s decides transaction %s, which node %s accepted"
                .formatted(node, hash, acceptedBy),
            () -> processes.api(node).transaction(hash).filter(NodeApi.Answer::isOk));
    history.decided(node, hash, NodeApi.place(answer.body()));
  }

  void requireAlive(int node) {
    if (!processes.sequencer(node).isAlive()) {
      throw new ScenarioException("node " + node + " has exited:\n" + processes.tail(node));
    }
  }
}

package io.hotshot4j.examples.chaos.process;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.examples.chaos.history.ChainBlock;
import io.hotshot4j.examples.chaos.history.History;
import io.hotshot4j.examples.chaos.history.HistoryChecker;
import io.hotshot4j.examples.chaos.history.NodeChain;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A network of four founders under load, whose members are changed with the commands of the guide.
 * One thread drives it.
 */
public final class ChangingNetwork implements AutoCloseable {
  private static final int FOUNDERS = 4;
  private static final String STATUS = "/v0/members/status";

  final ChangeSetup setup;
  final ProcessNetwork processes;
  final Commands commands;
  final BoundaryGate gate = new BoundaryGate();
  final SteadyLoad load;

  private final History history = new History();
  private final boolean withGate;
  private final List<String> nodeOptions;
  private final Map<Integer, Commands.Run> entries = new HashMap<>();
  private final SortedSet<Integer> members = new TreeSet<>();
  private final SortedSet<Integer> running = new TreeSet<>();

  /**
   * Creates a network without starting it.
   *
   * @param withGate whether nodes reach the CDN server through proxies that can drop messages
   * @param nodeOptions for every node
   */
  ChangingNetwork(ChangeSetup setup, boolean withGate, List<String> nodeOptions) {
    List<String> cdnOptions = new ArrayList<>(setup.isQuick() ? ProcessNetwork.QUICK : List.of());
    if (setup.daCommittee() > 0) {
      cdnOptions.add("--da-committee=" + setup.daCommittee());
    }
    this.setup = setup;
    this.withGate = withGate;
    this.nodeOptions = List.copyOf(nodeOptions);
    this.processes =
        new ProcessNetwork(
            setup.bin(), setup.directory(), FOUNDERS, withGate ? 0 : -1, cdnOptions, nodeOptions);
    this.commands = new Commands(setup.bin(), setup.directory());
    this.load = new SteadyLoad(processes, history);
  }

  /** Starts the founders and the load; returns when transactions are decided. */
  void start() {
    members.addAll(processes.members());
    members.forEach(this::connectGate);
    processes.cdn().start(Commands.ENVIRONMENT);
    launch(members);
    awaitReady(members);
    load.start(setup.seed(), setup.rate());
    awaitDecision(members.first());
    load.takePause();
  }

  /** The members of the latest epoch. */
  List<Integer> members() {
    return List.copyOf(members);
  }

  /** The nodes whose process runs. */
  List<Integer> running() {
    return List.copyOf(running);
  }

  long height() {
    return history.height();
  }

  Path genesis() {
    return processes.state(1).resolve("genesis.json");
  }

  JsonNode status(int node) {
    return Eventually.value(
        "node " + node + " serves its status",
        () -> {
          requireAlive(node);
          return processes.api(node).body(STATUS);
        });
  }

  long epoch(int node) {
    return status(node).path("epoch").longValue();
  }

  /** Waits until a node's status meets a condition; a failure shows the last status. */
  void awaitStatus(int node, String what, Predicate<JsonNode> condition) {
    try {
      Eventually.until("node " + node + " " + what, () -> condition.test(status(node)));
    } catch (ScenarioException e) {
      throw new ScenarioException(e.getMessage() + "\n" + processes.api(node).body(STATUS), e);
    }
  }

  /** Starts observers with new keys and empty state; returns when they have caught up. */
  List<Integer> join(int count, String... options) {
    List<Integer> nodes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int node = processes.add(List.of());
      configure(node, options);
      connectGate(node);
      entries.put(node, commands.start("keygen", "--member", keyFile(node)));
      nodes.add(node);
    }
    nodes.forEach(node -> entry(node).await());
    launch(nodes);
    awaitReady(nodes);
    return nodes;
  }

  /** Sets further options for the next starts of a node. */
  void configure(int node, String... more) {
    List<String> options = new ArrayList<>(nodeOptions);
    if (node > FOUNDERS) {
      options.addAll(List.of("--key=" + keyFile(node), "--genesis=" + genesis()));
    }
    options.addAll(List.of(more));
    processes.configure(node, options);
  }

  /** Starts the processes of nodes and returns at once. */
  void launch(Collection<Integer> nodes) {
    nodes.forEach(node -> processes.sequencer(node).start(Commands.ENVIRONMENT));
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

  /** A change that the running members have approved, and the member that is to take it. */
  record Change(
      long epoch, int taker, List<Integer> added, List<Integer> removed, List<Path> files) {}

  /** Proposes a change, and has a quorum of the members approve copies of it. */
  Change approve(List<Integer> added, List<Integer> removed) {
    List<Integer> online = members.stream().filter(running::contains).toList();
    int taker =
        online.stream().filter(node -> !removed.contains(node)).findFirst().orElse(online.get(0));
    long epoch = epoch(taker);
    List<String> propose = new ArrayList<>(List.of("members", "propose", url(taker)));
    added.forEach(node -> propose.add("--add=" + entry(node).await()));
    removed.forEach(node -> propose.add("--remove=" + key(node)));
    Commands.Run proposal = commands.start("sequencer", propose);
    proposal.await();
    List<Path> copies = new ArrayList<>();
    List<Commands.Run> approvals = new ArrayList<>();
    for (int node : online.subList(0, quorum(members))) {
      Path copy = commands.write("change-" + epoch + "-" + node + ".json", proposal.text());
      copies.add(copy);
      approvals.add(
          commands.start("sequencer", "members", "approve", copy, "--key=" + keyFile(node)));
    }
    approvals.forEach(Commands.Run::await);
    return new Change(epoch, taker, added, removed, copies);
  }

  /** Starts {@code members submit}. */
  Commands.Run submit(Change change) {
    List<String> submit = new ArrayList<>(List.of("members", "submit", url(change.taker())));
    change.files().forEach(file -> submit.add(file.toString()));
    return commands.start("sequencer", submit);
  }

  /** Waits until {@code submit} has succeeded and every running node names the new members. */
  void complete(Change change, Commands.Run submit) {
    submit.await();
    members.removeAll(change.removed());
    members.addAll(change.added());
    Set<String> keys = members.stream().map(this::key).collect(Collectors.toSet());
    for (int node : running) {
      awaitStatus(
          node,
          "has the new members",
          status ->
              status.path("epoch").longValue() > change.epoch()
                  && keys.equals(Set.copyOf(status.path("members").findValuesAsText("key"))));
    }
  }

  /** Makes a change from beginning to end. */
  void change(List<Integer> added, List<Integer> removed) {
    Change change = approve(added, removed);
    complete(change, submit(change));
  }

  /** Kills former members as soon as the guide allows them to stop. */
  void retire(List<Integer> nodes) {
    nodes.forEach(load::withdraw);
    long height = history.height();
    for (int node : nodes) {
      awaitStatus(node, "may leave", status -> status.at("/node/may_leave").booleanValue());
      if (setup.daCommittee() > 0) {
        members.forEach(member -> awaitPayloads(member, height));
      }
      kill(List.of(node));
    }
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
    List<NodeChain> chains =
        complete.stream().map(node -> processes.api(node).chain(height)).toList();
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

  /** How many of these members with equal stakes are a quorum. */
  static int quorum(Collection<Integer> committee) {
    return committee.size() * 2 / 3 + 1;
  }

  @Override
  public void close() {
    commands.close();
    processes.close();
    load.close();
  }

  private void awaitPayloads(int node, long height) {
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

  private void connectGate(int node) {
    if (withGate) {
      processes.proxy(node).filterPayloads(frame -> gate.passes(node, frame));
    }
  }

  private Path keyFile(int node) {
    return node > FOUNDERS
        ? setup.directory().resolve("key-" + node + ".pem")
        : processes.state(node).resolve("key.pem");
  }

  private Commands.Run entry(int node) {
    return entries.computeIfAbsent(node, n -> commands.start("keygen", "--member", keyFile(n)));
  }

  private String key(int node) {
    JsonNode key =
        running.contains(node) ? status(node).at("/node/key") : entry(node).json().path("key");
    return key.asText();
  }

  private String url(int node) {
    return "--url=" + processes.api(node).url();
  }

  private void requireAlive(int node) {
    if (!processes.sequencer(node).isAlive()) {
      throw new ScenarioException("node " + node + " has exited:\n" + processes.tail(node));
    }
  }
}

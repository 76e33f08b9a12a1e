package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Hosts;
import io.hotshot4j.harness.Program;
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
import tools.jackson.databind.JsonNode;

/**
 * A network of four founders under load, whose members are changed with the commands of the guide.
 * One thread drives it.
 */
final class ChangingNetwork extends Trial {
  private static final int FOUNDERS = 4;
  private static final String STATUS = "/v0/members/status";

  final int daCommittee;
  final BoundaryGate gate = new BoundaryGate();

  private final boolean withGate;
  private final List<String> nodeOptions;
  private final Map<Integer, Program> entries = new HashMap<>();
  private final SortedSet<Integer> members = new TreeSet<>();
  private final Set<Integer> former = new TreeSet<>();

  /**
   * Creates a network without starting it.
   *
   * @param daCommittee size of the DA committee; 0 if all members store all payloads
   * @param withGate whether nodes reach the CDN server through proxies that can drop messages
   * @param nodeOptions for every node
   */
  ChangingNetwork(Setup setup, int daCommittee, boolean withGate, List<String> nodeOptions) {
    super(setup, FOUNDERS, Hosts.LOOPBACK, false, cdnOptions(daCommittee));
    this.daCommittee = daCommittee;
    this.withGate = withGate;
    this.nodeOptions = List.copyOf(nodeOptions);
    if (withGate) {
      useProxies();
    }
    members.addAll(processes.members());
    members.forEach(this::prepare);
  }

  private static String[] cdnOptions(int daCommittee) {
    return daCommittee > 0 ? new String[] {"--da-committee=" + daCommittee} : new String[0];
  }

  /** The members of the latest epoch. */
  List<Integer> members() {
    return List.copyOf(members);
  }

  /** Returns whether a node is a former member, which accepts no transactions. */
  boolean wasRemoved(int node) {
    return former.contains(node);
  }

  Path genesis() {
    return processes.state(1).resolve("genesis.json");
  }

  JsonNode status(int node) {
    return processes
        .sequencer(node)
        .awaitValue("node " + node + " serves its status", () -> processes.api(node).body(STATUS));
  }

  long epoch(int node) {
    return status(node).path("epoch").longValue(0);
  }

  /** Waits until a node's status meets a condition; a failure shows the last status. */
  void awaitStatus(int node, String what, Predicate<JsonNode> condition) {
    Eventually.until(
        "node " + node + " " + what,
        () -> condition.test(status(node)),
        () -> processes.api(node).body(STATUS));
  }

  /** The same for every running node. */
  void awaitStatus(String what, Predicate<JsonNode> condition) {
    running().forEach(node -> awaitStatus(node, what, condition));
  }

  /** Starts observers with new keys and empty state; returns when they have caught up. */
  List<Integer> join(int count, String... options) {
    List<Integer> nodes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int node = processes.add();
      prepare(node, options);
      entry(node);
      nodes.add(node);
    }
    nodes.forEach(node -> entry(node).awaitSuccess());
    bringBack(nodes);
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

  /** A change that the running members have approved, and the member that is to take it. */
  record Change(
      long epoch, int taker, List<Integer> added, List<Integer> removed, List<Path> files) {}

  /** Proposes a change, and has a quorum of the members approve copies of it. */
  Change approve(List<Integer> added, List<Integer> removed) {
    List<Integer> online = members.stream().filter(running()::contains).toList();
    int taker =
        online.stream()
            .filter(node -> !removed.contains(node))
            .findFirst()
            .orElse(online.getFirst());
    long epoch = epoch(taker);
    List<String> propose = new ArrayList<>(List.of("members", "propose", url(taker)));

    added.forEach(node -> propose.add("--add=" + entry(node).awaitSuccess().outputFile()));
    removed.forEach(node -> propose.add("--remove=" + key(node)));
    String proposal = commands.start("sequencer", propose).awaitSuccess().output();
    List<Path> copies = new ArrayList<>();
    List<Program> approvals = new ArrayList<>();
    for (int node : online.subList(0, quorum(members))) {
      Path copy = commands.write("change-" + epoch + "-" + node + ".json", proposal);
      copies.add(copy);
      approvals.add(
          commands.start("sequencer", "members", "approve", copy, "--key=" + keyFile(node)));
    }
    approvals.forEach(Program::awaitSuccess);
    return new Change(epoch, taker, added, removed, copies);
  }

  /** Starts {@code members submit}. */
  Program submit(Change change) {
    List<String> submit = new ArrayList<>(List.of("members", "submit", url(change.taker())));
    change.files().forEach(file -> submit.add(file.toString()));
    return commands.start("sequencer", submit);
  }

  /** Waits until {@code submit} has succeeded and every running node names the new members. */
  void complete(Change change, Program submit) {
    submit.awaitSuccess();
    members.removeAll(change.removed());
    former.addAll(change.removed());
    former.removeAll(change.added());
    members.addAll(change.added());
    Set<String> keys = members.stream().map(this::key).collect(Collectors.toSet());
    awaitStatus(
        "has the new members",
        status ->
            status.path("epoch").longValue(0) > change.epoch()
                && keys.equals(Set.copyOf(status.path("members").findValuesAsString("key"))));
  }

  /** Makes a change from beginning to end. */
  void change(List<Integer> added, List<Integer> removed) {
    Change change = approve(added, removed);
    complete(change, submit(change));
  }

  /** Kills former members as soon as the guide allows them to stop. */
  void retire(List<Integer> nodes) {
    nodes.forEach(this::withdraw);
    long height = height();
    for (int node : nodes) {
      awaitStatus(node, "may leave", status -> status.at("/node/may_leave").booleanValue(false));
      if (daCommittee > 0) {
        members.forEach(member -> awaitPayloads(member, height));
      }
      kill(List.of(node));
    }
  }

  /** How many of these members with equal stakes are a quorum. */
  static int quorum(Collection<Integer> committee) {
    return committee.size() * 2 / 3 + 1;
  }

  private void prepare(int node, String... options) {
    configure(node, options);
    if (withGate) {
      proxy(node).filterPayloads(frame -> gate.passes(node, frame));
    }
  }

  private Path keyFile(int node) {
    return node > FOUNDERS
        ? setup.directory().resolve("key-" + node + ".pem")
        : processes.state(node).resolve("key.pem");
  }

  private Program entry(int node) {
    return entries.computeIfAbsent(node, n -> commands.start("keygen", "--member", keyFile(n)));
  }

  private String key(int node) {
    JsonNode key =
        running().contains(node)
            ? status(node).at("/node/key")
            : Commands.json(entry(node)).path("key");
    return key.asString("");
  }

  private String url(int node) {
    return "--url=" + processes.api(node).url();
  }
}

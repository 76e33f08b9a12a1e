package io.hotshot4j.chaos.process;

import io.hotshot4j.chaos.history.ChainBlock;
import io.hotshot4j.chaos.history.History;
import io.hotshot4j.chaos.history.HistoryChecker;
import io.hotshot4j.chaos.history.NodeChain;
import io.hotshot4j.chaos.proxy.ChaosProxy;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Hosts;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.ScenarioException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/**
 * A network of processes under load, which must lose nothing that it accepts. It is judged only by
 * the responses of the public API. One thread drives it.
 */
class Trial implements AutoCloseable {
  /** A request that takes longer counts as unanswered. */
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** How long no height may change before a network counts as halted. */
  private static final long STILL_NANOS = Duration.ofSeconds(2).toNanos();

  /**
   * Blocks that may still appear after a quorum was lost: messages in flight decide one or two
   * more, and a node that gets little processor time reports earlier decisions late.
   */
  private static final int LEFT_OVER_BLOCKS = 10;

  final Setup setup;
  final Figures report;
  final ProcessNetwork processes;
  final Commands commands;
  final History history = new History();
  final Workers clients = new Workers(history::complain);
  final Load load;
  final Watchers watchers;

  private final boolean hasCdn;
  private final boolean retries;
  private final Workers readers = new Workers(history::complain);
  private final Map<Integer, ChaosProxy> proxies = new ConcurrentHashMap<>();
  private final SortedSet<Integer> running = new TreeSet<>();
  private Map<String, String> environment = Map.of();

  /**
   * Creates a network without starting it.
   *
   * @param retries whether clients retry until each transaction is decided. They then also call
   *     nodes that are down, and every node must serve the whole chain.
   */
  Trial(Setup setup, int size, Hosts hosts, boolean retries, String... cdnOptions) {
    this.setup = setup;
    this.report = setup.report();
    this.hasCdn = hosts.cdn().isPresent();
    this.retries = retries;
    List<String> options = setup.isQuick() ? ProcessNetwork.quick(cdnOptions) : List.of(cdnOptions);
    this.processes = new ProcessNetwork(setup.directory(), size, hosts, TIMEOUT, options);
    this.commands = new Commands(setup.directory());
    this.load = new Load(processes, history, clients);
    this.watchers = new Watchers(processes, history, readers, retries);
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "shutdown"));
  }

  /**
   * Gives each node a proxy to the CDN server, and no other path, which would bypass its faults.
   */
  void useProxies() {
    processes.route(node -> proxy(node).port());
    processes.cdnOnly(true);
  }

  /** Starts nodes with the optimizing compiler, which the mesh needs to encrypt large frames. */
  void useOptimizingCompiler() {
    environment = Map.of("HOTSHOT4J_JAVA_OPTS", "");
  }

  /** Returns the proxy between a node and the CDN server; see {@link #useProxies}. */
  ChaosProxy proxy(int node) {
    return proxies.computeIfAbsent(node, this::startProxy);
  }

  /** Starts any CDN server, the founders and the load; returns when transactions are decided. */
  void start() {
    if (hasCdn) {
      processes.cdn().start();
    }
    bringBack(processes.members());
    startLoad(setup.seed());
    if (retries) {
      awaitProgress("after startup");
    } else {
      awaitDecision(1);
    }
    watchers.takePause();
  }

  /** Starts the load, also after {@link #check}. */
  void startLoad(long seed) {
    processes.members().forEach(node -> watchers.watch(node, seed));
    load.start(seed, setup.rate(), retries);
  }

  /** Returns the nodes that have been launched and not killed. */
  List<Integer> running() {
    return List.copyOf(running);
  }

  /** Returns the greatest height that any node has reported. */
  long height() {
    return history.height();
  }

  /** Starts the processes of nodes and returns at once. */
  void launch(Collection<Integer> nodes) {
    nodes.forEach(node -> processes.sequencer(node).start(environment));
    running.addAll(nodes);
  }

  /** Waits until nodes are ready and have caught up, and sends them load. */
  void awaitReady(Collection<Integer> nodes) {
    long height = height();
    for (int node : nodes) {
      processes.awaitReady(node);
      processes.awaitHeight(node, height);
      load.serve(node);
      watchers.watch(node, setup.seed());
    }
  }

  /** Starts nodes, and returns when they have caught up. */
  void bringBack(Collection<Integer> nodes) {
    launch(nodes);
    awaitReady(nodes);
  }

  /** Sends no requests to a node until {@link #awaitReady}, unless clients retry. */
  void withdraw(int node) {
    if (!retries) {
      watchers.ignore(node);
      load.withdraw(node);
    }
  }

  /** Stops a node with SIGTERM, and waits for its exit. */
  void stop(int node) {
    withdraw(node);
    processes.sequencer(node).stop(Eventually.LIMIT);
    running.remove(node);
  }

  /** Sends SIGKILL to nodes at once, while they receive load. */
  void signalKill(Collection<Integer> nodes) {
    nodes.forEach(node -> processes.sequencer(node).signalKill());
    running.removeAll(nodes);
    nodes.forEach(this::withdraw);
  }

  /** The same, and waits for their exit. */
  void kill(Collection<Integer> nodes) {
    signalKill(nodes);
    nodes.forEach(node -> processes.sequencer(node).awaitEnd());
  }

  /** Submits a transaction to a node and waits until that node has decided it. */
  void awaitDecision(int node) {
    awaitDecision(node, node);
  }

  /** The same for a transaction that another node accepts. */
  void awaitDecision(int at, int node) {
    Submission accepted =
        Eventually.value("node " + at + " accepts a transaction", () -> load.submitOnce(at, 0));
    awaitTransaction(node, accepted, at);
  }

  /**
   * Waits until every member that is alive and not paused has decided two more blocks than any had
   * before, and retrying clients have seen another transaction decided. Returns how long that took.
   */
  Duration awaitProgress(String when) {
    return awaitProgress(when, processes.running());
  }

  /** The same for some nodes. */
  Duration awaitProgress(String when, Collection<Integer> nodes) {
    long begin = System.nanoTime();
    long height = height();
    int decided = history.decided();
    try {
      nodes.forEach(node -> processes.awaitHeight(node, height + 2));
      Eventually.until("another transaction is decided", () -> history.decided() > decided);
      requireNone(history.complaints());
    } catch (ScenarioException e) {
      throw new ScenarioException(when + ": " + e.getMessage(), e);
    }
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  /**
   * Waits until no node has decided anything for a while, although transactions are pending.
   *
   * @throws ScenarioException if more is decided than was in flight
   */
  void awaitStandstill(String when) {
    long before = height();
    Map<Integer, Long> last = heights();
    long since = System.nanoTime();
    long end = since + Eventually.LIMIT.toNanos();
    while (System.nanoTime() - since < STILL_NANOS) {
      Eventually.pause(50);
      Map<Integer, Long> now = heights();
      if (!now.equals(last)) {
        last = now;
        since = System.nanoTime();
      }
      long after = now.values().stream().mapToLong(Long::longValue).max().orElse(0);
      if (after > before + LEFT_OVER_BLOCKS) {
        throw new ScenarioException(
            "%s: without a quorum the network advanced from height %s to %s"
                .formatted(when, before, after));
      }
      if (System.nanoTime() > end) {
        throw new ScenarioException(when + ": the network did not halt: " + now);
      }
    }
  }

  /** Waits until a node has the blocks up to a height, with their payloads. */
  void awaitPayloads(int node, long height) {
    processes.awaitHeight(node, height);
    NodeApi api = processes.api(node);
    Eventually.until(
        "node " + node + " has the payloads up to height " + height,
        () ->
            api.required("/v0/node/sync-status").at("/missing_payloads/0").asLong(Long.MAX_VALUE)
                > height);
  }

  /** Returns whether a node has the chain from the genesis, rather than from a snapshot. */
  boolean hasAllBlocks(int node) {
    return processes.api(node).awaitAnswer("/v0/availability/leaf/1").isOk();
  }

  /**
   * Ends the load, waits for every accepted transaction, and compares the running nodes' chains
   * with each other and with what clients saw.
   *
   * @return the height that all nodes have in common
   * @throws ScenarioException naming everything that is wrong
   */
  long check() {
    clients.finish();
    watchers.finish();
    List<Integer> complete =
        running.stream().filter(node -> retries || hasAllBlocks(node)).toList();
    load.accepted().forEach((each, by) -> awaitTransaction(complete.getFirst(), each, by));
    long height = height();
    for (int node : running) {
      awaitPayloads(node, height);
      JsonNode last = processes.api(node).required("/v0/availability/block/" + height);
      history.block(node, height, ChainBlock.digest(last));
    }
    List<NodeChain> chains =
        complete.parallelStream().map(node -> NodeChain.read(processes.api(node), height)).toList();
    requireNone(HistoryChecker.check(history, chains, retries));
    return height;
  }

  /** Ends a scenario without retries with {@link #check}, and reports what was checked. */
  void conclude() {
    long height = check();
    report.line(
        "each of %s accepted transactions is decided once; nodes %s agree up to height %s"
            .formatted(load.accepted().size(), running, height));
  }

  @Override
  public void close() {
    clients.close();
    readers.close();
    commands.close();
    processes.close();
    proxies.values().forEach(ChaosProxy::close);
  }

  private void awaitTransaction(int node, Submission transaction, int acceptedBy) {
    Eventually.until(
        "node %s decides transaction %s, which node %s accepted"
            .formatted(node, transaction.hash, acceptedBy),
        () -> transaction.isDecided(processes.api(node)));
  }

  private Map<Integer, Long> heights() {
    Map<Integer, Long> heights = new TreeMap<>();
    for (int node : processes.running()) {
      processes.api(node).height().ifPresent(height -> heights.put(node, height));
    }
    return heights;
  }

  private ChaosProxy startProxy(int node) {
    try {
      long seed = Math.abs(setup.seed() % 1_000_000) + node;
      return ChaosProxy.start(ProcessNetwork.freePort(), "127.0.0.1", processes.cdnPort(), seed);
    } catch (IOException e) {
      throw new ScenarioException("cannot start a proxy: " + e.getMessage(), e);
    }
  }

  private static void requireNone(List<String> complaints) {
    if (!complaints.isEmpty()) {
      throw new ScenarioException(String.join("\n", complaints));
    }
  }
}

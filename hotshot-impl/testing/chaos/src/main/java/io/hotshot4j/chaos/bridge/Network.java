package io.hotshot4j.chaos.bridge;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.chaos.bridge.Evidence.Sample;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ProxyProvider;
import io.hotshot4j.harness.ScenarioException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/** Four founders, of which the first is the writer, and one node that joins later. */
final class Network implements AutoCloseable {
  private static final int FOUNDERS = 4;
  private static final int KILLED = 128 + 9;

  /** A process with its own provider. */
  record Node(
      String name, NodeHome home, int port, int mesh, ProxyProvider provider, Program program) {
    @Override
    public String toString() {
      return name;
    }
  }

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Path directory;
  private final String payer;
  private final List<Node> nodes = new ArrayList<>();
  private final List<Node> running = new CopyOnWriteArrayList<>();
  private final Set<Node> serving = new CopyOnWriteArraySet<>();
  private final AtomicReference<Sample> newest = new AtomicReference<>(new Sample(0, 0, 0, 0, 0));
  private final Genesis genesis;
  private String bridge = "";

  Network(Path directory, L1Chain l1, String payer) throws IOException {
    this.directory = directory;
    this.payer = payer;
    for (int i = 0; i <= FOUNDERS; i++) {
      int index = i;
      String name = "node" + i;
      Path log = directory.resolve(name + ".log");
      NodeHome home = NodeHome.of(directory.resolve(name));
      Program program = new Program(name, log, log, () -> command(nodes.get(index)));
      nodes.add(
          new Node(name, home, FreePorts.next(), FreePorts.next(), new ProxyProvider(l1), program));
    }
    genesis =
        Rollup.genesis(
            founders().stream().map(it -> Seat.of(it.home().key())).toList(),
            new Coins(),
            Anvil.CHAIN_ID);
    GenesisFile.write(directory.resolve("genesis.json"), genesis);
  }

  private List<String> command(Node node) {
    String peers =
        nodes.stream().map(it -> "127.0.0.1:" + it.mesh()).collect(Collectors.joining(","));
    List<String> command =
        Program.java(
            "-Dsun.net.httpserver.nodelay=true",
            "-cp",
            System.getProperty("java.class.path"),
            DrillNode.class.getName(),
            directory.toString(),
            node.name(),
            "" + node.port(),
            "" + node.mesh(),
            peers,
            bridge,
            node.provider().url().toString());
    if (node.equals(writer())) {
      command.add(payer);
    }
    return command;
  }

  Genesis genesis() {
    return genesis;
  }

  List<Node> founders() {
    return nodes.subList(0, FOUNDERS);
  }

  Node writer() {
    return nodes.getFirst();
  }

  Node joiner() {
    return nodes.get(FOUNDERS);
  }

  /** Returns the nodes that have been started and not killed. */
  List<Node> running() {
    return List.copyOf(running);
  }

  /** Lets users send to a node, until it is killed. */
  void serve(Node node) {
    serving.add(node);
  }

  void stopServing(Node node) {
    serving.remove(node);
  }

  Node any(Random random) throws IOException {
    List<Node> now = List.copyOf(serving);
    if (now.isEmpty()) {
      throw new IOException("no node is serving");
    }
    return now.get(random.nextInt(now.size()));
  }

  void startFounders(String contract) {
    bridge = contract;
    founders().forEach(this::start);
    serving.addAll(founders());
  }

  synchronized void start(Node node) {
    node.program().start();
    running.add(node);
  }

  /** Sends SIGKILL to all of them at once, and requires that they have died of it. */
  synchronized void kill(List<Node> victims) {
    running.removeAll(victims);
    victims.forEach(this::stopServing);
    victims.forEach(node -> node.program().signalKill());
    for (Node node : victims) {
      if (node.program().awaitEnd() != KILLED) {
        throw new ScenarioException(node + " had exited by itself:\n" + node.program().tail());
      }
    }
  }

  synchronized void requireAlive() {
    for (Node node : running) {
      if (!node.program().isAlive()) {
        throw new ScenarioException(node + " has exited:\n" + node.program().tail());
      }
    }
  }

  /** Sends a command of {@link DrillNode}. */
  String ask(Node node, String command) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port()))
            .timeout(Duration.ofSeconds(45))
            .POST(HttpRequest.BodyPublishers.ofString(command))
            .build();
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException(node + ": " + response.body().strip());
    }
    return response.body().strip();
  }

  Sample sample(Node node) throws IOException, InterruptedException {
    Sample sample = Sample.parse(ask(node, "sample"));
    newest.accumulateAndGet(sample, (a, b) -> b.height() > a.height() ? b : a);
    return sample;
  }

  /** Returns the highest state that any node has shown. */
  Sample newest() {
    return newest.updateAndGet(sample -> sample);
  }

  @Override
  public synchronized void close() {
    running.clear();
    nodes.forEach(node -> node.program().close());
    nodes.forEach(node -> node.provider().close());
  }
}

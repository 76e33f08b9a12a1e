package io.hotshot4j.examples.chaos.process;

import io.hotshot4j.examples.chaos.history.NodeChain;
import io.hotshot4j.examples.chaos.proxy.ChaosProxy;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A CDN server and sequencers as processes of their own, numbered from 1; none outlives {@link
 * #close}. With proxies, each node reaches the CDN server through one of its own, and at first uses
 * no other path, which would bypass the proxy's faults.
 */
public final class ProcessNetwork implements AutoCloseable {
  /** Timing with which a network decides much sooner than with the defaults. */
  static final List<String> QUICK_TIMING =
      List.of("--min-propose-time=20ms", "--max-propose-time=500ms", "--next-view-timeout=1s");

  /** Options of the CDN server of such a network. */
  static final List<String> QUICK = with(QUICK_TIMING, "--start-delay=0s");

  private final Hosts hosts;
  private final List<String> cdnOptions;
  private final Path directory;
  private final int size;
  private final long proxySeed;
  private final int cdnPort = FreePorts.next();
  private final Map<Integer, Program> sequencers = new ConcurrentSkipListMap<>();
  private final Set<Program> others = ConcurrentHashMap.newKeySet();
  private final Map<Integer, NodeApi> apis = new ConcurrentSkipListMap<>();
  private final Map<Integer, ChaosProxy> proxies = new ConcurrentSkipListMap<>();

  /** Handing each response to a pool of threads would cost more than the request itself. */
  private final HttpClient http =
      HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).executor(Runnable::run).build();

  private volatile Path bin;
  private volatile Program cdn;
  private volatile boolean isCdnOnly;

  /**
   * A network; nothing runs yet.
   *
   * @param bin directory of the launchers
   * @param directory for state and logs
   * @param size number of members
   * @param proxySeed seed of the proxies between nodes and CDN server; none if negative
   * @param cdnOptions for the CDN server
   * @param nodeOptions for each sequencer
   */
  ProcessNetwork(
      Path bin,
      Path directory,
      int size,
      long proxySeed,
      List<String> cdnOptions,
      List<String> nodeOptions) {
    this(bin, directory, size, proxySeed, cdnOptions, nodeOptions, Hosts.LOOPBACK);
  }

  /** The same on other hosts. */
  ProcessNetwork(
      Path bin,
      Path directory,
      int size,
      long proxySeed,
      List<String> cdnOptions,
      List<String> nodeOptions,
      Hosts hosts) {
    this.hosts = hosts;
    this.cdnOptions = List.copyOf(cdnOptions);
    this.bin = bin;
    this.directory = directory;
    this.size = size;
    this.proxySeed = proxySeed;
    this.isCdnOnly = proxySeed >= 0;
    this.cdn = cdnServer(bin, directory, cdnOptions, cdnPort, size);
    for (int node = 1; node <= size; node++) {
      add(nodeOptions);
    }
  }

  /** Adds a node without starting it, and returns its number. Later nodes are not founders. */
  int add(List<String> options) {
    int node = apis.size() + 1;
    if (proxySeed >= 0) {
      proxies.put(node, startProxy(proxySeed + node));
    }
    apis.put(node, new NodeApi(http, node, hosts.api(node), FreePorts.next()));
    configure(node, options);
    return node;
  }

  /** Sets the options for the next starts of a node that does not run. */
  void configure(int node, List<String> options) {
    int target = proxySeed >= 0 ? proxy(node).port() : cdnPort;
    sequencers.put(
        node, sequencer("sequencer-" + node, node, api(node).port(), target, state(node), options));
  }

  /** Takes the programs from other launchers, once they are configured again. */
  void install(Path launchers) {
    bin = launchers;
  }

  /** Whether nodes send everything through the CDN server, instead of using the default paths. */
  boolean isCdnOnly() {
    return isCdnOnly;
  }

  /** Sets that for the nodes that are configured from now on. */
  void cdnOnly(boolean only) {
    isCdnOnly = only;
  }

  /** Configures the CDN server again; it must not be running. */
  void configureCdn() {
    cdn = cdnServer(bin, directory, cdnOptions, cdnPort, size);
  }

  /** Starts everything; returns when every node is ready. */
  public void start() {
    start(Map.of());
  }

  /** The same with these environment variables for all. */
  void start(Map<String, String> environment) {
    cdn.start(environment);
    sequencers.values().forEach(sequencer -> sequencer.start(environment));
    members().forEach(this::awaitReady);
  }

  /** The numbers of the members in the genesis. */
  public List<Integer> members() {
    return IntStream.rangeClosed(1, size).boxed().toList();
  }

  /** The most members that may fail with progress guaranteed. */
  public int tolerated() {
    return (size - 1) / 3;
  }

  /** How many members are needed for progress. */
  public int quorum() {
    return size - tolerated();
  }

  /** Members whose process runs and is not paused. */
  public List<Integer> running() {
    return members().stream().filter(node -> sequencer(node).isRunning()).toList();
  }

  /**
   * Whether the JVM of a member has been started and has not answered yet. Heavy load then tests
   * nothing that it did not test while the member was dead, and makes the start twice as long.
   */
  boolean isBooting() {
    return running().stream()
        .anyMatch(node -> !api(node).hasAnsweredSince(sequencer(node).startNanos()));
  }

  /** The chains of nodes from the genesis to a height, read at the same time. */
  List<NodeChain> chains(List<Integer> nodes, long height) {
    return nodes.parallelStream().map(node -> api(node).chain(height)).toList();
  }

  /** The API of a node, whether it runs or not. */
  public NodeApi api(int node) {
    return find(apis, node);
  }

  /** The proxy between a node and the CDN server. */
  public ChaosProxy proxy(int node) {
    return find(proxies, node);
  }

  /** The state directory of a node. */
  Path state(int node) {
    return directory.resolve("state-" + node);
  }

  Program cdn() {
    return cdn;
  }

  int cdnPort() {
    return cdnPort;
  }

  Program sequencer(int node) {
    return find(sequencers, node);
  }

  /** A further process with any state directory, for tests of misuse. Ended by the caller. */
  Program stranger(String name, Path state) {
    return sequencer(name, Hosts.NO_NODE, FreePorts.next(), cdnPort, state, List.of());
  }

  /** A sequencer that is no member. */
  record Observer(Program program, NodeApi api) {}

  /** A further process with a new key and no state. Ended by the caller. */
  Observer observer(String name) {
    int port = FreePorts.next();
    Program program = sequencer(name, Hosts.NO_NODE, port, cdnPort, Path.of("memory"), List.of());
    others.add(program);
    return new Observer(program, new NodeApi(http, size + 1, port));
  }

  /** Deletes the state of a node that does not run, but for its key. */
  void wipe(int node) {
    Path key = state(node).resolve("key.pem");
    try (Stream<Path> files = Files.walk(state(node))) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        if (!file.equals(key) && !file.equals(state(node))) {
          Files.delete(file);
        }
      }
    } catch (IOException e) {
      throw new ScenarioException("cannot delete the state of node " + node + ": " + e, e);
    }
  }

  /** From now on each sync of a node's disk takes so much longer, until this is closed. */
  SlowDisk slowDisk(int node, Duration delay) {
    return SlowDisk.begin(sequencer(node), delay, directory.resolve("strace-" + node + ".log"));
  }

  /** A state directory with nothing in it but the key of a node. */
  Path copyOfKey(int node) {
    Path copy = directory.resolve("copy-of-" + node);
    try {
      if (!Files.isDirectory(copy)) {
        Files.createDirectories(copy);
      }

      Files.copy(state(node).resolve("key.pem"), copy.resolve("key.pem"));
    } catch (IOException e) {
      throw new ScenarioException("cannot copy a key: " + e.getMessage(), e);
    }
    return copy;
  }

  void awaitReady(int node) {
    Eventually.until(
        "node " + node + " is ready",
        () -> {
          if (!sequencer(node).isAlive()) {
            throw new ScenarioException("node " + node + " has exited: " + tail(node));
          }
          return api(node).isReady();
        });
  }

  /** The end of a node's log. */
  public String tail(int node) {
    List<String> lines = sequencer(node).log().lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - 15), lines.size()));
  }

  @Override
  public void close() {
    List<Program> all = new ArrayList<>(sequencers.values());
    all.add(cdn);
    all.addAll(others);
    all.forEach(Program::stopIfAlive);
    proxies.values().forEach(ChaosProxy::close);
  }

  /** Starts a node that does not run with other options from now on. */
  void restart(int node, List<String> options) {
    configure(node, options);
    sequencer(node).start();
  }

  private static List<String> with(List<String> more, String... command) {
    return Stream.concat(Stream.of(command), more.stream()).toList();
  }

  private Program sequencer(
      String name, int node, int port, int cdnTarget, Path state, List<String> options) {
    List<String> command = new ArrayList<>(hosts.prefix(node));
    command.addAll(
        List.of(
            bin.resolve("sequencer").toString(),
            "--port=" + port,
            "--host=" + hosts.api(node),
            "--storage=" + state));
    hosts.cdn().ifPresent(host -> command.add("--cdn-url=tcp://" + host + ":" + cdnTarget));
    if (isCdnOnly) {
      command.add("--transport=cdn");
    }
    command.addAll(options);
    return new Program(name, directory.resolve(name + ".log"), command);
  }

  private static Program cdnServer(
      Path bin, Path directory, List<String> options, int port, int size) {
    return new Program(
        "cdn-server",
        directory.resolve("cdn-server.log"),
        with(
            options,
            bin.resolve("cdn-server").toString(),
            "--port=" + port,
            "--num-nodes=" + size));
  }

  private ChaosProxy startProxy(long seed) {
    try {
      return ChaosProxy.start(FreePorts.next(), "127.0.0.1", cdnPort, seed);
    } catch (IOException e) {
      throw new ScenarioException("cannot start a proxy: " + e.getMessage(), e);
    }
  }

  private static <T> T find(Map<Integer, T> all, int node) {
    T found = all.get(node);
    if (found == null) {
      throw new IllegalArgumentException("node " + node + " does not exist or has no proxy");
    }
    return found;
  }
}

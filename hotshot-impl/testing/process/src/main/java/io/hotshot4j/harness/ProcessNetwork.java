package io.hotshot4j.harness;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.support.internal.transport.LocalAddresses;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A CDN server and sequencers, numbered from 1, as processes that the launchers start. None
 * outlives {@link #close}. A changed setting applies to a process from its next start.
 */
public final class ProcessNetwork implements AutoCloseable {
  /** Timing with which a network decides much sooner than with the defaults. */
  public static final List<String> QUICK_TIMING =
      List.of("--min-propose-time=20ms", "--max-propose-time=500ms", "--next-view-timeout=1s");

  private final Path directory;
  private final int size;
  private final Hosts hosts;
  private final Duration timeout;
  private final int cdnPort = freePort();
  private final Program cdn;
  private final Map<Integer, Node> nodes = new ConcurrentSkipListMap<>();
  private final List<Program> programs = new CopyOnWriteArrayList<>();
  private final List<String> cdnOptions;
  private final Map<Integer, List<String>> options = new ConcurrentHashMap<>();
  private volatile Path bin = Program.launchers();
  private volatile int announcedSize;
  private volatile IntUnaryOperator route = _ -> cdnPort;
  private volatile boolean isCdnOnly;
  private volatile Optional<ServerKey> cdnKey = Optional.empty();
  private volatile List<String> cdnAccess = List.of();

  /** A sequencer's process and its API. */
  public record Node(Program program, NodeApi api) {}

  /** Creates a network of {@code size} members on the loopback interface, without starting it. */
  public ProcessNetwork(Path directory, int size, String... cdnOptions) {
    this(directory, size, Hosts.LOOPBACK, NodeApi.TIMEOUT, List.of(cdnOptions));
  }

  /**
   * Creates a network without starting it.
   *
   * @param directory for state and logs
   * @param timeout the time limit of a request to a node
   */
  public ProcessNetwork(
      Path directory, int size, Hosts hosts, Duration timeout, List<String> cdnOptions) {
    this.directory = directory;
    this.size = size;
    this.announcedSize = size;
    this.hosts = hosts;
    this.timeout = timeout;
    this.cdnOptions = new CopyOnWriteArrayList<>(cdnOptions);
    this.cdn = program("cdn-server", this::cdnCommand);
    members().forEach(_ -> add());
    if (remoteCdn().isPresent()) {
      useTls("--observers=any");
    }
  }

  /**
   * Returns a free port, within the system property {@code chaos.ports=FIRST-LAST} if it is set.
   */
  public static int freePort() {
    String range = System.getProperty("chaos.ports");
    if (range == null) {
      return FreePorts.next();
    }
    try {
      String[] ends = range.split("-", 2);
      return FreePorts.next(Integer.parseInt(ends[0]), Integer.parseInt(ends[1]));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException(
          "chaos.ports is '" + range + "'; must be a range of ports such as 20000-20099", e);
    } catch (UncheckedIOException e) {
      throw new ScenarioException("no free port found in " + range, e);
    }
  }

  /** Returns the first of so many consecutive {@linkplain #freePort free ports}. */
  public static int firstOfFreePorts(int count) {
    int first = freePort();
    for (int last = first; last - first + 1 < count; ) {
      int next = freePort();
      first = next == last + 1 ? first : next;
      last = next;
    }
    return first;
  }

  /** Returns the options of a CDN server with {@link #QUICK_TIMING} and no start delay. */
  public static List<String> quick(String... more) {
    return Stream.of(QUICK_TIMING, List.of("--start-delay=0s"), List.of(more))
        .flatMap(List::stream)
        .toList();
  }

  /** Adds a node without starting it, and returns its number. Later nodes are not founders. */
  public int add() {
    int node = nodes.size() + 1;
    nodes.put(node, create("sequencer-" + node, node, state(node)));
    return node;
  }

  /** Creates a sequencer that has no number, with any data directory or {@code memory}. */
  public Node other(String name, Path state) {
    return create(name, Hosts.NO_NODE, state);
  }

  /**
   * Makes this a network of an earlier protocol version, for which no program writes a genesis.
   * Creates the members' keys, and gives the CDN server a genesis file. The server still admits any
   * key, so that nodes can be added. Call it before any start.
   *
   * @param daCommittee size of the DA committee; 0 if all members store all payloads
   */
  public void useProtocolVersion(int version, int daCommittee) {
    StringJoiner entries = new StringJoiner(",");
    for (int node : members()) {
      entries.add(createKey(node));
    }
    String committee = daCommittee == 0 ? "" : "\"daCommittee\": " + daCommittee + ", ";
    String text =
        "{\"protocolVersion\": %s, %s\"members\": [%s]}".formatted(version, committee, entries);
    try {
      Path file = Files.writeString(directory.resolve("genesis.json"), text);
      cdnOptions.add("--genesis=" + file);
      if (cdnCommand().stream().noneMatch(option -> option.startsWith("--observers"))) {
        cdnOptions.add("--observers=any");
      }
      Genesis genesis = GenesisFile.read(file, new AddressFields());
      for (int node : members()) {
        Founders.ofOldNetwork(state(node), genesis, genesis.committee().member(node - 1).key());
      }
    } catch (IOException e) {
      throw new ScenarioException("cannot write a genesis in " + directory + ": " + e, e);
    }
  }

  /** Creates a node's key, and returns its entry for a genesis file. */
  private String createKey(int node) {
    String name = "keygen-" + node;
    String key = state(node).resolve("key.pem").toString();
    List<String> command = List.of(bin.resolve("keygen").toString(), "--member", key);
    // The log is kept apart, because a JVM reports the options that it takes from the environment.
    Path log = directory.resolve(name + ".log");
    Path entry = directory.resolve(name + ".json");
    try (Program keygen = new Program(name, log, entry, () -> command)) {
      keygen.start();
      return keygen.awaitSuccess().output();
    }
  }

  /** Replaces the additional options of a node. */
  public void configure(int node, List<String> more) {
    options.put(node, List.copyOf(more));
  }

  /**
   * Makes the CDN server listen at its host's address with a key and these further options, and the
   * nodes connect over TLS. This is the default beyond loopback, for any key.
   */
  public void useTls(String... access) {
    cdnKey = cdnKey.or(() -> Optional.of(ServerKey.generate(directory)));
    cdnAccess =
        Stream.concat(Stream.of("--key=" + cdnKey.get().file()), Stream.of(access)).toList();
  }

  /** Gives neither the CDN server nor the nodes a key for TLS, as in a release without it. */
  public void useNoTls() {
    cdnKey = Optional.empty();
    cdnAccess = List.of();
  }

  /** Uses the launchers of another build. */
  public void install(Path launchers) {
    bin = launchers;
  }

  /** Makes the CDN server expect another number of members. */
  public void announce(int members) {
    announcedSize = members;
  }

  /** Sets the port at which each numbered node reaches the CDN server, such as that of a proxy. */
  public void route(IntUnaryOperator portOfNode) {
    route = portOfNode;
  }

  /** Sets whether nodes send everything through the CDN server, instead of the default paths. */
  public void cdnOnly(boolean only) {
    isCdnOnly = only;
  }

  public boolean isCdnOnly() {
    return isCdnOnly;
  }

  /** Starts the CDN server and the members, and waits until they are ready. */
  public void start() {
    start(Map.of());
  }

  /** The same, with additional environment variables for all. */
  public void start(Map<String, String> environment) {
    cdn.start(environment);
    members().forEach(node -> sequencer(node).start(environment));
    members().forEach(this::awaitReady);
  }

  /** Starts a node with these additional options from now on, and returns at once. */
  public NodeApi start(int node, String... more) {
    configure(node, List.of(more));
    sequencer(node).start();
    return api(node);
  }

  /** Runs a command such as {@code rejoin} on the data directory of a stopped node. */
  public void prepare(int node, String command, String... more) {
    ProcessBuilder builder =
        new ProcessBuilder(bin.resolve("sequencer").toString(), command, state(node).toString());
    builder.command().addAll(List.of(more));
    builder.environment().put("HOTSHOT4J_JAVA_OPTS", Program.JAVA_OPTIONS);
    Program.run(builder);
  }

  /** Returns the numbers of the members in the genesis. */
  public List<Integer> members() {
    return IntStream.rangeClosed(1, size).boxed().toList();
  }

  /** Returns how many faulty members the network tolerates. */
  public int tolerated() {
    return (size - 1) / 3;
  }

  /** Returns how many members are needed for progress. */
  public int quorum() {
    return size - tolerated();
  }

  /** Returns the members whose process is alive and not paused. */
  public List<Integer> running() {
    return members().stream().filter(node -> sequencer(node).isRunning()).toList();
  }

  /** Returns whether a member has been started and has not answered a request since. */
  public boolean isBooting() {
    return running().stream()
        .anyMatch(node -> !api(node).hasAnsweredSince(sequencer(node).startNanos()));
  }

  /** Returns the directory for state and logs. */
  public Path directory() {
    return directory;
  }

  /** Returns the data directory of a node. */
  public Path state(int node) {
    return directory.resolve("state-" + node);
  }

  public Program cdn() {
    return cdn;
  }

  public int cdnPort() {
    return cdnPort;
  }

  public Program sequencer(int node) {
    return find(node).program();
  }

  public NodeApi api(int node) {
    return find(node).api();
  }

  /** Waits until a node is ready. A failure includes the node's reason and the end of its log. */
  public void awaitReady(int node) {
    try {
      sequencer(node)
          .await("node " + node + " is ready", () -> api(node).isReady() || isRemoved(node));
    } catch (ScenarioException e) {
      throw new ScenarioException(e.getMessage() + "\n/readyz: " + api(node).get("/readyz"), e);
    }
  }

  /** Waits until a node has reached a height. */
  public void awaitHeight(int node, long height) {
    sequencer(node)
        .await(
            "node " + node + " reaches height " + height,
            () -> api(node).height().orElse(-1) >= height);
  }

  /** Deletes a directory of a node that is not running, except for the files in {@code kept}. */
  public static void wipe(Path directory, Path... kept) {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        if (Stream.of(kept).noneMatch(each -> each.startsWith(file))) {
          Files.delete(file);
        }
      }
    } catch (IOException e) {
      throw new ScenarioException("cannot delete " + directory + ": " + e, e);
    }
  }

  @Override
  public void close() {
    programs.forEach(Program::signalKill);
    programs.forEach(Program::close);
  }

  private Node create(String name, int node, Path state) {
    NodeApi api = new NodeApi(node, hosts.api(node), freePort(), timeout);
    return new Node(program(name, () -> command(node, api.port(), state)), api);
  }

  /** Creates a program, without starting it, that logs here and ends with this network. */
  public Program program(String name, Supplier<List<String>> command) {
    Path log = directory.resolve(name + ".log");
    Program program = new Program(name, log, log, command);
    programs.add(program);
    return program;
  }

  private List<String> command(int node, int port, Path state) {
    List<String> command = new ArrayList<>(hosts.prefix(node));
    command.add(bin.resolve("sequencer").toString());
    command.addAll(List.of("--port=" + port, "--host=" + hosts.api(node), "--storage=" + state));
    int target = node == Hosts.NO_NODE ? cdnPort : route.applyAsInt(node);
    String scheme = cdnKey.map(key -> "tls://" + key.publicKey() + "@").orElse("tcp://");
    hosts.cdn().ifPresent(host -> command.add("--cdn-url=" + scheme + host + ":" + target));
    if (isCdnOnly) {
      command.add("--transport=cdn");
    }
    command.addAll(options.getOrDefault(node, List.of()));
    return command;
  }

  private List<String> cdnCommand() {
    String program = bin.resolve("cdn-server").toString();
    List<String> command =
        new ArrayList<>(List.of(program, "-p", "" + cdnPort, "-n", "" + announcedSize));
    remoteCdn().ifPresent(host -> command.add("--host=" + host));
    command.addAll(cdnAccess);
    command.addAll(cdnOptions);
    return command;
  }

  /** Returns the CDN server's address, unless there is none or it is on loopback. */
  private Optional<String> remoteCdn() {
    return hosts.cdn().filter(host -> !LocalAddresses.isLoopback(host));
  }

  private Node find(int node) {
    Node found = nodes.get(node);
    if (found == null) {
      throw new IllegalArgumentException("node " + node + " does not exist");
    }
    return found;
  }

  /** Returns whether a node would be ready if its key had not been removed. */
  private boolean isRemoved(int node) {
    return api(node).get("/readyz").toString().contains("so it accepts no transactions");
  }
}

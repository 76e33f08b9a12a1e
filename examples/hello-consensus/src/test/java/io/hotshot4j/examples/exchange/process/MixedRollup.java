package io.hotshot4j.examples.exchange.process;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.examples.exchange.Exchange;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import io.hotshot4j.storage.GenesisFile;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Four processes of an earlier release's exchange, with one more call: a {@code Note} of any
 * length, to fill blocks. That release creates the keys, the genesis and the contracts. An upgrade
 * keeps the machine, and compiles it for this tree's libraries.
 */
final class MixedRollup implements AutoCloseable {
  static final List<Integer> NODES = List.of(0, 1, 2, 3);

  /** A node that is no member, and starts last. */
  static final int OBSERVER = 4;

  private static final int ALL = NODES.size() + 1;

  /** In the middle, so that each release has to post signatures of the other. */
  private static final int PAYER = 2;

  private static final Pattern PENDING =
      Pattern.compile("(?m)^hotshot_pool_transactions\\S* (\\S+)$");

  private final int firstPort = ProcessNetwork.firstOfFreePorts(3 * ALL);
  private final List<Program> processes = new ArrayList<>();
  private final Set<Integer> upgraded = new HashSet<>();
  private final Path directory;
  private final String oldClassPath;
  private final String newClassPath;
  private final Map<String, String> environment;
  private final String bridge;

  /** Sets up the network without starting it. */
  MixedRollup(Path release, Path directory, URI l1) throws IOException {
    this.directory = directory;
    Path old = release.resolve("examples/hello-consensus");
    String source = withNotes(old);
    oldClassPath = compile(source, "old", old.resolve("target/lib"));
    newClassPath = compile(upgraded(source), "new", Path.of("target/lib").toAbsolutePath());
    environment =
        Map.of("ROLLUP_L1_PROVIDER", l1.toString(), "ROLLUP_GENESIS", "" + file("genesis.json"));

    List<String> genesis = new ArrayList<>(List.of("genesis", "--out=" + file("genesis.json")));
    for (int node : NODES) {
      genesis.add("" + run(oldClassPath, List.of("keys", "--member", key(node))));
    }
    for (int node : IntStream.range(0, ALL).toArray()) {
      Path log = file(node + ".log");
      processes.add(new Program("node " + node, log, log, () -> nodeCommand(node)));
    }
    run(oldClassPath, genesis);
    Files.writeString(file("payer"), Mnemonic.secret(Anvil.MNEMONIC, 9).toHex());
    Path deployed =
        run(oldClassPath, List.of("deploy", "--step=1", "--payer-file=" + file("payer")));
    bridge = Files.readString(deployed).strip();
  }

  Genesis genesis() {
    return GenesisFile.read(file("genesis.json"));
  }

  String bridge() {
    return bridge;
  }

  NodeApi api(int node) {
    return new NodeApi(node, firstPort + node);
  }

  /** Starts all nodes with the old libraries, and waits until they are ready. */
  void start() {
    NODES.forEach(node -> processes.get(node).start(environment));
    NODES.forEach(this::awaitReady);
  }

  void stop(int node) {
    processes.get(node).stop(Eventually.LIMIT);
  }

  /** Holds consensus up until node 0 has so many pending transactions, by pausing two members. */
  void gatherBacklog(int transactions, Runnable submit) {
    List<Program> paused = processes.subList(2, 4);
    paused.forEach(Program::pause);
    try {
      submit.run();
      processes.getFirst().await("node 0 has a backlog", () -> pending(0) >= transactions);
    } finally {
      paused.forEach(Program::resume);
    }
  }

  private double pending(int node) {
    Matcher metric = PENDING.matcher(api(node).requiredText("/metrics"));
    return metric.find() ? Double.parseDouble(metric.group(1)) : 0;
  }

  /** Starts a stopped node with this tree's packaged libraries, and waits until it is ready. */
  void startUpgraded(int node) {
    upgraded.add(node);
    processes.get(node).start(environment);
    awaitReady(node);
  }

  /** Starts a node with a new key and an empty directory, and waits until it has caught up. */
  void startObserver() throws IOException {
    run(newClassPath, List.of("keys", key(OBSERVER)));
    startUpgraded(OBSERVER);
  }

  /** Checks the stored chain of a stopped node, and returns the report. */
  String check(int node) throws IOException {
    return Files.readString(run(newClassPath, List.of("check", "" + file("node" + node))));
  }

  /** Runs a {@code members} command of this tree against a node, and returns its output. */
  String members(int node, String... arguments) throws IOException {
    String url = "--url=http://127.0.0.1:" + operatorPort(node);
    List<String> all = Stream.concat(Stream.of("members"), Stream.of(arguments)).toList();
    return Files.readString(
        run(newClassPath, Stream.concat(all.stream(), Stream.of(url)).toList()));
  }

  /** Proposes a change, has three members approve it, and waits until it has taken effect. */
  String change(String edit) throws IOException {
    String change = "" + Files.writeString(file("change.json"), members(0, "propose", edit));
    for (int node : NODES.subList(0, 3)) {
      run(newClassPath, List.of("members", "approve", change, "--key=" + key(node)));
    }
    return members(1, "submit", change, "--timeout=3m");
  }

  /** Returns the upgraded nodes and the end of each log. */
  String describe() {
    return processes.stream()
        .limit(upgraded.contains(OBSERVER) ? ALL : NODES.size())
        .map(process -> process.name() + ":\n" + process.tail())
        .collect(Collectors.joining("\n", "upgraded: " + upgraded + "\n", ""));
  }

  @Override
  public void close() {
    processes.forEach(Program::close);
  }

  private static String withNotes(Path module) throws IOException {
    String name = Exchange.class.getName().replace('.', '/') + ".java";
    return Files.readString(module.resolve("src/main/java/" + name))
        .replace(
            "record Cancel(",
            "record Note(long fee, String text) implements Call {} record Cancel(")
        .replace("// end:fee", "if (call instanceof Note) { return Outcome.done(\"noted\"); }");
  }

  /** Applies the steps of doc/upgrading.md to a release's exchange. */
  private static String upgraded(String source) {
    return source.replace("Account.recipientOf(deposit)", "Account.recipientOf(state, deposit)");
  }

  /** Compiles the exchange for the libraries in a directory, and returns the class path of both. */
  private String compile(String source, String name, Path libraries) throws IOException {
    Path classes = Files.createDirectories(file(name));
    Path copy = Files.writeString(classes.resolve("Exchange.java"), source);
    String jars;
    try (Stream<Path> files = Files.list(libraries)) {
      jars = files.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
    String[] arguments = {"-proc:none", "-cp", jars, "-d", "" + classes, "" + copy};
    if (ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments) != 0) {
      throw new IOException("the previous release's exchange does not compile for " + libraries);
    }
    return classes + File.pathSeparator + libraries + "/*";
  }

  private void awaitReady(int node) {
    processes.get(node).await("node " + node + " is ready", api(node)::isReady);
  }

  private List<String> nodeCommand(int node) {
    int firstPeerPort = firstPort + ALL;
    List<String> command =
        exchange(
            upgraded.contains(node) ? newClassPath : oldClassPath,
            List.of(
                "run",
                "--home=" + file("node" + node),
                "--bridge=" + bridge,
                "--l1-poll-interval=500ms",
                "--port=" + api(node).port(),
                "--peer-host=127.0.0.1",
                "--peer-port=" + (firstPeerPort + node),
                "--peers=127.0.0.1:" + firstPeerPort + ",127.0.0.1:" + (firstPeerPort + 1)));
    if (upgraded.contains(node)) {
      // Without the optimizing compiler, a leader decodes too few large calls in its time.
      command.addAll(
          command.indexOf("-cp"),
          List.of("@" + Program.launchers().resolve("jvm.options"), "-XX:TieredStopAtLevel=4"));
      command.addAll(
          List.of(
              "--protocol-version=4",
              "--operator-port=" + operatorPort(node),
              "--peer-observers=1",
              "--min-transactions=8",
              "--max-propose-time=50ms",
              "--retain=all"));
    } else {
      command.add("--first-start");
    }
    if (node == PAYER) {
      command.addAll(List.of("--payer-file=" + file("payer"), "--l1-post-interval=2s"));
    }
    return command;
  }

  /** Runs a command, and returns the file with its output. */
  private Path run(String classPath, List<String> arguments) throws IOException {
    String name = arguments.getFirst();
    Path output = Files.createTempFile(directory, name, ".out");
    try (Program command =
        new Program(name, file(name + ".log"), output, () -> exchange(classPath, arguments))) {
      command.start(environment);
      return command.awaitSuccess().outputFile();
    }
  }

  private static List<String> exchange(String classPath, List<String> arguments) {
    List<String> command = Program.java("-Xmx1g", "-cp", classPath, Exchange.class.getName());
    command.addAll(arguments);
    return command;
  }

  private int operatorPort(int node) {
    return firstPort + 2 * ALL + node;
  }

  private String key(int node) {
    return "" + file("node" + node + "/key.pem");
  }

  private Path file(String name) {
    return directory.resolve(name);
  }
}

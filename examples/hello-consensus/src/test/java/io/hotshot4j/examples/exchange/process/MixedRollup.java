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
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/**
 * Four processes of the exchange as an earlier release has compiled it. That release creates the
 * keys, the genesis and the contracts. An upgrade keeps that release's machine, and compiles it for
 * this tree's libraries.
 */
final class MixedRollup implements AutoCloseable {
  static final List<Integer> NODES = List.of(0, 1, 2, 3);

  /** In the middle, so that each release has to post signatures of the other. */
  private static final int PAYER = 2;

  private final int firstPort = ProcessNetwork.firstOfFreePorts(2 * NODES.size());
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
    Path old = release.resolve("examples/hello-consensus/target");
    // Not the jar, whose manifest would add the old libraries behind the new ones.
    oldClassPath = old.resolve("classes") + File.pathSeparator + old + "/lib/*";
    newClassPath =
        compileExchange(release)
            + File.pathSeparator
            + Path.of("target").toAbsolutePath()
            + "/lib/*";
    environment =
        Map.of("ROLLUP_L1_PROVIDER", l1.toString(), "ROLLUP_GENESIS", "" + file("genesis.json"));

    List<String> genesis = new ArrayList<>(List.of("genesis", "--out=" + file("genesis.json")));
    for (int node : NODES) {
      genesis.add("" + run(List.of("keys", "--member", "" + file("node" + node + "/key.pem"))));
      Path log = file(node + ".log");
      processes.add(new Program("node " + node, log, log, () -> nodeCommand(node)));
    }
    run(genesis);
    Files.writeString(file("payer"), Mnemonic.secret(Anvil.MNEMONIC, 9).toHex());
    Path deployed = run(List.of("deploy", "--step=1", "--payer-file=" + file("payer")));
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
    processes.forEach(process -> process.start(environment));
    NODES.forEach(this::awaitReady);
  }

  void stop(int node) {
    processes.get(node).stop(Eventually.LIMIT);
  }

  /** Starts a stopped node with this tree's packaged libraries, and waits until it is ready. */
  void startUpgraded(int node) {
    upgraded.add(node);
    processes.get(node).start(environment);
    awaitReady(node);
  }

  /** Returns the upgraded nodes and the end of each log. */
  String describe() {
    return processes.stream()
        .map(process -> process.name() + ":\n" + process.tail())
        .collect(Collectors.joining("\n", "upgraded: " + upgraded + "\n", ""));
  }

  @Override
  public void close() {
    processes.forEach(Program::close);
  }

  /** Applies the steps of doc/upgrading.md to a release's exchange, and returns its classes. */
  private Path compileExchange(Path release) throws IOException {
    String name = Exchange.class.getName().replace('.', '/') + ".java";
    String source =
        Files.readString(release.resolve("examples/hello-consensus/src/main/java/" + name))
            .replace("Account.recipientOf(deposit)", "Account.recipientOf(state, deposit)");
    Path copy = Files.writeString(file("Exchange.java"), source);
    Path classes = Files.createDirectories(file("classes"));
    String[] arguments = {"-proc:none", "-d", "" + classes, "" + copy};
    if (ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments) != 0) {
      throw new IOException("the previous release's exchange does not compile for this tree");
    }
    return classes;
  }

  private void awaitReady(int node) {
    processes.get(node).await("node " + node + " is ready", api(node)::isReady);
  }

  private List<String> nodeCommand(int node) {
    int firstPeerPort = firstPort + NODES.size();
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
    if (!upgraded.contains(node)) {
      command.add("--first-start");
    }
    if (node == PAYER) {
      command.addAll(List.of("--payer-file=" + file("payer"), "--l1-post-interval=2s"));
    }
    return command;
  }

  /** Runs a command of the old release, and returns the file with its output. */
  private Path run(List<String> arguments) throws IOException {
    String name = arguments.getFirst();
    Path output = Files.createTempFile(directory, name, ".out");
    try (Program command =
        new Program(name, file(name + ".log"), output, () -> exchange(oldClassPath, arguments))) {
      command.start(environment);
      return command.awaitSuccess().outputFile();
    }
  }

  private static List<String> exchange(String classPath, List<String> arguments) {
    List<String> command = Program.java("-cp", classPath, Exchange.class.getName());
    command.addAll(arguments);
    return command;
  }

  private Path file(String name) {
    return directory.resolve(name);
  }
}

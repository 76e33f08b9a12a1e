package io.hotshot4j.examples.exchange.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.examples.exchange.AuditedExchange;
import io.hotshot4j.examples.process.PackagedJar;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ScenarioException;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/** Operators who use only the program's commands, each as a process. */
final class Operators implements AutoCloseable {
  static final int NODES = 5;

  private static final ObjectMapper JSON = new ObjectMapper();

  private final int firstPort = ProcessNetwork.firstOfFreePorts(3 * NODES);
  private final Map<Integer, Program> nodes = new ConcurrentHashMap<>();
  private final Http http = new Http("operators", 1 << 20);
  private final Path directory;
  private final Map<String, String> environment = new HashMap<>();
  private int commands;

  Operators(Path directory, URI l1) {
    this.directory = directory;
    environment.put("ROLLUP_L1_PROVIDER", l1.toString());
  }

  /** Creates five keys and a network of the first four, and returns its bridge. */
  String createNetwork() throws IOException {
    for (int node = 0; node < NODES; node++) {
      Files.writeString(file("entry" + node), command("keys --member", key(node)));
    }
    command(
        "genesis --out",
        file("genesis.json"),
        file("entry0"),
        file("entry1"),
        file("entry2"),
        file("entry3"));
    Files.writeString(file("payer"), Mnemonic.secret(Anvil.MNEMONIC, 9).toHex());
    environment.put("ROLLUP_GENESIS", file("genesis.json").toString());
    String bridge = command("deploy --step 1 --payer-file", file("payer")).strip();
    environment.put("ROLLUP_BRIDGE", bridge);
    return bridge;
  }

  /** Runs a command that must succeed, and returns its output. */
  String command(String words, Object... more) {
    return run(0, words, more).output();
  }

  /** Runs a command that must end with this status, and returns the ended process. */
  Program run(int status, String words, Object... more) {
    List<String> arguments =
        Stream.concat(Stream.of(words.split(" ")), Stream.of(more).map(String::valueOf)).toList();
    List<String> command =
        Program.java("-cp", PackagedJar.CLASS_PATH, AuditedExchange.class.getName());
    command.addAll(arguments);
    String name = "command" + commands++;
    try (var program =
        new Program(words, file(name + ".log"), file(name + ".out"), () -> command)) {
      program.start(environment);
      // The command has its own timeout, which may exceed that of awaitEnd.
      while (program.isAlive()) {
        Eventually.pause(50);
      }
      assertEquals(status, program.awaitEnd(), () -> arguments + ": " + program.log() + tails());
      return program;
    }
  }

  /** Starts a founder for the first time. */
  void found(int node) {
    command("mark-new-key", home(node));
    start(node, 1);
  }

  void start(int node, int version, String... options) {
    List<String> command = program(version);
    command.addAll(List.of("run", "--home=" + home(node)));
    command.addAll(usualOptions(node));
    command.addAll(List.of(options));
    launch(node, command);
  }

  /** Stops a node, and gives a shell the commands that {@code recover} has printed for it. */
  void follow(int node, String advice, Path backup) {
    process(node).kill();
    String script =
        advice
            .lines()
            .filter(it -> it.startsWith("    "))
            .collect(Collectors.joining("\n"))
            .replace(" exchange run ", " exec \"$@\" run ")
            .replace(" exchange ", " \"$@\" ");
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "BACKUP=" + backup,
                "OPTIONS=" + String.join(" ", usualOptions(node)),
                "sh",
                "-ec",
                script,
                "sh"));
    command.addAll(program(1));
    launch(node, command);
  }

  private static List<String> program(int version) {
    return Program.java(
        "-Dversion=" + version, "-cp", PackagedJar.CLASS_PATH, AuditedExchange.class.getName());
  }

  private List<String> usualOptions(int node) {
    List<String> options =
        new ArrayList<>(
            List.of(
                "--l1-poll-interval=500ms",
                "--port=" + (firstPort + node),
                "--operator-port=" + (firstPort + NODES + node),
                "--peer-port=" + meshPort(node),
                "--peers=127.0.0.1:" + meshPort(0) + ",127.0.0.1:" + meshPort(1)));
    if (node == 0) {
      options.addAll(List.of("--payer-file=" + file("payer"), "--l1-post-interval=2s"));
    }
    return options;
  }

  private void launch(int node, List<String> command) {
    Program program = new Program("node " + node, file(node + ".log"), command);
    nodes.put(node, program);
    program.start(environment);
  }

  Program process(int node) {
    return Objects.requireNonNull(nodes.get(node));
  }

  void awaitReady(int node) {
    AtomicReference<IOException> last = new AtomicReference<>();
    try {
      process(node).awaitValue("readiness", () -> get(node, "/readyz", last::set));
    } catch (ScenarioException e) {
      throw new ScenarioException("/readyz: " + last.get(), e);
    }
  }

  /** Returns the machine's version in force, or 0 if the node does not answer. */
  long version(int node) {
    try {
      return http.getJson(url(node), "/v0/info", NodeApi.TIMEOUT)
          .field("machine_version")
          .integer();
    } catch (IOException _) {
      return 0;
    }
  }

  Optional<Json> get(int node, String path) {
    return get(node, path, _ -> {});
  }

  private Optional<Json> get(int node, String path, Consumer<IOException> onFailure) {
    try {
      return Optional.of(http.getJson(url(node), path, NodeApi.TIMEOUT));
    } catch (IOException e) {
      onFailure.accept(e);
      return Optional.empty();
    }
  }

  /** Returns the height at which a request has run, if the node confirms it within 3 s. */
  Optional<String> submit(int node, Request request) {
    var post =
        HttpRequest.newBuilder(url(node).resolve("/v0/requests"))
            .header("Content-Type", "text/plain")
            .POST(HttpRequest.BodyPublishers.ofString(request.encoded().toHex()));
    try {
      Http.Response answer = http.send(post, Duration.ofSeconds(3));
      return Optional.ofNullable(JSON.readTree(answer.body()).path("height").stringValue(null));
    } catch (IOException | JacksonException _) {
      return Optional.empty();
    }
  }

  URI url(int node) {
    return URI.create("http://127.0.0.1:" + (firstPort + node));
  }

  URI operatorUrl(int node) {
    return url(NODES + node);
  }

  private int meshPort(int node) {
    return firstPort + 2 * NODES + node;
  }

  Path home(int node) {
    return file("node" + node);
  }

  Path key(int node) {
    return home(node).resolve("key.pem");
  }

  Path file(String name) {
    return directory.resolve(name);
  }

  String tails() {
    return nodes.values().stream()
        .map(it -> "\n" + it.name() + ":\n" + it.tail())
        .collect(Collectors.joining());
  }

  @Override
  public void close() {
    nodes.values().forEach(Program::close);
    http.close();
  }
}

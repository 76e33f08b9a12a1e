package io.hotshot4j.examples.ledger.process;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.harness.Exposure;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ScenarioException;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One ledger in its own JVM, on the loopback interface. */
final class LedgerProcess implements AutoCloseable {
  static final String TOKEN = "test-token";
  private static final String JAR = "target/ledger.jar";
  private static final Duration DEADLINE = Duration.ofMinutes(2);
  private static final JsonMapper JSON = new JsonMapper();
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** A response. Without one, the status is one of the constants. */
  record Answer(int status, String body) {
    static final int NOT_SENT = 0;
    static final int LOST = -1;

    JsonNode json() {
      return JSON.readTree(body);
    }
  }

  final Path home;
  final PublicKey key;
  private final int httpPort = FreePorts.next();
  private final int meshPort = FreePorts.next();
  private volatile Optional<Program> process = Optional.empty();

  private LedgerProcess(Path home) throws IOException {
    this.home = home;
    try (var output =
        new ProcessBuilder(Program.java("-jar", JAR, "key", home.toString()))
            .start()
            .inputReader()) {
      key = PublicKey.parse(output.readLine());
    }
  }

  /** Creates homes, and a genesis with the first of them as its members. */
  static List<LedgerProcess> create(Path directory, int count, int members) throws IOException {

    List<LedgerProcess> nodes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      nodes.add(new LedgerProcess(directory.resolve("node" + i)));
    }
    List<PublicKey> keys = nodes.stream().limit(members).map(node -> node.key).toList();
    GenesisFile.write(
        directory.resolve("genesis.json"),
        GenesisRulesAndMachineVersion.newest(1).applyTo(Genesis.of(Committee.ofEqualStake(keys))));
    return nodes;
  }

  void start(List<LedgerProcess> peers) throws IOException {
    List<String> command =
        Program.java(
            "-Djava.io.tmpdir=" + home.getParent(), // A killed JVM leaves its files behind.
            "-jar",
            JAR,
            "--server.port=" + httpPort,
            "--ledger.token=" + TOKEN,
            "--hotshot.home=" + home,
            "--hotshot.genesis=" + home.resolveSibling("genesis.json"),
            "--hotshot.snapshot-every=50",
            "--hotshot.retained-blocks=50",
            "--hotshot.mesh.host=127.0.0.1",
            "--hotshot.mesh.port=" + meshPort,
            "--hotshot.mesh.peers="
                + peers.stream()
                    .map(peer -> "127.0.0.1:" + peer.meshPort)
                    .collect(Collectors.joining(",")));
    Path log = Path.of(home + ".log");
    Files.deleteIfExists(log);
    Program program = new Program(home.toString(), log, command);
    process = Optional.of(program);
    program.start();
  }

  /** Returns the output since the last start. */
  String log() {
    return process.orElseThrow().log();
  }

  void await(String what, BooleanSupplier condition) {
    try {
      process.orElseThrow().await(home + " waited for " + what, condition);
    } catch (ScenarioException e) {
      throw new AssertionError(health() + "\n" + log(), e);
    }
  }

  void awaitReady() {
    await("readiness", () -> get("/actuator/health/readiness").status() == 200);
  }

  JsonNode health() {
    return get("/actuator/health").json().at("/components/hotshot/details");
  }

  Answer balance(String account) {
    return get("/balance?account=" + account);
  }

  Answer get(String path) {
    return send(request(path));
  }

  Answer post(String path, String... headers) {
    HttpRequest.Builder request = request(path).POST(HttpRequest.BodyPublishers.noBody());
    return send(headers.length == 0 ? request : request.headers(headers));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + path))
        .timeout(DEADLINE);
  }

  private static Answer send(HttpRequest.Builder request) {
    try {
      var response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return new Answer(response.statusCode(), response.body());
    } catch (IOException e) {
      return new Answer(e instanceof ConnectException ? Answer.NOT_SENT : Answer.LOST, "{}");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new Answer(Answer.LOST, "{}");
    }
  }

  void requireLoopback() {
    Exposure.requireLoopback(process.orElseThrow());
  }

  /** Returns the status line of the response to a request for another host name. */
  String statusFor(String host) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", httpPort)) {
      String request = "GET /actuator/health HTTP/1.0\r\nHost: " + host + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8);
    }
  }

  /** Sends SIGKILL. */
  void kill() {
    process.ifPresent(Program::close);
  }

  @Override
  public void close() {
    kill();
  }
}

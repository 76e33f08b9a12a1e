package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Nodes that are all started with {@code java -jar} and no option but {@code --cdn-url}. */
@Tag("slow")
class IdenticalCommandsTest {
  private static final Pattern URL = Pattern.compile("http://localhost:(\\d+) ");
  private static final String FIRST_LEAF = "/v0/availability/leaf/1";
  private static final String REMINDER = "has no safety record and is not signing yet";

  @Test
  void theyFormANetworkAndAKilledNodeResumes(@TempDir Path directory) {
    try (var network =
        new ProcessNetwork(directory, 2, ProcessNetwork.quick().toArray(String[]::new))) {
      List<String> command = command(directory, network);
      Program first = network.program("first", () -> command);
      Program second = network.program("second", () -> command);
      List.of(network.cdn(), first, second).forEach(Program::start);
      String before = ready(first).submit(1, "before");
      ready(second).awaitTransaction(before);

      // Two members decide nothing unless the new process has the key of the killed one.
      second.kill();
      Program restarted = network.program("restarted", () -> command);
      restarted.start();
      ready(restarted).awaitTransaction(before);
      ready(first).awaitTransaction(ready(restarted).submit(1, "after"));
    }
  }

  /**
   * Three of four members lose their logs, and start without the fourth. Then they lose all but
   * their keys, and start with the fourth and a restarted server.
   */
  @Test
  void keysThatHaveRunStartNoSecondChain(@TempDir Path directory) throws IOException {
    try (var network =
        new ProcessNetwork(directory, 4, ProcessNetwork.quick().toArray(String[]::new))) {
      network.cdn().start();
      List<Program> nodes = start(network, "founder", 4);
      String first = ready(nodes.getFirst()).submit(1, "first");
      nodes.forEach(node -> ready(node).awaitTransaction(first));
      JsonNode leaf = api(nodes.getFirst()).required(FIRST_LEAF).required("leaf");
      List<Path> lost = homes(directory).subList(0, 3);

      nodes.forEach(Program::kill);
      lost.forEach(home -> ProcessNetwork.wipe(home.resolve("consensus")));
      nodes = start(network, "without-log", 3);
      nodes.forEach(IdenticalCommandsTest::requireToKeepWaiting);

      nodes.forEach(Program::kill);
      network.cdn().kill();
      lost.forEach(home -> ProcessNetwork.wipe(home, home.resolve("key.pem")));
      network.cdn().start();
      for (Program node : start(network, "with-key", 4)) {
        api(node).awaitTransaction(first);
        assertEquals(leaf, api(node).required(FIRST_LEAF).required("leaf"));
      }
    }
  }

  private static List<String> command(Path directory, ProcessNetwork network) {
    return Program.java(
        "-Dhotshot4j.state=" + directory,
        "-XX:SharedArchiveFile=target/classes.jsa",
        "-jar",
        Path.of("target/hotshot-sequencer.jar").toAbsolutePath().toString(),
        "--cdn-url",
        "tcp://localhost:" + network.cdnPort());
  }

  private static List<Program> start(ProcessNetwork network, String name, int count) {
    List<Program> nodes =
        IntStream.range(0, count)
            .mapToObj(i -> network.program(name + i, () -> command(network.directory(), network)))
            .toList();
    nodes.forEach(Program::start);
    return nodes;
  }

  /** Returns the data directories, in the order in which nodes take them. */
  private static List<Path> homes(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(it -> it.endsWith("key.pem")).map(Path::getParent).sorted().toList();
    }
  }

  /** Requires that a node still waits for a chain, three reminders after it has met the others. */
  private static void requireToKeepWaiting(Program node) {
    node.await("two peers", () -> count(node, "connected directly to member") >= 2);
    long reminders = count(node, REMINDER);
    node.await("three more reminders", () -> count(node, REMINDER) >= reminders + 3);
    String readiness = api(node).get("/readyz").toString();
    assertTrue(readiness.contains("0 of 3 reports; no peer has shown a chain"), readiness);
  }

  private static long count(Program node, String text) {
    return node.output().lines().filter(line -> line.contains(text)).count();
  }

  private static NodeApi api(Program node) {
    String port =
        node.awaitValue("the URL", () -> URL.matcher(node.output()).results().findFirst()).group(1);
    return new NodeApi(0, Integer.parseInt(port));
  }

  private static NodeApi ready(Program node) {
    NodeApi api = api(node);
    node.await(node.name() + " is ready", api::isReady);
    return api;
  }
}

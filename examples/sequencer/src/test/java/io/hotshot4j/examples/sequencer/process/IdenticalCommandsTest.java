package io.hotshot4j.examples.sequencer.process;

import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that are all started with {@code java -jar} and no option but {@code --cdn-url}. */
@Tag("slow")
class IdenticalCommandsTest {
  private static final Pattern URL = Pattern.compile("http://localhost:(\\d+) ");

  @Test
  void theyFormANetworkAndAKilledNodeResumes(@TempDir Path directory) {
    try (var network =
        new ProcessNetwork(directory, 2, ProcessNetwork.quick().toArray(String[]::new))) {
      List<String> command =
          Program.java(
              "-Dhotshot4j.state=" + directory,
              "-XX:SharedArchiveFile=target/classes.jsa",
              "-jar",
              Path.of("target/hotshot-sequencer.jar").toAbsolutePath().toString(),
              "--cdn-url",
              "tcp://localhost:" + network.cdnPort());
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

  private static NodeApi ready(Program node) {
    String port =
        node.awaitValue("the URL", () -> URL.matcher(node.output()).results().findFirst()).group(1);
    NodeApi api = new NodeApi(0, Integer.parseInt(port));
    node.await(node.name() + " is ready", api::isReady);
    return api;
  }
}

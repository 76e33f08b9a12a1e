package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.harness.Exposure;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With default options, the programs open nothing to other machines or to other users. */
@Tag("slow")
class ClosedByDefaultTest {
  private final int first = ProcessNetwork.firstOfFreePorts(3);
  @TempDir Path directory;

  @BeforeEach
  void requireLinux() {
    assumeTrue(Exposure.isKnown(), "the host does not support /proc");
  }

  @Test
  void listenersAreOnLoopbackAndFilesArePrivate() throws IOException {
    Path home = directory.resolve("home");
    Path log = directory.resolve("node.log");
    int metrics = first + 1;
    int api = first + 2;
    try (Program server =
            program("cdn-server -n 1 --start-delay 0s -p " + first + " --metrics-port " + metrics);
        Program node =
            program(
                "sequencer -c tcp://localhost:%d --port %d --warm-up false".formatted(first, api),
                "--storage=" + home,
                "--log-file=" + log)) {
      server.start();
      node.start();
      node.await(
          "readiness",
          () -> new NodeClient(api).get("/readyz").filter(it -> it.status() == 200).isPresent());
      assertTrue(ports(node).contains(api));
      Exposure.requireLoopback(node);
      node.kill(); // Leaves the database's WAL files behind.
      assertEquals(List.of(), Exposure.openFiles(home));
      assertEquals(List.of(), Exposure.openFiles(log));
      assertEquals(List.of(first, metrics), ports(server));
      Exposure.requireLoopback(server);
    }
  }

  private static List<Integer> ports(Program program) {
    return Exposure.listeners(program.pid().orElseThrow()).stream()
        .map(InetSocketAddress::getPort)
        .distinct()
        .sorted()
        .toList();
  }

  private Program program(String line, String... more) {
    String[] words = line.split(" ");
    String name = words[0];
    words[0] = Program.launchers().resolve(name).toString();
    return new Program(
        name,
        directory.resolve(name + ".out"),
        Stream.concat(Stream.of(words), Stream.of(more)).toList());
  }
}

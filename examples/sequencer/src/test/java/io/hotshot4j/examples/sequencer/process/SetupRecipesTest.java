package io.hotshot4j.examples.sequencer.process;

import static io.hotshot4j.examples.sequencer.process.Operator.assertDecides;
import static io.hotshot4j.examples.sequencer.process.Operator.assertNoWarning;
import static io.hotshot4j.examples.sequencer.process.Operator.awaitReady;
import static io.hotshot4j.examples.sequencer.process.Operator.bootstrap;
import static io.hotshot4j.examples.sequencer.process.Operator.certify;
import static io.hotshot4j.examples.sequencer.process.Operator.prepareMembers;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.harness.Machine;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.Recipe;
import io.hotshot4j.harness.Site;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The recipes of the operator's guides that each start a network of their own, word for word. */
@Tag("slow")
@Timeout(600)
class SetupRecipesTest {
  private Site site;

  @BeforeEach
  void open(@TempDir Path directory) {
    site = new Site(directory);
  }

  @AfterEach
  void close() {
    site.close();
  }

  @Test
  void theDemo() {
    Machine laptop = site.machine("laptop");
    laptop.serve(20000, ProcessNetwork.firstOfFreePorts(7));
    Recipe demo = Recipe.of("network/deploy.md", "demo --background");
    try {
      // The default ports may be promised to another test.
      String output = laptop.run(demo.with("--background", "--background --port 20000")).output();
      assertTrue(output.contains("sequencer-5"), output);
      for (int node = 1; node <= 5; node++) {
        String log = laptop.read(".state/demo/sequencer-" + node + ".log");
        assertFalse(log.split("(?<!not) ready: ", 2)[0].contains(" WARN "), log);
      }
    } finally {
      laptop.run(demo.with("(?s).*(examples/demo down)", "$1"));
    }
  }

  @Test
  void onOneMachine() {
    Machine laptop = site.machine("laptop");
    Program network = laptop.start(Recipe.of("network/deploy.md", "for port in"));
    List<Integer> ports = List.of(20001, 20002, 20003, 20004);
    network.awaitLog("node is running");
    ports.forEach(port -> laptop.api(port).awaitAnswer("/healthz"));
    assertDecides(ports, laptop::api);
    ports.forEach(port -> awaitReady(network, laptop.api(port)));
    assertNoWarning(network);
    laptop.run(Recipe.of("network/deploy.md", "transactions/latest"));
    laptop.run(Recipe.of("network/deploy.md", "| verify"));
  }

  @Test
  void espressosTwoCommandsInTheReadme() {
    Recipe commands = Recipe.of("../README.md", "cdn-server").with(" &", " --host localhost &");
    Program network = site.machine("laptop").start(commands);
    network.await(
        "four nodes are ready", () -> network.log().split("(?<!not) ready: ", -1).length > 4);
  }

  @Test
  void aCdnServerForAHundredMembers() {
    Program server =
        site.machine("cdn").start(Recipe.of("network/tuning.md", "MaxDirectMemorySize"));
    server.awaitLog("listening");
    assertNoWarning(server);
  }

  @Test
  void withoutACdnServer() {
    bootstrap(prepareMembers(site), Recipe.of("network/networking.md", "--peers member1"));
  }

  @Test
  void overNats() throws Exception {
    Optional<Path> program = Program.find("nats-server", "/usr/sbin");
    assumeTrue(program.isPresent(), "nats-server is not installed");
    Machine first = site.machine("nats1");
    certify(first, "/etc/nats/server.pem", "/etc/nats/server.key");
    for (String name : List.of("nats1", "nats2", "nats3")) {
      Machine server = site.machine(name);
      for (String file : List.of("/etc/nats/server.pem", "/etc/nats/server.key")) {
        server.write(file, first.read(file));
      }
      server.write(
          "/etc/nats/nats.conf",
          server.localize(Recipe.file("network/networking.md", "text"))
              + server.localize(Recipe.file("network/networking.md", "conf")));
      server.set("MEMBER_PASSWORD", "secret").set("OBSERVER_PASSWORD", "other");
      server.set("PATH", System.getenv("PATH") + ":" + program.get().getParent());
      server
          .start(
              new Recipe(
                  "network/networking.md",
                  "nats-server -c /etc/nats/nats.conf -a 0.0.0.0 -p 4222\n"))
          .awaitLog("Server is ready");
    }
    List<Machine> members = prepareMembers(site);
    for (Machine member : members) {
      member.write("nats-ca.pem", first.read("/etc/nats/server.pem"));
      member.write("nats-password", "secret\n");
    }
    bootstrap(members, Recipe.of("network/networking.md", "--nats-ca"));
  }
}

package io.hotshot4j.examples.sequencer.cli;

import static io.hotshot4j.program.internal.cli.ProgramNames.SEQUENCER;

import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.harness.Program;
import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.program.internal.commands.KeyProgram;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Four sequencers in this process, and three NATS servers of which the last loses its routes. */
@Tag("slow")
class NatsCutOffTest {
  private static final int SERVERS = 3;
  private static final int CUT_OFF = 2;

  /** Two members on each side, so that neither has a quorum. */
  private static final int[] SERVER_OF_MEMBER = {CUT_OFF, 0, 1, CUT_OFF};

  private final Deque<AutoCloseable> running = new ArrayDeque<>();
  private final int[] clientPorts = ports();
  private final int[] monitorPorts = ports();
  private final int[] routePorts = ports();
  private final int[] forwardedPorts = ports();
  private final List<NodeClient> members = new ArrayList<>();

  @TempDir private Path directory;

  private static int[] ports() {
    return IntStream.range(0, SERVERS).map(_ -> FreePorts.next()).toArray();
  }

  @AfterEach
  void stop() throws Exception {
    // The commands set the level for the whole JVM.
    LogLevel.INFO.apply();
    for (AutoCloseable part : running) {
      part.close();
    }
  }

  @Test
  void smallAndLargeTransactionsAreDecidedAgain() throws IOException {
    // Only the route between the first two servers avoids the forwarders.
    List<Forwarder> routes = new ArrayList<>();
    for (int server = 0; server < SERVERS; server++) {
      routes.add(new Forwarder(forwardedPorts[server], routePorts[server]));
      running.push(routes.get(server));
    }
    startServer(0, routePorts[1]);
    startServer(1, routePorts[0]);
    startServer(CUT_OFF, forwardedPorts[0], forwardedPorts[1]);
    startMembers();
    decide("before");

    for (Forwarder route : routes) {
      route.pass(false);
    }
    long cut = System.nanoTime();
    awaitRemotes(CUT_OFF, 0);
    decide("after");
    // PlacementTest has the limit, which would depend on the machine here.
    System.out.println("decided " + (System.nanoTime() - cut) / 1_000_000 + " ms after the cut");
  }

  private void startServer(int server, int... routes) {
    List<String> command =
        List.of(
            Program.find("nats-server", "/usr/sbin").orElseThrow().toString(),
            "--addr=127.0.0.1",
            "--port=" + clientPorts[server],
            "--http_port=" + monitorPorts[server],
            "--cluster_name=test",
            "--cluster=" + url(routePorts[server]),
            "--cluster_advertise=127.0.0.1:" + forwardedPorts[server],
            "--routes="
                + IntStream.of(routes)
                    .mapToObj(NatsCutOffTest::url)
                    .collect(Collectors.joining(",")));
    Program program = new Program("nats-server", directory.resolve(server + ".log"), command);
    running.push(program);
    program.start();
    awaitRemotes(server, server);
  }

  private void awaitRemotes(int server, int count) {
    NodeClient monitor = new NodeClient(monitorPorts[server]);
    Eventually.until(
        "server " + server + " reaches " + count + " others",
        () ->
            monitor
                .get("/varz")
                .filter(it -> it.body().path("remotes").asInt() == count)
                .isPresent());
  }

  private static String url(int port) {
    return "nats://127.0.0.1:" + port;
  }

  /** Each member is given one server, and learns the others from it. */
  private void startMembers() throws IOException {
    List<String> entries = new ArrayList<>();
    for (int member = 0; member < SERVER_OF_MEMBER.length; member++) {
      entries.add(
          Run.of(KeyProgram.commandLine(SEQUENCER, Map.of()), "--member", key(member)).out());
    }
    Path genesis = directory.resolve("genesis.json");
    Files.writeString(
        genesis,
        "{\"protocolVersion\": %s, \"members\": [%s]}"
            .formatted(SigningDomain.NEWEST_VERSION, String.join(",", entries)));
    for (int member = 0; member < SERVER_OF_MEMBER.length; member++) {
      Founders.home(
          directory.resolve("state-" + member),
          GenesisFile.read(genesis).committee().member(member).key());
      CommandLine program = SequencerProgram.commandLine(Map.of());
      program.parseArgs(
          "--nats-url=" + url(clientPorts[SERVER_OF_MEMBER[member]]),
          "--host=localhost",
          "--port=" + FreePorts.next(),
          "--key=" + key(member),
          "--genesis=" + genesis,
          "--storage=" + directory.resolve("state-" + member));
      Sequencer node = Sequencer.start(program.<SequencerProgram>getCommand().settings());
      running.push(node);
      members.add(new NodeClient(node.port()));
    }
    members.forEach(member -> awaitAnswer(member, "/readyz"));
  }

  private String key(int member) {
    return directory.resolve(member + ".pem").toString();
  }

  /** Submits a small and a large transaction on each side, and waits for them everywhere. */
  private void decide(String text) {
    List<String> hashes = new ArrayList<>();
    for (int member = 0; member < 2; member++) {
      hashes.add(members.get(member).submit(member, text));
      hashes.add(members.get(member).submit(member, text.repeat(10_000)));
    }
    for (NodeClient member : members) {
      hashes.forEach(hash -> awaitAnswer(member, "/v0/availability/transaction/hash/" + hash));
    }
  }

  private static void awaitAnswer(NodeClient member, String route) {
    Eventually.until(
        member.base() + route,
        () -> member.get(route).filter(answer -> answer.status() == 200).isPresent(),
        () -> member.get("/readyz"));
  }
}

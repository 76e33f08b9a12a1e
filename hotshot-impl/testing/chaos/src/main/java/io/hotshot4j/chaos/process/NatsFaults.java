package io.hotshot4j.chaos.process;

import static io.hotshot4j.chaos.process.MemberPaths.NATS;

import io.hotshot4j.harness.Hosts;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ScenarioException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Members with no CDN server talk through a cluster of three NATS servers, which are killed in
 * turn.
 */
final class NatsFaults {
  private static final int SERVERS = 3;

  private static final Hosts WITHOUT_CDN =
      new Hosts() {
        @Override
        public Optional<String> cdn() {
          return Optional.empty();
        }
      };

  private final List<Server> servers = new ArrayList<>();

  private record Server(Program program, int port, NodeApi monitor) {
    int clients() {
      return monitor.required("/varz").path("connections").intValue(0);
    }
  }

  private NatsFaults(Path program, ProcessNetwork network) {
    List<String> routes =
        IntStream.range(0, SERVERS).mapToObj(_ -> url(ProcessNetwork.freePort())).toList();
    for (int i = 1; i <= SERVERS; i++) {
      String name = "nats-server-" + i;
      int port = ProcessNetwork.freePort();
      int monitor = ProcessNetwork.freePort();
      List<String> command =
          List.of(
              program.toString(),
              "--addr=127.0.0.1",
              "--port=" + port,
              "--http_port=" + monitor,
              "--cluster_name=faults",
              "--cluster=" + routes.get(i - 1),
              "--routes=" + String.join(",", routes));
      servers.add(new Server(network.program(name, () -> command), port, new NodeApi(i, monitor)));
    }
  }

  static Optional<String> obstacle() {
    return program().isPresent()
        ? Optional.empty()
        : Optional.of("nats-server is neither on the PATH nor in /usr/sbin (package nats-server)");
  }

  static void run(Setup setup) {
    try (Stages stages = new Stages(setup, WITHOUT_CDN)) {
      NatsFaults cluster = new NatsFaults(program().orElseThrow(), stages.processes);
      cluster.servers.forEach(server -> server.program().start());
      cluster.awaitRoutes();
      cluster.configure(stages);
      stages.start(NATS);
      // The second kill hits clients that have already moved once, or a server that took them in.
      cluster.killBusiest(stages);
      cluster.killBusiest(stages);
      stages.conclude();
    }
  }

  private static Optional<Path> program() {
    return Program.find("nats-server", "/usr/sbin");
  }

  private static String url(int port) {
    return "nats://127.0.0.1:" + port;
  }

  private void configure(Stages stages) {
    String urls =
        servers.stream().map(server -> url(server.port())).collect(Collectors.joining(","));
    stages.configureWithoutCdn(List.of("--transport=nats", "--nats-url=" + urls));
  }

  private void killBusiest(Stages stages) {
    Server victim = servers.stream().max(Comparator.comparingInt(Server::clients)).orElseThrow();
    String name = victim.program().name();
    int clients = victim.clients();
    if (clients == 0) {
      throw new ScenarioException("no NATS server has a client");
    }
    stages.report.line("clients at the servers: " + servers.stream().map(Server::clients).toList());
    victim.program().kill();
    stages.hold("kill -9 of " + name, Stages.LONG, NATS);
    victim.program().start();
    awaitRoutes();
    stages.hold(name + " returns", Stages.SHORT, NATS);
  }

  private void awaitRoutes() {
    Predicate<JsonNode> isJoined = state -> state.path("remotes").intValue(0) == SERVERS - 1;
    for (Server server : servers) {
      Program program = server.program();
      program.await(
          program.name() + " joins the cluster",
          () -> server.monitor().body("/varz").filter(isJoined).isPresent());
    }
  }
}

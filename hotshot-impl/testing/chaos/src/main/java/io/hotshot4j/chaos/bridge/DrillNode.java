package io.hotshot4j.chaos.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.transport.tcp.MeshTransport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A node's process. It uses only the published API, and takes the drill's commands over HTTP. */
record DrillNode(Path directory, Rollup<String> rollup) {
  private static final long SNAPSHOT_BLOCKS = 100;

  /** Takes {@code DIRECTORY NAME HTTP_PORT MESH_PORT PEERS BRIDGE PROVIDER [PAYER]}. */
  public static void main(String[] args) throws Exception {
    // Nodes must not outlive a drill that is killed.
    var _ = ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> System.exit(1));
    Path directory = Path.of(args[0]);
    StateBuilder<String> node =
        ReplicatedState.builder(new Coins(), Backend.memory())
            .home(directory.resolve(args[1]))
            .genesis(directory.resolve("genesis.json"))
            .options(it -> it.withSnapshotEvery(SNAPSHOT_BLOCKS))
            .transport(
                it -> MeshTransport.open(it, Integer.parseInt(args[3]), args[4].split(",", -1)));
    Rollup.Builder<String> builder =
        Rollup.builder(node, args[5], URI.create(args[6]))
            .pollInterval(Duration.ofMillis(500))
            .interval(Duration.ofSeconds(1));
    if (args.length > 7) {
      builder.payer(args[7]);
    }
    Rollup<String> rollup = builder.start();
    var http = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(args[2])), 0);
    http.createContext("/", new DrillNode(directory, rollup)::serve);
    http.setExecutor(Executors.newCachedThreadPool());
    http.start();
    var ended = rollup.state().ended().handle((_, failure) -> "the node has ended: " + failure);
    System.err.println(ended.toCompletableFuture().join());
    System.exit(1);
  }

  private void serve(HttpExchange http) throws IOException {
    try (http) {
      int status = 200;
      String text;
      try {
        text = answer(new String(http.getRequestBody().readAllBytes(), UTF_8).split(" ", 2));
      } catch (Exception e) {
        // Failure policy: the drill repeats the command, and reports the last failure.
        status = 500;
        text = e.toString();
      }
      byte[] body = (text + "\n").getBytes(UTF_8);
      http.sendResponseHeaders(status, body.length);
      http.getResponseBody().write(body);
    }
  }

  private String answer(String[] command) throws Exception {
    String[] words = command[command.length - 1].split(" ", -1);
    return switch (command[0]) {
      case "execute" -> execute(command[1]);
      case "sample" -> read(Consistency.LOCAL, DrillNode::sample);
      case "journal" ->
          read(Consistency.LINEARIZABLE, it -> String.join("\n", Coins.journal(it, words[0])));
      case "claims" ->
          rollup.claims(words[0], Long.parseLong(words[1])).stream()
              .map(claim -> claim.encoded().toHex())
              .collect(Collectors.joining("\n"));
      case "propose" -> propose(home(words[0]), home(words[1])).encoded().toHex();
      case "submit" -> "" + rollup.members().submit(Change.decode(Bytes.ofHex(words[0])));
      case "member" ->
          ""
              + rollup
                  .members()
                  .committee()
                  .orElseThrow()
                  .indexOf(home(words[0]).publicKey())
                  .isPresent();
      case "stay" -> rollup.reasonToStay().orElse("");
      case "ready" ->
          ""
              + EnumSet.of(NodeReadiness.Reason.READY, NodeReadiness.Reason.REMOVED)
                  .contains(rollup.state().readiness().reason());
      case "problem" -> rollup.state().readiness().detail() + "; " + rollup.problem();
      default -> throw new IllegalArgumentException("unknown command " + command[0]);
    };
  }

  private String execute(String call) {
    try {
      rollup.state().execute(Transaction.ofUtf8(call)).join();
      return "done";
    } catch (CompletionException e) {
      if (e.getCause() instanceof RequestException failure && !failure.isInDoubt()) {
        return "refused " + failure.reason();
      }
      throw e;
    }
  }

  private Change propose(NodeHome leaver, NodeHome joiner) {
    return rollup
        .members()
        .propose(
            Duration.ofHours(1), it -> it.remove(leaver.publicKey()).add(Seat.of(joiner.key())));
  }

  private NodeHome home(String name) {
    return NodeHome.of(directory.resolve(name));
  }

  private String read(Consistency consistency, Function<StateView, String> query) {
    return rollup.state().read(consistency, query).join();
  }

  private static String sample(StateView state) {
    long delivered = state.l1Position().map(L1Position::next).orElse(0L);
    return state.height().value()
        + " "
        + delivered
        + " "
        + state.getLong(Coins.WITHDRAWALS)
        + " "
        + Coins.spendable(state)
        + " "
        + state.bridgedGwei();
  }
}

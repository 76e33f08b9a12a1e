package io.hotshot4j.examples.l2adaptor.demo;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.adaptor.Adaptor;
import io.hotshot4j.adaptor.AdaptorStatus;
import io.hotshot4j.adaptor.Position;
import io.hotshot4j.adaptor.RollupNode;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.program.internal.http.LoopbackHostCheck;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A small rollup node with the adaptor inside. Its state is the number of its transactions and a
 * running hash of them. On its loopback port, POST submits the body and GET returns the state.
 */
final class TallyNode implements RollupNode {
  static final long NAMESPACE = 901;
  private static final int MAX_BYTES = 4096;

  private record State(long count, Hash digest, Optional<Position> position) {}

  private final Path file;
  private volatile State state = new State(0, Hash.ZERO, Optional.empty());

  private TallyNode(Path file) throws IOException {
    this.file = file;
    if (Files.exists(file)) {
      List<String> lines = Files.readAllLines(file);
      state =
          new State(
              Long.parseLong(lines.get(0)),
              Hash.parse(lines.get(1)),
              Optional.of(Position.parse(lines.get(2))));
    }
  }

  /**
   * Arguments: port, directory, genesis hash, contract, inbox, L1's URL, and the members' URLs.
   * With {@code PAYER} in its environment, it writes to L1.
   */
  public static void main(String[] arguments) throws IOException {

    Path directory = Path.of(arguments[1]);
    TallyNode node = new TallyNode(directory.resolve("state"));
    List<URI> members = Stream.of(arguments).skip(6).map(URI::create).toList();
    Adaptor.Builder builder =
        Adaptor.builder(Hash.parse(arguments[2]), members, NAMESPACE, node)
            .storage(directory)
            .contract(arguments[3], List.of(URI.create(arguments[5])))
            .interval(Duration.ofSeconds(2));
    String payer = System.getenv().getOrDefault("PAYER", "");
    if (!payer.isEmpty()) {
      builder.payer(payer).inbox(arguments[4]);
    }
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0])),
            0);
    Adaptor adaptor = builder.start();
    server.createContext("/", exchange -> node.serve(exchange, adaptor));
    server.start();
  }

  @Override
  public Optional<Position> position() {
    return state.position();
  }

  @Override
  public void execute(List<OrderedTransaction> transactions, Position next) throws IOException {
    long count = state.count() + transactions.size();
    Hash digest = digest(state.digest(), transactions);
    String text = count + "\n" + digest + "\n" + next + "\n";
    DurableFiles.rewrite(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    state = new State(count, digest, Optional.of(next));
  }

  static Hash digest(Hash before, List<OrderedTransaction> transactions) {
    Hash digest = before;
    for (OrderedTransaction transaction : transactions) {
      digest = Sha256.hash(new CanonicalWriter(64).hash(digest).hash(transaction.hash()).toBytes());
    }
    return digest;
  }

  private void serve(HttpExchange exchange, Adaptor adaptor) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readNBytes(MAX_BYTES + 1);
      if (!LoopbackHostCheck.namesLoopback(exchange.getRequestHeaders().getFirst("Host"))) {
        reply(exchange, 403, "this node answers only for localhost and loopback addresses");
      } else if (body.length > MAX_BYTES) {
        reply(exchange, 413, "a transaction may have at most " + MAX_BYTES + " bytes");
      } else if (exchange.getRequestMethod().equals("POST")) {
        reply(exchange, 200, adaptor.submit(Bytes.wrap(body)).toString());
      } else {
        AdaptorStatus status = adaptor.status();
        State now = state;
        reply(
            exchange,
            200,
            new TreeMap<>(
                Map.of(
                    "transactions",
                    now.count(),
                    "digest",
                    now.digest().toString(),
                    "executed_until",
                    status.executedUntil(),
                    "finalized_until",
                    status.finalizedUntil(),
                    "pending",
                    status.pending(),
                    "problem",
                    status.problem().or(status::submitProblem).or(status::l1Problem).orElse(""))));
      }
    }
  }

  private static void reply(HttpExchange exchange, int status, Object value) throws IOException {
    byte[] json = Json.write(value);
    exchange.sendResponseHeaders(status, json.length);
    exchange.getResponseBody().write(json);
  }
}

package io.hotshot4j.examples.release4;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.receipt.ReceiptHandler;
import io.hotshot4j.state.request.Request;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;

/** A node's HTTP API for wallets. Each request is {@code GET /ROUTE/ARGUMENT}. */
record Api(ReplicatedState<String> node, UnaryOperator<String> bridge) {
  /** Serves until the JVM exits, which it does if the node fails. */
  void run(int port) throws IOException {
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    server.createContext("/", this::serve);
    server.setExecutor(Executors.newFixedThreadPool(64));
    server.start();
    if (node.ended().handle((done, e) -> e).toCompletableFuture().join() instanceof Exception why) {
      System.err.println(why.getMessage());
      System.exit(1);
    }
  }

  private void serve(HttpExchange http) throws IOException {
    String[] path = http.getRequestURI().getPath().split("/", 3);
    String rest = path.length > 2 ? path[2] : "";
    try {
      switch (path[1]) {
        case "call" -> {
          var done = node.execute(Request.decode(Bytes.ofHex(rest))).join();
          String result = done.hasResult() ? done.result() : "done";
          reply(http, 200, result + " at height " + done.height());
        }
        case "proof" ->
            reply(http, 200, node.prove(Consistency.LINEARIZABLE, rest).join().encoded().toHex());
        case "events" -> stream(http, new BlockHeight(Long.parseLong(rest)));
        case "status" -> {
          int version = node.summary().machineVersion();
          reply(http, 200, node.readiness().reason() + " with version " + version);
        }
        case "bridge" -> reply(http, 200, bridge.apply(rest));
        default -> reply(http, 404, "expected /call, /proof, /events, /status or /bridge");
      }
    } catch (Exception e) {
      // Failure policy: the wallet gets the reason, and may send the same request to any node.
      reply(http, 400, String.valueOf(e.getMessage()));
    }
    http.close();
  }

  private void stream(HttpExchange http, BlockHeight from) throws IOException {
    ReceiptHandler handler =
        block -> {
          for (var event : block.events()) {
            reply(http, 200, block.height() + " " + event.type() + " " + event.data().utf8());
          }
        };
    node.subscribe(from, handler).ended().toCompletableFuture().join();
  }

  private static void reply(HttpExchange http, int status, String line) throws IOException {
    if (http.getResponseCode() < 0) {
      http.sendResponseHeaders(status, 0);
    }
    http.getResponseBody().write(Bytes.ofUtf8(line + "\n").toByteArray());
    http.getResponseBody().flush();
  }
}

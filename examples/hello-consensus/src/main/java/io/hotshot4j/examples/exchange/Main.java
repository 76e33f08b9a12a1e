package io.hotshot4j.examples.exchange;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.receipt.ReceiptHandler;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.transport.tcp.MeshTransport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Executors;

/** The node and the wallet. Both read genesis.json, whose application data is the bank's key. */
public record Main(ReplicatedState<String> node) {
  /** Runs a command. */
  public static void main(String[] args) throws Exception {
    switch (args.length < 2 ? "" : args[0] + args.length) {
      case "key2" -> System.out.println(NodeHome.of(Path.of(args[1])).publicKey());
      case "sign3" -> {
        // snippet:sign
        var wallet = Ed25519.signer(NodeHome.of(Path.of(args[1])).key());
        Instant expiry = Instant.now().plusSeconds(300);
        Transaction call = Transaction.ofUtf8(args[2]);
        Request request = Request.sign(genesis(), wallet, System.nanoTime(), expiry, call);
        // end:sign
        System.out.println(request.encoded().toHex());
      }
      case "verify3" -> {
        // snippet:verify
        var verifier = new FinalityVerifier(genesis(), Ed25519.quorumScheme());
        var proof = CertifiedStateProof.decode(Bytes.ofHex(args[2]));
        long balance = proof.verify(verifier, args[1]).map(Bytes::toLong).orElse(0L);
        // end:verify
        System.out.println(balance + " at height " + proof.block().height());
      }
      case "run6" -> run(args);
      default ->
          throw new IllegalArgumentException(
              "expected key HOME, sign HOME CALL, verify KEY PROOF or run HOME VERSION HTTP_PORT PORT PEERS");
    }
  }

  private static Genesis genesis() {
    return GenesisFile.read(Path.of("genesis.json"));
  }

  private static void run(String[] args) throws IOException {
    var http = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(args[3])), 0);
    var bank = new PublicKey(genesis().application().slice(0, 32));
    var node =
        ReplicatedState.builder(new Exchange(bank, Integer.parseInt(args[2])), Backend.memory())
            .home(Path.of(args[1]))
            .genesis(genesis())
            .transport(it -> MeshTransport.open(it, Integer.parseInt(args[4]), args[5].split(",")))
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
    http.createContext("/", new Main(node)::serve);
    http.setExecutor(Executors.newFixedThreadPool(64));
    http.start();
    if (node.ended().handle((done, e) -> e).toCompletableFuture().join() instanceof Exception why) {
      System.err.println(why.getMessage());
      System.exit(1);
    }
  }

  private void serve(HttpExchange http) throws IOException {
    String[] path = (http.getRequestURI().getPath() + "//").split("/", 3);
    String rest = path[2].replaceAll("/+$", "");
    try {
      switch (path[1]) {
        case "call" -> {
          var done = node.execute(Request.decode(Bytes.ofHex(rest))).join();
          reply(
              http,
              200,
              (done.hasResult() ? done.result() : "done") + " at height " + done.height());
        }
        case "proof" ->
            reply(http, 200, node.prove(Consistency.LINEARIZABLE, rest).join().encoded().toHex());
        case "events" -> stream(http, new BlockHeight(Long.parseLong(rest)));
        case "status" ->
            reply(
                http,
                200,
                node.readiness().reason() + " with version " + node.summary().machineVersion());
        default ->
            reply(http, 404, "expected /call/REQUEST, /proof/KEY, /events/HEIGHT or /status");
      }
    } catch (Exception e) {
      // Failure policy: the wallet gets the reason, and may send the same request to any node.
      reply(http, 400, String.valueOf(e.getMessage()));
    }
    http.close();
  }

  private void stream(HttpExchange http, BlockHeight from) throws IOException {
    // snippet:subscribe
    ReceiptHandler handler =
        block -> {
          for (var event : block.events()) {
            reply(http, 200, block.height() + " " + event.type() + " " + event.data().utf8());
          }
        };
    node.subscribe(from, handler).ended().toCompletableFuture().join();
    // end:subscribe
  }

  private static void reply(HttpExchange http, int status, Object line) throws IOException {
    if (http.getResponseCode() < 0) {
      http.sendResponseHeaders(status, 0);
    }
    http.getResponseBody().write(Bytes.ofUtf8(line + "\n").toByteArray());
    http.getResponseBody().flush();
  }
}

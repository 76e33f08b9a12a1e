package io.hotshot4j.examples.evmnode.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.engine.scripted.ToyBlock;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.examples.evmnode.cli.CapturedLog;
import io.hotshot4j.examples.evmnode.cli.LocalChain;
import io.hotshot4j.examples.evmnode.cli.LocalChain.Node;
import io.hotshot4j.examples.sequencer.demo.NodeClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The routes, metrics and log of a chain with one member. */
class RunningNodeTest {
  private static final String BLOCK = "/v0/evm/block/";
  private static final String URL_SECRET = "hunter2";
  private static final int BLOCKS = 4;

  private final HttpClient http = HttpClient.newHttpClient();
  @AutoClose private final CapturedLog log = new CapturedLog();
  private final String guide = Files.readString(Path.of("../../doc/rollups/evm-operations.md"));
  @AutoClose private final LocalChain chain;
  private final Node node;

  RunningNodeTest(@TempDir Path directory) throws Exception {
    chain = new LocalChain(directory, 1);
    node = chain.node(0);
  }

  @Test
  @Tag("slow")
  void followsItsClient() throws Exception {
    node.client.stop();
    node.start(
        "--idle-period=1h",
        "--engine-url=" + node.client.engineUrl().resolve("/?key=" + URL_SECRET),
        "--eth-url=" + node.client.ethUrl().resolve("/?key=" + URL_SECRET));
    assertWaitsForTheClient();
    node.client.restart();
    node.get(BLOCK + 1);
    node.get("/readyz");
    // While the chain is idle, heights grow and numbers do not.
    for (int number = 2; number <= BLOCKS; number++) {
      node.client.send(Transactions.transfer(number - 2));
      node.get(BLOCK + number);
    }
    chain.await("the last block is final", () -> metric("finalized_number") == BLOCKS);
    for (ToyBlock block : node.client.chain().subList(1, BLOCKS + 1)) {
      assertDescribed(block);
    }
    assertEquals(node.get(BLOCK + BLOCKS), node.get(BLOCK + "latest"));
    assertOpenApi();
    assertErrors();
    assertMetrics();
    node.stop();
    assertLog();
  }

  private void assertWaitsForTheClient() {
    chain.await("it names the client", () -> text("/readyz").contains("client is unavailable"));
    assertError("/readyz", 503, "not_ready");
    assertFalse(text("/readyz").contains(URL_SECRET));
    assertTrue(node.answers("/healthz"));
    assertEquals(0, metric("client_ready"));
    assertError(BLOCK + "latest", 404, "unknown_number");
  }

  private void assertDescribed(ToyBlock block) {
    JsonNode said = node.get(BLOCK + block.number());
    assertEquals(block.number(), said.path("number").asLong());
    assertEquals(block.hash().toString(), said.path("hash").asString());
    assertEquals(block.parentHash().toString(), said.path("parent_hash").asString());
    assertEquals(block.stateRoot().toString(), said.path("state_root").asString());
    assertEquals(block.timestamp(), said.path("timestamp").asLong());
    assertEquals(block.transactions().size(), said.path("transaction_count").asInt());
    assertEquals("0x" + node.address().toHex(), said.path("fee_recipient").asString());
    assertEquals("0x" + node.key.publicKey(), said.at("/proposer/key").asString());
    JsonNode leaf = node.get("/v0/availability/leaf/" + said.path("height")).path("leaf");
    assertEquals(leaf.required("commitment"), said.path("leaf"));
    assertEquals(leaf.required("view_number"), said.path("view"));
    assertTrue(said.at("/finality/height").asLong() > said.path("height").asLong());
    assertEquals("quorum", said.at("/finality/certificate").asString());
    assertEquals("[0]", said.at("/finality/signers").toString());
    said.propertyNames().forEach(name -> assertTrue(guide.contains("`" + name + "`"), name));
  }

  private void assertOpenApi() {
    JsonNode paths = node.get("/openapi.json").path("paths");
    assertTrue(paths.has("/readyz"));
    assertTrue(paths.has("/v0/evm/exit/{number}/{index}/{height}"));
    JsonNode described = paths.required(BLOCK + "{number}").findPath("properties");
    assertIterableEquals(node.get(BLOCK + 1).propertyNames(), described.propertyNames());
  }

  private void assertErrors() {
    assertError(BLOCK + 0, 404, "genesis_block");
    assertError(BLOCK + (BLOCKS + 1), 404, "unknown_number");
    assertError(BLOCK + (Long.MAX_VALUE >> 1), 404, "unknown_number");
    assertError(BLOCK + "-1", 400, "invalid_number");
    assertError(BLOCK + "pending", 400, "invalid_number");
    for (String route : List.of("submit", "batch", "wait")) {
      String refusal =
          send(request("/v0/submit/" + route).POST(HttpRequest.BodyPublishers.noBody()));
      assertTrue(refusal.matches("(?s).*no_submissions.*eth_sendRawTransaction.*"), refusal);
    }
  }

  private void assertMetrics() throws IOException {
    Pattern.compile("expr: hotshot_evm_(\\w+) == 1")
        .matcher(Files.readString(Path.of("../monitoring/evm-alerts.yml")))
        .results()
        .forEach(rule -> assertEquals(0, metric(rule.group(1)), rule.group()));
    assertEquals(1, metric("client_ready"));
    assertEquals(0, metric("diverged"));
    assertEquals(BLOCKS, metric("decided_number"));
    assertEquals(BLOCKS, metric("safe_number"));
    assertTrue(metric("built_blocks_total") >= BLOCKS);
    assertTrue(metric("failed_calls_total") > 0);
    assertTrue(metric("relayed_transactions_total") < BLOCKS);
    Pattern.compile("(?m)^hotshot_evm_(\\w+)")
        .matcher(text("/metrics"))
        .results()
        .forEach(name -> assertTrue(guide.contains("`" + name.group(1) + "`"), name.group()));
  }

  private void assertLog() {
    String all = log.text();
    assertTrue(all.contains("the execution client is unavailable"), all);
    assertTrue(all.contains("1 transactions, hash " + node.client.chain().get(2).hash()), all);
    String feeKey = Bytes.wrap(node.key.deriveSecret("ethereum")).toHex();
    String tokenStart = "eyJhbGci";
    for (String secret : List.of(URL_SECRET, node.client.jwtSecret().toHex(), feeKey, tokenStart)) {
      assertFalse(all.contains(secret), secret);
    }
  }

  private void assertError(String route, int status, String code) {
    NodeClient.Answer answer = node.ask(route).orElseThrow();
    assertEquals(status, answer.status(), answer::toString);
    assertEquals(code, answer.body().path("code").asString());
  }

  private long metric(String name) {
    Matcher line =
        Pattern.compile("(?m)^hotshot_evm_" + name + "\\S* (\\d+)").matcher(text("/metrics"));
    assertTrue(line.find(), name);
    return Long.parseLong(line.group(1));
  }

  private String text(String route) {
    return send(request(route));
  }

  private HttpRequest.Builder request(String route) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port + route));
  }

  private String send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join().body();
  }
}

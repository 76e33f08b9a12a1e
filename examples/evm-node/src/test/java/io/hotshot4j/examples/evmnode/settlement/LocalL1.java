package io.hotshot4j.examples.evmnode.settlement;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.harness.Program;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Anvil, which mines a block for each transaction, behind a provider that can fail. */
final class LocalL1 implements AutoCloseable {
  /** That of anvil's public test accounts. */
  static final String MNEMONIC = "test ".repeat(11) + "junk";

  /** Bypasses the provider. */
  private static final ObjectMapper JSON = new ObjectMapper();

  final JsonRpc direct;

  final AtomicInteger requests = new AtomicInteger();
  volatile boolean offline;

  private final Program anvil;
  private final Server provider;

  LocalL1(Path home) throws IOException, InterruptedException {
    String program = Tools.anvil(Program.tools()).toString();
    int port = FreePorts.next();
    direct = new JsonRpc(URI.create("http://127.0.0.1:" + port), Duration.ofSeconds(30));
    provider = Server.provider(this::forward);
    List<String> command = List.of(program, "--host=127.0.0.1", "--port=" + port, "--silent");
    anvil = new Program("anvil", home.resolve("anvil.log"), command);
    anvil.start(Map.of("HOME", home.toString()));
  }

  static void assumeInstallable() {
    assumeTrue(
        Program.isInstalled("npm"),
        "npm is not on the PATH; install Node.js 20 or later for this test");
  }

  private JsonNode forward(JsonNode request) throws IOException {
    requests.incrementAndGet();
    if (offline) {
      throw new IOException("offline");
    }
    return post(request);
  }

  URI url() {
    return provider.url();
  }

  boolean answers() {
    try {
      return direct.call("eth_chainId").isText();
    } catch (IOException e) {
      return false;
    }
  }

  /** Mines empty blocks. A block is safe after 32 more, and finalized after 64. */
  void mine(int blocks) throws IOException {
    direct.call("anvil_mine", blocks);
  }

  /** Returns a provider for which an earlier block is the latest. */
  Server asOf(String block) throws IOException {
    return Server.provider(
        request ->
            request.path("method").asText().equals("eth_blockNumber")
                ? Map.of("result", block)
                : post(request));
  }

  @Override
  public void close() {
    provider.close();
    anvil.close();
  }

  private JsonNode post(JsonNode request) throws IOException {
    return JSON.readTree(direct.post(JSON.writeValueAsBytes(request)).body());
  }
}

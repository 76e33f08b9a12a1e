package io.hotshot4j.examples.l2adaptor.process;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.examples.common.text.JsonTrees;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** An anvil of its own on loopback. */
final class Anvil implements AutoCloseable {

  private final int port = FreePorts.next();
  private final JsonRpc rpc;
  private final Program process;

  private Anvil(List<String> options) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Tools.anvil(Program.tools()).toString());
    command.addAll(List.of("--host", "127.0.0.1", "--port", "" + port, "--silent"));
    command.addAll(options);
    rpc = new JsonRpc(address(), Duration.ofSeconds(20));
    process = new Program("anvil", Path.of("target", "anvil.log"), command);
    start();
  }

  /** L1, with a block for each transaction, and one each second. */
  static Anvil chain() throws IOException, InterruptedException {
    return new Anvil(List.of("--block-time", "1", "--mixed-mining"));
  }

  /** A rollup node to be fed. */
  static Anvil rollup(long chainId, String... more) throws IOException, InterruptedException {
    List<String> options =
        new ArrayList<>(
            List.of("--no-mining", "--timestamp", "1600000000", "--chain-id", "" + chainId));
    options.addAll(List.of(more));
    return new Anvil(options);
  }

  /** A node with these options alone. */
  static Anvil with(String... options) throws IOException, InterruptedException {
    return new Anvil(List.of(options));
  }

  private void start() {
    process.start();
    Eventually.retryUntil("anvil answers", () -> rpc.call("eth_chainId").isText());
  }

  /** Kills it and starts it again, empty. */
  void restart() {
    process.kill();
    start();
  }

  URI address() {
    return URI.create("http://127.0.0.1:" + port);
  }

  JsonNode call(String method, Object... parameters) throws IOException {
    return JsonTrees.of(rpc.call(method, parameters));
  }

  /** Returns the block with a tag or number. */
  JsonNode block(Object which) throws IOException {
    String tag = which instanceof Number number ? "0x%x".formatted(number.longValue()) : "" + which;
    return call("eth_getBlockByNumber", tag, false);
  }

  JsonRpc provider() {
    return new JsonRpc(address(), Duration.ofSeconds(20));
  }

  JsonRpc rpc() {
    return rpc;
  }

  @Override
  public void close() {
    process.close();
  }
}

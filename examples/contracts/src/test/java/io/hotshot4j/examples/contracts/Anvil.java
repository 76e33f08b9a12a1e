package io.hotshot4j.examples.contracts;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.support.internal.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** An EVM chain of its own on a free port of this machine, which makes a block when it is told. */
final class Anvil implements AutoCloseable {
  private static final String READY = "Listening on ";

  private final Process process;
  private final URI url;
  private final JsonRpc client;
  private final String account;

  Anvil(Path program, Path home) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
                program.toString(),
                "--host=127.0.0.1",
                "--port=0",
                "--hardfork=prague",
                "--no-mining",
                "--prune-history")
            .redirectErrorStream(true);
    // It keeps files of its own there.
    builder.environment().put("HOME", home.toString());
    process = builder.start();
    try {
      url = URI.create("http://" + address(process));
      client = new JsonRpc(url, Duration.ofSeconds(30));
      account = client.call("eth_accounts").items().get(0).text();
    } catch (IOException | RuntimeException e) {
      process.destroy();
      throw e;
    }
  }

  private static String address(Process process) throws IOException {
    BufferedReader output =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    StringBuilder said = new StringBuilder();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith(READY)) {
        return line.substring(READY.length());
      }
      said.append(line).append('\n');
    }
    throw new IOException("anvil did not start:\n" + said);
  }

  URI url() {
    return url;
  }

  JsonRpc client() {
    return client;
  }

  /** Deploys a contract and gives its address. */
  String deploy(Bytes data) throws IOException {
    return send(Map.of("data", "0x" + data.toHex())).field("contractAddress").text();
  }

  /** Calls a function in a transaction of its own and gives the receipt. */
  Json transact(String contract, Bytes data) throws IOException {
    return send(request(contract, data, 0));
  }

  Map<String, String> request(String contract, Bytes data, long wei) {
    return Map.of(
        "from", account, "to", contract, "data", "0x" + data.toHex(), "value", Json.quantity(wei));
  }

  /** Puts a word into a contract's storage. */
  void store(String contract, Bytes slot, Bytes value) throws IOException {
    client.call("anvil_setStorageAt", contract, "0x" + slot.toHex(), "0x" + value.toHex());
  }

  Json send(Map<String, String> what) throws IOException {
    Map<String, String> transaction = new HashMap<>(what);
    transaction.put("from", account);
    transaction.put("gas", "0xf00000");
    String hash = client.call("eth_sendTransaction", transaction).text();
    client.call("evm_mine");
    Json receipt = client.call("eth_getTransactionReceipt", hash);
    if (!receipt.field("status").text().equals("0x1")) {
      throw new IOException("the transaction failed: " + receipt.plain());
    }
    return receipt;
  }

  @Override
  public void close() {
    process.destroy();
  }
}

package io.hotshot4j.harness;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** An anvil process on a free port of loopback. */
public final class Anvil implements AutoCloseable, ProxyProvider.Backend {
  /** That of anvil's public test accounts. */
  public static final String MNEMONIC = "test ".repeat(11) + "junk";

  /** Anvil's default. */
  public static final long CHAIN_ID = 31_337;

  /** The option that makes each block final at once, so that no payment waits for more blocks. */
  public static final String FINAL_AT_ONCE = "--slots-in-an-epoch=0";

  private static final String FIRST_ACCOUNT = "0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266";

  private final URI url = URI.create("http://127.0.0.1:" + FreePorts.next());
  private final JsonRpc rpc = new JsonRpc(url, Duration.ofSeconds(60));
  private final Path home = Files.createTempDirectory("anvil");
  private final Program process;

  /** Starts anvil and waits until it answers. By default it mines a block for each transaction. */
  public Anvil(Path program, String... options) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(program.toString(), "--host=127.0.0.1", "--port=" + url.getPort(), "--silent"));
    command.addAll(List.of(options));
    process = new Program("anvil", home.resolve("anvil.log"), command);
    start();
  }

  /**
   * Starts a chain that mines only when it is told, with a fixed fork so that gas is comparable.
   */
  public static Anvil manual(Path program, String... options) throws IOException {
    Stream<String> fixed = Stream.of("--hardfork=prague", "--no-mining", "--prune-history");
    return new Anvil(program, Stream.concat(fixed, Stream.of(options)).toArray(String[]::new));
  }

  private void start() {
    try {
      // Anvil writes old states below its home directory.
      process.start(Map.of("HOME", home.toString()));
      process.await("anvil answers", this::answers);
    } catch (ScenarioException e) {
      close();
      throw e;
    }
  }

  private boolean answers() {
    try {
      return rpc.call("eth_chainId").isText();
    } catch (IOException _) {
      return false;
    }
  }

  /** Kills it and starts it again, empty. */
  public void restart() {
    process.kill();
    start();
  }

  public URI url() {
    return url;
  }

  public JsonRpc rpc() {
    return rpc;
  }

  @Override
  public JsonNode answer(JsonNode request) throws IOException {
    return ProxyProvider.JSON.readTree(
        rpc.post(ProxyProvider.JSON.writeValueAsBytes(request)).body());
  }

  /** Calls a method and returns its result as a tree. */
  public JsonNode call(String method, Object... parameters) throws IOException {
    return ProxyProvider.JSON.readTree(Json.write(rpc.call(method, parameters)));
  }

  /** Returns the block with a tag or number. */
  public JsonNode block(Object which) throws IOException {
    return call(
        "eth_getBlockByNumber",
        which instanceof Number number ? Json.quantity(number.longValue()) : which,
        false);
  }

  /** Mines blocks. By default a block is safe after 32 more, and finalized after 64. */
  public void mine(int blocks) throws IOException {
    rpc.call("anvil_mine", blocks);
  }

  /** Sets an account's balance to 1,000 ether. */
  public void fund(String address) throws IOException {
    rpc.call("anvil_setBalance", address, "0x" + BigInteger.TEN.pow(21).toString(16));
  }

  /** Puts a word into a contract's storage. */
  public void store(String contract, Bytes slot, Bytes value) throws IOException {
    rpc.call("anvil_setStorageAt", contract, slot, value);
  }

  /** Deploys a contract and returns its address. */
  public String deploy(Bytes data) throws IOException {
    return send(Map.of("data", "0x" + data.toHex())).field("contractAddress").text();
  }

  /** Calls a function in a transaction and returns the receipt. */
  public Json transact(String contract, Bytes data) throws IOException {
    return send(request(contract, data, 0));
  }

  /** Returns a call from the first test account. */
  public Map<String, String> request(String contract, Bytes data, long wei) {
    return Map.of(
        "from",
        FIRST_ACCOUNT,
        "to",
        contract,
        "data",
        "0x" + data.toHex(),
        "value",
        Json.quantity(wei));
  }

  /** Mines a transaction of the first test account, requires success, and returns the receipt. */
  public Json send(Map<String, String> what) throws IOException {
    Map<String, String> transaction = new HashMap<>(what);
    transaction.put("from", FIRST_ACCOUNT);
    transaction.put("gas", "0xf00000");
    String hash = rpc.call("eth_sendTransaction", transaction).text();
    // Automatic mining is asynchronous. If this method mined as well, the automatic block could
    // arrive after it has returned, and move the head under the caller.
    if (!call("anvil_getAutomine").asBoolean(false)) {
      rpc.call("evm_mine");
    }
    Json receipt =
        Eventually.retry(
            "the receipt of " + hash,
            () -> Optional.of(rpc.call("eth_getTransactionReceipt", hash)).filter(Json::isObject));
    if (!receipt.field("status").text().equals("0x1")) {
      throw new IOException("the transaction failed: " + receipt.plain());
    }
    return receipt;
  }

  @Override
  public void close() {
    process.close();
    Program.run(new ProcessBuilder("rm", "-rf", home.toString()));
  }
}

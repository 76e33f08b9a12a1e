package io.hotshot4j.examples.evmnode.settlement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.engine.scripted.ToyBlock;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.evmnode.cli.Command;
import io.hotshot4j.examples.evmnode.cli.LocalChain;
import io.hotshot4j.examples.evmnode.cli.LocalChain.Node;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.HostedProvider;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ProxyProvider;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** An EVM chain and its commands reach L1 only through one {@link HostedProvider}. */
@Tag("slow")
class HostedBridgeTest {
  private static final String PAYER = "--sequencer-mnemonic=" + Anvil.MNEMONIC;
  private static final String SECRET = "11".repeat(32);
  private static final EthereumAddress USER = EthereumKey.of(Bytes.ofHex(SECRET)).address();
  private static final long ETHER = 1_000_000_000_000_000_000L;
  private static final long FUNDING = 1_000_000_000;
  private static final String POLL = "hotshot4j.test.l1PollMillis";

  /** The node polls at its own pace here. That of other tests would use up the rate limit. */
  private final Optional<String> quickPoll = Optional.ofNullable(System.clearProperty(POLL));

  @AfterEach
  void restorePoll() {
    quickPoll.ifPresent(millis -> System.setProperty(POLL, millis));
  }

  @Test
  void aDepositArrivesAndAWithdrawalIsPaidOnce(@TempDir Path directory) throws Exception {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    try (HostedProvider l1 = HostedProvider.start(Tools.anvil(Program.tools()));
        LocalChain chain = new LocalChain(directory, 1);
        ProxyProvider client = forWallets(chain.node(0))) {
      Node node = chain.node(0);
      l1.anvil().fund(USER.toString());
      String provider = "--l1-provider=" + l1.url();
      String eth = "--eth-url=" + client.url();
      String deployed =
          run(
              List.of(provider, PAYER, eth),
              "deploy",
              "--bridge",
              "--new-chain",
              "--genesis=" + chain.file("genesis.json"),
              "--evm-genesis=" + chain.file("evm-genesis.json"));
      String bridge = printed("bridge", deployed);
      l1.spikeAfterNextTransaction();
      node.start(
          provider,
          PAYER,
          "--l1-inbox=" + bridge,
          "--light-client=" + printed("light client", deployed),
          "--batch-interval=3s",
          "--block-period=1s",
          "--finalized=settled");

      List<String> user =
          List.of(
              provider,
              "--bridge=" + bridge,
              "--sequencer-url=http://127.0.0.1:" + node.port,
              "--account-key=" + Files.writeString(chain.file("account"), SECRET),
              "--timeout=4m");
      assertEquals("1", printed("delivered as message", run(user, "deposit", "5")));
      l1.await(
          "the deposit is minted",
          () -> node.client.balance(USER.bytes()).equals(BigInteger.valueOf(5 * ETHER)));
      l1.await("a block is settled", () -> node.client.finalized().number() > 0);

      l1.finalizeBeyondStates();
      l1.finalizeTransactionsOf(USER.toString());
      String transfer = printed("transfer", run(user, "withdraw", "2", eth));
      assertEquals("already paid", run(user, "withdraw", transfer, eth).strip());

      JsonRpc truth = l1.anvil().rpc();
      assertEquals(3 * ETHER + FUNDING, truth.call("eth_getBalance", bridge, "latest").counter());
      assertEquals(2, truth.call("eth_getTransactionCount", USER.toString(), "latest").counter());
      l1.awaitAllTroubles();
    }
  }

  private static String run(List<String> options, String... command) {
    Command result =
        Command.run(Map.of(), Stream.concat(Stream.of(command), options.stream()).toList());
    System.out.print(result.err() + result.out());
    assertFalse(result.toString().contains(ProxyProvider.API_KEY));
    return result.output();
  }

  private static String printed(String label, String output) {
    Matcher line = Pattern.compile("(?m)^" + label + " (\\w+)").matcher(output);
    assertTrue(line.find(), output);
    return line.group(1);
  }

  /** Adds what the commands need to the scripted client, which has no accounts or receipts. */
  private static ProxyProvider forWallets(Node node) throws IOException {
    JsonRpc client = new JsonRpc(node.client.ethUrl(), Duration.ofSeconds(30));
    ObjectMapper json = new ObjectMapper();
    return new ProxyProvider(request ->
        switch (ProxyProvider.method(request)) {
          case "eth_gasPrice", "eth_estimateGas" -> ProxyProvider.result(Json.quantity(21_000));
          case "eth_getTransactionCount" ->
              ProxyProvider.result(receipt(node).hasNonNull("result") ? "0x1" : "0x0");
          case "eth_getTransactionReceipt" -> receipt(node);
          default -> {
            JsonNode response = json.readTree(client.post(json.writeValueAsBytes(request)).body());
            if (response.get("result") instanceof ObjectNode block && block.has("stateRoot")) {
              block.put("stateRoot", Keccak.hash(Bytes.ofHex("80")).toString()); // The empty trie.
            }
            yield response;
          }
        });
  }

  /** Returns the receipt of the chain's only transaction. */
  private static JsonNode receipt(Node node) {
    for (ToyBlock block : node.client.chain()) {
      if (!block.transactions().isEmpty()) {
        Bytes raw = block.transactions().getFirst();
        return ProxyProvider.result(
            Transactions.toJson(raw)
                .put("transactionHash", Keccak.hash(raw).toString())
                .put("status", "0x1")
                .put("gasUsed", Json.quantity(21_000))
                .put("blockNumber", Json.quantity(block.number()))
                .put("blockHash", block.hash().toString())
                .put("transactionIndex", "0x0"));
      }
    }
    return ProxyProvider.result(null);
  }
}

package io.hotshot4j.examples.evmnode.bridge;

import static io.hotshot4j.harness.RequestFailure.Kind.LOST;
import static io.hotshot4j.harness.RequestFailure.Kind.LOST_THEN_OUTAGE;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.evmnode.cli.Command;
import io.hotshot4j.examples.evmnode.cli.LocalChain;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.PaysOnce;
import io.hotshot4j.harness.Program;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each command meets a failure of each of its requests, with the real contracts on anvil. */
@Tag("slow")
class FailedRequestsTest {
  private static final String SECRET = "11".repeat(32);
  private static final EthereumKey KEY = EthereumKey.of(Bytes.ofHex(SECRET));

  private final Map<String, String> variables = new HashMap<>();
  @TempDir Path journals;
  private int commands;
  private Anvil l1;
  private LocalChain chain;
  private LocalChain.Node node;
  private Rpc client;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    l1 = new Anvil(Tools.anvil(Program.tools()));
    l1.fund(KEY.address().toString());
    chain = new LocalChain(directory, 1);
    node = chain.node(0);
    client = new JsonRpc(node.client.ethUrl(), L1Arguments.TIMEOUT);
    variables.put("ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC", SECRET);
    variables.put("ESPRESSO_ZKEVM_L1_PROVIDER", l1.url().toString());
    set("ETH_URL", node.client.ethUrl());
    set("GENESIS", chain.file("genesis.json"));
    set("EVM_GENESIS", chain.file("evm-genesis.json"));
  }

  @AfterEach
  void stop() {
    Optional.ofNullable(chain).ifPresent(LocalChain::close);
    Optional.ofNullable(l1).ifPresent(Anvil::close);
  }

  @Test
  void eachCommandPaysOnceOrNamesTheHash() throws Exception {
    String deploy = "deploy --bridge --new-chain --step=1";
    BigInteger price = l1.rpc().call("eth_gasPrice").quantity();
    // It makes the most requests, so it meets only the hardest kind of failure.
    String deployed =
        PaysOnce.check(
            l1,
            4,
            failing -> run("\nbridge 0x", deploy, failing, beside(failing, client)),
            LOST_THEN_OUTAGE);
    requireCloseEstimate(Ether.parse(after("Allow up to", deployed)).divide(price).longValue() / 2);

    EthereumAddress bridge = EthereumAddress.parse(after("bridge", deployed));
    set("BRIDGE", bridge);
    set("EXECUTION_BLOCKS", after("execution blocks", deployed));
    set("URL", "http://127.0.0.1:" + node.port);
    String claim = settleTransfer(bridge, after("light client", deployed));

    check(0, "verified by the contract", "prove 1");
    check(1, "deposit 0x", "deposit 5 --timeout=0s");
    check(1, "paid in L1 transaction", claim);
    try (Anvil accounts = new Anvil(Tools.anvil(Program.tools()))) {
      accounts.fund(KEY.address().toString());
      PaysOnce.check(
          accounts,
          1,
          failing ->
              run(
                  "waiting for settlement",
                  "withdraw 1wei --timeout=0s",
                  beside(failing, l1.rpc()),
                  beside(failing, withBlocksOfChain(failing))),
          LOST,
          LOST_THEN_OUTAGE);
    }
  }

  private void requireCloseEstimate(long estimated) throws IOException {
    long used = 0;
    for (long block = l1.rpc().call("eth_blockNumber").counter(); block > 0; block--) {
      used += Long.decode(l1.block(block).path("gasUsed").asString(""));
    }
    assertTrue(
        used < estimated && estimated < 1.5 * used, estimated + " estimated, " + used + " used");
  }

  /** Opens the bridge, settles a transfer to its exit, and returns the command that claims it. */
  private String settleTransfer(EthereumAddress bridge, String lightClient) throws IOException {
    l1.call("evm_setAutomine", true);
    l1.mine(65);
    node.start(
        "--l1-provider=" + l1.url(),
        "--l1-inbox=" + bridge,
        "--light-client=" + lightClient,
        "--batch-interval=200ms",
        "--sequencer-mnemonic=" + Anvil.MNEMONIC);
    MessageQueue queue = new MessageQueue(l1.rpc(), bridge);
    Eventually.retryUntil("the bridge opens", () -> queue.next() > 0);
    SignedTransaction transfer =
        new EthereumTransaction(
                EthereumTransaction.Type.DYNAMIC_FEE,
                1,
                0,
                BigInteger.ONE,
                Ether.GWEI,
                21_000,
                queue.exit(),
                BigInteger.ONE,
                Bytes.EMPTY,
                List.of())
            .sign(KEY);
    node.client.send(transfer.encoded());
    chain.await("the transfer", () -> node.client.includes(transfer.encoded()));
    long number =
        node.client.chain().stream()
            .filter(block -> !block.transactions().isEmpty())
            .findFirst()
            .orElseThrow()
            .number();
    chain.await(
        "it is settled",
        () -> Command.run(variables, List.of("prove", "" + number)).exitCode() == 0);
    // From here on, only the commands change L1.
    node.stop();
    // A period of 1 s or more would reject a pending block that has its parent's timestamp.
    node.start("--block-period=500ms", "--idle-period=1h");
    node.get("/readyz");
    l1.mine(65);
    return "withdraw %s --block=%d --index=0 --timeout=0s".formatted(transfer.hash(), number);
  }

  /**
   * The chain's scripted client has no accounts, so another server takes all but its blocks. That
   * server's receipts name the client's blocks, because they count only with a matching hash.
   */
  private Rpc withBlocksOfChain(Rpc accounts) {
    return new Rpc() {
      @Override
      public Json call(String method, Object... parameters) throws RpcException {
        boolean isBlock = method.equals("eth_getBlockByNumber") && !parameters[0].equals("latest");
        Json answer = (isBlock ? client : accounts).call(method, parameters);
        if (!method.equals("eth_getTransactionReceipt") || answer.isNull()) {
          return answer;
        }
        try {
          String own = answer.field("blockHash").text();
          String number = answer.field("blockNumber").text();
          String hash = client.call("eth_getBlockByNumber", number, false).field("hash").text();
          return answer.mapText(text -> text.equals(own) ? hash : text);
        } catch (JsonException e) {
          throw new AssertionError(e);
        }
      }

      @Override
      public URI server() {
        return accounts.server();
      }
    };
  }

  private String check(int transactions, String expected, String command) throws Exception {
    return PaysOnce.check(
        l1,
        transactions,
        failing -> run(expected, command, failing, beside(failing, client)),
        LOST,
        LOST_THEN_OUTAGE);
  }

  private String run(String expected, String command, L1Client provider, L1Client l2)
      throws IOException {
    // Each run begins anew, because the chain has been reset.
    List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
    if (!command.startsWith("prove")) {
      arguments.add("--journal=" + journals.resolve("run" + ++commands));
    }
    Command result =
        Command.run(
            provider.scheduler(),
            urls -> urls.contains(l1.url()) ? provider : l2,
            variables,
            arguments);
    String output = result.out() + result.err();
    if (!output.contains(expected)) {
      throw new IOException(output);
    }
    return output;
  }

  private static L1Client beside(L1Client other, Rpc server) {
    return new L1Client(List.of(server), other.scheduler());
  }

  private void set(String name, Object value) {
    variables.put("ESPRESSO_SEQUENCER_" + name, value.toString());
  }

  private static String after(String label, String text) {
    return text.split(label + " ", 2)[1].split("\\s", 2)[0];
  }
}

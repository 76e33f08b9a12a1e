package io.hotshot4j.examples.l2adaptor.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Adaptor;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.cli.L2AdaptorProgram;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A user without a token reaches a rollup through L1. {@code -Dreleased.adaptor=LAUNCHER} names the
 * {@code l2-adaptor} of an earlier release, which then follows the rollup with rules 1.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ForcedTransactionTest {
  private static final Wallet WALLET = new Wallet(3);
  private static final String TOKEN = "a-token-for-the-deployer";
  private static final String UNFUNDED = "abandon ".repeat(11) + "about";
  private static final String RELEASED = System.getProperty("released.adaptor", "");

  private final Deque<AutoCloseable> parts = new ArrayDeque<>();
  private HotshotNetwork hotshot;
  private Anvil l1;
  private String lightClient;
  private EthereumAddress rollupContract;
  private String inbox;
  private String unused;
  private URI rollup;

  @BeforeAll
  void begin(@TempDir Path directory) throws Exception {
    assumeTrue(Programs.present(), Programs.MISSING);
    Path tokens = Files.writeString(directory.resolve("tokens"), "deployer " + TOKEN);
    Path token = Files.writeString(directory.resolve("token"), TOKEN);
    hotshot =
        closing(new HotshotNetwork(directory, new Access(Optional.empty(), Optional.of(tokens))));
    l1 = closing(Anvils.with("--slots-in-an-epoch", "1", "--block-time", "0.25", "--mixed-mining"));
    String contracts = run(0, "deploy --namespace 901 --submit-token-file " + token);
    lightClient = address("light client", contracts);
    rollupContract = EthereumAddress.parse(address("rollup", contracts));
    String deployed = run(0, "deploy-inbox --light-client " + lightClient);
    assertTrue(deployed.contains("with step 4"), deployed);
    inbox = address("inbox", deployed);
    unused = address("inbox", run(0, "deploy-inbox --step 1"));
    requireRefusal("does not follow an inbox yet", force(inbox, WALLET.transfer(0)));

    for (int i = 0; i < 4; i++) {
      hotshot.follow(
          i, Ethereum.builder(List.of(l1.url())).inbox(inbox).pollInterval(Duration.ofMillis(250)));
    }
    Eventually.until("a batch", () -> hotshot.node(0).gateway().l1Position().isPresent());
    Eventually.retryUntil(
        "it is served",
        () ->
            get("/espresso/availability/header/" + get("/status/block-height"))
                .path("l1_finalized")
                .isObject());
    rollup = adaptor(closing(Anvils.rollup(Wallet.CHAIN)));
  }

  @AfterAll
  void end() throws Exception {
    while (!parts.isEmpty()) {
      parts.pop().close();
    }
  }

  @Test
  void aForcedTransactionIsExecutedWithoutAToken() throws Exception {
    SignedTransaction transfer = WALLET.transfer(0);
    try (HotShotClient client = HotShotClient.of(hotshot.genesis(), hotshot.addresses(0))) {
      Bytes envelope = new Envelope(0, transfer.encoded()).encoded();
      assertThrows(ClientException.class, () -> client.submit(Wallet.CHAIN, envelope));
    }

    String command = force(inbox, transfer) + " --l2-provider " + rollup;
    String printed = run(0, command);

    assertTrue(
        printed.matches("(?s)sent as message \\d+ .*delivered in HotShot .*executed in L2 .*"),
        printed);
    requireRefusal("has already used nonce 0", command);
    JsonNode status = get("/v0/status/l1");
    assertTrue(status.path("following").booleanValue(false), status::toString);
    assertTrue(inbox.equalsIgnoreCase(status.at("/position/inbox").asString("")), status::toString);
    JsonNode shown =
        get("/espresso/availability/header/" + get("/status/block-height")).path("l1_finalized");
    JsonNode block = l1.block(shown.path("number").longValue(0));
    assertEquals(block.path("hash"), shown.path("hash"));
    assertEquals(block.path("timestamp"), shown.path("timestamp"));
  }

  @Test
  void aRollupWithRulesOneExecutesItToo(@TempDir Path directory) throws Exception {
    Anvil node = closing(Anvils.rollup(902));
    URI adaptor = RELEASED.isEmpty() ? adaptor(node) : released(node, directory);

    String command = force(inbox, transfer(WALLET, 902)) + " --l2-provider " + adaptor;
    requireRefusal("Run 'l2-adaptor deploy' first", command);

    String printed = run(0, command + " --allow-rules-1");

    assertTrue(printed.contains("executed in L2 block 1"), printed);
  }

  @Test
  void theBatchWriterConfirmsTheFirstMessage() throws Exception {
    JsonRpc provider = new JsonRpc(l1.url(), Duration.ofSeconds(20));
    EthereumKey payer = Mnemonic.account(Wallet.MNEMONIC, 8);
    MessageQueue contract = new MessageQueue(provider, EthereumAddress.parse(inbox));
    Optional<EthereumAddress> address = Optional.of(contract.address());
    Bytes send = new AbiWriter().number(5).bytes(Bytes.ofUtf8("data")).call("send(uint64,bytes)");
    Sender.wallet(new L1Client(List.of(provider), Scheduler.SYSTEM), Payer.of(payer))
        .pay(payment -> payment.send(contract.address(), send));
    Duration second = Duration.ofSeconds(1);
    WriterSettings writer =
        new WriterSettings(
            rollupContract, second, Duration.ofSeconds(20), 1L << 30, 1L << 40, second, address);
    try (Anvil node = Anvils.rollup(Wallet.CHAIN);
        Adaptor adaptor =
            Adaptors.start(
                hotshot.genesis(),
                hotshot.addresses(0),
                node,
                Optional.of(writer),
                Optional.of(payer),
                l1.url())) {
      answering(adaptor.port());
      Eventually.retryUntil("it is confirmed", () -> contract.next() > 0);
    }

    // The writer needs a path only if the state's own header has no position.
    try (HotShotClient reader = HotShotClient.of(hotshot.genesis(), hotshot.addresses(0))) {
      Block first = reader.block(1);
      Block last = reader.block(reader.height());
      assertTrue(new BlockProof(reader.auditPath(first, last)).verify(first.leaf(), last));
    }
  }

  @Test
  void mistakesCostNoGas() throws Exception {
    SignedTransaction transfer = transfer(new Wallet(4), Wallet.CHAIN);
    String foreign =
        address("inbox", execute(0, Wallet.MNEMONIC, "deploy-inbox --genesis " + Hash.ZERO));
    String withRollup = " --l2-provider " + rollup;

    requireRefusal("the network follows the inbox " + inbox, force(unused, transfer));
    requireRefusal("cannot reach the network of this inbox", force(foreign, transfer));
    requireRefusal("does not answer as an inbox", force(lightClient, transfer));
    requireRefusal("check the contract's address", force("" + WALLET.address(), transfer));
    requireRefusal("serves chain 901", force(inbox, transfer(WALLET, 5)) + withRollup);
    requireRefusal(
        "fund it there", force(inbox, transfer(new Wallet(77), Wallet.CHAIN)) + withRollup);
    requireRefusal("follows the network", "deploy-inbox --light-client " + foreign);
    String unfunded = execute(1, UNFUNDED, force(inbox, transfer) + network());
    assertTrue(unfunded.contains("fund it"), unfunded);
  }

  private static SignedTransaction transfer(Wallet wallet, long chain) {
    return wallet.transfer(chain, 0, 2_000_000_000L, 21_000, Bytes.EMPTY);
  }

  private static String force(String to, SignedTransaction transaction) {
    return "force --wait 2m --l1-inbox " + to + " 0x" + transaction.encoded().toHex();
  }

  private URI adaptor(Anvil node) {
    Adaptor adaptor = closing(Adaptors.start(hotshot.genesis(), hotshot.addresses(0), node));
    return answering(adaptor.port());
  }

  private URI released(Anvil node, Path directory) {
    int port = FreePorts.next();
    String command =
        "%s --host 127.0.0.1 --port %d --l2-provider %s --storage %s --genesis %s%s"
            .formatted(RELEASED, port, node.url(), directory, hotshot.genesis().hash(), network());
    closing(new Program("adaptor", Path.of("target", "released.log"), List.of(command.split(" "))))
        .start();
    return answering(port);
  }

  private static URI answering(int port) {
    URI uri = URI.create("http://127.0.0.1:" + port);
    JsonRpc rpc = new JsonRpc(uri, Duration.ofSeconds(20));
    Eventually.retryUntil("the adaptor answers", () -> rpc.call("eth_blockNumber").isText());
    return uri;
  }

  private JsonNode get(String path) throws IOException {
    try (InputStream in = hotshot.address(0).resolve(path).toURL().openStream()) {
      return new ObjectMapper().readTree(in);
    }
  }

  private void requireRefusal(String expected, String command) throws IOException {
    String payer = new Wallet(0).address().toString();
    JsonNode nonce = l1.call("eth_getTransactionCount", payer, "pending");
    String printed = run(1, command);
    assertTrue(printed.contains(expected), printed);
    assertEquals(nonce, l1.call("eth_getTransactionCount", payer, "pending"));
  }

  private static String address(String label, String printed) {
    Matcher line = Pattern.compile("(?m)^" + label + " (0x\\w+)$").matcher(printed);
    assertTrue(line.find(), printed);
    return line.group(1);
  }

  private String network() {
    return " --sequencer-url " + hotshot.address(0);
  }

  private String run(int status, String command) {
    return execute(status, Wallet.MNEMONIC, command + network());
  }

  /** Runs a subcommand, requires an exit status, and returns its output and then its errors. */
  private String execute(int status, String mnemonic, String command) {
    String[] words = (command + " --l1-provider " + l1.url()).split(" ", 2);
    CommandLine program =
        L2AdaptorProgram.subcommand(words[0], Map.of("ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC", mnemonic))
            .orElseThrow();
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    program.setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    int actual = program.execute(words[1].split(" "));
    String printed = out.toString() + err;
    System.out.println("l2-adaptor " + words[0] + ":\n" + printed);
    assertEquals(status, actual, printed);
    return printed;
  }

  private <T extends AutoCloseable> T closing(T part) {
    parts.push(part);
    return part;
  }
}

package io.hotshot4j.examples.l2adaptor.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.adaptor.RollupContract;
import io.hotshot4j.adaptor.internal.Identity;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.client.TransactionStatus;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Adaptor;
import io.hotshot4j.examples.l2adaptor.AdaptorSettings;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.chain.Message;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.examples.l2adaptor.cli.L2AdaptorProgram;
import io.hotshot4j.examples.l2adaptor.feed.Feed;
import io.hotshot4j.examples.l2adaptor.feed.FeedListener;
import io.hotshot4j.examples.l2adaptor.feed.Position;
import io.hotshot4j.examples.l2adaptor.feed.RollupNode;
import io.hotshot4j.examples.l2adaptor.feed.Skip;
import io.hotshot4j.examples.l2adaptor.setup.KnownContract;
import io.hotshot4j.examples.l2adaptor.setup.KnownContract.Expected;
import io.hotshot4j.examples.l2adaptor.writer.Deployment;
import io.hotshot4j.examples.l2adaptor.writer.FixedBlocks;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProxyProvider;
import io.hotshot4j.harness.ProxyProvider.Fault;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.program.internal.text.JsonTrees;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/**
 * Deploying, checking, upgrading and rebuilding rollups, on a DA committee. Each test has its own
 * namespace.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SetupTest {
  private static final Wallet WALLET = new Wallet(3);
  private static final EthereumKey DEPLOYER = Mnemonic.account(Wallet.MNEMONIC, 0);
  private static final String OTHER_MNEMONIC = "abandon ".repeat(11) + "about";
  private static final Duration INTERVAL = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final Deque<AutoCloseable> shared = new ArrayDeque<>();
  private final Deque<AutoCloseable> own = new ArrayDeque<>();
  private HotshotNetwork hotshot;
  private HotShotClient client;
  private Anvil l1;

  private record Run(int status, String out, String err) {
    Run succeeds(String expected) {
      assertTrue(status == 0 && (out + err).contains(expected), this::toString);
      return this;
    }

    void fails(String expected) {
      assertTrue(status == 1 && out.isEmpty() && err.contains(expected), this::toString);
    }

    EthereumAddress rollup() {
      return EthereumAddress.parse(
          out.replaceFirst("(?s)^(light client \\w+\\R)?rollup ", "").strip());
    }
  }

  @BeforeAll
  void begin(@TempDir Path directory) throws IOException, InterruptedException {
    assumeTrue(Programs.present(), Programs.MISSING);
    hotshot = closing(shared, HotshotNetwork.single(directory, Availability.committee(1)));
    client = closing(shared, HotShotClient.of(hotshot.genesis(), hotshot.addresses(0)));
    l1 = closing(shared, Anvils.chain());
  }

  @AfterEach
  void endTest() throws Exception {
    close(own);
  }

  @AfterAll
  void end() throws Exception {
    close(shared);
  }

  @Test
  void deployActivatesOnceAndAThirdNodeIsRebuiltFromL1() throws Exception {
    long chain = 901;
    // It precedes the first height, so it neither counts as use nor is executed.
    long first = order(chain, transfer(chain, 0, 5)).height() + 3;
    String deploy = "deploy --phase 1 --namespace 901 --first-height " + first + network();
    String terms = "fee recipient " + WALLET.address() + " and block time 1s";
    EthereumAddress rollup =
        run(deploy + " --block-time 1s --fee-recipient " + WALLET.address())
            .succeeds(terms)
            .rollup();
    run(deploy).succeeds(terms);
    run(deploy + " --block-time 2s").fails("cannot be changed");
    run(deploy + " --block-time 1500ms").fails("whole number of seconds");

    Anvil node = closing(own, Anvils.rollup(chain));
    Adaptor writer = adaptor(node, rollup, Optional.of(DEPLOYER));
    send(writer, transfer(chain, 0, 90_000), transfer(chain, 1, 90_000), transfer(chain, 2, 0));
    writer.close();

    EthereumKey next = Mnemonic.account(OTHER_MNEMONIC, 0);
    l1.call("anvil_setBalance", next.address().toString(), "0xde0b6b3a7640000");
    l1.call("anvil_mine", "0x10");
    String operator = "operator --rollup-address " + rollup;
    run(OTHER_MNEMONIC, operator + " --accept").fails("has not been proposed");
    run(OTHER_MNEMONIC, operator + " --propose " + next.address()).fails("only the operator");
    run(operator + " --propose " + next.address()).succeeds("proposed " + next.address());
    run(OTHER_MNEMONIC, operator + " --accept").succeeds("operator " + next.address());
    Adaptor successor = adaptor(node, rollup, Optional.of(next));
    long idle = head(node) + 2;
    Eventually.retryUntil("empty blocks follow", () -> head(node) >= idle);
    SignedTransaction transfer = transfer(chain, 3, 0);
    JsonNode last = block(node, send(successor, transfer));
    Eventually.retryUntil("it is on L1", () -> events(rollup).contains(transfer.encoded().toHex()));

    ProxyProvider provider = closing(own, new ProxyProvider(l1));
    Anvil third = closing(own, Anvils.rollup(chain));
    String rebuild = "rebuild --rollup-address " + rollup + " --l2-provider " + third.url();
    provider.set(Lies.events(12, true));
    run(rebuild + " --l1-provider " + provider.url()).fails("accumulator");
    assertEquals(0, head(third));
    provider.set(Lies.events(12, false));
    for (int time = 0; time < 2; time++) {
      run(rebuild + " --l1-provider " + provider.url())
          .succeeds("hash " + last.path("hash").asString(""))
          .succeeds("state root " + last.path("stateRoot").asString(""));
    }
  }

  @Test
  void aNodeWithOnlyTheRequiredMethodsIsFedUnderEitherRules() throws Exception {
    for (long chain : new long[] {971, 972}) {
      List<SignedTransaction> sent = List.of(transfer(chain, 0, 0), transfer(chain, 1, 0));
      Message bundle = new Message.Bundle(0, List.of(sent.get(1).encoded()));
      if (chain == 972) {
        run("deploy --phase 1 --namespace 972" + network()).succeeds("rules 2");
      }
      order(chain, sent.get(0));
      Hash bundled = client.submit(chain, bundle.encoded());
      Eventually.retryUntil("the bundle is decided", () -> client.status(bundled).isDecided());
      SignedTransaction last = transfer(chain, 2, 0);
      order(chain, last);
      ListNode node = new ListNode();
      RollupId id = new RollupId(client.genesis().hash(), chain, chain, 1, Optional.empty());
      closing(own, new Feed(client, id, new Rules(chain), node, Optional.empty())).start(node);
      Eventually.retryUntil("the node is fed", () -> node.executed.contains(last));
      assertEquals(
          chain == 972 ? List.of(sent.get(0), sent.get(1), last) : List.of(sent.get(0), last),
          node.executed);

      ListNode wrapped = new ListNode();
      Anvil reads = closing(own, Anvils.rollup(chain));
      closing(own, Adaptors.feeding(wrapped, hotshot, reads));
      Eventually.until("an adaptor feeds it too", () -> wrapped.executed.equals(node.executed));
    }
  }

  /** Executes every transaction. */
  private static final class ListNode implements RollupNode, FeedListener {
    final List<SignedTransaction> executed = new CopyOnWriteArrayList<>();
    private Position position = Position.START;

    @Override
    public Position position() {
      return position;
    }

    @Override
    public Optional<Skip> execute(SignedTransaction transaction, Position at, long timeSeconds) {
      executed.add(transaction);
      position = at;
      return Optional.empty();
    }

    @Override
    public void ordered(SignedTransaction transaction, Optional<Skip> skipped) {}

    @Override
    public void reached(long height) {}
  }

  @Test
  void anAdaptorChecksItsContractOnceEvenIfL1Fails(@TempDir Path storage) throws Exception {
    Hash genesis = hotshot.genesis().hash();
    EthereumAddress rollup =
        EthereumAddress.parse(
            RollupContract.deployOperated(Anvils.contracts(l1), genesis, 902, 40));
    ProxyProvider provider = closing(own, new ProxyProvider(l1));
    JsonRpc faulty = new JsonRpc(provider.url(), TIMEOUT);
    List<JsonRpc> one = List.of(faulty);
    Optional<Path> kept = Optional.of(storage);
    Expected right = new Expected(genesis, 902, Optional.empty());
    Map<Expected, String> wrong =
        Map.of(
            new Expected(genesis, 31337, Optional.empty()), "--chain-id 902",
            new Expected(Hash.ZERO, 902, Optional.empty()), "belongs to the HotShot network",
            new Expected(genesis, 902, Optional.of(1L)), "begins at 40");
    wrong.forEach((it, why) -> refused(why, () -> KnownContract.check(one, rollup, kept, it)));
    refused(
        "if the contract is newer", () -> KnownContract.check(one, WALLET.address(), kept, right));
    provider.set(Lies.COMPLETE);
    refused("different contracts", () -> KnownContract.read(List.of(faulty, l1.rpc()), rollup));
    provider.set(Fault.LIMITED);
    refused("cannot read the rollup", () -> KnownContract.check(one, rollup, kept, right));

    Optional<Identity> facts =
        Optional.of(new Identity(rollup, 902, Optional.of(genesis), Optional.of(40L)));
    assertEquals(facts, KnownContract.check(List.of(faulty, l1.rpc()), rollup, kept, right));
    assertEquals(facts, KnownContract.check(one, rollup, kept, right));
    assertEquals(facts, KnownContract.check(List.of(), rollup, kept, right));
    wrong.forEach((it, why) -> refused(why, () -> KnownContract.check(one, rollup, kept, it)));
    Files.writeString(storage.resolve("contract"), rollup + " 902 " + genesis + " 41");
    refused("is not the one", () -> KnownContract.check(List.of(l1.rpc()), rollup, kept, right));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aRollupOfRelease2KeepsItsHashesAndIsUpgraded(int phase, @TempDir Path storage)
      throws Exception {
    long chain = 910 + phase;
    EthereumAddress rollup = deployRelease2(chain, phase);
    Anvil old = closing(own, Anvils.rollup(chain));
    Anvil reference = closing(own, Anvils.rollup(chain));
    OrderedTransaction before = order(chain, transfer(chain, 0, 0));
    feedAsRelease2(before, old, reference);
    run("deploy --phase 1 --namespace " + chain + network()).succeeds("l2-adaptor upgrade");

    Adaptor first = adaptor(old, rollup, Optional.of(DEPLOYER), Optional.of(storage));
    OrderedTransaction beside = order(chain, transfer(chain, 1, 0));
    feedAsRelease2(beside, reference);
    Eventually.retryUntil("the old node goes on", () -> head(old) == 2);
    assertEquals(block(reference, 2).path("hash"), block(old, 2).path("hash"));

    // The next start skips what this one has read, and must still find the upgrade.
    Eventually.retryUntil("the stage is stored", () -> Files.exists(storage.resolve("rules-1")));
    first.close();

    String upgrade = "upgrade --rollup-address " + rollup + network();
    run(upgrade).fails("every adaptor");
    run(OTHER_MNEMONIC, upgrade + " --yes").fails("did not deploy");
    run(upgrade + " --yes").succeeds("rules 2");
    run(upgrade + " --yes --block-time 9s").fails("nothing to upgrade");
    Adaptor writer = adaptor(old, rollup, Optional.of(DEPLOYER), Optional.of(storage));
    Eventually.retryUntil("empty blocks follow the upgrade", () -> head(old) > 3);
    SignedTransaction transfer = transfer(chain, 2, 0);
    long number = send(writer, transfer);
    assertEquals(
        DEPLOYER.address(), EthereumAddress.parse(block(old, number).path("miner").asString()));

    reference.restart();
    adaptor(reference, rollup, Optional.empty());
    Eventually.retryUntil("a follower catches up", () -> head(reference) >= number);
    assertEquals(block(old, number).path("hash"), block(reference, number).path("hash"));
    Eventually.retry("a batch", () -> new FixedBlocks(l1.rpc(), rollup).find(beside.height()));
    if (phase == 1) {
      String alone =
          "%064x%08x%s"
              .formatted(
                  4 + transfer.encoded().length(),
                  transfer.encoded().length(),
                  transfer.encoded().toHex());
      Eventually.retryUntil("posted as release 2 did", () -> events(rollup).contains(alone));
      run("operator --accept --rollup-address " + rollup).fails("cannot be replaced");
      run("rebuild --rollup-address " + rollup + " --l2-provider " + old.url()).fails("release 2");
    } else {
      Identity facts = Deployment.identify(l1.rpc(), rollup);
      refused("HotShot network", () -> KnownContract.requireNetwork(facts, Hash.ZERO));
    }
    writer.close(); // Before its storage is deleted.
  }

  private EthereumAddress deployRelease2(long chain, int phase) throws Exception {
    AbiWriter arguments = new AbiWriter().number(chain);
    if (phase == 1) {
      arguments.address(EthereumAddress.ZERO).address(DEPLOYER.address());
    } else {
      arguments.address(Anvils.deployLightClient(l1, hotshot.genesis(), List.of()));
      arguments.address(EthereumAddress.ZERO);
    }
    try (InputStream code =
        Objects.requireNonNull(SetupTest.class.getResourceAsStream("rollup-c486f2dc.hex"))) {
      String data =
          new String(code.readAllBytes(), StandardCharsets.US_ASCII).strip()
              + arguments.number(1).toBytes().toHex();
      Map<String, String> call = Map.of("from", DEPLOYER.address().toString(), "data", data);
      JsonNode receipt = receipt(l1.rpc(), l1.call("eth_sendTransaction", call).asString(""));
      return EthereumAddress.parse(receipt.path("contractAddress").asString(""));
    }
  }

  /** Makes the calls with which the adaptor of release 2 executed a transaction. */
  private static void feedAsRelease2(OrderedTransaction ordered, Anvil... nodes) throws Exception {
    for (Anvil node : nodes) {
      String cursor = "%016x%08x".formatted(ordered.height(), ordered.index());
      node.call("anvil_setCoinbase", "0x" + Bytes.ofUtf8("hotshot4").toHex() + cursor);
      Bytes raw = Envelope.decode(ordered.payload()).transaction();
      node.call("eth_sendRawTransaction", "0x" + raw.toHex());
      node.call("evm_mine", Map.of("timestamp", ordered.timestampMillis() / 1000));
    }
  }

  private OrderedTransaction order(long chain, SignedTransaction transaction) throws Exception {
    Hash hash = client.submit(chain, new Envelope(0, transaction.encoded()).encoded());
    TransactionStatus status =
        Eventually.retry(
            "decided", () -> Optional.of(client.status(hash)).filter(TransactionStatus::isDecided));
    try (NamespaceStream stream = client.stream(chain, status.height())) {
      return stream.next().transactions().stream()
          .filter(it -> it.hash().equals(hash))
          .findFirst()
          .orElseThrow();
    }
  }

  private Adaptor adaptor(Anvil node, EthereumAddress rollup, Optional<EthereumKey> key) {
    return adaptor(node, rollup, key, Optional.empty());
  }

  private Adaptor adaptor(
      Anvil node, EthereumAddress rollup, Optional<EthereumKey> key, Optional<Path> storage) {
    List<URI> providers = key.isPresent() ? List.of(l1.url()) : List.of();
    WriterSettings writer =
        new WriterSettings(
            rollup, INTERVAL, TIMEOUT, 1L << 30, 1L << 40, Duration.ZERO, Optional.empty());
    return closing(
        own,
        new Adaptor(
            new AdaptorSettings(
                "127.0.0.1",
                0,
                TrustedProxies.NONE,
                hotshot.addresses(0),
                Optional.empty(),
                Optional.of(hotshot.genesis().hash()),
                node.url(),
                Optional.empty(),
                storage,
                key.map(_ -> writer),
                key,
                providers,
                Optional.of(rollup),
                INTERVAL,
                Optional.empty(),
                new Terms(EthereumAddress.ZERO, 1),
                Optional.empty()),
            Optional.empty()));
  }

  private static SignedTransaction transfer(long chain, long nonce, int length) {
    return WALLET.transfer(chain, nonce, 2_000_000_000L, 2_000_000, Bytes.wrap(new byte[length]));
  }

  /** Sends transactions as a wallet does, and returns the block of the last. */
  private static long send(Adaptor adaptor, SignedTransaction... transactions) {
    JsonRpc rpc = new JsonRpc(URI.create("http://127.0.0.1:" + adaptor.port()), TIMEOUT);
    for (SignedTransaction transaction : transactions) {
      String raw = "0x" + transaction.encoded().toHex();
      Eventually.retryUntil("accepted", () -> rpc.call("eth_sendRawTransaction", raw).isText());
    }
    String last = transactions[transactions.length - 1].hash().toString();
    return Long.decode(receipt(rpc, last).path("blockNumber").asString(""));
  }

  private static JsonNode receipt(JsonRpc rpc, String hash) {
    return Eventually.retry(
        "a receipt",
        () ->
            Optional.of(JsonTrees.of(rpc.call("eth_getTransactionReceipt", hash)))
                .filter(JsonNode::isObject));
  }

  private static long head(Anvil node) throws IOException {
    return Long.decode(node.call("eth_blockNumber").asString(""));
  }

  private static JsonNode block(Anvil node, long number) throws IOException {
    return node.call("eth_getBlockByNumber", "0x" + Long.toHexString(number), false);
  }

  private String events(EthereumAddress rollup) throws IOException {
    return l1.call("eth_getLogs", Map.of("address", rollup.toString(), "fromBlock", "0x0"))
        .toString();
  }

  private String network() {
    return " --sequencer-url "
        + hotshot.addresses(0).getFirst()
        + " --genesis "
        + hotshot.genesis().hash();
  }

  private Run run(String command) {
    return run(Wallet.MNEMONIC, command);
  }

  private Run run(String mnemonic, String command) {
    Map<String, String> environment =
        Map.of(
            "ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC",
            mnemonic,
            "ESPRESSO_ZKEVM_L1_PROVIDER",
            l1.url().toString());
    String[] words = command.split(" ", 2);
    CommandLine program = L2AdaptorProgram.subcommand(words[0], environment).orElseThrow();
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    program.setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    return new Run(program.execute(words[1].split(" ")), out.toString(), err.toString());
  }

  private static void refused(String expected, Executable check) {
    String message = assertThrows(IllegalArgumentException.class, check).getMessage();
    assertTrue(String.valueOf(message).contains(expected), message);
  }

  private static <T extends AutoCloseable> T closing(Deque<AutoCloseable> parts, T part) {
    parts.push(part);
    return part;
  }

  private static void close(Deque<AutoCloseable> parts) throws Exception {
    while (!parts.isEmpty()) {
      parts.pop().close();
    }
  }
}

package io.hotshot4j.examples.l2adaptor.process;

import static io.hotshot4j.program.internal.cli.ProgramNames.SEQUENCER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.cli.L2AdaptorProgram;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.commands.StakesProgram;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A stake table replaces all founders of a rollup's network under load, as in
 * doc/rollups/staking.md. The adaptor is a process that knows only the founders' URLs. With {@code
 * -Dstake.processes=true}, each sequencer and each {@code stake} command is a process too.
 */
@Tag("slow")
class ReplacedFoundersTest {
  private static final boolean PROCESSES = Boolean.getBoolean("stake.processes");
  private static final Map<String, String> WRITER =
      Map.of("ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC", Wallet.MNEMONIC);
  private static final String STAKER = "11".repeat(32);
  private static final Wallet USER = new Wallet(3);

  private final CloseableStack parts = new CloseableStack(Assertions::fail);
  private final AtomicLong sent = new AtomicLong();
  private final long began = System.nanoTime();
  private Path directory;
  private Path genesis;
  private Anvil l1;
  private Anvil l2;
  private String table = "";
  private Contract lightClient;
  private Contract rollup;
  private Program adaptor;
  private JsonRpc wallets;
  private List<MeshNode> founders;
  private List<String> following = List.of();

  @AfterEach
  void stop() {
    parts.close();
  }

  @Test
  void settlementOutlastsTheFoundersAndAnAbsentMajorityOfTheStake() throws Exception {
    List<MeshNode> newcomers = nodes("newcomer", 4);
    MeshNode absent = nodes("absent", 1).getFirst();
    MeshNode late = nodes("late", 1).getFirst();
    RepeatingTaskThread load = parts.add(load());
    await("the first transfer", founders.getFirst(), () -> executed() > 0);

    for (MeshNode node : concat(founders, newcomers)) {
      register(node, 1);
    }
    register(absent, 100);
    stake(0, "seal");
    for (MeshNode node : newcomers) {
      node.start(genesis, founders, following);
    }
    awaitMembers(newcomers.getFirst(), concat(founders, newcomers));

    for (MeshNode node : founders) {
      stake(0, "leave", "--key=" + node.keyFile);
    }
    stake(0, "seal");
    awaitMembers(newcomers.getFirst(), newcomers);
    for (MeshNode node : founders) {
      await("a founder may leave", node, () -> status(node).at("/node/may_leave").asBoolean());
    }
    founders.forEach(MeshNode::close);
    awaitSettlement(newcomers.getFirst());

    register(late, 1);
    stake(0, "seal");
    late.start(genesis, newcomers, following);
    adaptor.kill(); // It must also start without any of its configured nodes.
    adaptor.start(WRITER);
    awaitMembers(late, concat(newcomers, List.of(late)));
    awaitSettlement(late);
    load.close();
    long accepted = sent.get();
    await("every transfer is executed", late, () -> executed() >= accepted);
    // Each epoch begins with no key known to be ready.
    String missing = "[\"0x" + absent.key.publicKey() + "\"]";
    await(
        "only the absent key is not ready",
        late,
        () ->
            late.api
                .required("/v0/status/l1")
                .at("/stake_table/not_ready")
                .toString()
                .equals(missing));

    claim(absent, late);
    step(accepted + " transfers executed, stakes claimed");
  }

  /** Starts the founders, deploys all contracts, and starts the adaptor. */
  @BeforeEach
  void setUp(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) throws Exception {
    assumeTrue(Programs.present(), Programs.MISSING);
    directory = temporary;
    founders = nodes("founder", 4);
    l1 = parts.add(Anvils.with("--slots-in-an-epoch", "1", "--block-time", "1", "--mixed-mining"));
    l2 = parts.add(Anvils.rollup(Wallet.CHAIN));
    l1.call("anvil_setBalance", StakeTable.accountOf(STAKER), "0x" + "f".repeat(20));
    Genesis network =
        Settlement.genesisWithoutL1(founders.stream().map(it -> Seat.of(it.key)).toList());
    genesis = directory.resolve("genesis.json");
    Files.writeString(genesis, GenesisFile.format(network));
    for (MeshNode node : founders) {
      node.found(genesis, founders);
    }
    founders.forEach(node -> Eventually.until("a founder is ready", node.api::isReady));
    String urls =
        founders.stream()
            .map(node -> node.api.url().toString())
            .collect(Collectors.joining(",", "--sequencer-url=", ""));
    String hash = "--genesis=" + network.hash();
    String contracts = deploy("deploy", urls, hash, "--namespace=" + Wallet.CHAIN);
    String client = address("light client", contracts);
    lightClient = new Contract(l1.rpc(), EthereumAddress.parse(client));
    rollup = new Contract(l1.rpc(), EthereumAddress.parse(address("rollup", contracts)));
    String inbox = address("inbox", deploy("deploy-inbox", hash, "--light-client=" + client));
    String terms = "--open --minimum=1 --floor=4 --period=1s --light-client=" + client;
    table = address("stake-table", stake(0, "deploy", terms.split(" ")));
    following =
        List.of("--l1-inbox=" + inbox, "--l1-provider=" + l1.url(), "--stake-table=" + table);
    for (MeshNode node : founders) {
      node.start(genesis, founders, following);
    }

    int port = FreePorts.next();
    List<String> command = new ArrayList<>(following);
    command.add(0, Program.launchers().resolve("l2-adaptor").toString());
    command.addAll(
        List.of(
            urls,
            hash,
            "--stake-urls=loopback",
            "--rollup-address=" + rollup.address(),
            "--l2-provider=" + l2.url(),
            "--batch-interval=1s",
            "--host=127.0.0.1",
            "--port=" + port,
            "--storage=" + directory.resolve("adaptor")));
    founders.forEach(node -> Eventually.until("a founder is ready again", node.api::isReady));
    adaptor = parts.add(new Program("adaptor", directory.resolve("adaptor.log"), command));
    adaptor.start(WRITER);
    step("set up in " + directory);
    wallets = new JsonRpc(URI.create("http://127.0.0.1:" + port), Duration.ofSeconds(20));
  }

  private RepeatingTaskThread load() {
    Duration pause = Duration.ofMillis(200);
    Scheduler.Round transfer =
        () -> {
          try {
            String raw = "0x" + USER.transfer(sent.get()).encoded().toHex();
            wallets.call("eth_sendRawTransaction", raw);
            sent.incrementAndGet();
          } catch (IOException _) {
            // The adaptor may have been killed between taking a transfer and answering.
            sent.accumulateAndGet(executed(), Math::max);
          }
          return pause;
        };
    RepeatingTaskThread load = new RepeatingTaskThread("load", transfer, _ -> pause);
    load.start();
    return load;
  }

  private long executed() {
    try {
      return l2.rpc()
          .call("eth_getTransactionCount", USER.address().toString(), "latest")
          .counter();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void claim(MeshNode absent, MeshNode member) throws Exception {
    assertTrue(
        stake(1, "claim", "--key=" + founders.getFirst().keyFile).contains("try again then"));
    stake(0, "leave", "--key=" + absent.keyFile);
    stake(0, "seal");
    l1.call("evm_increaseTime", Duration.ofDays(8).toSeconds());
    l1.call("evm_mine");
    for (MeshNode node : concat(founders, List.of(absent))) {
      assertTrue(stake(0, "claim", "--key=" + node.keyFile).contains("paid"));
    }
    stake(1, "claim", "--key=" + member.keyFile);
    assertEquals(
        BigInteger.valueOf(5).multiply(BigInteger.TEN.pow(18)),
        l1.rpc().call("eth_getBalance", table, "latest").quantity());
  }

  private void register(MeshNode node, int ether) throws IOException {
    stake(
        0,
        "register",
        "--key=" + node.keyFile,
        "--genesis=" + genesis,
        "--trust-light-client",
        "--stake=" + ether,
        "--url=" + node.api.url());
  }

  private static JsonNode status(MeshNode node) {
    return node.api.body("/v0/members/status").orElse(MissingNode.getInstance());
  }

  /** Waits until these are the members, each with its stake of 1 ether. */
  private void awaitMembers(MeshNode asked, List<MeshNode> members) {
    Set<String> keys =
        members.stream().map(it -> it.key.publicKey().toString()).collect(Collectors.toSet());
    await(
        members.size() + " members",
        asked,
        () -> {
          JsonNode now = status(asked).path("members");
          return keys.equals(Set.copyOf(now.findValuesAsString("key")))
              && Set.copyOf(now.findValuesAsString("stake")).equals(Set.of("1000000000"));
        });
  }

  /** Waits for a new transfer, and for a batch that the current members have signed after it. */
  private void awaitSettlement(MeshNode node) throws IOException {
    long accepted = sent.get();
    await("a new transfer", node, () -> executed() > accepted);
    long height = node.api.height().orElseThrow();
    Eventually.retryUntil(
        "a batch beyond " + height,
        () -> Contract.number(rollup.read("sequencedUntil()", 1), 0) > height);
    long epoch = Contract.number(lightClient.read("newest()", 4), 0);
    assertEquals(status(node).path("epoch").asLong(), epoch);
    step("settled height %d in epoch %d".formatted(height, epoch));
  }

  private void await(String what, MeshNode node, BooleanSupplier condition) {
    Eventually.until(
        what,
        condition,
        () -> List.of(node.api.get("/v0/status/l1"), status(node), adaptor.tail()));
    step(what);
  }

  private void step(String what) {
    System.out.printf("after %d s: %s%n", (System.nanoTime() - began) / 1_000_000_000, what);
  }

  private String stake(int status, String name, String... options) throws IOException {
    List<String> words = concat(List.of(name, "--l1-provider=" + l1.url()), List.of(options));
    Map<String, String> environment =
        Map.of("ESPRESSO_STAKE_PAYER", STAKER, "ESPRESSO_SEQUENCER_STAKE_TABLE", table);
    if (!PROCESSES) {
      return capture(status, streams -> StakesProgram.run(SEQUENCER, words, environment, streams));
    }
    List<String> command = concat(List.of(Program.launchers().resolve("stake").toString()), words);
    try (Program program =
        new Program("stake", Files.createTempFile(directory, "stake", ".log"), command)) {
      program.start(environment);
      assertEquals(status, program.awaitEnd(), program::log);
      return program.log();
    }
  }

  private String deploy(String name, String... options) {
    CommandLine program = L2AdaptorProgram.subcommand(name, WRITER).orElseThrow();
    List<String> words = concat(List.of("--l1-provider=" + l1.url()), List.of(options));
    return capture(0, streams -> streams.apply(program).execute(words.toArray(String[]::new)));
  }

  private static String capture(int status, ToIntFunction<UnaryOperator<CommandLine>> command) {
    StringWriter text = new StringWriter();
    PrintWriter writer = new PrintWriter(text, true);
    assertEquals(
        status, command.applyAsInt(it -> it.setOut(writer).setErr(writer)), text::toString);
    return text.toString();
  }

  private static String address(String name, String output) {
    Matcher line = Pattern.compile("(?m)^" + name + " (0x\\p{XDigit}{40})").matcher(output);
    assertTrue(line.find(), output);
    return line.group(1);
  }

  private List<MeshNode> nodes(String name, int count) throws Exception {
    List<MeshNode> nodes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      nodes.add(parts.add(new MeshNode(directory.resolve(name + i), PROCESSES)));
    }
    return nodes;
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}

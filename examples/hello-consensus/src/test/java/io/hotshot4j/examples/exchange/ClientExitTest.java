package io.hotshot4j.examples.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.tutorial.cli.WebScripts;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.Recipe;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.rollup.BridgeExit;
import io.hotshot4j.rollup.ExitProofWriter;
import io.hotshot4j.rollup.ExitProofs;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.server.internal.api.MachineTypes;
import io.hotshot4j.server.internal.program.Commands;
import io.hotshot4j.server.internal.program.Definition;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateReplay;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Users get their ether back from a halted chain on anvil, with each client and with the command.
 */
@Tag("slow")
class ClientExitTest {
  private static final Counters<Account> CASH = Counters.of("cash", Account.class);
  private static final String PAYER = "11".repeat(32);
  private static final String ALICE = "a1".repeat(32);
  private static final String BOB = "b0".repeat(32);
  private static final String CAROL = "c0".repeat(32);
  private static final String SAFE = "0x" + "5a".repeat(20);
  private static final String COLD = "0x" + "c01d".repeat(10);
  private static final String REVERTS = "0x5f5ffd";
  private static final Duration POLL = Duration.ofMillis(200);

  @TempDir Path directory;
  private final Deque<AutoCloseable> started = new ArrayDeque<>();
  private final Anvil l1;
  private String bridge = "";

  /** Credits deposits, and takes the call "ADDRESS GWEI" as that account's withdrawal. */
  private static final class Till implements StateMachine<Long> {
    @Override
    public void onL1Message(Store state, L1Message deposit, BlockInfo block) {
      CASH.add(state, Account.recipientOf(state, deposit), deposit.gwei());
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
      String[] words = call.utf8().split(" ", -1);
      Bytes owner = Bytes.ofHex(words[0]);
      long gwei = Long.parseLong(words[1]);
      CASH.take(state, new Account(owner), gwei);
      return Outcome.done(state.withdraw(owner, gwei));
    }
  }

  ClientExitTest() throws Exception {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    l1 = own(new Anvil(Tools.anvil(Program.tools()), Anvil.FINAL_AT_ONCE));
    for (String secret : List.of(PAYER, ALICE, BOB, CAROL)) {
      l1.fund(address(secret));
    }
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable each : started) {
      each.close();
    }
  }

  private <T extends AutoCloseable> T own(T resource) {
    started.push(resource);
    return resource;
  }

  private static String address(String secret) throws IOException {
    return "0x" + Payer.of(secret).requireKey().address().bytes().toHex();
  }

  private Genesis genesis() {
    Seat member = Seat.of(NodeHome.of(directory.resolve("home")).key());
    return Rollup.genesis(List.of(member), new Till(), Anvil.CHAIN_ID);
  }

  private L1Wallet wallet(String secret, String journal) {
    var options = PaymentOptions.defaults().withJournal(directory.resolve(journal));
    return own(L1Wallet.connect(List.of(l1.url()), bridge, secret, options));
  }

  private void deposit(String secret, long gwei) throws IOException, InterruptedException {
    wallet(secret, "journal").deposit(gwei, Bytes.ofHex(address(secret)));
  }

  /** Leaves users with balances, withdrawals and undelivered deposits. */
  private void runAndHalt() throws Exception {
    Genesis genesis = genesis();
    bridge = Rollup.deployment(genesis).balances(CASH).step(1).deploy(l1.url(), PAYER);
    var node =
        ReplicatedState.builder(new Till(), Backend.memory())
            .home(directory.resolve("home"))
            .genesis(genesis)
            .transport(self -> MemoryNetwork.create().endpoint(self.id()));
    var builder = Rollup.builder(node, bridge, l1.url()).balances(CASH).payer(PAYER);
    try (Rollup<Long> rollup = builder.interval(POLL).pollInterval(POLL).start()) {
      Eventually.retryUntil("the bridge opens", wallet(ALICE, "journal")::isOpen);
      for (String secret : List.of(ALICE, BOB, CAROL)) {
        deposit(secret, 1_000);
      }
      long last = wallet(CAROL, "journal").deposit(70, Bytes.ofHex(SAFE));
      Eventually.until(
          "delivered",
          () -> rollup.state().l1Status().position().filter(it -> it.next() > last).isPresent());
      List<String> calls = new ArrayList<>(List.of(address(ALICE) + " 30", address(BOB) + " 20"));
      for (int gwei = 1; gwei <= 18; gwei++) {
        calls.add(address(CAROL) + " " + gwei);
      }
      for (String call : calls) {
        rollup.state().execute(Transaction.ofUtf8(call)).join();
      }
      Eventually.retryUntil("confirmed", () -> rollup.claims(address(CAROL), 19).size() == 1);
    }
    deposit(ALICE, 400);
    deposit(BOB, 500);
  }

  private Path writeProofs(String name, long belowAnchor) throws IOException {
    long anchor = new StateBridgeContract(l1.rpc(), EthereumAddress.parse(bridge)).anchorHeight();
    ExitProofWriter.of(StateReplay.of(directory.resolve("home"), new Till()), CASH)
        .at(new BlockHeight(anchor - belowAnchor), Anvil.CHAIN_ID)
        .write(Backend.memory(), directory.resolve(name));
    return directory.resolve(name);
  }

  private URI serve(Path files) {
    HttpServer server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress("127.0.0.1", 0), files, SimpleFileServer.OutputLevel.NONE);
    server.start();
    started.push(() -> server.stop(0));
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
  }

  @Test
  void eachUserGetsExactlyItsEtherOnce() throws Exception {
    runAndHalt();
    anIdPaysOnceWithAnyJournal();
    Path files = writeProofs("proofs", 0);
    BridgeExit alice = wallet(ALICE, "journal").exit();
    BridgeExit.Status early = alice.status();
    assertTrue(early.hasExit() && !early.canFreeze() && !early.isFrozen());
    assertEquals(List.of(970L, 409L, 30L), parts(alice.due(ExitProofs.in(files))));
    String until = "cannot be frozen until after " + early.freezableAt().orElseThrow();
    assertRefused(until, alice::freeze);
    assertRefused(until, () -> alice.recover(ExitProofs.in(files)));

    l1.call("evm_increaseTime", Duration.ofDays(31).toSeconds());
    l1.mine(1);
    assertFalse(wallet(ALICE, "journal").isOpen());
    badFilesCostNothing(alice, files);
    URI provider = l1.url();
    URI url = serve(files);
    String secret = ALICE;
    // snippet:exit
    try (L1Wallet wallet = L1Wallet.connect(provider, bridge, secret)) {
      BridgeExit.Funds paid = wallet.exit().recover(ExitProofs.at(url));
      System.out.println(paid.totalGwei() + " gwei are back");
    }
    // end:exit
    assertTrue(alice.status().isFrozen());
    assertEquals(1_500 + 1_000 + 70, gweiOf(bridge));
    long head = l1.rpc().head();
    assertEquals(0, alice.recover(ExitProofs.at(url)).totalGwei());
    assertEquals(0, wallet(PAYER, "journal").exit().recover(ExitProofs.at(url)).totalGwei());
    assertFalse(alice.freeze());
    assertEquals(head, l1.rpc().head());

    anOwnerThatRefusesEtherNamesAnotherAddress(files);
    BridgeExit safe = wallet(PAYER, "journal").exit(SAFE);
    assertRefused("only the owner", () -> safe.recoverTo(ExitProofs.in(files), COLD));
    assertEquals(List.of(70L, 0L, 0L), parts(safe.recover(ExitProofs.in(files))));
    assertEquals(70, gweiOf(SAFE));
    theCommandLeavesDustToARepeat(url);
    assertEquals(0, gweiOf(bridge));
  }

  private void anIdPaysOnceWithAnyJournal() throws Exception {
    Bytes data = Bytes.ofHex(address(ALICE));
    long index = wallet(ALICE, "first").deposit(9, data, "order 1");
    long head = l1.rpc().head();
    assertEquals(index, wallet(ALICE, "first").deposit(9, data, "order 1"));
    assertEquals(index, wallet(ALICE, "second").deposit(9, data, "order 1"));
    assertRefused("other arguments", () -> wallet(ALICE, "third").deposit(8, data, "order 1"));
    assertEquals(head, l1.rpc().head());
  }

  private void badFilesCostNothing(BridgeExit alice, Path files) throws IOException {
    long head = l1.rpc().head();
    assertRefused("check the directory", () -> alice.recover(ExitProofs.in(directory)));
    assertRefused("another anchor", () -> alice.recover(ExitProofs.in(writeProofs("old", 10))));
    Path own = files.resolve("accounts/" + address(ALICE) + ".json");
    String real = Files.readString(own);
    String bobs = Files.readString(files.resolve("accounts/" + address(BOB) + ".json"));
    String more =
        real.replace(
            "%016x%s".formatted(30, "f".repeat(16)), "%016x%s".formatted(31, "f".repeat(16)));
    String richer = real.replace(Bytes.ofUtf8("\"970\"").toHex(), Bytes.ofUtf8("\"999\"").toHex());
    for (String content : List.of(bobs, more, richer, "<html>")) {
      Files.writeString(own, content);
      assertRefused("the proofs at " + files, () -> alice.recover(ExitProofs.in(files)));
    }
    Files.writeString(own, real);
    Path index = files.resolve("index.json");
    String list = Files.readString(index);
    Files.writeString(index, list.replaceFirst("31337", "1"));
    assertRefused("on chain 1, not for", () -> alice.recover(ExitProofs.in(files)));
    Files.writeString(index, list);
    assertEquals(head, l1.rpc().head());
  }

  private void anOwnerThatRefusesEtherNamesAnotherAddress(Path files) throws Exception {
    String token = "0x" + "70ce".repeat(10);
    l1.call("anvil_setCode", token, REVERTS);
    l1.call("anvil_setCode", address(BOB), "0xef0100" + token.substring(2));
    BridgeExit bob = wallet(BOB, "journal").exit();
    ExitProofs proofs = ExitProofs.in(files);
    assertRefused("name another recipient", () -> bob.recover(proofs));
    assertRefused("refuses ether", () -> bob.recoverTo(proofs, token));
    assertRefused("it is the bridge", () -> bob.recoverTo(proofs, bridge));
    assertEquals(List.of(0L, 500L, 0L), parts(bob.recoverTo(ExitProofs.none(), COLD)));
    assertEquals(List.of(980L, 0L, 20L), parts(bob.recoverTo(proofs, COLD)));
    assertEquals(1_500, gweiOf(COLD));
  }

  private void theCommandLeavesDustToARepeat(URI proofs) throws IOException {
    // Each claim then costs far more than the 18 gwei of the largest withdrawal.
    assertTrue(l1.rpc().call("eth_gasPrice").counter() > 1_000_000);
    assertEquals("frozen already", command("--freeze"));
    String all = "--proofs=" + proofs;
    assertEquals(
        "frozen\ndue 1000 gwei: 829 of balance, 0 of deposits, 171 of withdrawals",
        command(all, "--dry-run"));
    assertEquals("paid 997 gwei: 829 of balance, 0 of deposits, 168 of withdrawals", command(all));
    assertEquals("paid 3 gwei: 0 of balance, 0 of deposits, 3 of withdrawals", command(all));
  }

  private String command(String... options) {
    List<String> words = new ArrayList<>(List.of("exit", "--journal=" + directory.resolve("cli")));
    words.addAll(List.of(options));
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int status =
        Commands.run(
            new Definition(
                "till",
                new Till(),
                MachineTypes.NONE,
                Optional.empty(),
                Optional.of(CASH),
                false,
                true),
            words,
            Map.of(
                "ROLLUP_BRIDGE",
                bridge,
                "ROLLUP_L1_PROVIDER",
                "" + l1.url(),
                "ROLLUP_PAYER",
                CAROL),
            it -> it.setOut(new PrintWriter(out)).setErr(new PrintWriter(err)));
    assertEquals(0, status, err::toString);
    return String.join("\n", out.toString().lines().toList());
  }

  @Test
  void theJavaScriptClientGetsTheSame() throws Exception {
    runAndHalt();
    writeProofs("files/proofs", 0);
    writeProofs("files/old", 10);
    URI files = serve(directory.resolve("files"));
    String token = "70ce".repeat(10);
    l1.call("anvil_setCode", "0x" + token, REVERTS);
    l1.call("anvil_setCode", address(BOB), "0xef0100" + token);
    WebScripts.runFile("exit-client.js", "" + l1.url(), bridge, "" + files, "0x" + BOB, COLD);
    assertEquals(1_500, gweiOf(COLD));

    long before = gweiOf(bridge);
    String script =
        Recipe.file("rollups/exit.md", "js")
            .with("https://exit.example.org", files + "proofs")
            .text();
    WebScripts.runText(script, Map.of("KEY", "0x" + ALICE, "BRIDGE", bridge, "L1", "" + l1.url()));
    assertEquals(1_400, before - gweiOf(bridge));
  }

  @Test
  void aBridgeWithoutAnExitSaysSo() throws Exception {
    bridge = Rollup.deployment(genesis()).withoutExit().deploy(l1.url(), PAYER);
    BridgeExit exit = wallet(ALICE, "journal").exit();
    assertEquals(new BridgeExit.Status(false, false, false, Optional.empty()), exit.status());
    assertRefused("has no exit", exit::freeze);
    assertRefused("has no exit", () -> exit.due(ExitProofs.none()));
    assertRefused("has no exit", () -> exit.recover(ExitProofs.none()));
  }

  private static List<Long> parts(BridgeExit.Funds funds) {
    return List.of(funds.balanceGwei(), funds.depositGwei(), funds.withdrawalGwei());
  }

  private long gweiOf(String address) throws IOException {
    return l1.rpc().balance(address).divide(BigInteger.TEN.pow(9)).longValueExact();
  }

  private static void assertRefused(String reason, Executable call) {
    String message = assertThrows(Exception.class, call).toString();
    assertTrue(message.contains(reason), message);
  }
}

package io.hotshot4j.examples.exchange.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.tutorial.cli.WebScripts;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import io.hotshot4j.rollup.ExitProofs;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.rollup.RollupClient;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.storage.GenesisFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Four processes stop settling, run on, prune and are killed for good. By the commands of the
 * manual, users then get their ether back from one backup.
 */
@Tag("slow")
@Timeout(1200)
class HaltedRollupTest {
  private static final List<Integer> MEMBERS = List.of(0, 1, 2, 3);
  private static final int SURVIVOR = 1;
  private static final int RETAINED = 1000;
  private static final long DEPOSIT = 2_000_000_000;
  private static final long LATE_DEPOSIT = 500_000_000;

  /** Each user pays for an order and a withdrawal below the anchor. */
  private static final long FEES = 2;

  private final Anvil l1 =
      new Anvil(Tools.anvil(Program.tools()), "--slots-in-an-epoch=1", "--block-time=0.5");
  private final Operators operators;
  private final List<RollupClient> users = new ArrayList<>();
  private final String bridge;

  HaltedRollupTest(@TempDir Path directory) throws IOException, InterruptedException {
    operators = new Operators(directory, l1.url());
    bridge = operators.createNetwork();
  }

  @AfterEach
  void close() {
    users.forEach(RollupClient::close);
    operators.close();
    l1.close();
  }

  @Test
  void usersGetExactlyTheirEtherFromOneBackup() throws Exception {
    start();
    Path older = operators.file("older.backup");
    operators.command("backup", operators.home(SURVIVOR), older);
    snapshot();
    settleOrdersAndWithdrawals();
    long anchor = runOnWithoutSettling();
    MEMBERS.forEach(node -> operators.process(node).kill());

    List<String> manual = manual(anchor);
    String saved = operators.command(manual.get(0));
    assertFalse(saved.contains("blocks 1 to"), saved);
    for (int node : MEMBERS) {
      Files.move(operators.home(node), operators.file("lost" + node));
    }
    Path site = operators.file("site");
    String refusal = operators.run(1, "exit-proofs", older, site).log();
    assertTrue(refusal.contains("but height " + anchor + " is needed"), refusal);
    String warning = operators.run(0, manual.get(1), "--page", "tutorial/page").log();
    assertTrue(warning.contains("is not frozen"), warning);
    assertTrue(Files.exists(site.resolve("exit.html")));
    operators.command(manual.get(2));
    assertEquals(
        -1, Files.mismatch(site.resolve("index.json"), operators.file("offline/index.json")));

    l1.call("evm_increaseTime", Duration.ofDays(31).toSeconds());
    l1.mine(3);
    long due = DEPOSIT - FEES + LATE_DEPOSIT;
    try (L1Wallet wallet = L1Wallet.connect(l1.url(), bridge, Anvil.MNEMONIC)) {
      long held = wallet.bridgeGwei();
      long before = wallet.balanceGwei();
      wallet.exit().recover(ExitProofs.in(site));
      assertEquals(held - due, wallet.bridgeGwei());
      assertEquals(due, wallet.balanceGwei() - before, 10_000_000, "the rest is gas");

      WebScripts.exitInBrowser(site, l1.url().toString(), 1, due);
      assertEquals(2 * FEES, wallet.bridgeGwei());
    }
  }

  /** Returns the commands of the manual, for this test's files and anchor. */
  private List<String> manual(long anchor) throws IOException {
    return Files.readAllLines(Path.of("../../doc/rollups/exit.md")).stream()
        .filter(line -> line.matches("exchange (backup|exit-proofs) .*"))
        .map(line ->
            Stream.of(line.split(" "))
                .skip(1)
                .map(word ->
                    switch (word) {
                      case "node" -> operators.home(SURVIVOR).toString();
                      case "node.backup", "site", "offline" -> operators.file(word).toString();
                      case "1234" -> Long.toString(anchor);
                      default -> word;
                    })
                .collect(Collectors.joining(" ")))
        .toList();
  }

  private void start() throws IOException, InterruptedException {
    for (int node : MEMBERS) {
      operators.command("mark-new-key", operators.home(node));
      operators.start(node, 1, "--retain=" + RETAINED);
    }
    MEMBERS.forEach(operators::awaitReady);
    try (L1Wallet account = L1Wallet.connect(l1.url(), bridge, Anvil.MNEMONIC)) {
      Eventually.retryUntil("the bridge opens", account::isOpen);
    }
    Genesis genesis = GenesisFile.read(operators.file("genesis.json"));
    for (int i = 0; i < 2; i++) {
      RollupClient user =
          RollupClient.builder(genesis, List.of(operators.url(SURVIVOR)))
              .account(Mnemonic.secret(Anvil.MNEMONIC, i).toHex())
              .bridge(bridge, List.of(l1.url()))
              .build();
      users.add(user);
      long deposit = user.deposit(DEPOSIT);
      Eventually.retryUntil("the deposit arrives", () -> user.isDelivered(deposit));
    }
  }

  private void snapshot() {
    operators.command(
        "snapshot --url", operators.operatorUrl(SURVIVOR), "--key", operators.key(SURVIVOR));
  }

  private void settleOrdersAndWithdrawals() throws InterruptedException {
    for (RollupClient user : users) {
      call(
          user,
          "{\"Place\":{\"fee\":\"1\",\"side\":\"BUY\",\"quantity\":\"1000\",\"price\":\"300000\"}}");
      call(
          user,
          "{\"Withdraw\":{\"fee\":\"1\",\"to\":\"%s\",\"gwei\":\"70000000\"}}"
              .formatted(Account.of(user.client())));
    }
    Eventually.retryUntil("the last claim", () -> !users.getLast().unpaidClaims(0).isEmpty());
  }

  /**
   * Takes the payer's ether, passes the anchor by more than the retention, and returns its height.
   */
  private long runOnWithoutSettling() throws IOException, InterruptedException {
    try (L1Wallet payer =
        L1Wallet.connect(l1.url(), bridge, Files.readString(operators.file("payer")))) {
      l1.call("anvil_setBalance", payer.address(), "0x0");
    }
    l1.mine(3);
    for (RollupClient user : users) {
      user.deposit(LATE_DEPOSIT);
    }
    long anchor = new StateBridgeContract(l1.rpc(), EthereumAddress.parse(bridge)).anchorHeight();
    String send =
        "{\"Send\":{\"fee\":\"1\",\"asset\":\"CASH\",\"to\":\"%s\",\"amount\":\"10\"}}"
            .formatted(Account.of(users.getLast().client()));
    call(users.getFirst(), send);
    snapshot();
    long height;
    do {
      height = call(users.getFirst(), send);
    } while (height < anchor + RETAINED + 100);
    return anchor;
  }

  private static long call(RollupClient user, String call) throws InterruptedException {
    return user.execute(user.signUnchecked(call)).height().value();
  }
}

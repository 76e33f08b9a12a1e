package io.hotshot4j.examples.exchange.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.rollup.RollupClient;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.storage.GenesisFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Four processes lose all their disks under load, and continue by the advice of {@code recover}.
 */
@Tag("slow")
@Timeout(1200)
class LostSiteTest {
  private static final List<Integer> MEMBERS = List.of(0, 1, 2, 3);
  private static final long DEPOSIT = 1_000_000;
  private static final long EARLY_WITHDRAWAL = 700;
  private static final String SEND =
      "{\"Send\":{\"fee\":\"1\",\"asset\":\"CASH\",\"to\":\"%s\",\"amount\":\"10\"}}";

  private final Anvil l1 =
      new Anvil(Tools.anvil(Program.tools()), "--slots-in-an-epoch=1", "--block-time=0.5");
  private final Operators operators;
  private final List<RollupClient> users = new ArrayList<>();
  private final AtomicLong transfers = new AtomicLong();
  private volatile boolean isLoaded = true;

  LostSiteTest(@TempDir Path directory) throws IOException, InterruptedException {
    operators = new Operators(directory, l1.url());
  }

  @AfterEach
  void close() {
    isLoaded = false;
    users.forEach(RollupClient::close);
    operators.close();
    l1.close();
  }

  @Test
  void continuesOnlyFromABackupWithTheSettledBlocksAndPaysEveryUser() throws Exception {
    String bridge = setUp();
    CompletableFuture<Void> load =
        CompletableFuture.runAsync(this::transfer, it -> new Thread(it).start());
    Path old = backUp(0);
    withdraw(users.get(1), EARLY_WITHDRAWAL);
    // The payer goes first, so that the next backup has L1's latest state.
    operators.process(0).kill();
    awaitTransfers();
    long saved = transfers.get();
    Path recent = backUp(1);
    awaitTransfers();
    MEMBERS.forEach(node -> operators.process(node).kill());
    isLoaded = false;
    load.join();
    for (int node : MEMBERS) {
      Path lost = Files.move(operators.home(node), operators.file("lost" + node));
      Files.createDirectory(operators.home(node));
      Files.copy(lost.resolve("key.pem"), operators.key(node));
    }

    follow(MEMBERS, "no quorum with records has answered", old);
    follow(MEMBERS, "until L1 passes its height", old);
    follow(List.of(2), "which this node has not reached.*the recovery is held", recent);
    follow(MEMBERS, "until L1 passes its height", recent);
    MEMBERS.forEach(operators::awaitReady);
    awaitAdvice(0, "this node is ready");

    long restored = (balance(users.get(1)) - DEPOSIT + EARLY_WITHDRAWAL + 1) / 10;
    assertTrue(
        saved <= restored && restored < transfers.get(), saved + " " + restored + " " + transfers);
    assertEquals(DEPOSIT - 11 * restored, balance(users.get(0)));
    for (RollupClient user : users) {
      withdraw(user, balance(user) - 1);
    }
    assertEquals(
        (restored + 3) * 1_000_000_000,
        Long.decode(l1.call("eth_getBalance", bridge, "latest").asString()),
        "the bridge keeps only the fees");
  }

  private String setUp() throws IOException, InterruptedException {
    String bridge = operators.createNetwork();
    MEMBERS.forEach(operators::found);
    MEMBERS.forEach(operators::awaitReady);
    try (L1Wallet account = L1Wallet.connect(l1.url(), bridge, Anvil.MNEMONIC)) {
      Eventually.retryUntil("the bridge opens", account::isOpen);
    }
    Genesis genesis = GenesisFile.read(operators.file("genesis.json"));
    for (int i = 0; i < 2; i++) {
      RollupClient user =
          RollupClient.builder(genesis, List.of(operators.url(i)))
              .account(Mnemonic.secret(Anvil.MNEMONIC, i).toHex())
              .bridge(bridge, List.of(l1.url()))
              .build();
      users.add(user);
      long deposit = user.deposit(DEPOSIT);
      Eventually.retryUntil("the deposit arrives", () -> user.isDelivered(deposit));
    }
    return bridge;
  }

  /** Each operator in turn runs the printed commands, while the others are restarted or not yet. */
  private void follow(List<Integer> nodes, String expected, Path backup) {
    for (int node : nodes) {
      operators.follow(node, awaitAdvice(node, expected), backup);
      operators
          .process(node)
          .awaitValue("a report", () -> operators.get(node, "/v0/status/recovery"));
    }
  }

  private String awaitAdvice(int node, String pattern) {
    Object[] arguments =
        Stream.<Object>concat(Stream.of(operators.home(node)), MEMBERS.stream().map(operators::url))
            .toArray();
    return Eventually.value(
        "the advice '" + pattern + "'",
        () -> {
          String advice = operators.command("recover", arguments);
          System.out.println(advice);
          return Optional.of(advice).filter(it -> it.matches("(?s).*" + pattern + ".*"));
        });
  }

  private Path backUp(int node) {
    Path file = operators.file("backup" + node);
    operators.command("backup", operators.home(node), file);
    return file;
  }

  private void transfer() {
    while (isLoaded) {
      Request request = users.get(0).sign(SEND.formatted(Account.of(users.get(1).client())));
      Eventually.until(
          "a transfer",
          () ->
              !isLoaded
                  || operators
                      .submit(1, request)
                      .map(_ -> transfers.incrementAndGet())
                      .isPresent());
      Eventually.pause(100);
    }
  }

  private void awaitTransfers() {
    long target = transfers.get() + 5;
    Eventually.until("more transfers", () -> transfers.get() >= target, operators::tails);
  }

  private static long balance(RollupClient user) throws InterruptedException {
    Counters<Account> cash = Counters.of("cash", Account.class);
    return cash.values()
        .decode(user.prove(cash.storeKey(Account.of(user.client()))).value().orElseThrow());
  }

  private static void withdraw(RollupClient user, long gwei)
      throws IOException, InterruptedException {
    user.execute(
        user.sign(
            "{\"Withdraw\":{\"fee\":\"1\",\"to\":\"%s\",\"gwei\":\"%s\"}}"
                .formatted(Account.of(user.client()), gwei)));
    Claim claim =
        Eventually.retry(
            "a claim",
            () ->
                user.unpaidClaims(0).stream()
                    .filter(it -> it.withdrawal().gwei() == gwei)
                    .findFirst());
    assertTrue(user.claim(claim));
  }
}

package io.hotshot4j.examples.exchange.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.exchange.AuditedExchange;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.node.members.ChangeFile;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.rollup.RollupClient;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * With the commands alone, four processes are set up, replace a member, restore a backup and
 * upgrade twice, while wallets trade and repeat their requests.
 */
@Tag("slow")
@Timeout(1500)
class OperatorCommandsTest {
  private static final int RESTING_ORDERS = 45;
  private static final long CASH = 1_000_000_000;
  private static final List<Integer> NEXT_MEMBERS = List.of(0, 1, 2, 4);

  private final Anvil l1 =
      new Anvil(Tools.anvil(Program.tools()), "--slots-in-an-epoch=1", "--block-time=0.5");
  private final Operators operators;

  /** Each knows one node, and has the test account of that number. The first is the bank. */
  private final List<RollupClient> wallets = new ArrayList<>();

  private final List<CompletableFuture<Long>> load = new ArrayList<>();

  /** Each call's fee is its number, so the events tell which calls have run. */
  private final AtomicLong fees = new AtomicLong();

  private final Set<Long> confirmed = ConcurrentHashMap.newKeySet();
  private volatile boolean isTrading = true;
  private volatile boolean isClosed;

  OperatorCommandsTest(@TempDir Path directory) throws IOException, InterruptedException {
    operators = new Operators(directory, l1.url());
  }

  @AfterEach
  void close() {
    isClosed = true;
    wallets.forEach(RollupClient::close);
    operators.close();
    l1.close();
  }

  @Test
  void noCallIsLostOrRunsTwiceAndFundsAreConserved() throws Exception {
    setUp();
    RollupClient bank = wallets.get(0);
    long cashBefore = balance(0, "cash", bank);
    long restingFees =
        Stream.generate(() -> inThread(() -> call(bank, place("BUY", 1, 3))))
            .limit(RESTING_ORDERS)
            .toList()
            .stream()
            .mapToLong(CompletableFuture::join)
            .sum();
    assertEquals(cashBefore - restingFees, balance(1, "cash", bank));
    assertEquals(3 * RESTING_ORDERS, counter(1, "cash_reserved", bank));
    List.of(1, 2).forEach(i -> load.add(inThread(() -> trade(i))));

    replaceNode3();
    restoreNode2();
    upgrade();
    awaitCalls();
    isTrading = false;
    load.forEach(CompletableFuture::join);

    assertEquals(cashBefore - restingFees, balance(2, "cash", bank));
    assertEquals(0, counter(2, "cash_reserved", bank), "the migration cancels orders");
    Request odd = bank.sign(place("BUY", 1, 3).formatted(fees.incrementAndGet()));
    String refusal =
        "" + assertThrows(RequestException.class, () -> bank.execute(odd)).getMessage();
    assertTrue(refusal.contains("a multiple of 5"), refusal);
    confirmed.add(fees.get());
    long last =
        call(
            bank,
            "{\"Withdraw\":{\"fee\":\"%s\",\"to\":\""
                + AuditedExchange.BANK
                + "\",\"gwei\":\"7\"}}");
    auditEvents(last);
    auditFunds(last, CASH - 7);
    Claim claim =
        Eventually.retry("a claim in epoch 2", () -> bank.unpaidClaims(0).stream().findFirst());
    assertTrue(bank.claim(claim));
    System.out.println(last + " calls");
  }

  private void setUp() throws IOException, InterruptedException {
    String bridge = operators.createNetwork();
    IntStream.range(0, 4).forEach(operators::found);
    Genesis genesis = GenesisFile.read(operators.file("genesis.json"));
    for (int i = 0; i < Operators.NODES; i++) {
      wallets.add(
          RollupClient.builder(genesis, List.of(operators.url(i)))
              .account(Mnemonic.secret(Anvil.MNEMONIC, i).toHex())
              .bridge(bridge, List.of(l1.url()))
              .build());
    }
    IntStream.range(0, 4).forEach(operators::awaitReady);
    RollupClient bank = wallets.get(0);
    try (L1Wallet account = L1Wallet.connect(l1.url(), bridge, Anvil.MNEMONIC)) {
      Eventually.retryUntil("the bridge opens", account::isOpen);
    }
    long deposit = bank.deposit(CASH);
    Eventually.retryUntil("the deposit arrives", () -> bank.isDelivered(deposit));
    String send = "{\"Send\":{\"fee\":\"%%s\",\"asset\":\"%s\",\"to\":\"%s\",\"amount\":\"%s\"}}";
    for (RollupClient trader : wallets.subList(1, 3)) {
      call(bank, send.formatted("CASH", Account.of(trader.client()), CASH / 4));
      call(bank, send.formatted("GOLD", Account.of(trader.client()), 100_000));
    }
  }

  private void replaceNode3() throws IOException {
    operators.start(4, 3);
    awaitCalls();
    Path change = operators.file("change.json");
    PublicKey leaving = ChangeFile.readEntry(operators.file("entry3")).key();
    Files.writeString(
        change,
        operators.command(
            "members propose --url",
            operators.operatorUrl(0),
            "--add",
            operators.file("entry4"),
            "--remove",
            leaving));
    IntStream.range(0, 3)
        .forEach(
            node -> operators.command("members approve", change, "--key", operators.key(node)));
    String done =
        operators.command("members submit --timeout 3m", change, "--url", operators.operatorUrl(1));
    assertTrue(
        done.contains("epoch 2 has begun") && done.contains("'exchange members status'"), done);
    operators
        .process(3)
        .await(
            "it may leave",
            () ->
                operators
                    .command("members status --url", operators.operatorUrl(3))
                    .matches("(?s).*may leave: +yes.*"));
    operators.process(3).stop(Eventually.LIMIT);
    operators.awaitReady(4);
  }

  private void restoreNode2() throws IOException, InterruptedException {
    // The others can begin epoch 2 without this node. A linearizable read waits for it.
    wallets.get(2).prove(Bytes.ofUtf8("fees"));
    Path backup = operators.file("backup");
    String saved = operators.command("backup --with-key", operators.home(2), backup);
    assertFalse(saved.contains("omits"), saved);
    awaitCalls();
    operators.process(2).kill();
    Files.move(operators.home(2), operators.file("lost"));
    awaitCalls();
    assertTrue(operators.command("restore", backup, operators.home(2)).contains("epoch 2"));
    assertTrue(operators.command("check", operators.home(2)).startsWith("good: blocks"));
    operators.start(2, 3);
    operators.awaitReady(2);
  }

  /** Version 2 comes by consent while a member is offline, and version 3 once that has it too. */
  private void upgrade() {
    operators.process(1).stop(Eventually.LIMIT);
    awaitCalls(); // The quorum needs the new member and the restored one.
    operators.start(1, 3);
    operators.awaitReady(1);
    awaitCalls();
    assertEquals(1, operators.version(1), "switched before all had the code");
    operators.process(0).stop(Eventually.LIMIT);
    for (int node : List.of(1, 2, 4)) {
      operators.command(
          "approve upgrade 2 --url", operators.operatorUrl(node), "--key", operators.key(node));
    }
    operators.process(1).await("version 2", () -> operators.version(1) > 1);
    awaitCalls();
    assertEquals(2, operators.version(1));
    operators.start(0, 3);
    for (int node : NEXT_MEMBERS) {
      operators.process(node).await("version 3", () -> operators.version(node) == 3);
    }
  }

  private void auditEvents(long last) throws InterruptedException {
    List<String> events = new ArrayList<>();
    wallets
        .get(1)
        .follow(
            new BlockHeight(1),
            (_, block) -> {
              block.forEach(event -> events.add(event.type() + " " + event.data().utf8()));
              return !events.contains("fee " + last);
            });
    assertEquals(
        confirmed.stream().map(fee -> "fee " + fee).sorted().toList(),
        events.stream().filter(it -> it.startsWith("fee ")).sorted().toList());
    assertTrue(Collections.frequency(events, "migrate 2") > 3, "the migration spans blocks");
    assertTrue(events.stream().anyMatch(it -> it.startsWith("Trade ")));
  }

  /** Every member proves balances that, with the fees and the open orders, add up to the supply. */
  private void auditFunds(long last, long supply) throws IOException, InterruptedException {
    for (int node : NEXT_MEMBERS) {
      long cash = wallets.get(node).prove(Bytes.ofUtf8("fees")).value().orElseThrow().toLong();
      assertEquals(last * (last + 1) / 2, cash);
      long gold = 0;
      for (RollupClient owner : wallets.subList(0, 3)) {
        cash += balance(node, "cash", owner) - counter(node, "cash_reserved", owner);
        gold += balance(node, "gold", owner) - counter(node, "gold_reserved", owner);
      }
      for (Json order :
          operators.get(node, "/v0/tables/orders?limit=1000").orElseThrow().field("rows").items()) {
        long quantity = Long.parseLong(order.field("value").field("quantity").text());
        boolean buys = order.field("key").field("side").text().equals("BUY");
        cash += buys ? quantity * Long.parseLong(order.field("key").field("price").text()) : 0;
        gold += buys ? 0 : quantity;
      }
      assertEquals(List.of(supply, 1_000_000L), List.of(cash, gold), "node " + node);
    }
  }

  private long balance(int node, String asset, RollupClient owner) throws InterruptedException {
    long balance = counter(node, asset, owner);
    assertTrue(balance > 0);
    return balance;
  }

  private long counter(int node, String name, RollupClient owner) throws InterruptedException {
    Counters<Account> table = Counters.of(name, Account.class);
    Bytes key = table.storeKey(Account.of(owner.client()));
    return wallets.get(node).prove(key).value().map(table.values()::decode).orElse(0L);
  }

  private long trade(int trader) {
    long last = 0;
    for (int i = trader; isTrading; i++) {
      last =
          call(
              wallets.get(trader), place(i % 2 == 0 ? "BUY" : "SELL", 1 + i % 3, 10 + 5 * (i % 5)));
      Eventually.pause(250); // Leaves the processor to the node that starts.
    }
    return last;
  }

  /** Returns a call with a placeholder for its fee. */
  private static String place(String side, int quantity, int price) {
    return "{\"Place\":{\"fee\":\"%%s\",\"side\":\"%s\",\"quantity\":\"%s\",\"price\":\"%s\"}}"
        .formatted(side, quantity, price);
  }

  /** Sends one request to the nodes in turn, until two have confirmed it. Returns its fee. */
  private long call(RollupClient wallet, String text) {
    long fee = fees.incrementAndGet();
    Request request = wallet.sign(text.formatted(fee));
    AtomicLong attempts = new AtomicLong(fee);
    Map<Integer, String> heights = new HashMap<>();
    Eventually.until(
        "call " + fee,
        () -> {
          assertFalse(isClosed);
          int node = (int) (attempts.getAndIncrement() % Operators.NODES);
          operators.submit(node, request).ifPresent(height -> heights.put(node, height));
          return heights.size() == 2;
        },
        operators::tails);
    assertEquals(1, Set.copyOf(heights.values()).size(), heights::toString);
    confirmed.add(fee);
    return fee;
  }

  private void awaitCalls() {
    int target = confirmed.size() + 6;
    Eventually.until(
        "more calls",
        () -> {
          load.forEach(each -> each.getNow(null));
          return confirmed.size() >= target;
        },
        operators::tails);
  }

  private static CompletableFuture<Long> inThread(Supplier<Long> task) {
    return CompletableFuture.supplyAsync(task, each -> new Thread(each).start());
  }
}

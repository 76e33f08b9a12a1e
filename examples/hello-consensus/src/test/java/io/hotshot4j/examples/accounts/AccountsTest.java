package io.hotshot4j.examples.accounts;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.Receipt;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.TransactionRefusedException;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.runtime.NodeBuilder;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs four nodes whose pools hold at most 200 transactions each. */
class AccountsTest {
  private static final int ROOM = 200;
  private static final Map<String, Long> BALANCES = Map.of("alice", 100L, "bob", 0L, "carol", 0L);

  private final List<HotShotNode> nodes = new ArrayList<>();
  private final List<Accounts> accounts = new ArrayList<>();

  @BeforeEach
  void start() {
    List<KeyPair> keys = IntStream.range(0, 4).mapToObj(Ed25519::insecureKeyPair).toList();
    Genesis genesis =
        Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys)))
            .withInitialState(Accounts.initialState(BALANCES));
    MemoryNetwork network = MemoryNetwork.create();
    List<CompletableFuture<HotShotNode>> starts = new ArrayList<>();
    for (KeyPair key : keys) {
      Accounts application = new Accounts(BALANCES);
      accounts.add(application);
      NodeBuilder builder =
          HotShot.node(genesis)
              .crypto(Ed25519.suite(key))
              .transport(network.endpoint(key.publicKey().toPeerId()))
              .storage(MemoryStorage.create())
              .application(application)
              .options(
                  NodeOptions.defaults()
                      .withViewTimeout(Duration.ofSeconds(2))
                      .withPool(new PoolLimits(ROOM, 1 << 20, 1_000)));
      // Start in parallel, because each node first asks the others for a snapshot.
      starts.add(CompletableFuture.supplyAsync(builder::start, task -> new Thread(task).start()));
    }
    starts.forEach(start -> nodes.add(start.join()));
  }

  @AfterEach
  void stop() {
    nodes.forEach(HotShotNode::close);
  }

  private SubmitResult submit(int node, String transfer) {
    return nodes.get(node).submit(Transaction.ofUtf8(transfer)).toCompletableFuture().join();
  }

  private String refusal(String transfer) {
    CompletionException failure =
        assertThrows(CompletionException.class, () -> submit(0, transfer));
    return String.valueOf(
        assertInstanceOf(TransactionRefusedException.class, failure.getCause()).getMessage());
  }

  private void await(String what, BooleanSupplier condition) {
    long end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < end, () -> what + ", " + nodes.get(0).status());
      LockSupport.parkNanos(1_000_000);
    }
  }

  private void awaitEmptyPools() {
    await(
        "all pools are empty",
        () -> nodes.stream().allMatch(node -> node.status().poolTransactions() == 0));
  }

  @Test
  @Tag("slow")
  void whatCanNeverBeValidTakesNobodysRoom() {
    for (int i = 0; i < ROOM; i++) {
      assertEquals(
          "the amount exceeds the total balance of all accounts, 100",
          refusal("bob 1 alice " + (101 + i)));
    }
    assertEquals(
        "malformed transfer; expected a text such as 'alice 1 bob 70'", refusal("all to bob"));
    assertEquals(
        "unknown account; the accounts are [alice, bob, carol]", refusal("alice 1 dave 70"));
    assertEquals(SubmitResult.ACCEPTED, submit(0, "alice 1 bob 70"));
    await("bob is paid", () -> accounts.getFirst().balance("bob") == 70);
  }

  /** Both transfers may be valid on arrival. Once one is decided, the pools evict the other. */
  @Test
  void aDoubleSpendLeavesNothingBehind() {
    nodes.get(0).submit(Transaction.ofUtf8("alice 1 bob 70"));
    nodes.get(1).submit(Transaction.ofUtf8("alice 1 carol 60"));
    await("one transfer is applied", () -> accounts.getFirst().balance("alice") < 100);
    awaitEmptyPools();
    long others = accounts.getFirst().balance("bob") + accounts.getFirst().balance("carol");
    assertTrue(others == 70 || others == 60, "bob and carol have " + others);
  }

  @Test
  @Tag("slow")
  void whatMayBecomeValidWaits() {
    assertEquals(SubmitResult.ACCEPTED, submit(0, "bob 1 carol 50"));
    assertEquals(SubmitResult.ACCEPTED, submit(0, "alice 1 bob 70"));
    await("carol is paid", () -> accounts.getFirst().balance("carol") == 50);
    awaitEmptyPools();
  }

  @Test
  void afterAReceiptTheTransferCounts() throws Exception {
    HotShotNode engine = nodes.get(0);
    // snippet:receipt
    Transaction transfer = Transaction.ofUtf8("alice 1 bob 70");
    Receipt receipt = engine.submitForReceipt(transfer).toCompletableFuture().get(30, SECONDS);
    // end:receipt
    assertTrue(receipt.isDecided());
    assertEquals(70, accounts.getFirst().balance("bob"));
  }
}

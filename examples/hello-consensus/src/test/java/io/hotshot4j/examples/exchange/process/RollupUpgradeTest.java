package io.hotshot4j.examples.exchange.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.PreviousRelease;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ScenarioException;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.rollup.RollupClient;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a rollup's four nodes from the previous release, and then raises the size of its blocks,
 * while a wallet keeps calling.
 */
@Tag("full")
@Timeout(2400)
class RollupUpgradeTest {
  /** The exchange's bank, which owns the gold. */
  private static final Bytes SECRET = Mnemonic.secret(Anvil.MNEMONIC, 1);

  private static final Account RECIPIENT = Account.parse("0x" + "11".repeat(20));
  private static final long DEPOSIT_GWEI = 1_000_000_000;
  private static final long WITHDRAWAL_GWEI = 7;

  /** The longest frame that the transports carry with blocks of 4 MiB. */
  private static final int FORMER_FRAME_BYTES = 7_488_000;

  private static final int NOTE_BYTES = 950_000;

  /** More than fit in a block, because some are forwarded to other leaders. */
  private static final int NOTES = 20;

  @Test
  void everyMixDecidesAndSettlesAndEachCallRunsOnce(@TempDir Path directory) throws Exception {
    Path release = PreviousRelease.tree();
    Path anvil = Tools.anvil(Program.tools());
    try (Anvil l1 = new Anvil(anvil, "--slots-in-an-epoch=1", "--block-time=0.5");
        MixedRollup rollup = new MixedRollup(release, directory, l1.url());
        User user = new User(rollup, l1.url())) {
      try {
        upgrade(rollup, user);
        raiseTheLimits(rollup, user);
      } catch (ScenarioException e) {
        throw new AssertionError(e.getMessage() + "\n" + rollup.describe(), e);
      }
    }
  }

  private static void upgrade(MixedRollup rollup, User user) throws Exception {
    rollup.start();
    user.deposit();
    user.startTransfers();
    user.withdrawAndClaim();
    assertEquals(1, user.provenBlock(BlockHeight.GENESIS).leaf().epoch().value());
    for (int node : MixedRollup.NODES) {
      Confirmed beforeStop = user.awaitTransfers();
      rollup.stop(node);
      user.awaitTransfers(); // The quorum now needs every running node, old or new.
      rollup.startUpgraded(node);
      user.assertRemembered(node, beforeStop);
      user.deposit();
      user.withdrawAndClaim();
    }
  }

  private static void raiseTheLimits(MixedRollup rollup, User user) throws Exception {
    Eventually.retryUntil(
        "the network has version 4",
        () -> rollup.members(0, "status").contains("protocol version: 4\n"));
    assertEquals(2, user.provenBlock(user.awaitTransfers().height()).leaf().epoch().value());
    String done = rollup.change("--max-block-size=8M");
    assertTrue(done.matches("(?s)epoch 3 has begun.* 8388608 bytes.*"), done);

    BlockHeight large = user.fillABlock();
    assertEquals(3, user.provenBlock(large).leaf().epoch().value());
    rollup.startObserver();
    user.deposit();
    user.withdrawAndClaim();
    user.stopTransfers();
    for (int node = 0; node <= MixedRollup.OBSERVER; node++) {
      user.assertBalances(node);
    }
    rollup.stop(MixedRollup.OBSERVER);
    String report = rollup.check(MixedRollup.OBSERVER);
    assertTrue(report.contains("blocks 1 to "), report);
  }

  private record Confirmed(Request request, BlockHeight height) {}

  /** Each call's fee is its number, so a lost call and a repeated one do not cancel out. */
  private static final class User implements AutoCloseable {
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final List<Confirmed> transfers = new CopyOnWriteArrayList<>();
    private final AtomicLong calls = new AtomicLong();
    private final MixedRollup rollup;
    private final Genesis genesis;
    private final RollupClient client;
    private final L1Wallet l1Wallet;
    private CompletableFuture<?> load = new CompletableFuture<>();
    private volatile boolean isStopping;
    private long bridgedGwei;

    User(MixedRollup rollup, URI l1) throws IOException {
      this.rollup = rollup;
      genesis = rollup.genesis();
      client =
          clientOf(MixedRollup.NODES)
              .account(SECRET.toHex())
              .bridge(rollup.bridge(), List.of(l1))
              .build();
      l1Wallet = L1Wallet.connect(l1, rollup.bridge(), Anvil.MNEMONIC);
    }

    void deposit() throws IOException, InterruptedException {
      Eventually.retryUntil("the bridge is open", l1Wallet::isOpen);
      long index = client.deposit(DEPOSIT_GWEI);
      Eventually.retryUntil("the deposit is delivered", () -> client.isDelivered(index));
      bridgedGwei += DEPOSIT_GWEI;
    }

    /** The bridge pays only once a state with the withdrawal is settled. */
    void withdrawAndClaim() throws IOException, InterruptedException {
      Account own = Account.of(client.client());
      call("Withdraw", "\"to\":\"%s\",\"gwei\":\"%s\"".formatted(own, WITHDRAWAL_GWEI));
      Claim claim =
          Eventually.retry(
              "the withdrawal is settled", () -> client.unpaidClaims(0).stream().findFirst());
      assertTrue(client.claim(claim));
      bridgedGwei -= WITHDRAWAL_GWEI;
      assertEquals(bridgedGwei, l1Wallet.bridgeGwei());
    }

    void startTransfers() {
      String fields = "\"asset\":\"GOLD\",\"to\":\"%s\",\"amount\":\"1\"".formatted(RECIPIENT);
      Runnable loop =
          () -> {
            while (!isStopping) {
              transfers.add(call("Send", fields));
              Eventually.pause(500); // Leaves the processor to the node that starts.
            }
          };
      load = CompletableFuture.runAsync(loop, thread);
    }

    /** Sends notes until those of one block exceed the former frames, and returns its height. */
    BlockHeight fillABlock() {
      String note = "{\"Note\":{\"fee\":\"0\",\"text\":\"%s\"}}".formatted("x".repeat(NOTE_BYTES));
      Map<BlockHeight, Integer> bytes = new ConcurrentHashMap<>();
      try (RollupClient single = clientOf(List.of(0)).build()) {
        for (int attempt = 0; attempt < 20; attempt++) {
          List<Request> notes =
              Stream.generate(() -> client.signUnchecked(note)).limit(NOTES).toList();
          try (ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            rollup.gatherBacklog(
                NOTES - 2,
                () ->
                    notes.forEach(it ->
                        senders.execute(
                            () -> bytes.merge(execute(single, it), NOTE_BYTES, Integer::sum))));
          }
          for (Map.Entry<BlockHeight, Integer> block : bytes.entrySet()) {
            if (block.getValue() > FORMER_FRAME_BYTES) {
              return block.getKey();
            }
          }
        }
        throw new ScenarioException("no block has exceeded the former frames");
      } finally {
        System.out.println("bytes of notes by height: " + new TreeMap<>(bytes));
      }
    }

    /** Returns a block that the client has verified, with the ends of the epochs before it. */
    Block provenBlock(BlockHeight atLeast) throws InterruptedException {
      return client.prove(Counters.of("gold", Account.class).storeKey(RECIPIENT), atLeast).block();
    }

    /** Waits for several more transfers, and returns the last of them. */
    Confirmed awaitTransfers() {
      int last = transfers.size() + 5;
      Eventually.until(
          "more transfers are confirmed",
          () -> {
            load.getNow(null); // Throws if a transfer has failed.
            return transfers.size() > last;
          });
      return transfers.get(last);
    }

    void stopTransfers() {
      isStopping = true;
      load.join();
      System.out.println(calls + " calls");
    }

    /** Repeats a request, which the node must answer with the height of its first run. */
    void assertRemembered(int node, Confirmed earlier) {
      try (RollupClient single = clientOf(List.of(node)).build()) {
        assertEquals(earlier.height(), execute(single, earlier.request()), "node " + node);
      }
    }

    /** A proof also shows that the node has the state that a quorum has certified. */
    void assertBalances(int node) throws InterruptedException {
      long fees = calls.get() * (calls.get() + 1) / 2;
      try (RollupClient single = clientOf(List.of(node)).build()) {
        long cash = balance(single, "cash", Account.of(client.client()));
        assertEquals(bridgedGwei - fees, cash, "cash at node " + node);
        assertEquals(transfers.size(), balance(single, "gold", RECIPIENT), "gold at node " + node);
      }
    }

    @Override
    public void close() {
      thread.shutdownNow();
      client.close();
      l1Wallet.close();
    }

    private Confirmed call(String name, String fields) {
      long number = calls.incrementAndGet();
      String call = "{\"%s\":{\"fee\":\"%s\",%s}}".formatted(name, number, fields);
      Request request = client.sign(call);
      return new Confirmed(request, execute(client, request));
    }

    private RollupClient.Builder clientOf(List<Integer> nodes) {
      return RollupClient.builder(genesis, nodes.stream().map(it -> rollup.api(it).url()).toList());
    }

    private static BlockHeight execute(RollupClient at, Request request) {
      return Eventually.retry("a call runs", () -> Optional.of(at.execute(request).height()));
    }

    private long balance(RollupClient at, String asset, Account owner) throws InterruptedException {
      Counters<Account> table = Counters.of(asset, Account.class);
      return table
          .values()
          .decode(
              at.prove(table.storeKey(owner), transfers.getLast().height()).value().orElseThrow());
    }
  }
}

package io.hotshot4j.examples.l2adaptor.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Adaptor;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.chain.Approval;
import io.hotshot4j.examples.l2adaptor.chain.Message;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.examples.l2adaptor.feed.Feed;
import io.hotshot4j.examples.l2adaptor.process.FaultyNode.Fault;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Rollup nodes that are fed by different sequencers come to the same state, whatever anybody
 * submits and whoever is killed meanwhile.
 */
@Tag("slow")
class SameStateTest {
  private static final int BLOCKS = Integer.getInteger("rollup.blocks", 150);
  private static final int ACCOUNTS = 6;

  private static final int LONG_CHAIN = 1000;
  private static final int BUNDLE = 50;

  private static HotshotNetwork hotshot;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    assumeTrue(Programs.present(), Programs.MISSING);
    hotshot = new HotshotNetwork(directory);
  }

  @AfterAll
  static void stop() {
    if (Programs.present()) {
      hotshot.close();
    }
  }

  @Test
  void nodesAgreeWhateverHappens() throws Exception {
    long seed = Long.getLong("rollup.seed", System.nanoTime());
    Random random = new Random(seed);
    try (Anvil first = Anvils.rollup(Wallet.CHAIN);
        Anvil second = Anvils.rollup(Wallet.CHAIN);
        HotShotClient client = HotShotClient.of(hotshot.genesis(), hotshot.addresses(3))) {
      Adaptor one = adaptor(0, first);
      Adaptor other = adaptor(1, second);
      try {
        Traffic traffic = new Traffic(client, random);
        for (int block = 0; block < BLOCKS; block++) {
          traffic.oneBlock();
          if (block == BLOCKS / 3) {
            first.restart();
          } else if (block == BLOCKS / 2) {
            other.close();
            other = adaptor(2, second);
          }
        }
        long executed = traffic.executable();
        Eventually.retryUntil("all is executed", () -> number(first) >= executed);
        Eventually.retryUntil("all is executed", () -> number(second) >= executed);
        JsonNode head = head(first);
        assertEquals(head, head(second), "seed " + seed);
        assertTrue(executed >= BLOCKS, "seed " + seed + ": " + executed + " transactions only");
        assertEquals(executed, number(first), "seed " + seed);
      } finally {
        one.close();
        other.close();
      }
    }
  }

  /** The second node's feed is a process of its own, and reaches the node through faults. */
  @Test
  void nodesAgreeOnAThousandBlocksDespiteErrorsAndKills() throws Exception {
    long seed = Long.getLong("rollup.seed", System.nanoTime());
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    Random faults = new Random(seed);
    // Without the option, a killed anvil leaves its old states on disk.
    try (Anvil first = Anvils.rollup(Wallet.CHAIN, "--prune-history", "100");
        Anvil second = Anvils.rollup(Wallet.CHAIN, "--prune-history", "100", "--order", "fifo");
        FaultyNode faulty = new FaultyNode(second.rpc(), _ -> Fault.rarely(faults));
        HotShotClient client = HotShotClient.of(hotshot.genesis(), hotshot.addresses(0));
        Feed feed = FeedProcess.feed(client, first.url());
        FeedProcess other = new FeedProcess(client, hotshot.addresses(1), faulty.address())) {
      Bundles traffic = new Bundles(client, random);
      traffic.underRulesOne();
      Eventually.retryUntil("the other feed runs", () -> number(second) > 0);
      other.restart();
      traffic.upgrade();
      for (int round = 1; round <= LONG_CHAIN / BUNDLE; round++) {
        traffic.bundle();
        if (round == 3) {
          Eventually.retryUntil("the other node is under way", () -> number(second) > BUNDLE);
          second.restart();
        }
      }
      for (int kill = 1; kill <= 2; kill++) {
        long block = kill * 300L + random.nextInt(200);
        Eventually.retryUntil("the other node is at " + block, () -> number(second) >= block);
        other.restart();
      }
      for (int i = 0; i < ACCOUNTS; i++) {
        String account = traffic.wallets.get(i).address().toString();
        long nonce = traffic.nonces[i];
        Eventually.retryUntil(
            "all is executed",
            () ->
                Long.decode(first.call("eth_getTransactionCount", account, "latest").asString(""))
                    == nonce);
      }
      long last = number(first) + 1;
      Eventually.retryUntil("heartbeats add a block", () -> feed.head() >= last);
      Eventually.retryUntil(
          "both have the same block " + last, () -> first.block(last).equals(second.block(last)));
      assertTrue(last > LONG_CHAIN, last + " blocks only");
      assertTrue(faulty.faults() >= 10, faulty.faults() + " faults only");
      // The head moves with each block, but the feed's height only after a whole range.
      Eventually.until("the feed has caught up", () -> feed.problem().isEmpty(), feed::problem);

      first.restart();
      Eventually.retryUntil("the restart is noticed", () -> feed.stage().isEmpty());
      assertNotEquals("", feed.problem());
      Eventually.retryUntil("it is fed again", () -> number(first) > BUNDLE);
      assertEquals(second.block(BUNDLE).get("hash"), first.block(BUNDLE).get("hash"));
    }
  }

  /** Traffic in which most transactions end a block with a higher fee cap. */
  private static final class Bundles {
    private final HotShotClient client;
    private final Random random;
    private final List<Wallet> wallets =
        IntStream.range(0, ACCOUNTS).mapToObj(Wallet::new).toList();
    private final long[] nonces = new long[ACCOUNTS];

    Bundles(HotShotClient client, Random random) {
      this.client = client;
      this.random = random;
    }

    void underRulesOne() {
      for (int i = 0; i < 5; i++) {
        decide(new Envelope(0, next(0)).encoded());
      }
    }

    void upgrade() {
      Terms terms = new Terms(wallets.get(0).address(), 1);
      Approval approval =
          Approval.of(
              FeedProcess.DEPLOYER, 0, client.genesis().hash(), FeedProcess.NAMESPACE, terms);
      decide(new Message.Activate(0, terms, Optional.of(approval)).encoded());
    }

    void bundle() {
      List<Bytes> transactions = new ArrayList<>();
      for (int block = 0; block < BUNDLE; block++) {
        transactions.add(next(block));
        switch (random.nextInt(20)) {
          case 0 -> transactions.addAll(List.of(next(block), next(block)));
          case 1 -> transactions.add(wallets.get(0).transfer(nonces[0] + 1).encoded());
          case 2 -> transactions.add(wallets.get(1).transfer(nonces[1], 0).encoded());
          case 3 -> transactions.add(Bytes.ofUtf8("no transaction"));
          default -> {}
        }
      }
      decide(new Message.Bundle(0, transactions).encoded());
    }

    private Bytes next(int surcharge) {
      int who = random.nextInt(ACCOUNTS);
      return wallets.get(who).transfer(nonces[who]++, 2_000_000_000L + surcharge).encoded();
    }

    private void decide(Bytes envelope) {
      Hash hash = client.submit(FeedProcess.NAMESPACE, envelope);
      Eventually.retryUntil("it is decided", () -> client.status(hash).isDecided());
    }
  }

  private Adaptor adaptor(int node, Anvil rollup) {
    return Adaptors.start(hotshot.genesis(), hotshot.addresses(node), rollup);
  }

  private static JsonNode head(Anvil node) throws IOException {
    return node.block("latest");
  }

  private static long number(Anvil node) throws IOException {
    return Long.parseLong(head(node).path("number").asString("").substring(2), 16);
  }

  /** What honest and other people submit. */
  private static final class Traffic {
    private final HotShotClient client;
    private final Random random;
    private final List<Wallet> wallets = new ArrayList<>();
    private final long[] nonces = new long[ACCOUNTS];
    private final List<CompletableFuture<Hash>> unanswered = new ArrayList<>();
    private int attempt;

    Traffic(HotShotClient client, Random random) {
      this.client = client;
      this.random = random;
      for (int i = 0; i < ACCOUNTS; i++) {
        wallets.add(new Wallet(i));
      }
    }

    long executable() {
      long sum = 0;
      for (long nonce : nonces) {
        sum += nonce;
      }
      return sum;
    }

    /** Waits for the one that can be executed, so that the next ones are in another block. */
    void oneBlock() {
      submit(Wallet.CHAIN, Bytes.ofUtf8("no envelope " + attempt++));
      submit(7, Bytes.ofUtf8("of another rollup " + attempt++));
      int who = random.nextInt(ACCOUNTS);
      Wallet wallet = wallets.get(who);
      ordered(wallet.transfer(nonces[who] + 1 + random.nextInt(3)));
      ordered(wallet.transfer(1, nonces[who], 2_000_000_000L, 21_000, Bytes.EMPTY));
      if (nonces[who] > 0) {
        ordered(wallet.transfer(nonces[who] - 1));
      }
      SignedTransaction good = wallet.transfer(nonces[who]);
      nonces[who]++;
      // The others share requests and blocks, but must be in the pool first.
      unanswered.forEach(CompletableFuture::join);
      unanswered.clear();
      Hash hash = client.submit(Wallet.CHAIN, new Envelope(attempt++, good.encoded()).encoded());
      Eventually.retryUntil("it is decided", () -> client.status(hash).isDecided());
    }

    private void ordered(SignedTransaction transaction) {
      submit(Wallet.CHAIN, new Envelope(attempt++, transaction.encoded()).encoded());
    }

    private void submit(long namespace, Bytes payload) {
      unanswered.add(client.submitAsync(namespace, payload));
    }
  }
}

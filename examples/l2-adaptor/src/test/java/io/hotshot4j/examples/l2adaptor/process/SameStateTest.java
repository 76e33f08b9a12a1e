package io.hotshot4j.examples.l2adaptor.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.examples.common.http.TrustedProxies;
import io.hotshot4j.examples.ethereum.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Adaptor;
import io.hotshot4j.examples.l2adaptor.AdaptorSettings;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.Wallet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rollup nodes that are fed by different sequencers come to the same state, whatever anybody
 * submits and whoever is killed meanwhile.
 */
@Tag("slow")
class SameStateTest {
  private static final int BLOCKS = Integer.getInteger("rollup.blocks", 150);
  private static final int ACCOUNTS = 6;

  @TempDir private Path directory;

  @Test
  void nodesAgreeWhateverHappens() throws Exception {
    assumeTrue(Programs.present(), Programs.MISSING);
    long seed = Long.getLong("rollup.seed", System.nanoTime());
    Random random = new Random(seed);
    try (HotshotNetwork hotshot = new HotshotNetwork(directory);
        Anvil first = Anvil.rollup(Wallet.CHAIN);
        Anvil second = Anvil.rollup(Wallet.CHAIN);
        HotShotClient client = HotShotClient.of(hotshot.genesis(), hotshot.addresses(3))) {
      Adaptor one = adaptor(hotshot, 0, first);
      Adaptor other = adaptor(hotshot, 1, second);
      try {
        Traffic traffic = new Traffic(client, random);
        for (int block = 0; block < BLOCKS; block++) {
          traffic.oneBlock();
          if (block == BLOCKS / 3) {
            first.restart();
          } else if (block == BLOCKS / 2) {
            other.close();
            other = adaptor(hotshot, 2, second);
          }
        }
        long executed = traffic.executable();
        Eventually.isTrue("all is executed", () -> number(first) >= executed);
        Eventually.isTrue("all is executed", () -> number(second) >= executed);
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

  private Adaptor adaptor(HotshotNetwork hotshot, int node, Anvil rollup) {
    return new Adaptor(
        new AdaptorSettings(
            Optional.of("127.0.0.1"),
            0,
            TrustedProxies.NONE,
            hotshot.addresses(node),
            Optional.of(hotshot.genesis().hash()),
            rollup.address(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
  }

  private static JsonNode head(Anvil node) throws IOException {
    return node.call("eth_getBlockByNumber", "latest", false);
  }

  private static long number(Anvil node) throws IOException {
    return Long.parseLong(head(node).path("number").asText().substring(2), 16);
  }

  /** What honest and other people submit. */
  private static final class Traffic {
    private final HotShotClient client;
    private final Random random;
    private final List<Wallet> wallets = new ArrayList<>();
    private final long[] nonces = new long[ACCOUNTS];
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
      Hash hash = ordered(good);
      Eventually.isTrue("it is decided", () -> client.status(hash).isDecided());
    }

    private Hash ordered(SignedTransaction transaction) {
      return submit(Wallet.CHAIN, new Envelope(attempt++, transaction.encoded()).encoded());
    }

    private Hash submit(long namespace, Bytes payload) {
      return client.submit(namespace, payload);
    }
  }
}

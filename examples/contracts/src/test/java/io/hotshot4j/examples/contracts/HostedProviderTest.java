package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.harness.HostedProvider;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The rules of the test provider, in virtual time. They are tested here because they need anvil.
 */
@Tag("slow")
class HostedProviderTest {
  private static final long GWEI = 1_000_000_000;
  private static final long SEED = 7;
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final EthereumKey KEY = EthereumKey.of(Bytes.ofHex("11".repeat(32)));
  private static final String ACCOUNT = KEY.address().toString();
  private static final String UNDERPRICED = "replacement transaction underpriced";

  private final VirtualTime time = new VirtualTime(SEED);
  private HostedProvider l1;
  private Rpc rpc;

  @BeforeEach
  void start() throws Exception {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    l1 = new HostedProvider(Tools.anvil(Program.tools()), time, SEED);
    rpc = new JsonRpc(l1.url(), Duration.ofSeconds(30));
    l1.anvil().fund(ACCOUNT);
    time.sleep(Duration.ofMillis(2_500));
  }

  @AfterEach
  void stop() {
    Optional.ofNullable(l1).ifPresent(HostedProvider::close);
  }

  @Test
  void theSeventhCallOfASecondIsToldToWait() throws Exception {
    for (int i = 0; i < 6; i++) {
      assertNotEquals("limited", ask("eth_chainId"));
    }
    time.sleep(Duration.ofMillis(999));
    HttpURLConnection http = (HttpURLConnection) l1.url().toURL().openConnection();
    http.setDoOutput(true);
    http.getOutputStream().write(Json.write(Map.of("id", 1, "method", "eth_blockNumber")));
    assertEquals(429, http.getResponseCode());
    assertEquals("1", http.getHeaderField("Retry-After"));
    time.sleep(Duration.ofMillis(1));
    assertNotEquals("limited", ask("eth_chainId"));
    assertEquals(Set.of(HostedProvider.Trouble.RATE_LIMIT), l1.troubles());
  }

  @Test
  void threeInTenReadsLackTheNewestBlock() throws Exception {
    List<String> late = new ArrayList<>();
    int lost = 0;
    for (int nonce = 0; nonce < 30; nonce++) {
      SignedTransaction sent = transfer(nonce, GWEI, 3 * GWEI);
      assertEquals(nonce % 2 == 0 ? "lost" : sent.hash().toString(), send(sent));
      time.sleep(SECOND);
      String head = Json.quantity(nonce + 3);
      List<String> answers =
          List.of(
              ask("eth_blockNumber"),
              ask("eth_getTransactionCount", ACCOUNT, "latest"),
              ask("eth_getTransactionReceipt", sent.hash()),
              ask("eth_getBlockByNumber", head, false),
              ask("eth_call", Map.of("to", ACCOUNT), head));
      List<String> ifLate =
          List.of(
              Json.quantity(nonce + 2), Json.quantity(nonce), "null", "null", "header not found");
      IntStream.range(0, 5)
          .filter(i -> answers.get(i).equals(ifLate.get(i)))
          .forEach(i -> late.add("read " + i));
      lost += Collections.frequency(answers, "lost");
    }
    assertEquals(5, Set.copyOf(late).size());
    assertEquals(45, late.size(), 10, "late of 150 with seed " + SEED);
    assertEquals(5, lost, 3, "lost of 150 with seed " + SEED);
  }

  @Test
  void onlyTheLast128StatesAreKept() throws Exception {
    assertEquals("0x", ask("eth_getCode", ACCOUNT, "finalized"));
    l1.finalizeBeyondStates();
    long head = l1.anvil().rpc().call("eth_blockNumber").counter();
    assertEquals("0x", ask("eth_getCode", ACCOUNT, Json.quantity(head - 127)));
    assertTrue(ask("eth_getCode", ACCOUNT, "finalized").startsWith("missing trie node"));
    assertEquals(4, rpc.call("eth_getBlockByNumber", "finalized", false).field("number").counter());
    assertTrue(ask("eth_getCode", ACCOUNT, Json.quantity(head - 129)).startsWith("missing trie"));
  }

  @Test
  void aReplacementNeedsATenthMoreOfBothFees() {
    assertEquals("lost", send(transfer(0, 100, 1_000)));
    assertEquals("already known", send(transfer(0, 100, 1_000)));
    assertEquals(UNDERPRICED, send(transfer(0, 109, 9_000)));
    assertEquals(UNDERPRICED, send(transfer(0, 900, 1_099)));
    assertTaken(transfer(0, 110, 1_100));
    assertEquals(UNDERPRICED, send(transfer(0, 100, 1_000)));
  }

  @Test
  void aCapBelowTheBaseFeeHoldsUpTheAccountUntilItIsReplaced() throws Exception {
    l1.spikeAfterNextTransaction();
    SignedTransaction stuck = transfer(0, 1, 10 * GWEI);
    send(stuck);
    assertTaken(transfer(1, 1, 30 * GWEI));
    send(transfer(3, 1, 30 * GWEI));
    assertEquals(UNDERPRICED, send(transfer(0, 1, 30 * GWEI)));
    time.sleep(SECOND);
    assertEquals(
        Json.quantity(20 * GWEI), l1.anvil().block("latest").path("baseFeePerGas").asString());
    assertEquals(0, l1.anvil().block("latest").path("transactions").size());
    assertEquals("0x2", ask("eth_getTransactionCount", ACCOUNT, "pending"));
    assertTrue(rpc.call("eth_getTransactionByHash", stuck.hash()).field("blockNumber").isNull());

    SignedTransaction raised = transfer(0, 2, 21 * GWEI);
    assertTaken(raised);
    time.sleep(SECOND);
    assertEquals(2, l1.anvil().block("latest").path("transactions").size());
    assertEquals("null", ask("eth_getTransactionByHash", stuck.hash()));
    assertEquals("nonce too low: next nonce 2, tx nonce 0", send(raised));
    assertTrue(send(transfer(2, 1, GWEI * GWEI)).startsWith("insufficient funds for gas"));
  }

  private static SignedTransaction transfer(long nonce, long tip, long cap) {
    return new EthereumTransaction(
            EthereumTransaction.Type.DYNAMIC_FEE,
            31_337,
            nonce,
            BigInteger.valueOf(tip),
            BigInteger.valueOf(cap),
            21_000,
            Optional.of(KEY.address()),
            BigInteger.ZERO,
            Bytes.EMPTY,
            List.of())
        .sign(KEY);
  }

  private void assertTaken(SignedTransaction transaction) {
    assertEquals(transaction.hash().toString(), send(transaction));
  }

  private String send(SignedTransaction transaction) {
    return ask("eth_sendRawTransaction", transaction.encoded());
  }

  private String ask(String method, Object... parameters) {
    try {
      return String.valueOf(rpc.call(method, parameters).plain());
    } catch (RpcErrorException e) {
      return e.reason();
    } catch (IOException e) {
      return String.valueOf(e.getMessage()).contains("status 429") ? "limited" : "lost";
    }
  }
}

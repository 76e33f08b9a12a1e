package io.hotshot4j.settlement.internal.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.ethereum.internal.types.RlpWriter;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An EIP-7702 authorization takes the nonce of a waiting payment, in virtual time. */
class DelegationTest {
  private static final EthereumKey KEY = EthereumKey.of(Bytes.ofHex("11".repeat(32)));
  private static final EthereumKey SPONSOR = EthereumKey.of(Bytes.ofHex("12".repeat(32)));
  private static final EthereumAddress TO = EthereumAddress.parse("0x" + "22".repeat(20));
  private static final EthereumAddress DELEGATE = EthereumAddress.parse("0x" + "33".repeat(20));
  private static final BigInteger ORDER =
      new BigInteger("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141", 16);
  private static final BigInteger WEI = BigInteger.valueOf(5);

  /** The chain mines this with nonce 0, and the provider shows {@link #shown} in its place. */
  private static final SignedTransaction RIVAL =
      new EthereumTransaction(
              EthereumTransaction.Type.DYNAMIC_FEE,
              1,
              0,
              BigInteger.TEN.pow(11),
              BigInteger.TEN.pow(12),
              21_000,
              Optional.of(TO),
              BigInteger.ZERO,
              Bytes.EMPTY,
              List.of())
          .sign(KEY);

  private final VirtualTime time = new VirtualTime(1);
  private final OneAccountChain l1 = new OneAccountChain(time, KEY.address());
  private final Provider provider = new Provider();
  private final Sender wallet =
      Sender.wallet(new L1Client(List.of(provider), time), Payer.of(KEY), _ -> {});
  private final Map<String, Object> shown = sponsored(authorization(KEY, 1, 0));
  private final Set<String> contracts = new HashSet<>();
  private final Map<Long, Optional<Object>> otherBlocks = new HashMap<>();
  private String status = "0x1";
  private long oldestState;

  /** Whether a missing state is that of an empty account, as with Besu, and not an error. */
  private boolean answersZero;

  private boolean finalizes = true;

  DelegationTest() {
    l1.afterSend = () -> l1.pool.put(0L, RIVAL);
  }

  private final class Provider implements Rpc {
    @Override
    public Json call(String method, @Nullable Object... parameters) throws RpcException {
      List<String> given = Arrays.stream(parameters).map(String::valueOf).toList();
      if (method.matches("eth_get(Code|TransactionCount)")
          && given.get(1).startsWith("0x")
          && Long.decode(given.get(1)) < oldestState) {
        if (answersZero) {
          return Json.of("state", method.equals("eth_getCode") ? "0x" : "0x0");
        }
        throw new RpcErrorException("pruned", -32000, "missing trie node", Json.of("", null));
      }
      if (method.equals("eth_getCode")) {
        return Json.of("code", contracts.contains(given.get(0)) ? "0x60" : "0x");
      }
      if (method.equals("eth_getTransactionReceipt") && given.get(0).equals("" + RIVAL.hash())) {
        Map<String, Object> receipt = new HashMap<>(Map.of("status", status, "logs", List.of()));
        if (l1.call(method, parameters).plain() instanceof Map<?, ?> mined) {
          mined.forEach((name, value) -> receipt.putIfAbsent("" + name, value));
        }
        return Json.of("receipt", receipt);
      }
      if (method.equals("eth_getBlockByNumber") && given.get(0).equals("finalized") && !finalizes) {
        return l1.call(method, "0x1", false);
      }
      Json answer = l1.call(method, parameters);
      if (!method.equals("eth_getBlockByNumber") || !given.get(1).equals("true")) {
        return answer;
      }
      Optional<Object> other = otherBlocks.get(Long.decode(given.get(0)));
      if (other != null) {
        return Json.of("block", other.map(it -> Map.of("transactions", List.of(it))).orElse(null));
      }
      return String.valueOf(answer.plain()).contains("" + RIVAL.hash())
          ? Json.of("block", Map.of("transactions", List.of(shown)))
          : answer;
    }

    @Override
    public URI server() {
      return l1.server();
    }
  }

  private static Map<String, Object> sponsored(Object authorization) {
    String sponsor = SPONSOR.address().toString();
    return new HashMap<>(
        Map.of(
            "hash",
            RIVAL.hash().toString(),
            "from",
            sponsor,
            "to",
            sponsor,
            "nonce",
            "0x0",
            "input",
            "0x",
            "value",
            "0x0",
            "authorizationList",
            List.of(authorization)));
  }

  private static Map<String, String> authorization(EthereumKey key, long chain, long nonce) {
    Bytes fields =
        new RlpWriter()
            .list(it -> it.number(chain).bytes(DELEGATE.bytes()).number(nonce))
            .toBytes();
    EthereumSignature signature = key.sign(Keccak.hash(Bytes.ofHex("05" + fields.toHex())));
    return new HashMap<>(
        Map.of(
            "chainId", Json.quantity(chain),
            "address", DELEGATE.toString(),
            "nonce", Json.quantity(nonce),
            "yParity", Json.quantity(signature.parity()),
            "r", "0x" + signature.r().toString(16),
            "s", "0x" + signature.s().toString(16)));
  }

  private void pay() throws IOException, InterruptedException {
    wallet.pay(payment -> payment.send(TO, Bytes.EMPTY, WEI));
  }

  private void assertFails(String text) {
    String message = assertThrows(IOException.class, this::pay).toString();
    assertTrue(message.contains(text), message);
  }

  private void assertCancels() throws Exception {
    assertFails(RIVAL.hash() + ", which does not make this payment");
    pay();
    assertEquals(List.of(0L, 5L), l1.paid());
  }

  private void assertNeverPays(String text) {
    for (int run = 0; run < 3; run++) {
      assertFails(text);
    }
    assertEquals(List.of(0L), l1.paid());
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1})
  void aValidAuthorizationCancelsThePayment(long chain) throws Exception {
    shown.putAll(sponsored(authorization(KEY, chain, 0)));
    assertCancels();
  }

  @Test
  void nothingIsReportedOrSentBeforeFinality() {
    finalizes = false;
    assertNeverPays("has not finalized");
  }

  @Test
  void invalidAuthorizationsProveNothing() {
    Map<String, String> high = authorization(KEY, 1, 0);
    high.compute(
        "s",
        (_, s) ->
            "0x" + ORDER.subtract(new BigInteger(String.valueOf(s).substring(2), 16)).toString(16));
    high.compute("yParity", (_, parity) -> "0x0".equals(parity) ? "0x1" : "0x0");
    Map<String, String> wide = authorization(KEY, 1, 0);
    wide.put("nonce", "0x" + "f".repeat(16));
    shown.put(
        "authorizationList",
        List.of(
            authorization(KEY, 2, 0),
            authorization(KEY, 1, 1),
            authorization(SPONSOR, 1, 0),
            high,
            wide));
    assertNeverPays("still indexing");
  }

  @Test
  void anAuthorizationInABlockThatHasNotRaisedTheNonceProvesNothing() {
    shown.remove("authorizationList");
    otherBlocks.put(3L, Optional.of(sponsored(authorization(KEY, 1, 0))));
    assertNeverPays("still indexing");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutOldStatesEveryBlockMustBeRead(boolean zero) throws Exception {
    assertFails("does not make this payment");
    time.sleep(Duration.ofMinutes(10));
    oldestState = 20;
    answersZero = zero;
    otherBlocks.put(9L, Optional.empty());
    assertNeverPays("still indexing");
    otherBlocks.clear();
    pay();
    assertEquals(List.of(0L, 5L), l1.paid());
  }

  @ParameterizedTest
  @ValueSource(strings = {"contract", "delegate", "delegated sponsor", "own batch"})
  void aTransactionThatMayHavePaidIsNamed(String way) {
    String account = KEY.address().toString();
    switch (way) {
      case "contract" -> contracts.add(SPONSOR.address().toString());
      case "delegate" -> {
        shown.put("to", account);
        contracts.add(DELEGATE.toString());
      }
      case "delegated sponsor" ->
          shown.put(
              "authorizationList", List.of(authorization(KEY, 1, 0), authorization(SPONSOR, 1, 1)));
      default -> {
        shown.putAll(Map.of("from", account, "to", account, "input", "0x01"));
        shown.remove("authorizationList");
        contracts.add(account);
      }
    }
    assertNeverPays(RIVAL.hash() + ", in which the account's code");
  }

  @ParameterizedTest
  @ValueSource(strings = {"reverted", "delegate without code"})
  void aTransactionThatCannotHavePaidCancels(String way) throws Exception {
    contracts.add(SPONSOR.address().toString());
    switch (way) {
      case "reverted" -> status = "0x0";
      default -> shown.put("to", KEY.address().toString());
    }
    assertCancels();
  }
}

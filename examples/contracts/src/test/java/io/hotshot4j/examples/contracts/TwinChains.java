package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.L1Header;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.runtimesim.internal.l1.ModelL1;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Sends each request to anvil and to the model of L1, and requires the same results. */
final class TwinChains {
  private static final BigInteger FUNDS = BigInteger.TWO.pow(120);
  private static final BigInteger PRICE = BigInteger.TEN.pow(10);

  /** The selectors of calls that succeeded, of errors and of events, after the contract's name. */
  final Set<String> reached = new HashSet<>();

  final ModelL1 model;
  int calls;
  int transactions;

  private final VirtualTime time = new VirtualTime(0);
  private final Rpc real;
  private final Rpc modelled;
  private final Map<EthereumAddress, EthereumKey> keys = new HashMap<>();
  private final Map<EthereumAddress, BigInteger> realFees = new HashMap<>();

  /** A contract, by the name of its source. Address zero stands for its creation. */
  record Target(String name, EthereumAddress address) {}

  TwinChains(Anvil anvil) throws IOException, InterruptedException {
    real = anvil.rpc();
    time.sleep(Duration.ofSeconds(L1Header.read(real, 0).timeSeconds() - now()));
    model = new ModelL1(time, Duration.ofSeconds(1), 2, 1);
    modelled = model.provider("model", 0);
  }

  long now() {
    return time.currentTimeMillis() / 1000;
  }

  /** Funds an account that signs its transactions. */
  EthereumAddress account(EthereumKey key) throws IOException {
    keys.put(key.address(), key);
    fund(key.address());
    return key.address();
  }

  /** Funds an address, from which transactions then need no signature. */
  void fund(EthereumAddress owner) throws IOException {
    real.call("anvil_setBalance", owner.toString(), "0x" + FUNDS.toString(16));
    real.call("anvil_impersonateAccount", owner.toString());
    model.setBalance(owner, FUNDS);
  }

  /** Mines a block with this time, or a second after the last if that is later. */
  void mineAt(long seconds) throws IOException, InterruptedException {
    Duration delay = Duration.ofSeconds(Math.max(0, seconds - now() - 1));
    model.delayBlock(delay);
    time.sleep(delay.plusSeconds(1));
    real.call("evm_mine", now());
  }

  /** Returns the output of a call, or empty if it reverts. */
  Optional<Bytes> call(EthereumAddress from, Target to, Bytes data, BigInteger wei)
      throws IOException {
    calls++;
    Map<String, String> request = request(from, to, data, wei);
    Outcome outcome = Outcome.of(real, request);
    assertEquals(outcome, Outcome.of(modelled, request), () -> to + " " + request);
    reach(to, outcome.reverts() ? Bytes.ofHex(outcome.output()) : data);
    return Optional.of(Bytes.ofHex(outcome.output())).filter(_ -> !outcome.reverts());
  }

  private record Outcome(boolean reverts, String output) {
    /** The model has no bytecode for a creation to return. */
    static Outcome of(Rpc l1, Map<String, String> request) throws IOException {
      try {
        String output = l1.call("eth_call", request, "latest").text();
        return new Outcome(false, request.containsKey("to") ? output : "0x");
      } catch (RpcErrorException e) {
        assertTrue(e.isRevert(), e::toString);
        return new Outcome(true, e.data().isNull() ? "0x" : e.data().text());
      }
    }
  }

  /** Mines a transaction, and returns whether it has succeeded. */
  boolean transact(EthereumAddress from, Target to, Bytes data, BigInteger wei)
      throws IOException, InterruptedException {
    EthereumKey key = keys.get(from);
    String hash;
    if (key != null) {
      long nonce = modelled.call("eth_getTransactionCount", from.toString(), "pending").counter();
      var content =
          new EthereumTransaction(
              EthereumTransaction.Type.DYNAMIC_FEE,
              ModelL1.CHAIN_ID,
              nonce,
              BigInteger.ONE,
              PRICE,
              15_000_000,
              Optional.of(to.address()),
              wei,
              data,
              List.of());
      hash = same("eth_sendRawTransaction", "0x" + content.sign(key).encoded().toHex()).text();
    } else if (model.transact(from, to.address(), data, wei)) {
      hash = real.call("eth_sendTransaction", request(from, to, data, wei)).text();
    } else {
      return false;
    }
    transactions++;
    mineAt(0);
    Json receipt = real.call("eth_getTransactionReceipt", hash);
    if (key != null) {
      assertEquals(
          summary(receipt),
          summary(modelled.call("eth_getTransactionReceipt", hash)),
          () -> request(from, to, data, wei).toString());
    }
    BigInteger price = receipt.field("effectiveGasPrice").quantity();
    realFees.merge(from, receipt.field("gasUsed").quantity().multiply(price), BigInteger::add);
    for (Json log : receipt.field("logs").items()) {
      reach(to, log.field("topics").items().getFirst().bytes());
    }
    return receipt.field("status").counter() == 1;
  }

  /** Gas is not modelled exactly, so this adds what each side has charged. */
  void compareBalance(EthereumAddress owner) throws IOException {
    assertEquals(
        real.balance(owner.toString()).add(realFees.getOrDefault(owner, BigInteger.ZERO)),
        modelled.balance(owner.toString()).add(model.latest().fees(owner)),
        owner::toString);
  }

  void compareLogs(Target contract, String event, long from) throws IOException {
    Hash topic = Keccak.hash(Bytes.ofUtf8(event));
    assertEquals(
        summary(new Contract(real, contract.address()).logs(topic, from, model.head())),
        summary(new Contract(modelled, contract.address()).logs(topic, from, model.head())));
  }

  Json same(String method, Object... parameters) throws IOException {
    Json answer = real.call(method, parameters);
    assertEquals(answer.plain(), modelled.call(method, parameters).plain(), method);
    return answer;
  }

  /** Reads a number from the model alone, to choose an input. */
  long peek(Target contract, String function, AbiWriter arguments, int word) throws IOException {
    return Contract.number(
        new Contract(modelled, contract.address()).call("latest", function, arguments), word);
  }

  private void reach(Target contract, Bytes data) {
    reached.add(contract.name() + data.slice(0, Math.min(4, data.length())).toHex());
  }

  private static String summary(Json receipt) throws IOException {
    return receipt.field("status").text() + summary(receipt.field("logs").items());
  }

  private static String summary(List<Json> logs) throws IOException {
    StringBuilder text = new StringBuilder();
    for (Json log : logs) {
      for (String field : List.of("blockNumber", "transactionHash", "address", "topics", "data")) {
        text.append(' ').append(log.field(field).plain());
      }
    }
    return text.toString();
  }

  private static Map<String, String> request(
      EthereumAddress from, Target to, Bytes data, BigInteger wei) {
    Map<String, String> request = new TreeMap<>();
    request.put("from", from.toString());
    request.put("data", "0x" + data.toHex());
    request.put("value", "0x" + wei.toString(16));
    if (!to.address().equals(EthereumAddress.ZERO)) {
      request.put("to", to.address().toString());
    }
    return request;
  }
}

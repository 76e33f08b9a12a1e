package io.hotshot4j.chaos.bridge;

import io.hotshot4j.chaos.bridge.Evidence.Block;
import io.hotshot4j.chaos.bridge.Evidence.Sample;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.JsonRpc.Call;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.ProxyProvider;
import io.hotshot4j.harness.ScenarioException;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Anvil, which makes a block only when it is told, so that each block can be recorded. */
final class L1Chain implements AutoCloseable, ProxyProvider.Backend {
  private final Anvil anvil;
  private final JsonRpc rpc;

  /** Clients must not see the chain in the middle of a reorganization. */
  private final ReadWriteLock clients = new ReentrantReadWriteLock();

  private final List<Block> chain = new CopyOnWriteArrayList<>();
  private final List<List<Block>> forks = new CopyOnWriteArrayList<>();
  private String bridge = "";
  private List<String> watched = List.of();
  private Supplier<Sample> machine = () -> new Sample(0, 0, 0, 0, 0);
  private volatile long finalized;

  L1Chain(Path program) throws IOException {
    // The finalized block is two epochs behind the latest.
    anvil = new Anvil(program, "--no-mining", "--slots-in-an-epoch=4", "--prune-history=32");
    rpc = anvil.rpc();
  }

  void fund(String address) throws IOException {
    anvil.fund(address);
  }

  @Override
  public JsonNode answer(JsonNode request) throws IOException {
    clients.readLock().lock();
    try {
      return anvil.answer(request);
    } finally {
      clients.readLock().unlock();
    }
  }

  /** Begins to record blocks, with the balances of the bridge and of these addresses. */
  synchronized void watch(String contract, List<String> addresses, Supplier<Sample> samples)
      throws IOException {
    bridge = contract;
    watched = new ArrayList<>(addresses);
    watched.add(bridge);
    machine = samples;
    mine();
  }

  synchronized void mine() throws IOException {
    rpc.call("evm_mine");
    if (!bridge.isEmpty()) {
      chain.add(readLatest());
    }
  }

  private Block readLatest() throws IOException {
    List<Call> calls = new ArrayList<>();
    watched.forEach(address -> calls.add(new Call("eth_getBalance", address, "latest")));
    calls.add(new Call("eth_getBlockByNumber", "latest", true));
    calls.add(new Call("eth_getBlockReceipts", "latest"));
    calls.add(new Call("eth_getBlockByNumber", "finalized", false));
    List<Json> results = rpc.call(calls);
    Map<String, BigInteger> balances = new HashMap<>();
    for (int i = 0; i < watched.size(); i++) {
      balances.put(watched.get(i), results.get(i).quantity());
    }
    Json block = results.get(watched.size());
    List<Json> receipts = results.get(watched.size() + 1).items();
    long reported = results.get(watched.size() + 2).field("number").counter();
    finalized = Math.max(finalized, reported);
    return new Block(
        block.field("number").counter(),
        block.field("hash").text(),
        finalized,
        view("count()").longValueExact(),
        balances,
        Calls.effects(bridge, block.field("transactions").items(), receipts),
        machine.get());
  }

  /** Calls a function of the bridge that returns one word. */
  synchronized BigInteger view(String signature, long... arguments) throws IOException {
    Map<String, String> call = Map.of("to", bridge, "data", Calls.call(signature, arguments));
    return new BigInteger(1, rpc.call("eth_call", call, "latest").bytes().toByteArray());
  }

  /** Returns the canonical blocks. */
  synchronized List<Block> blocks() {
    return List.copyOf(chain);
  }

  synchronized List<Block> finalizedBlocks() {
    return chain.stream().filter(block -> block.number() <= finalized).toList();
  }

  List<List<Block>> forks() {
    return List.copyOf(forks);
  }

  /**
   * Replaces all blocks above the highest that was ever finalized with as many others, if they meet
   * a condition. {@code anvil_rollback} itself ignores finality, and drops the transactions.
   *
   * @param returns whether a sender's transactions return to the pool, as they do on Ethereum
   * @return the removed blocks, or none
   */
  synchronized List<Block> reorganize(Predicate<List<Block>> condition, Predicate<String> returns)
      throws IOException {
    List<Block> fork = chain.stream().filter(block -> block.number() > finalized).toList();
    if (!condition.test(fork)) {
      return List.of();
    }
    clients.writeLock().lock();
    try {
      List<String> returning = new ArrayList<>();
      for (Block block : fork) {
        for (Json it :
            rpc.call("eth_getBlockByHash", block.hash(), true).field("transactions").items()) {
          if (returns.test(it.field("from").text())) {
            returning.add(rpc.call("eth_getRawTransactionByHash", it.field("hash").text()).text());
          }
        }
      }
      rpc.call("anvil_dropAllTransactions");
      rpc.call("anvil_rollback", fork.size());
      chain.removeAll(fork);
      forks.add(fork);
      Block common = chain.getLast();
      Block now = readLatest();
      if (now.number() != finalized
          || !now.hash().equals(common.hash())
          || now.count() != common.count()
          || !now.balances().equals(common.balances())) {
        throw new ScenarioException("anvil has not returned to " + common + ", but to " + now);
      }
      for (int i = 0; i < fork.size(); i++) {
        mine();
      }
      for (String transaction : returning) {
        rpc.call("eth_sendRawTransaction", transaction);
      }
      return fork;
    } finally {
      clients.writeLock().unlock();
    }
  }

  /** Throws unless the recorded blocks are the canonical ones. */
  synchronized void requireCanonical() throws IOException {
    for (Block block : chain) {
      Json now = rpc.call("eth_getBlockByNumber", Json.quantity(block.number()), false);
      if (!now.field("hash").text().equals(block.hash())) {
        throw new ScenarioException("L1 block " + block.number() + " is not the recorded one");
      }
    }
  }

  @Override
  public void close() {
    anvil.close();
  }
}

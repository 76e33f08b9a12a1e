package io.hotshot4j.examples.l2adaptor.feed;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.JsonRpc.Call;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.chain.Activation;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.examples.l2adaptor.feed.AnvilMiner.Request;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives an anvil node started with {@code --no-mining --timestamp 1600000000}. The cursor is part
 * of the node's chain, so the two cannot get out of step.
 */
public final class AnvilNode implements BlockNode {
  private static final Logger LOG = LoggerFactory.getLogger(AnvilNode.class);

  /** The limit of EIP-7825, which anvil applies only with {@code --enable-tx-gas-limit}. */
  private static final long TRANSACTION_GAS_CAP = 1 << 24;

  /** Anvil holds fees and costs in integers of this size. */
  private static final int COST_BITS = 128;

  private final JsonRpc rpc;
  private final AnvilChain chain;
  private final AnvilMiner miner;
  private volatile @Nullable Tip tip;

  /** Creates a driver that calls anvil through this client. */
  public AnvilNode(JsonRpc rpc) {
    this.rpc = rpc;
    this.chain = new AnvilChain(rpc);
    this.miner = new AnvilMiner(rpc, chain);
  }

  @Override
  public void requireSetup(long chainId) {
    try {
      AnvilSetup.check(rpc, OptionalLong.of(chainId));
      LOG.info("the rollup node's block 0 is {}", chain.header(0).hash());
    } catch (AnvilSetup.WrongSetupException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    } catch (IOException e) {
      LOG.debug("cannot check the rollup node's setup yet: {}", e.getMessage());
    }
  }

  @Override
  public void open(long chainId) throws IOException {
    tip = miner.open(OptionalLong.of(chainId));
  }

  @Override
  public Position position() throws IOException {
    tip = miner.open(OptionalLong.empty());
    return tip().position();
  }

  @Override
  public Tip tip() {
    return Objects.requireNonNull(tip, "the rollup node has not been opened");
  }

  @Override
  public void check() throws IOException {
    miner.atHead(List.of());
  }

  /**
   * Returns the cursor after a recent L2 block. If the block has transactions, the cursor's height
   * is that of their HotShot block.
   */
  public Position positionOf(long block) throws IOException {
    return chain.positionOf(block);
  }

  @Override
  public long lastBlockBelow(long height) throws IOException {
    Tip now = tip;
    if (now == null) {
      throw new IOException("the rollup node has not been contacted yet");
    }
    return chain.lastBlockBelow(height, now);
  }

  @Override
  public Map<EthereumAddress, BlockRule.Account> accounts(Set<EthereumAddress> addresses)
      throws IOException {
    List<EthereumAddress> ordered = List.copyOf(addresses);
    List<Call> calls = new ArrayList<>();
    for (EthereumAddress address : ordered) {
      String hex = "0x" + address.bytes().toHex();
      calls.add(new Call("eth_getTransactionCount", hex, AnvilChain.LATEST));
      calls.add(new Call("eth_getBalance", hex, AnvilChain.LATEST));
    }
    List<Json> results = miner.atHead(calls);
    Map<EthereumAddress, BlockRule.Account> accounts = new HashMap<>();
    for (int i = 0; i < ordered.size(); i++) {
      accounts.put(
          ordered.get(i),
          new BlockRule.Account(results.get(2 * i).quantity(), results.get(2 * i + 1).quantity()));
    }
    return accounts;
  }

  /** Makes a block under rules 1. */
  @Override
  public Optional<Skip> execute(SignedTransaction transaction, Position at, long timeSeconds)
      throws IOException {
    if (tip == null) {
      position();
    }
    AnvilSetup.requireGenesisBy(tip(), timeSeconds);
    BlockRule.Account sender =
        Objects.requireNonNull(accounts(Set.of(transaction.sender())).get(transaction.sender()));
    Optional<Skip> skip =
        BlockRule.objection(transaction.transaction(), sender, tip().baseFee(), tip().gasLimit());
    if (skip.isPresent()) {
      return skip;
    }
    try {
      miner.send(transaction);
    } catch (RpcErrorException e) {
      if (!refusedEverywhere(transaction.transaction(), e.reason())) {
        throw e;
      }
      return Optional.of(new Skip("the rollup node rejected it: " + e.reason(), false));
    }
    return mineAlone(transaction, at, Math.max(timeSeconds, tip().timeSeconds()));
  }

  /**
   * Rules 1 leave these limits to the node. Any other refusal of a transaction that has passed the
   * rules is a fault of the node.
   */
  private static boolean refusedEverywhere(EthereumTransaction transaction, String message) {
    return (transaction.to().isEmpty() && message.contains("max initcode size exceeded"))
        || (transaction.gasLimit() > TRANSACTION_GAS_CAP && message.contains("tx_gas_limit_cap"))
        || (transaction.maxFee().bitLength() > COST_BITS && message.contains("Failed to decode"))
        || (transaction.upfrontCost().bitLength() > COST_BITS
            && message.contains("Insufficient funds"));
  }

  private Optional<Skip> mineAlone(SignedTransaction transaction, Position at, long time)
      throws IOException {
    List<String> hashes = hashes(List.of(transaction));
    Request request = Request.of(time, Cursor.feeRecipient(at), hashes, Map.of());
    List<String> pending = miner.prepare(request);
    if (pending.equals(hashes)) {
      tip = miner.finish(request).tip(at, Optional.empty());
      return Optional.empty();
    }
    // If the EVM leaves out what the pool holds, rules 1 have an empty block.
    if (!pending.isEmpty() || !pooled().equals(hashes)) {
      throw new IOException("the rollup node's pool does not hold exactly the ordered transaction");
    }
    Request empty = Request.of(time, request.miner(), List.of(), Map.of());
    tip = miner.finish(empty).tip(at, Optional.empty());
    rpc.call("anvil_dropAllTransactions");
    LOG.warn(
        "transaction {} was accepted but is missing from its block; check the rollup node's"
            + " log",
        transaction.hash());
    return Optional.of(new Skip("the rollup node did not include it in the block", false));
  }

  /** Returns the hashes of the pool's executable transactions. */
  private List<String> pooled() throws IOException {
    List<String> hashes = new ArrayList<>();
    for (Json ofSender : rpc.call("txpool_content").field("pending").values()) {
      for (Json transaction : ofSender.values()) {
        hashes.add(transaction.field("hash").text());
      }
    }
    return hashes;
  }

  @Override
  public void activate(Activation activation, long timeSeconds) throws IOException {
    AnvilSetup.requireUsualGenesis(tip());
    check();
    // An account with a nonce is not empty, so no transaction can clear it (EIP-161).
    rpc.call("anvil_setNonce", Cursor.ACCOUNT.toString(), "0x1");
    Tip.Start start = new Tip.Start(tip().number() + 1, activation);
    Map<Integer, Bytes> words = cursor(start.position(), timeSeconds, List.of());
    words.put(Cursor.TERMS, Cursor.termsWord(start));
    words.put(Cursor.ACTIVATION, Cursor.activationWord(start));
    Request request = Request.of(timeSeconds, activation.terms().feeRecipient(), List.of(), words);
    tip = miner.mine(request, List.of()).tip(start.position(), Optional.of(start));
  }

  @Override
  public void addEmpty(int count) throws IOException {
    int interval = terms().blockSeconds();
    long first = tip().timeSeconds() + interval;
    Request request =
        new Request(count, first, interval, terms().feeRecipient(), List.of(), Map.of());
    tip = miner.mine(request, List.of()).tip(tip().position(), tip().start());
  }

  @Override
  public void add(List<SignedTransaction> transactions, Position cursor, long timeSeconds)
      throws IOException {
    List<String> hashes = hashes(transactions);
    Request request =
        Request.of(
            timeSeconds, terms().feeRecipient(), hashes, cursor(cursor, timeSeconds, hashes));
    tip = miner.mine(request, transactions).tip(cursor, tip().start());
  }

  private Map<Integer, Bytes> cursor(Position position, long timeSeconds, List<String> hashes) {
    long block = tip().number() + 1;
    Map<Integer, Bytes> words = new HashMap<>();
    words.put(Cursor.POSITION, Cursor.positionWord(block, position, tip().position()));
    words.put(Cursor.SEAL, Cursor.sealWord(block, timeSeconds, hashes));
    return words;
  }

  private Terms terms() {
    return tip().start().orElseThrow().activation().terms();
  }

  private static List<String> hashes(List<SignedTransaction> transactions) {
    return transactions.stream().map(it -> it.hash().toString()).toList();
  }
}

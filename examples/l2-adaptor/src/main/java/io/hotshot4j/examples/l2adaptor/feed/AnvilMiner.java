package io.hotshot4j.examples.l2adaptor.feed;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.JsonRpc.Call;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes anvil mine exactly the requested blocks. Anvil has no call that does this atomically, so
 * the pending block is compared with the request before mining, and the result afterwards.
 */
final class AnvilMiner {
  private static final Logger LOG = LoggerFactory.getLogger(AnvilMiner.class);

  /** Anvil usually runs a batch of this size in order, but does not promise to. */
  private static final int BATCH = 30;

  /** Anvil refuses requests above 2 MiB, and hex doubles a transaction's size. */
  private static final int BATCH_BYTES = 512 * 1024;

  private static final Call METADATA = new Call("anvil_metadata");
  private static final String DROP_ALL = "anvil_dropAllTransactions";
  private static final String NO_INTERVAL = "anvil_removeBlockTimestampInterval";

  private final JsonRpc rpc;
  private final AnvilChain chain;

  private String instance = "";

  /** The last block that was read or verified. */
  private @Nullable Header head;

  /** The highest such block, which a restarted node must reach again. */
  private @Nullable Header highest;

  /** The last request, until its result is verified. */
  private @Nullable Request unverified;

  /** The hash of an unwanted last block, when it was last seen. */
  private String unwanted = "";

  /**
   * One block, or several empty ones.
   *
   * @param count the number of blocks
   * @param firstSeconds the timestamp of the first
   * @param interval the time between them
   * @param miner their fee recipient
   * @param transactions the hashes of the transactions, in order
   * @param words what to write to the system account's storage first, by slot
   */
  record Request(
      int count,
      long firstSeconds,
      int interval,
      EthereumAddress miner,
      List<String> transactions,
      Map<Integer, Bytes> words) {
    /** Returns a request for one block. */
    static Request of(
        long timeSeconds, EthereumAddress miner, List<String> hashes, Map<Integer, Bytes> words) {
      return new Request(1, timeSeconds, 0, miner, hashes, words);
    }
  }

  AnvilMiner(JsonRpc rpc, AnvilChain chain) {
    this.rpc = rpc;
    this.chain = chain;
  }

  /** Checks the node, undoes what an interrupted request left, and returns the end of the chain. */
  Tip open(OptionalLong chainId) throws IOException {
    String found = AnvilSetup.check(rpc, chainId);
    rpc.call(List.of(new Call(DROP_ALL), new Call(NO_INTERVAL)));
    Header latest = chain.latest();
    if (found.equals(instance) && isUnwanted(latest)) {
      latest = remove(latest);
    }
    requireSameHistory(latest);
    Tip tip = chain.tip(latest);
    // Anvil does not restore the base fee when it is rewound.
    rpc.call("anvil_setNextBlockBaseFeePerGas", "0x" + tip.baseFee().toString(16));
    instance = found;
    accept(latest);
    return tip;
  }

  /** Returns whether a delayed request, or somebody else, has added to the verified blocks. */
  private boolean isUnwanted(Header latest) throws IOException {
    return latest.number() > head().number()
        && chain.header(head().number()).hash().equals(head().hash())
        && (unverified == null || !result(unverified).equals(Optional.of(latest)));
  }

  private Header remove(Header latest) throws IOException {
    if (!latest.hash().equals(unwanted)) {
      unwanted = latest.hash(); // It may still be mining.
      throw new IOException("the rollup node has an unexpected block " + latest.number());
    }
    LOG.warn(
        "removing blocks after {} that the rollup node should not have; a delayed request"
            + " or another program mined them. Make sure that only one adaptor can reach the node",
        head().number());
    rpc.call("anvil_rollback", latest.number() - head().number());
    return head();
  }

  private void requireSameHistory(Header latest) throws IOException {
    if (highest != null
        && latest.number() >= highest.number()
        && !chain.header(highest.number()).hash().equals(highest.hash())) {
      throw new IOException(
          "the rollup node's block "
              + highest.number()
              + " differs from the one it had before; restart it without state and with its"
              + " original options");
    }
  }

  private void accept(Header block) {
    head = block;
    highest = highest == null || block.number() > highest.number() ? block : highest;
    unverified = null;
  }

  private Header head() {
    return Objects.requireNonNull(head, "the rollup node has not been opened");
  }

  /** Makes calls in one batch, and throws unless the node is still where it was left. */
  List<Json> atHead(List<Call> calls) throws IOException {
    List<Call> all = new ArrayList<>(calls);
    all.add(METADATA);
    List<Json> results = rpc.call(all);
    Json metadata = results.get(calls.size());
    if (!metadata.field("instanceId").text().equals(instance)) {
      throw new IOException("the rollup node was restarted");
    }
    if (!metadata.field("latestBlockHash").text().equals(head().hash())) {
      throw new IOException("the rollup node has lost blocks, or something else is mining on it");
    }
    return results.subList(0, calls.size());
  }

  /** Puts one transaction into anvil's pool. */
  void send(SignedTransaction transaction) throws IOException {
    rpc.call(sending(transaction));
  }

  private static Call sending(SignedTransaction transaction) {
    return new Call("eth_sendRawTransaction", transaction.encoded());
  }

  /** Sends a request's transactions, if it has any, and mines it. */
  Header mine(Request request, List<SignedTransaction> transactions) throws IOException {
    sendAll(transactions, BATCH);
    List<String> pending = prepare(request);
    if (!pending.equals(request.transactions()) && transactions.size() > 1) {
      // Anvil breaks ties between equal fee caps by arrival.
      rpc.call(DROP_ALL);
      sendAll(transactions, 1);
      pending = prepare(request);
    }
    if (!pending.equals(request.transactions())) {
      throw new IOException(
          "the rollup node would not put exactly the ordered transactions into block "
              + (head().number() + 1));
    }
    return finish(request);
  }

  private void sendAll(List<SignedTransaction> transactions, int batch) throws IOException {
    for (int from = 0, until = 0; from < transactions.size(); from = until) {
      for (int bytes = 0;
          until < transactions.size() && until - from < batch && bytes < BATCH_BYTES;
          until++) {
        bytes += transactions.get(until).encoded().length();
      }
      List<SignedTransaction> part = transactions.subList(from, until);
      if (part.size() == 1) {
        send(part.getFirst());
      } else {
        rpc.call(part.stream().map(AnvilMiner::sending).toList());
      }
    }
  }

  /** Sets a block's fee recipient and cursor, and returns the transactions that it would have. */
  List<String> prepare(Request request) throws IOException {
    List<Call> calls = new ArrayList<>();
    calls.add(AnvilChain.block("pending"));
    calls.add(new Call("anvil_setCoinbase", request.miner().toString()));
    if (request.count() > 1) {
      calls.add(new Call("anvil_setBlockTimestampInterval", request.interval()));
    }
    String account = Cursor.ACCOUNT.toString();
    request
        .words()
        .forEach((slot, word) ->
            calls.add(new Call("anvil_setStorageAt", account, Json.quantity(slot), word)));
    Header pending = Header.of(atHead(calls).getFirst());
    if (!pending.baseFee().equals(head().nextBaseFee())
        || pending.gasLimit() != head().gasLimit()) {
      throw new IOException("the rollup node's base fee or gas limit was changed");
    }
    return pending.transactions();
  }

  /** Mines a prepared request and verifies the result. */
  Header finish(Request request) throws IOException {
    unverified = request;
    rpc.call("evm_mine", Map.of("timestamp", request.firstSeconds(), "blocks", request.count()));
    Optional<Header> mined = result(request);
    if (mined.isEmpty()) {
      throw new IOException("the rollup node did not mine the block that it was asked for");
    }
    if (highest != null && head().number() < highest.number()) {
      requireSameHistory(mined.get());
    }
    accept(mined.get());
    return mined.get();
  }

  /** Returns the node's last block if it is the one that the request asked for. */
  private Optional<Header> result(Request request) throws IOException {
    List<Integer> slots = List.copyOf(request.words().keySet());
    List<Call> calls = new ArrayList<>();
    slots.forEach(slot -> calls.add(AnvilChain.slot(slot, AnvilChain.LATEST)));
    calls.add(AnvilChain.block(AnvilChain.LATEST));
    calls.add(AnvilChain.block(Json.quantity(head().number() + 1)));
    calls.add(new Call(NO_INTERVAL));
    List<Json> results = rpc.call(calls);
    Header last = Header.of(results.get(slots.size()));
    if (last.number() != head().number() + request.count()) {
      return Optional.empty();
    }
    Header first = Header.of(results.get(slots.size() + 1));
    boolean right =
        first.parent().equals(head().hash())
            && first.timeSeconds() == request.firstSeconds()
            && first.baseFee().equals(head().nextBaseFee())
            && first.transactions().equals(request.transactions())
            && last.transactions().equals(request.transactions())
            && last.miner().equals(request.miner())
            && last.timeSeconds()
                == request.firstSeconds() + (request.count() - 1L) * request.interval();
    for (int i = 0; i < slots.size(); i++) {
      right &= Objects.equals(results.get(i).bytes(Hash.LENGTH), request.words().get(slots.get(i)));
    }
    return right ? Optional.of(last) : Optional.empty();
  }
}

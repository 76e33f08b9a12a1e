package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An L1 in virtual time with one account, a block every 12 seconds, and Geth's replacement rule.
 */
final class OneAccountChain implements Rpc {
  static final long GWEI = 1_000_000_000L;
  private static final int FINALITY_BLOCKS = 8;

  final List<SignedTransaction> mined = new ArrayList<>();
  final Map<Long, SignedTransaction> pool = new HashMap<>();
  final List<SignedTransaction> offered = new ArrayList<>();
  final List<String> methods = new ArrayList<>();
  long baseFee = GWEI;
  long tip = GWEI;
  long leastTip;
  long leastPooledTip;
  long balance = Long.MAX_VALUE;

  /** Whether a request goes to a back end that is a block behind, and has an empty pool. */
  Predicate<String> lags = _ -> false;

  Predicate<String> fails = _ -> false;
  Runnable afterSend = () -> {};
  String refusal = "";
  long clockLagSeconds;

  /** The number of mined transactions up to each block. */
  private final List<Integer> counts = new ArrayList<>(List.of(0, 0));

  private final Scheduler time;
  private final EthereumAddress account;

  OneAccountChain(Scheduler time, EthereumAddress account) {
    this.time = time;
    this.account = account;
  }

  /** Returns the values of the mined transactions. */
  List<Long> paid() {
    mine();
    return mined.stream().map(it -> it.transaction().value().longValueExact()).toList();
  }

  /** Removes all transactions from the blocks, as a reorganization may. */
  void reorganize() {
    mined.clear();
    Collections.fill(counts, 0);
  }

  private void mine() {
    while (counts.size() - 2 < time.nanoTime() / 12_000_000_000L) {
      SignedTransaction next = pool.get((long) mined.size());
      if (next != null
          && next.transaction().maxFee().longValue() - baseFee >= leastTip
          && next.transaction().maxPriorityFee().longValue() >= leastTip) {
        pool.remove(next.transaction().nonce());
        mined.add(next);
      }
      counts.add(mined.size());
    }
  }

  @Override
  public Json call(String method, @Nullable Object... parameters) throws RpcException {
    mine();
    methods.add(method);
    if (fails.test(method)) {
      throw new RpcException("the connection was closed", RpcException.Kind.LOST);
    }
    try {
      return json(answer(method, Stream.of(parameters).map(String::valueOf).toList()));
    } catch (RpcException e) {
      throw e;
    } catch (IOException | DecodeException e) {
      throw new AssertionError(e);
    }
  }

  private @Nullable Object answer(String method, List<String> given)
      throws IOException, DecodeException {
    boolean isLate = lags.test(method);
    int head = counts.size() - (isLate ? 2 : 1);
    return switch (method) {
      case "eth_chainId" -> "0x1";
      case "eth_blockNumber" -> Json.quantity(head);
      case "eth_getBalance" -> Json.quantity(balance);
      case "eth_maxPriorityFeePerGas" -> Json.quantity(tip);
      case "eth_estimateGas" -> Json.quantity(100_000);
      case "eth_getBlockByNumber" ->
          number(given.get(0), head) > head ? null : block(number(given.get(0), head));
      case "eth_getTransactionCount" -> {
        if (number(given.get(1), head) > head) {
          throw error("header not found");
        }
        long count = counts.get(number(given.get(1), head));
        while (given.get(1).equals("pending") && !isLate && pool.containsKey(count)) {
          count++;
        }
        yield Json.quantity(count);
      }
      case "eth_sendRawTransaction" -> accept(SignedTransaction.decode(Bytes.ofHex(given.get(0))));
      case "eth_getTransactionByHash" ->
          !isLate
                  && pool.values().stream()
                      .anyMatch(it -> it.hash().toString().equals(given.get(0)))
              ? Map.of()
              : receipt(given.get(0), head);
      case "eth_getTransactionReceipt" -> receipt(given.get(0), head);
      default -> throw new AssertionError(method);
    };
  }

  private static int number(String tag, int head) {
    if (tag.equals("finalized")) {
      return Math.max(0, head - FINALITY_BLOCKS);
    }
    return tag.startsWith("0x") ? Integer.decode(tag) : head;
  }

  private Object block(int number) {
    return Map.of(
        "number",
        Json.quantity(number),
        "hash",
        "0x%064x".formatted(number),
        "timestamp",
        Json.quantity(
            (time.currentTimeMillis() - time.nanoTime() / 1_000_000) / 1000
                + 12L * (number - 1)
                - clockLagSeconds),
        "baseFeePerGas",
        Json.quantity(baseFee),
        "transactions",
        mined.subList(counts.get(Math.max(0, number - 1)), counts.get(number)).stream()
            .map(it ->
                Map.of(
                    "from",
                    account.toString(),
                    "hash",
                    it.hash().toString(),
                    "nonce",
                    Json.quantity(it.transaction().nonce()),
                    "to",
                    it.transaction().to().orElseThrow().toString(),
                    "input",
                    "0x" + it.transaction().data().toHex(),
                    "value",
                    "0x" + it.transaction().value().toString(16),
                    "gas",
                    Json.quantity(it.transaction().gasLimit()),
                    "maxFeePerGas",
                    "0x" + it.transaction().maxFee().toString(16),
                    "maxPriorityFeePerGas",
                    "0x" + it.transaction().maxPriorityFee().toString(16)))
            .toList());
  }

  private @Nullable Object receipt(String hash, int head) {
    int index = mined.stream().map(it -> it.hash().toString()).toList().indexOf(hash);
    return index < 0 || index >= counts.get(head)
        ? null
        : Map.of(
            "transactionHash",
            hash,
            "blockNumber",
            Json.quantity(counts.indexOf(index + 1)),
            "blockHash",
            "0x%064x".formatted(counts.indexOf(index + 1)),
            "gasUsed",
            Json.quantity(90_000),
            "status",
            "0x1");
  }

  private String accept(SignedTransaction signed) throws IOException {
    offered.add(signed);
    EthereumTransaction next = signed.transaction();
    SignedTransaction old = pool.get(next.nonce());
    if (!refusal.isEmpty() || next.nonce() < mined.size()) {
      throw error(refusal.isEmpty() ? "nonce too low" : refusal);
    }
    if (next.maxPriorityFee().longValue() < leastPooledTip) {
      throw error("transaction underpriced");
    }
    if (old != null
        && !(outbids(next.maxFee(), old.transaction().maxFee())
            && outbids(next.maxPriorityFee(), old.transaction().maxPriorityFee()))) {
      throw error(
          old.hash().equals(signed.hash())
              ? "already known"
              : "replacement transaction underpriced");
    }
    pool.put(next.nonce(), signed);
    Runnable once = afterSend;
    afterSend = () -> {};
    once.run();
    return signed.hash().toString();
  }

  private static boolean outbids(BigInteger fee, BigInteger old) {
    return fee.compareTo(old) > 0 && fee.longValue() >= old.longValue() * 110 / 100;
  }

  private static RpcErrorException error(String reason) throws IOException {
    return new RpcErrorException(reason, -32000, reason, json(null));
  }

  private static Json json(@Nullable Object value) throws IOException {
    return Json.parse("the answer", Json.write(Collections.singletonList(value)))
        .items()
        .getFirst();
  }

  @Override
  public URI server() {
    return URI.create("http://127.0.0.1");
  }
}

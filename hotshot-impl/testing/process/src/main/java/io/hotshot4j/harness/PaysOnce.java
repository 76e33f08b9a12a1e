package io.hotshot4j.harness;

import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Fails each request of an operation that sends transactions, on anvil and in virtual time. */
public final class PaysOnce implements Rpc {
  /** An operation that pays. */
  public interface Operation<T> {
    T run(L1Client l1) throws IOException, InterruptedException;
  }

  private final Anvil anvil;
  private final List<String> mined = new ArrayList<>();

  /** Runs that have sent the same transactions share their answers, to save time. */
  private final Map<String, Json> answers = new HashMap<>();

  private String snapshot = "";

  private PaysOnce(Anvil anvil) {
    this.anvil = anvil;
  }

  /**
   * Requires that the operation pays once, or fails in a lasting outage and names what it has sent.
   * Then runs it without a failure, and keeps the effect.
   */
  public static <T> T check(Anvil anvil, Operation<T> operation)
      throws IOException, InterruptedException {
    return check(anvil, 1, operation);
  }

  /** The same for so many transactions, and these kinds of failure, or all if none is given. */
  public static <T> T check(
      Anvil anvil, int transactions, Operation<T> operation, RequestFailure.Kind... kinds)
      throws IOException, InterruptedException {
    PaysOnce provider = new PaysOnce(anvil);
    anvil.call("evm_setAutomine", false);
    RequestFailure.eachInTurn(failure -> provider.run(operation, transactions, failure), kinds);
    return operation.run(new L1Client(List.of(provider), new VirtualTime(1)));
  }

  private void run(Operation<?> operation, int transactions, RequestFailure failure)
      throws IOException, InterruptedException {
    try {
      operation.run(new L1Client(List.of(failure.before(this)), new VirtualTime(1)));
      if (mined.size() != transactions) {
        throw new AssertionError("it succeeded with the transactions " + mined);
      }
    } catch (IOException e) {
      if (!failure.kind().lasts()
          || mined.size() > transactions
          || !mined.stream().allMatch(e.toString()::contains)) {
        throw new AssertionError("it failed after " + mined + ": " + e, e);
      }
    }
    if (!mined.isEmpty()) {
      anvil.call("evm_revert", snapshot);
      mined.clear();
    }
  }

  @Override
  public Json call(String method, @Nullable Object... parameters) throws RpcException {
    Rpc node = anvil.rpc();
    if (method.equals("eth_sendRawTransaction")) {
      snapshot = mined.isEmpty() ? String.valueOf(node.call("evm_snapshot").plain()) : snapshot;
      Json hash = node.call(method, parameters);
      node.call("evm_mine");
      mined.add(String.valueOf(hash.plain()));
      return hash;
    }
    // Each block is final at once, because nothing here reorganizes the chain.
    Object[] latest =
        Arrays.stream(parameters).map(it -> "finalized".equals(it) ? "latest" : it).toArray();
    // A block has another hash in each run, and a receipt counts only if its block's hash matches.
    if (method.equals("eth_getTransactionReceipt")
        || (method.equals("eth_getBlockByNumber") && String.valueOf(latest[0]).startsWith("0x"))) {
      return node.call(method, latest);
    }
    String request = mined + method + Arrays.toString(parameters);
    Json answer = answers.get(request);
    if (answer == null) {
      answer = node.call(method, latest);
      answers.put(request, answer);
    }
    return answer;
  }

  @Override
  public URI server() {
    return anvil.url();
  }
}

package io.hotshot4j.examples.l2adaptor.rpc;

import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.JsonRpc.Call;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Sends reads to the rollup node, a limited number at a time. Thread-safe. */
final class NodeReader {
  /** Each response is held in memory, and may be long. */
  private static final int READS = 6;

  /** The node cannot finish a block while it runs a call. */
  private static final int EXPENSIVE_READS = 2;

  /** Fewer than the server has threads, so that some remain for transactions. */
  private static final int WAITING_EXPENSIVE_READS = 20;

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

  private static final String TOO_LARGE =
      "the response is too large; ask for fewer blocks or narrow the filter";

  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final JsonRpc rollup;
  private final SyncState sync;
  private final Semaphore reads = new Semaphore(READS, true);
  private final Semaphore expensiveReads = new Semaphore(EXPENSIVE_READS, true);

  NodeReader(JsonRpc rollup, SyncState sync) {
    this.rollup = rollup;
    this.sync = sync;
  }

  JsonNode read(String method, Object... parameters) throws RpcError {
    return read(List.of(new Call(method, parameters))).getFirst();
  }

  List<JsonNode> read(List<Call> calls) throws RpcError {
    return send(reads, calls);
  }

  /** For a method that runs the EVM or scans blocks. */
  JsonNode readExpensive(String method, Object... parameters) throws RpcError {
    if (expensiveReads.getQueueLength() >= WAITING_EXPENSIVE_READS) {
      throw busy();
    }
    return send(expensiveReads, List.of(new Call(method, parameters))).getFirst();
  }

  /** Asks the node, which has a block a moment before the feed reports it. */
  long head() throws RpcError {
    return Values.quantity(read("eth_blockNumber"), "the node's block number");
  }

  /** Returns the headers of an inclusive range of blocks that the node has. */
  List<ObjectNode> headers(long from, long to) throws RpcError {
    List<Call> calls = new ArrayList<>();
    for (long number = from; number <= to; number++) {
      calls.add(new Call("eth_getBlockByNumber", Values.hex(number), false));
    }
    List<ObjectNode> headers = new ArrayList<>();
    for (JsonNode block : calls.isEmpty() ? List.<JsonNode>of() : read(calls)) {
      if (!(block instanceof ObjectNode header)) {
        throw new RpcError(RpcError.UNAVAILABLE, SyncState.BEHIND);
      }
      headers.add(header.remove(List.of("transactions", "uncles", "withdrawals", "size")));
    }
    return headers;
  }

  private List<JsonNode> send(Semaphore permits, List<Call> calls) throws RpcError {
    while (true) {
      sync.requireCaughtUp();
      Optional<List<JsonNode>> results = sendOnce(permits, calls);
      if (results.isPresent()) {
        sync.caughtUp();
        return results.get();
      }
      sync.pause();
    }
  }

  private Optional<List<JsonNode>> sendOnce(Semaphore permits, List<Call> calls) throws RpcError {
    try {
      if (!permits.tryAcquire(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw busy();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw unavailable();
    }
    try {
      return checked(calls);
    } catch (RpcException e) {
      throw e.kind() == RpcException.Kind.TOO_LARGE
          ? new RpcError(RpcError.LIMIT, TOO_LARGE)
          : unavailable();
    } catch (IOException | JacksonException _) {
      throw unavailable();
    } finally {
      permits.release();
    }
  }

  /**
   * A restarted node answers from its genesis state before the feed notices, so each request also
   * asks for the node's block number. Returns nothing if that has gone back.
   */
  private Optional<List<JsonNode>> checked(List<Call> calls) throws IOException, RpcError {
    long known = sync.highest();
    ArrayNode requests = Values.JSON.arrayNode();
    calls.forEach(call -> add(requests, call));
    if (known > 0) {
      add(requests, new Call("eth_blockNumber"));
    }
    Map<Integer, JsonNode> answers = new HashMap<>();
    byte[] response = rollup.post(MAPPER.writeValueAsBytes(requests)).body();
    MAPPER.readTree(response).forEach(answer -> answers.put(answer.path("id").asInt(-1), answer));
    if (known > 0 && parsed(result(answers.get(calls.size()))).counter() < known) {
      return Optional.empty();
    }
    List<JsonNode> results = new ArrayList<>();
    for (int id = 0; id < calls.size(); id++) {
      results.add(result(answers.get(id)));
    }
    return Optional.of(results);
  }

  private static void add(ArrayNode requests, Call call) {
    int id = requests.size();
    ObjectNode request = requests.addObject().put("jsonrpc", "2.0").put("id", id);
    ArrayNode parameters = request.put("method", call.method()).putArray("params");
    for (Object parameter : call.parameters()) {
      parameters.addPOJO(parameter);
    }
  }

  private JsonNode result(@Nullable JsonNode answer) throws IOException, RpcError {
    if (answer != null && answer.path("error").isObject()) {
      throw RpcError.of(rollup.error("a read", parsed(answer.path("error"))));
    }
    if (answer == null || !answer.has("result")) {
      throw unavailable();
    }
    return answer.path("result");
  }

  /** Converts a value for the code that reads the node directly. */
  static Json parsed(JsonNode value) throws IOException {
    return Json.parse("the rollup node's response", MAPPER.writeValueAsBytes(value));
  }

  /** Returns whether a read failed because its response was too long. */
  static boolean isTooLarge(RpcError error) {
    return TOO_LARGE.equals(error.getMessage());
  }

  /** Returns whether a read failed without the node having judged it. */
  static boolean isUnanswered(RpcError error) {
    int code = error.body().path("code").intValue(0);
    return code == RpcError.UNAVAILABLE || code == RpcError.LIMIT;
  }

  private static RpcError busy() {
    return new RpcError(
        RpcError.LIMIT, "too many reads are waiting for the rollup node; try again later");
  }

  static RpcError unavailable() {
    return new RpcError(RpcError.UNAVAILABLE, "the rollup node is unavailable; try again later");
  }
}

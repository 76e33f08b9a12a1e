package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A provider in virtual time, with Ethereum's timing and a bridge. {@code block()} returns the
 * block of the call.
 */
final class TimedProvider {
  static final long SEED = Long.getLong("l1.seed", 1);
  static final long FIRST = 3200;

  final Queue<JsonRpc.Exchange> next = new ArrayDeque<>();
  final JsonRpc rpc = new JsonRpc(URI.create("http://provider/key"), this::post);
  private final Scheduler time;
  JsonRpc.Exchange otherwise = this::answer;
  LongSupplier lag = () -> 0;
  long finalityDelay = 64;
  long messageIn = Long.MAX_VALUE;
  long deployedIn;

  /** The blocks by which a reorganization has shortened the chain. */
  long dropped;

  long chain = 1;
  long fork;
  Hash genesis = Samples.GENESIS.hash();
  int requests;

  TimedProvider(Scheduler time) {
    this.time = time;
  }

  static JsonRpc.Exchange error(int status, int code, String text, String retryAfter) {
    String body =
        code == 0 ? text : "{\"error\":{\"code\":%d,\"message\":\"%s\"}}".formatted(code, text);
    return _ ->
        new Http.Response(status, body.getBytes(StandardCharsets.UTF_8), Optional.of(retryAfter));
  }

  static JsonRpc.Exchange failing(RpcException.Kind kind) {
    return _ -> {
      throw new RpcException(kind.name(), kind);
    };
  }

  long head() {
    return FIRST + time.nanoTime() / 12_000_000_000L - dropped;
  }

  private Http.Response post(byte[] body) throws RpcException {
    requests++;
    return (next.isEmpty() ? otherwise : next.remove()).post(body);
  }

  Http.Response answer(byte[] body) {
    try {
      Json request = Json.parse("the request", body);
      String method = request.field("method").text();
      List<Json> parameters = request.field("params").items();
      long head = head() - lag.getAsLong();
      long block = method.equals("eth_call") ? number(parameters.get(1), head) : head;
      if (block > head || block <= head - 128) {
        return error(200, -32000, block > head ? "header not found" : "missing trie node", "")
            .post(body);
      }
      Map<String, @Nullable Object> response = new TreeMap<>();
      response.put("id", request.field("id"));
      response.put(
          "result",
          switch (method) {
            case "eth_chainId" -> Json.quantity(chain);
            case "eth_getTransactionReceipt" -> Map.of("blockNumber", Json.quantity(head()));
            case "eth_getBlockByNumber" -> block(number(parameters.get(0), head), head);
            case "eth_call" ->
                chain == 1 && block >= deployedIn
                    ? call(parameters.get(0).field("data").bytes(), block).toBytes()
                    : "0x";
            default -> Json.quantity(head);
          });
      return new Http.Response(200, Json.write(response));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private long number(Json tag, long head) throws IOException {
    return switch (tag.text()) {
      case "latest" -> head;
      case "finalized" -> head - head % 32 - finalityDelay;
      default -> tag.counter();
    };
  }

  private @Nullable Object block(long number, long head) {
    long seconds =
        (time.currentTimeMillis() - time.nanoTime() / 1_000_000) / 1000
            + 12 * (number + dropped - FIRST);
    return number > head
        ? null
        : Map.of(
            "number",
            Json.quantity(number),
            "hash",
            "0x%032x%032x".formatted(fork, number),
            "timestamp",
            Json.quantity(seconds));
  }

  private AbiWriter call(Bytes data, long block) throws IOException {
    Bytes arguments = data.slice(4, data.length() - 4);
    AbiWriter result = new AbiWriter();
    Predicate<String> is = function -> AbiWriter.selector(function).equals(data.slice(0, 4));
    if (is.test("read(uint64,uint64)")) {
      boolean has =
          Contract.number(arguments, 0) == 0 && Contract.number(arguments, 1) >= messageIn;
      return result.bytes(Bytes.ofHex(has ? "01" + "00".repeat(39) + "01ff" : "00"));
    }
    if (is.test("count()")) {
      return result.number(block >= messageIn ? 1 : 0);
    }
    if (is.test("genesis()")) {
      return result.word(genesis);
    }
    return result.number(is.test("block()") ? block : is.test("next()") ? 0 : 1);
  }
}

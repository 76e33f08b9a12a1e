package io.hotshot4j.examples.l2adaptor.writer;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** An L1 provider with one account, a pool for its next nonce, and contracts that tests fill in. */
final class ScriptedL1 implements AutoCloseable {
  static final String API_KEY = "made-up-key-123";
  static final EthereumAddress ROLLUP = EthereumAddress.parse("0x" + "11".repeat(20));
  static final long GWEI = 1_000_000_000L;
  static final long ESTIMATE = 100_000;
  static final long GAS_USED = 90_000;

  private static final String BLOCK_HASH = "0x" + "b1".repeat(32);
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The result of the program that tests the EVM before a deployment. */
  private static final String PROBED =
      "0x"
          + new AbiWriter()
              .number(1)
              .number(1)
              .word(new CanonicalWriter(1).sha256())
              .toBytes()
              .toHex();

  /** Methods that fail, each with a code and a message. */
  final Map<String, String> errors = new ConcurrentHashMap<>();

  /** What happens once, just before a method is next answered. */
  final Map<String, Runnable> before = new ConcurrentHashMap<>();

  final List<String> methods = new CopyOnWriteArrayList<>();
  final List<SignedTransaction> mined = new CopyOnWriteArrayList<>();
  volatile @Nullable SignedTransaction pooled;
  volatile L1Client client = L1Client.GETH;
  volatile long baseFee = GWEI;
  volatile long tip = GWEI;
  volatile long balance = Long.MAX_VALUE;
  volatile boolean minesAtOnce = true;
  volatile boolean losesSendResponse;
  volatile boolean reverts;

  /** How many transactions a reorganization has returned to the pool. */
  volatile int returned;

  private final Map<String, String> views = new ConcurrentHashMap<>();
  private final HttpServer server;

  ScriptedL1() throws IOException {
    view("latest", "operator()", 0);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/v2/" + API_KEY);
  }

  /** Sets the result of a function in the block with this tag. */
  void view(String block, String function, long... words) {
    AbiWriter result = new AbiWriter();
    for (long word : words) {
      result.number(word);
    }
    view(block, function, new AbiWriter(), result);
  }

  void view(String block, String function, AbiWriter arguments, AbiWriter result) {
    views.put(block + "0x" + arguments.call(function).toHex(), "0x" + result.toBytes().toHex());
  }

  void mine() {
    SignedTransaction next = pooled;
    if (next != null) {
      mined.add(next);
      pooled = null;
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    JsonNode request = JSON.readTree(exchange.getRequestBody());
    String method = request.path("method").asString("");
    methods.add(method);
    Runnable event = before.remove(method);
    if (event != null) {
      event.run();
    }
    ObjectNode response = JSON.createObjectNode().set("id", request.path("id"));
    try {
      response.set("result", JSON.valueToTree(answer(method, request.path("params"))));
    } catch (IllegalStateException | DecodeException e) {
      String error = String.valueOf(e.getMessage());
      int space = error.indexOf(' ');
      response
          .putObject("error")
          .put("code", Integer.parseInt(error.substring(0, space)))
          .put("message", error.substring(space + 1));
    }
    boolean lost = losesSendResponse && method.equals("eth_sendRawTransaction");
    byte[] body = lost ? new byte[] {'?'} : JSON.writeValueAsBytes(response);
    // Closing flushes the body, which would otherwise wait for a delayed acknowledgement.
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.sendResponseHeaders(lost ? 504 : 200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private Object answer(String method, JsonNode parameters) throws DecodeException {
    if (errors.containsKey(method)) {
      throw new IllegalStateException(errors.get(method));
    }
    String first = parameters.path(0).asString("");
    String block = parameters.path(1).asString("pending").replaceFirst("^0x1$", "latest");
    SignedTransaction waiting = pooled;
    return switch (method) {
      case "eth_chainId", "eth_blockNumber" -> hex(1);
      case "eth_getTransactionCount" ->
          hex(mined.size() + (block.equals("pending") ? returned : 0));
      case "eth_getBalance" -> hex(balance);
      case "eth_maxPriorityFeePerGas" -> hex(tip);
      case "eth_gasPrice" -> hex(baseFee + tip);
      case "eth_getBlockByNumber" ->
          Map.of(
              "number",
              hex(1),
              "hash",
              BLOCK_HASH,
              "transactions",
              List.of(),
              "baseFeePerGas",
              hex(baseFee));
      case "eth_call" ->
          !parameters.path(0).has("to")
              ? PROBED
              : views.getOrDefault(block + parameters.at("/0/data").asString(""), "0x");
      case "eth_estimateGas" -> {
        if (waiting != null && block.equals("pending")) {
          throw new IllegalStateException(client.reverted);
        }
        yield hex(ESTIMATE);
      }
      case "eth_sendRawTransaction" -> accept(SignedTransaction.decode(Bytes.ofHex(first)));
      case "eth_getTransactionByHash" ->
          isMined(first) || (waiting != null && waiting.hash().toString().equals(first))
              ? Map.of("hash", first)
              : NullNode.getInstance();
      case "eth_getTransactionReceipt" -> isMined(first) ? receipt(first) : NullNode.getInstance();
      default -> throw new IllegalStateException("-32601 Method not found");
    };
  }

  private String accept(SignedTransaction offered) {
    SignedTransaction waiting = pooled;
    if (offered.transaction().nonce() < mined.size()) {
      throw new IllegalStateException(client.lowNonce);
    }
    if (waiting != null && waiting.hash().equals(offered.hash())) {
      throw new IllegalStateException(client.known);
    }
    if (waiting != null && !replaces(offered.transaction(), waiting.transaction())) {
      throw new IllegalStateException(client.underpriced);
    }
    pooled = offered;
    if (minesAtOnce) {
      mine();
    }
    return offered.hash().toString();
  }

  private static boolean replaces(EthereumTransaction next, EthereumTransaction old) {
    return isTenthMore(next.maxFee(), old.maxFee())
        && isTenthMore(next.maxPriorityFee(), old.maxPriorityFee());
  }

  private static boolean isTenthMore(BigInteger next, BigInteger old) {
    return next.longValueExact() * 10 >= old.longValueExact() * 11;
  }

  private boolean isMined(String hash) {
    return mined.stream().anyMatch(transaction -> transaction.hash().toString().equals(hash));
  }

  private Map<String, String> receipt(String hash) {
    return Map.of(
        "transactionHash",
        hash,
        "blockNumber",
        hex(1),
        "blockHash",
        BLOCK_HASH,
        "contractAddress",
        ROLLUP.toString(),
        "gasUsed",
        hex(GAS_USED),
        "status",
        hex(reverts ? 0 : 1));
  }

  private static String hex(long number) {
    return "0x" + Long.toHexString(number);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}

package io.hotshot4j.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.RangeProof;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node on loopback that answers as a test says, and honestly unless told otherwise. */
final class ScriptedNode implements AutoCloseable {
  private static final Pattern RANGE =
      Pattern.compile("/v0/availability/block/(\\d+)/(\\d+)/namespace/(\\d+)\\?wait=(\\d+)");

  static {
    // Otherwise each response waits 40 ms for the acknowledgement of its header.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final TestChain chain;

  /** What it makes of a true answer. */
  volatile UnaryOperator<RangeProof> lie = UnaryOperator.identity();

  /** What it makes of the bytes of an answer. */
  volatile UnaryOperator<byte[]> garble = UnaryOperator.identity();

  /** The network it says it is of. */
  volatile Genesis genesis;

  /** Most blocks in an answer. */
  volatile int most = 1000;

  /** The last block it has, if the chain goes as far. */
  volatile long last = Long.MAX_VALUE;

  /** The height that it reports in place of the true one. */
  volatile LongUnaryOperator claim = LongUnaryOperator.identity();

  volatile Runnable onRequest = () -> {};

  /** Whether it gives no answer about blocks at all. */
  volatile boolean hangs;

  /** Whether it refuses everything. */
  volatile boolean fails;

  /** Its forgery of a true page of ends. */
  volatile UnaryOperator<List<EpochEnd>> ends = UnaryOperator.identity();

  final AtomicInteger askedForEnds = new AtomicInteger();

  volatile int asked;

  /** The result code that it gives a transaction of a batch. */
  volatile ToIntFunction<Transaction> verdict = _ -> 0;

  /** Submissions are answered once this is open. */
  volatile CountDownLatch gate = new CountDownLatch(0);

  volatile boolean hasBatchRoute = true;

  final List<Transaction> offered = new CopyOnWriteArrayList<>();
  final AtomicInteger batches = new AtomicInteger();

  volatile boolean hasSeenToken;

  /** Answers the routes that it does not know itself. */
  volatile Function<String, Answer> other = _ -> notFound("unknown_route");

  ScriptedNode(TestChain chain) {
    this(chain, 0);
  }

  ScriptedNode(TestChain chain, int port) {
    this.chain = chain;
    this.genesis = chain.genesis();
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::handle);
    server.setExecutor(threads);
    server.start();
  }

  static Answer notFound(String code) {
    return new Answer(
        404,
        ("{\"status\":404,\"code\":\"" + code + "\",\"message\":\"no\"}")
            .getBytes(StandardCharsets.UTF_8));
  }

  int port() {
    return server.getAddress().getPort();
  }

  URI uri() {
    return URI.create("http://127.0.0.1:" + port() + "/");
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().toString();
      onRequest.run();
      hasSeenToken |= exchange.getRequestHeaders().containsKey("Authorization");
      Matcher range = RANGE.matcher(path);
      String[] parts = path.split("/", -1);

      if (fails) {
        answer(exchange, 503, "{\"status\":503,\"code\":\"busy\",\"message\":\"as told\"}");
      } else if (path.equals("/v0/config/genesis")) {
        answer(exchange, 200, genesis.encoded().toByteArray());
      } else if (path.equals("/v0/status/block-height")) {
        answer(exchange, 200, Long.toString(claim.applyAsLong(height())));
      } else if (path.equals("/v0/submit/batch") && hasBatchRoute) {
        batch(exchange);
      } else if (path.equals("/v0/submit/submit")) {
        Transaction single = Transaction.of(Bytes.wrap(exchange.getRequestBody().readAllBytes()));
        offered.add(single);
        answer(exchange, 200, "\"" + single.hash() + "\"");
      } else if (range.matches()) {
        range(exchange, range);
      } else if (path.startsWith("/v0/node/epoch-ends/")) {
        answer(exchange, 200, ends(new Epoch(Long.parseLong(parts[4])), ends).toByteArray());
      } else if (path.startsWith("/v0/block-state/")) {
        Bytes proof = chain.ancestry(Integer.parseInt(parts[4]), Integer.parseInt(parts[3]));
        answer(exchange, 200, proof.toByteArray());
      } else if (path.startsWith("/v0/submit/status/")) {
        answer(
            exchange, 200, new byte[] {chain.place(Hash.parse(parts[4])).isEmpty() ? 0 : (byte) 2});
      } else if (path.startsWith("/v0/availability/transaction/hash/")) {
        answer(exchange, 200, chain.place(Hash.parse(parts[5])).orElseThrow().toByteArray());
      } else {
        Answer given = other.apply(path);
        answer(exchange, given.status(), given.body());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the transactions in the body of a batch. */
  static List<Transaction> unframe(byte[] body) {
    List<Transaction> transactions = new ArrayList<>();
    for (ByteBuffer rest = ByteBuffer.wrap(body); rest.hasRemaining(); ) {
      byte[] bytes = new byte[rest.getInt()];
      rest.get(bytes);
      transactions.add(Transaction.of(Bytes.wrap(bytes)));
    }
    return transactions;
  }

  private void batch(HttpExchange exchange) throws IOException, InterruptedException {
    List<Transaction> transactions = unframe(exchange.getRequestBody().readAllBytes());
    gate.await();
    batches.incrementAndGet();
    offered.addAll(transactions);
    byte[] codes = new byte[transactions.size()];
    boolean allFull = true;
    for (int i = 0; i < codes.length; i++) {
      codes[i] = (byte) verdict.applyAsInt(transactions.get(i));
      allFull &= codes[i] == 2;
    }
    if (allFull) {
      answer(exchange, 429, "{\"status\":429,\"code\":\"pool_full\",\"message\":\"full\"}");
    } else {
      answer(exchange, 200, garble.apply(codes));
    }
  }

  private Bytes ends(Epoch from, UnaryOperator<List<EpochEnd>> page) {
    askedForEnds.incrementAndGet();
    List<EpochEnd> said = page.apply(chain.epochs().ends(from, 64));
    CanonicalWriter writer = new CanonicalWriter(1024);
    writer.i64(chain.epochs().latest().epoch().value()).i32(said.size());
    said.forEach(end -> writer.bytes(end.encoded()));
    return writer.toBytes();
  }

  private long height() {
    return Math.min(last, chain.height());
  }

  private void range(HttpExchange exchange, Matcher range)
      throws IOException, InterruptedException {
    asked++;
    if (hangs) {
      closed.await();
    }
    long from = Long.parseLong(range.group(1));
    chain.await(from, Long.parseLong(range.group(4)));
    if (height() < from) {
      answer(exchange, 404, "{\"status\":404,\"code\":\"unknown_height\",\"message\":\"none\"}");
      return;
    }
    long until = Math.min(Long.parseLong(range.group(2)), Math.min(height() + 1, from + most));
    RangeProof truth = chain.range(from, until, Long.parseUnsignedLong(range.group(3)));
    Bytes said = lie.apply(truth).write(new CanonicalWriter(1024)).toBytes();
    answer(exchange, 200, garble.apply(said.toByteArray()));
  }

  private static void answer(HttpExchange exchange, int status, String text) throws IOException {
    answer(exchange, status, text.getBytes(StandardCharsets.UTF_8));
  }

  private static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    closed.countDown();
    server.stop(0);
    threads.shutdownNow();
  }
}

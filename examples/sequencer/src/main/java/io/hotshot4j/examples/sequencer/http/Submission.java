package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.examples.common.http.ApiError;
import io.hotshot4j.examples.common.http.BoundedBody;
import io.hotshot4j.examples.common.http.ForeignPages;
import io.hotshot4j.examples.common.http.Guards;
import io.hotshot4j.examples.common.http.Json;
import io.hotshot4j.examples.common.http.SubmitTokens;
import io.hotshot4j.examples.common.http.TrustedProxies;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.query.internal.db.ChainReader;
import io.javalin.config.JavalinConfig;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** {@code POST} of transactions: answers the hash once the pool has the transaction. */
final class Submission {
  static final int MAX_TRANSACTION = PoolLimits.MAX_TRANSACTION_BYTES;
  private static final int MAX_PAYLOAD = MAX_TRANSACTION - NamespacedTransaction.PREFIX_LENGTH;

  /** Base64 of the longest payload, with room for the rest of the object. */
  private static final long MAX_JSON = 2L << 20;

  /** Up to five characters for each byte of the array. */
  private static final long MAX_LEGACY_JSON = 6L << 20;

  private static final long ANSWER_SECONDS = 10;
  private static final long MAX_DRAINED = 32L << 20;
  private static final long DRAIN_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final String BINARY = "application/octet-stream";

  /** What says nothing about the body is taken for JSON: it is what curl sends without -H. */
  private static final Set<String> JSON_TYPES =
      Set.of("", "application/json", "text/plain", "application/x-www-form-urlencoded");

  private final NodeGateway node;
  private final Optional<SubmitTokens> tokens;

  /** Takes them from everybody, or from those who have a token. */
  Submission(NodeGateway node, Optional<SubmitTokens> tokens) {
    this.node = node;
    this.tokens = tokens;
  }

  Submission(
      NodeGateway node, ChainReader unusedChain, Guards guards, TrustedProxies unusedProxies) {
    this(node, guards.tokens());
  }

  /** Reads a whole request body; every fault of it is an {@link ApiError}. */
  interface BodyReader {
    Transaction read(ByteBuffer body, boolean isBinary);
  }

  /** Makes the response for a transaction that the node has taken. It must not block. */
  interface Answerer {
    Answer answer(Transaction transaction, boolean wantsBinary);
  }

  /** A response with the status 200. */
  record Answer(String contentType, Bytes body) {}

  private record Added(String prefix, BodyReader reader, Answerer answerer) {}

  private final List<Added> added = new ArrayList<>();

  /** Adds {@code submit/submit} in every version under a prefix. Call it before registering. */
  Submission add(String prefix, BodyReader reader, Answerer answerer) {
    added.add(new Added(prefix, reader, answerer));
    return this;
  }

  void register(JavalinConfig config) {
    register(config.routes, "/v0");
    for (Added route : added) {
      config.routes.post(route.prefix() + "/v0/submit/submit", c -> submit(c, route));
    }
  }

  private void submit(Context context, Added route) throws IOException, InterruptedException {
    Optional<String> submitter = tokens.map(known -> admit(context, known));
    String type = mediaType(context.contentType());
    ForeignPages.refuse(context, type);
    byte[] body = new BoundedBody(context.req().getInputStream(), MAX_JSON).readAllBytes();
    Transaction transaction = route.reader().read(ByteBuffer.wrap(body), type.equals(BINARY));
    take(transaction, submitter);
    Answer answer = route.answerer().answer(transaction, Binary.isWanted(context));
    context.contentType(answer.contentType()).result(answer.body().toByteArray());
  }

  void register(RoutesConfig routes, String base) {
    routes.post(base + "/submit/submit", c -> submit(c, SubmitBody.CURRENT, MAX_JSON));
    routes.post("/api/submit", c -> submit(c, SubmitBody.LEGACY, MAX_LEGACY_JSON));
  }

  private void submit(Context context, SubmitBody form, long bodyLimit)
      throws IOException, InterruptedException {
    Transaction transaction;
    Optional<String> submitter;
    try {
      submitter = tokens.map(known -> admit(context, known));
      transaction = read(context, form, bodyLimit);
    } catch (ApiError e) {
      drain(context.req().getInputStream());
      throw e;
    }
    take(transaction, submitter);
    Json.write(context, transaction.hash().toString());
  }

  private void take(Transaction transaction, Optional<String> submitter)
      throws InterruptedException {
    switch (answer(transaction)) {
      case ACCEPTED, DUPLICATE -> submitter.ifPresent(node::submittedBy);
      case POOL_FULL ->
          throw ApiError.of(429, "pool_full", "the transaction pool is full; try again later");
      case TOO_LARGE ->
          throw ApiError.tooLarge(
              "the transaction of "
                  + transaction.bytes().length()
                  + " bytes does not fit in a block");
    }
  }

  private static String admit(Context context, SubmitTokens known) {
    @Nullable String said = context.header("Authorization");
    return known
        .submitter(said)
        .orElseThrow(
            () -> {
              String fault = said == null ? "" : ", error=\"invalid_token\"";
              context.header("WWW-Authenticate", "Bearer realm=\"submit\"" + fault);
              return ApiError.of(
                  401,
                  "unauthorized",
                  said == null
                      ? "this node requires a token; send the header 'Authorization: Bearer TOKEN'"
                      : "the Authorization header has no valid token; expected 'Bearer TOKEN'");
            });
  }

  private SubmitResult answer(Transaction transaction) throws InterruptedException {
    try {
      return node.submit(transaction).toCompletableFuture().get(ANSWER_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw ApiError.unavailable(
          "not_running", "the node is not accepting transactions; see /readyz for the reason");
    } catch (TimeoutException e) {
      throw ApiError.unavailable(
          "no_answer",
          "the node timed out; transaction %s may be in its pool, and it is safe to resubmit"
              .formatted(transaction.hash()));
    }
  }

  /** A client that is cut off while it still sends does not see why; so it may send a while. */
  private static void drain(InputStream body) throws IOException {
    long end = System.nanoTime() + DRAIN_NANOS;
    byte[] chunk = new byte[16 * 1024];
    for (long drained = 0; drained < MAX_DRAINED && System.nanoTime() < end; ) {
      int read = body.read(chunk);
      if (read < 0) {
        return;
      }
      drained += read;
    }
  }

  private static Transaction read(Context context, SubmitBody form, long jsonLimit)
      throws IOException {
    @Nullable String encoding = context.header("Content-Encoding");
    if (encoding != null && !encoding.equalsIgnoreCase("identity")) {
      throw unsupported("Content-Encoding " + ApiError.echo(encoding));
    }
    String type = mediaType(context.contentType());
    ForeignPages.refuse(context, type);
    boolean binary = type.equals(BINARY);
    if (!binary && !JSON_TYPES.contains(type)) {
      throw unsupported("Content-Type " + ApiError.echo(type));
    }
    long limit = binary ? MAX_TRANSACTION : jsonLimit;
    long claimed = context.req().getContentLengthLong();
    if (claimed > limit) {
      throw BoundedBody.tooLarge(limit);
    }
    InputStream body = new BoundedBody(context.req().getInputStream(), limit);
    return binary ? binary(body, claimed) : form.read(body, MAX_PAYLOAD);
  }

  /**
   * With its length known, a short body is read into its place. Memory for a long one follows what
   * has come.
   */
  private static Transaction binary(InputStream body, long claimed) throws IOException {
    byte[] bytes = claimed < 0 ? body.readAllBytes() : body.readNBytes((int) claimed);
    if (bytes.length < NamespacedTransaction.PREFIX_LENGTH) {
      throw ApiError.badRequest(
          "malformed_transaction",
          "a binary transaction must start with an 8-byte namespace, but the body has %s bytes"
              .formatted(bytes.length));
    }
    return Transaction.of(Bytes.wrap(bytes));
  }

  private static String mediaType(@Nullable String contentType) {
    return contentType == null ? "" : contentType.split(";", 2)[0].trim().toLowerCase(Locale.ROOT);
  }

  private static ApiError unsupported(String what) {
    return ApiError.of(
        415,
        "unsupported_media_type",
        what + " is not supported: send application/json or " + BINARY + ", uncompressed");
  }
}

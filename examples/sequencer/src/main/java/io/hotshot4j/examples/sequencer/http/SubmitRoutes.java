package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.NodeRemovedException;
import io.hotshot4j.api.NotAdmittedException;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.DirectRoutes;
import io.hotshot4j.program.internal.http.Exchange;
import io.hotshot4j.program.internal.http.ForeignPages;
import io.hotshot4j.program.internal.http.Guards;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Preferences;
import io.hotshot4j.program.internal.http.SubmitTokens;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.query.ChainReader;
import io.javalin.config.JavalinConfig;
import io.javalin.http.NotFoundResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eclipse.jetty.util.component.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP routes for submitting transactions. They run on Jetty's selector thread, so nothing may
 * block.
 */
final class SubmitRoutes {
  static final int MAX_TRANSACTION = PoolLimits.MAX_TRANSACTION_BYTES;
  static final int MAX_PAYLOAD = MAX_TRANSACTION - NamespacedTransaction.PREFIX_LENGTH;

  /** The size limit of a JSON body: the longest payload in base64, plus the rest of the object. */
  private static final int MAX_JSON = 2 << 20;

  /**
   * The size limit of a JSON body in the legacy format, whose payload is an array of numbers with
   * up to five characters per byte.
   */
  private static final int MAX_LEGACY_JSON = 6 << 20;

  private static final String BINARY = "application/octet-stream";
  private static final String JSON = "application/json";

  /**
   * The content types that are parsed as JSON. Generic ones are included, because curl sends one
   * without -H.
   */
  private static final Set<String> JSON_TYPES =
      Set.of("", JSON, "text/plain", "application/x-www-form-urlencoded");

  private static final ApiError POOL_FULL =
      ApiError.of(429, "pool_full", "the transaction pool is full; try again later");
  private static final ApiError BACKLOGGED =
      ApiError.of(429, "pool_full", "the query database is behind consensus; try again later");

  private static final ApiError NOT_RUNNING =
      ApiError.unavailable(
          "not_running", "the node is not accepting transactions; see /readyz for the reason");

  private static final ApiError RESERVED =
      ApiError.of(
          400,
          "reserved_namespace",
          "namespace %d is reserved for messages from L1: use another; no transaction of this request was accepted"
              .formatted(L1Entry.NAMESPACE));

  /** An exception without a stack trace, which makes rejecting a submission cheap. */
  private static final class Refusal extends CompletionException {
    private static final long serialVersionUID = 1L;

    Refusal(Throwable cause) {
      super(null, cause);
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
      return this;
    }
  }

  /** A request that passed the header checks, with the name of its bearer token, if any. */
  private record Admitted(Exchange exchange, Optional<String> submitter, boolean isBinary) {}

  private final NodeGateway node;
  private final Optional<SubmitTokens> tokens;
  private final Optional<ApiError> refusal;
  private final DirectRoutes direct;
  private final Waiters waiters;
  private final List<String> paths = new ArrayList<>();

  /**
   * Creates the routes. They require a bearer token if any are configured, and reject every request
   * if {@code refusal} is present.
   */
  SubmitRoutes(
      NodeGateway node,
      ChainReader chain,
      Guards guards,
      TrustedProxies proxies,
      Optional<String> refusal) {
    this.refusal = refusal.map(why -> ApiError.notFound("no_submissions", why));
    this.node = node;
    this.tokens = guards.tokens();
    this.direct = new DirectRoutes(proxies, guards.tls().isPresent());
    this.waiters = new Waiters(chain, node, Waiters.MAX_WAITERS);
    post("", "submit", true, request -> single(request, SubmitBody.CURRENT, MAX_JSON));
    post("", "batch", false, this::batch);
    post("", "wait", true, this::submitAndWait);
    post(EspressoRoutes.PREFIX, "submit", true, this::espresso);
    paths.add("/api/submit");
    direct.post(
        "/api/submit",
        true,
        exchange -> single(admit(exchange), SubmitBody.LEGACY, MAX_LEGACY_JSON));
  }

  private void post(String prefix, String name, boolean isQuick, Consumer<Admitted> route) {
    paths.add(prefix + "/v0/submit/" + name);
    for (String version : List.of("/v0", "/v1", "")) {
      direct.post(
          prefix + version + "/submit/" + name, isQuick, exchange -> route.accept(admit(exchange)));
    }
  }

  /** Puts the routes in front of the server's handlers, which must have been configured. */
  void register(JavalinConfig config) {
    config.jetty.modifyServer(server -> {
      server.insertHandler(direct);
      server.addEventListener(
          new LifeCycle.Listener() {
            @Override
            public void lifeCycleStopping(LifeCycle stopping) {
              waiters.close();
            }
          });
    });
    // The router lists these paths and refuses other methods on them. It never gets their POST.
    for (String path : paths) {
      config.routes.post(
          path,
          _ -> {
            throw new NotFoundResponse();
          });
    }
  }

  private void single(Admitted request, SubmitBody form, int jsonLimit) {
    read(
        request,
        form,
        jsonLimit,
        transaction ->
            request
                .exchange()
                .after(
                    submit(request, transaction),
                    _ -> request.exchange().answer(JSON, SubmitAnswers.hash(transaction))));
  }

  /** Handles a submission in Espresso's format, which has its own encoding and transaction hash. */
  private void espresso(Admitted request) {
    Exchange exchange = request.exchange();
    exchange.read(
        MAX_JSON,
        body -> {
          Transaction transaction =
              request.isBinary()
                  ? EspressoEncoding.readSubmission(Bytes.wrap(body), MAX_PAYLOAD)
                  : SubmitBody.CURRENT.read(body, MAX_PAYLOAD);
          boolean binary = wantsBinary(exchange);
          byte[] answer =
              binary
                  ? EspressoEncoding.submissionAnswer(EspressoEncoding.hash(transaction))
                  : Json.bytes(EspressoShapes.hashOf(transaction));
          exchange.after(
              submit(request, transaction),
              _ -> exchange.answer(binary ? BINARY : JSON, ByteBuffer.wrap(answer)));
        });
  }

  private void submitAndWait(Admitted request) {
    Exchange exchange = request.exchange();
    Duration timeout = Waiters.timeout(exchange.query());
    read(
        request,
        SubmitBody.CURRENT,
        MAX_JSON,
        transaction -> {
          exchange.expectSilence(timeout);
          // Release the request's memory once only the pool holds the transaction.
          Function<Transaction, CompletableFuture<SubmitResult>> submitter =
              each -> submit(request, each).whenComplete((_, _) -> exchange.release());
          exchange.after(
              waiters.await(exchange.client(), transaction, timeout, submitter),
              decided -> exchange.answer(JSON, SubmitAnswers.decided(decided)));
        });
  }

  private void batch(Admitted request) {
    Exchange exchange = request.exchange();
    exchange.read(
        request.isBinary() ? BatchLimits.BINARY_BYTES : BatchLimits.JSON_BYTES,
        body -> {
          List<Transaction> batch =
              request.isBinary() ? BinaryBody.batch(body) : SubmitBody.CURRENT.batch(body);
          boolean binary = wantsBinary(exchange);
          exchange.reserve(binary ? batch.size() : SubmitAnswers.jsonLength(batch.size()));
          exchange.after(
              submit(request, batch),
              results ->
                  exchange.answer(
                      binary ? BINARY : JSON,
                      binary ? SubmitAnswers.binary(results) : SubmitAnswers.json(batch, results)));
        });
  }

  private static void read(
      Admitted request, SubmitBody form, int jsonLimit, Consumer<Transaction> then) {
    if (request.isBinary()) {
      request.exchange().read(MAX_TRANSACTION, body -> then.accept(BinaryBody.single(body)));
    } else {
      request.exchange().read(jsonLimit, body -> then.accept(form.read(body, MAX_PAYLOAD)));
    }
  }

  private CompletableFuture<SubmitResult> submit(Admitted request, Transaction transaction) {
    int length = transaction.bytes().length();
    return submit(request, List.of(transaction))
        .thenApply(results -> {
          if (results.getFirst() == SubmitResult.TOO_LARGE) {
            throw ApiError.tooLarge(
                "the transaction of " + length + " bytes does not fit in a block");
          }
          return results.getFirst();
        });
  }

  private CompletableFuture<List<SubmitResult>> submit(
      Admitted request, List<Transaction> transactions) {
    if ((node.l1Follower().isPresent() || node.l1Position().isPresent())
        && transactions.stream().anyMatch(L1Entry::isIn)) {
      return CompletableFuture.failedFuture(new Refusal(RESERVED));
    }
    return node.submit(transactions)
        .handle((results, failure) -> {
          if (failure instanceof NotAdmittedException) {
            String code = failure instanceof NodeRemovedException ? "removed" : "not_admitted";
            throw new Refusal(ApiError.unavailable(code, String.valueOf(failure.getMessage())));
          }
          if (failure != null) {
            throw new Refusal(failure instanceof IllegalStateException ? NOT_RUNNING : failure);
          }
          return counted(request, results);
        });
  }

  private List<SubmitResult> counted(Admitted request, List<SubmitResult> results) {
    int taken = 0;
    int full = 0;
    for (SubmitResult result : results) {
      taken += result == SubmitResult.ACCEPTED || result == SubmitResult.DUPLICATE ? 1 : 0;
      full += result == SubmitResult.POOL_FULL ? 1 : 0;
    }
    if (full == results.size()) {
      throw new Refusal(POOL_FULL);
    }
    if (taken > 0 && request.submitter().isPresent()) {
      node.submittedBy(request.submitter().get(), taken);
    }
    return results;
  }

  /** Makes all checks that need only the request's headers, before the body is read. */
  private Admitted admit(Exchange exchange) {
    if (refusal.isPresent()) {
      throw refusal.get();
    }
    Optional<String> submitter = tokens.map(known -> known.require(exchange));
    @Nullable String encoding = exchange.header("Content-Encoding");
    if (encoding != null && !encoding.equalsIgnoreCase("identity")) {
      throw unsupported("Content-Encoding " + ApiError.echo(encoding));
    }
    String type = exchange.mediaType();
    ForeignPages.refuse(exchange, type);
    boolean binary = type.equals(BINARY);
    if (!binary && !JSON_TYPES.contains(type)) {
      throw unsupported("Content-Type " + ApiError.echo(type));
    }
    if (node.isBacklogged()) {
      throw BACKLOGGED;
    }
    return new Admitted(exchange, submitter, binary);
  }

  private static boolean wantsBinary(Exchange exchange) {
    return new Preferences(exchange.headers("Accept")).prefersBinary();
  }

  private static ApiError unsupported(String what) {
    return ApiError.of(
        415,
        "unsupported_media_type",
        what + " is not supported: send application/json or " + BINARY + ", uncompressed");
  }
}

package io.hotshot4j.server.internal.api;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Exchange;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.SubmitTokens;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import io.hotshot4j.support.internal.thread.FutureFailures;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.RawValue;

/**
 * The HTTP routes that submit users' signed requests, and answer with their outcomes. Nothing
 * blocks, and no thread waits for a block.
 */
record RequestRoutes(
    ReplicatedState<?> node,
    MachineTypes types,
    Optional<SubmitTokens> tokens,
    SlowStart slowStart) {
  private static final String BINARY = "application/octet-stream";
  private static final String TEXT = "text/plain";
  private static final int MAX_BYTES = PoolLimits.MAX_TRANSACTION_BYTES;

  /**
   * The bytes of memory reserved for each pending request of a batch, including its shortest
   * response.
   */
  private static final int PENDING_BYTES = 1024;

  /** It is in doubt, because another node may have the request. */
  private static final Responses.Failure COLD =
      new Responses.Failure(
          503,
          "busy",
          "this node is warming up, and cannot serve more requests in time yet; send the request again",
          true);

  record Done(String height, @Nullable Object result, List<Responses.Emitted> events) {}

  private record Reply(int status, Bytes json) {
    static Reply of(int status, Object body) {
      return new Reply(status, Bytes.wrap(Json.bytes(body)));
    }
  }

  void single(Exchange exchange) {
    boolean isHex = admit(exchange, List.of(BINARY, TEXT)).equals(TEXT);
    exchange.read(
        isHex ? 2 * MAX_BYTES + "0x\r\n".length() : MAX_BYTES,
        body -> {
          Request request =
              isHex ? RequestBodies.hex(Bytes.wrap(body)) : RequestBodies.binary(Bytes.wrap(body));
          exchange.awaitNode();
          exchange.after(
              execute(exchange, request, slowStart.refuses()),
              reply -> exchange.send(reply.status(), reply.json().toByteArray()));
        });
  }

  void batch(Exchange exchange) {
    admit(exchange, List.of(BINARY));
    exchange.read(
        MAX_BYTES,
        body -> {
          List<Request> requests = RequestBodies.batch(Bytes.wrap(body));
          exchange.reserve((long) PENDING_BYTES * requests.size());
          exchange.awaitNode();
          boolean isRefused = slowStart.refuses();
          var replies =
              requests.stream().map(request -> execute(exchange, request, isRefused)).toList();
          exchange.after(
              CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new)),
              _ ->
                  exchange.send(
                      200,
                      Json.bytes(
                          replies.stream()
                              .map(reply -> new RawValue(reply.join().json().utf8()))
                              .toList())));
        });
  }

  /**
   * Checks the bearer token, if one is required, and returns the body's media type. Web pages of
   * any origin may submit (CORS), because they cannot forge a signature.
   */
  private String admit(Exchange exchange, List<String> mediaTypes) {
    exchange.setHeader("Access-Control-Allow-Origin", "*");
    tokens.ifPresent(known -> known.require(exchange));
    String type = exchange.mediaType();
    if (!mediaTypes.contains(type)) {
      throw ApiError.of(
          415,
          "unsupported_media_type",
          "the Content-Type must be " + String.join(" or ", mediaTypes));
    }
    return type;
  }

  private CompletableFuture<Reply> execute(Exchange exchange, Request request, boolean isRefused) {
    if (isRefused) {
      return CompletableFuture.completedFuture(failed(exchange, COLD));
    }
    var outcome = node.execute(request);
    SlowStart.Waiting waiting = slowStart.begin();
    return outcome.handle((applied, failure) -> {
      waiting.end(failure == null || wasExecuted(failure));
      return failure == null
          ? done(exchange, applied)
          : failed(exchange, Responses.Failure.of(failure));
    });
  }

  private static boolean wasExecuted(Throwable failure) {
    return FutureFailures.cause(failure) instanceof RequestException e
        && (e.reason() == Reason.REFUSED || e.reason() == Reason.THREW);
  }

  /**
   * Returns the reply for an applied request. If memory for the result and events is lacking, it
   * has only the height, so the client still learns the outcome.
   */
  private Reply done(Exchange exchange, Applied<?> applied) {
    String height = applied.height().toString();
    if (applied.hasResult() && exchange.tryReserve(Responses.length(applied.events()))) {
      Reply reply =
          Reply.of(
              200,
              new Done(
                  height,
                  Responses.result(types, applied.result()),
                  Responses.events(applied.events())));
      if (fits(exchange, reply)) {
        return reply;
      }
    }
    return Reply.of(200, Map.of("height", height));
  }

  private static Reply failed(Exchange exchange, Responses.Failure why) {
    Reply reply = Reply.of(why.status(), why);
    return fits(exchange, reply)
        ? reply
        : Reply.of(
            why.status(),
            new Responses.Failure(why.status(), why.code(), why.code(), why.inDoubt()));
  }

  /**
   * Tries to reserve memory for a reply, and returns whether it could. It reserves twice the
   * reply's size, because the reply is copied into the response.
   */
  private static boolean fits(Exchange exchange, Reply reply) {
    return exchange.tryReserve(2L * reply.json().length());
  }
}

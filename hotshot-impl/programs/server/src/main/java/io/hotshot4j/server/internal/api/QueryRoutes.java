package io.hotshot4j.server.internal.api;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.ClientBudget;
import io.hotshot4j.program.internal.http.Exchange;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Quota;
import io.hotshot4j.server.internal.api.ReadRoutes.Found;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.receipt.CallPage;
import io.hotshot4j.state.receipt.PastCall;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.QueryResult;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Query;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.RawValue;

/**
 * The HTTP routes that run the state machine's queries, simulate calls and search past calls. None
 * of them blocks.
 */
final class QueryRoutes {
  /**
   * The limit on concurrent queries, simulations and searches, in total and per client. It is
   * separate from the server's, so that they cannot crowd out calls and other reads.
   */
  static final Quota QUOTA = new Quota(256, 32);

  private static final int MAX_ANSWER_BYTES = 1 << 20;

  record Answer(String height, RawValue value, boolean proven) {}

  record Simulation(
      String height, @Nullable Object result, List<Responses.Emitted> events, boolean proven) {}

  record Calls(
      String height, List<Past> calls, @Nullable String next, String oldest, boolean proven) {}

  record Past(
      String id,
      String height,
      String timestamp,
      String account,
      String sequence,
      String data,
      String status,
      @Nullable String reason,
      List<Responses.Emitted> events) {
    static Past of(PastCall call) {
      return new Past(
          call.id().toString(),
          call.height().toString(),
          Long.toString(call.time().toEpochMilli()),
          Responses.hex(call.client().encoded()),
          Long.toUnsignedString(call.sequence()),
          Responses.hex(call.transaction().bytes()),
          call.status().name().toLowerCase(Locale.ROOT),
          call.reason().orElse(null),
          Responses.events(call.events()));
    }
  }

  private final ReplicatedState<?> node;
  private final MachineTypes types;
  private final ClientBudget pending = new ClientBudget(QUOTA);

  QueryRoutes(ReplicatedState<?> node, MachineTypes types) {
    this.node = node;
    this.types = types;
  }

  /** Returns the HTTP handler that answers queries of this type. */
  Consumer<Exchange> query(Class<? extends Query<?>> type) {
    Codec<Object> answers = Codec.ofAnswer(type);
    return exchange -> {
      UrlQuery url = new UrlQuery(exchange.query(), "args", "consistency");
      Query<?> query = url.arguments(Codec.of(type));
      ReadRoutes.answer(
          exchange,
          node.query(admit(exchange, url), state -> limited(answers.encode(query.answer(state))))
              .thenApply(it ->
                  new Found(
                      it.value().length(),
                      () ->
                          new Answer(
                              it.height().toString(), new RawValue(it.value().utf8()), false))));
    };
  }

  private static Bytes limited(Bytes answer) {
    if (answer.length() > MAX_ANSWER_BYTES) {
      throw new IllegalStateException(
          "the answer exceeds " + MAX_ANSWER_BYTES + " bytes; ask for less");
    }
    return answer;
  }

  void simulate(Exchange exchange) {
    UrlQuery url = new UrlQuery(exchange.query(), "account", "consistency");
    PublicKey client = new PublicKey(url.account());
    exchange.read(
        PoolLimits.MAX_TRANSACTION_BYTES,
        body -> {
          if (!body.hasRemaining()) {
            throw ApiError.badRequest("malformed_request", "the body must be the call");
          }
          ReadRoutes.answer(
              exchange,
              node.simulate(admit(exchange, url), client, Transaction.of(Bytes.wrap(body)))
                  .thenApply(this::simulation));
        });
  }

  private Found simulation(Applied<?> outcome) {
    return written(
        new Simulation(
            outcome.height().toString(),
            Responses.result(types, outcome.result()),
            Responses.events(outcome.events()),
            false));
  }

  void calls(Exchange exchange) {
    UrlQuery url = new UrlQuery(exchange.query(), "account", "id", "from", "limit", "consistency");
    if (url.has("account") == url.has("id")) {
      throw ApiError.badRequest("invalid_parameter", "give either the parameter account or id");
    }
    Bytes subject = url.has("id") ? url.bytes("id", Hash.LENGTH, Hash.LENGTH) : url.account();
    int limit = (int) url.number("limit", 1, ReadRoutes.MAX_ROWS, ReadRoutes.DEFAULT_ROWS);
    ReadRoutes.answer(
        exchange,
        node.findCalls(admit(exchange, url), subject, url.optional("from"), limit)
            .thenApply(QueryRoutes::page));
  }

  private static Found page(QueryResult<CallPage> found) {
    CallPage page = found.value();
    return written(
        new Calls(
            found.height().toString(),
            page.calls().stream().map(Past::of).toList(),
            page.next().orElse(null),
            page.oldest().toString(),
            false));
  }

  /**
   * Serializes a response at once, to learn its size. Half of its length is reported, because the
   * memory estimate assumes raw bytes, and these are mostly hexadecimal digits already.
   */
  private static Found written(Object response) {
    Bytes json = Bytes.wrap(Json.bytes(response));
    return new Found(json.length() / 2, () -> new RawValue(json.utf8()));
  }

  private Consistency admit(Exchange exchange, UrlQuery url) {
    Consistency consistency = url.consistency();
    ReadRoutes.count(exchange, pending, "too many queries are in progress");
    exchange.awaitNode();
    return consistency;
  }
}

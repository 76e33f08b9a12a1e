package io.hotshot4j.server.internal.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.View;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.program.internal.http.AddressRange;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.ClientBudget;
import io.hotshot4j.program.internal.http.Exchange;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Quota;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.RawValue;

/**
 * The HTTP routes that read the state machine's state, with or without a proof. No thread waits for
 * the node or for a client.
 */
final class ReadRoutes {
  /**
   * The limit on concurrent reads that wait for a future block, in total and per client. It is
   * separate from the server's, so that they cannot crowd out other reads.
   */
  static final Quota WAITING = new Quota(512, 128);

  static final int DEFAULT_ROWS = 100;
  static final int MAX_ROWS = 1_000;
  private static final int PAGE_BYTES = 64 * 1024;
  private static final int OWED_BYTES = 44;

  /** The memory reserved per byte read: the byte, its hex digits, and the response's copy. */
  private static final long EXPANSION = 5;

  record Value(String height, @Nullable Object value) {}

  record Row(RawValue key, RawValue value) {}

  /**
   * The response with one page of the rows of a key-value {@link Table}. If the request has neither
   * a prefix nor an order, it omits {@code proven}, to keep the released format.
   */
  record Page(
      String height,
      List<Row> rows,
      @Nullable String next,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean proven) {}

  record Delivery(String height, String status, boolean proven) {}

  record Owed(String index, String to, String gwei, @Nullable String refundOf) {
    static Owed of(Withdrawal it) {
      return new Owed(
          Long.toString(it.index()),
          Responses.hex(it.to()),
          Long.toString(it.gwei()),
          Responses.decimal(it.refundOf()));
    }
  }

  record Withdrawals(String height, List<Owed> withdrawals, boolean proven) {}

  record Proof(String height, String proof) {}

  /** The size of a read's data, and its response, which is built once memory is reserved for it. */
  record Found(long bytes, Supplier<Object> response) {}

  private final ReplicatedState<?> node;
  private final ClientBudget waiting = new ClientBudget(WAITING);

  ReadRoutes(ReplicatedState<?> node) {
    this.node = node;
  }

  void state(Exchange exchange) {
    UrlQuery query = new UrlQuery(exchange.query(), "key", "consistency");
    Bytes key = query.bytes("key", 0, Store.MAX_KEY_BYTES);
    read(exchange, query, state -> value(state, key, Responses::hex));
  }

  <K, V> void table(Exchange exchange, Table<K, V> table) {
    UrlQuery query =
        new UrlQuery(exchange.query(), "key", "prefix", "order", "from", "limit", "consistency");
    if (query.has("key")) {
      Bytes key = query.key(table);
      Codec<V> codec = table.values();
      read(
          exchange,
          query,
          state -> value(state, key, stored -> Responses.json(codec, codec.decode(stored))));
    } else {
      Function<StateView, Stream<Map.Entry<Bytes, Bytes>>> scan = scan(query, table);
      long limit = query.number("limit", 1, MAX_ROWS, DEFAULT_ROWS);
      Boolean proven = query.has("prefix") || query.has("order") ? false : null;
      read(
          exchange,
          query,
          state -> page(table, state.height(), scan.apply(state).iterator(), limit, proven));
    }
  }

  private static Function<StateView, Stream<Map.Entry<Bytes, Bytes>>> scan(
      UrlQuery query, Table<?, ?> table) {
    Bytes prefix = query.prefix(table);
    boolean isDescending = query.isDescending();
    // A page includes the row at its cursor, so a descending one begins before the next key.
    Optional<Bytes> bound =
        query
            .optional("from")
            .map(_ -> query.bytes("from", 0, Store.MAX_KEY_BYTES))
            .map(key ->
                isDescending
                    ? Bytes.wrap(Arrays.copyOf(key.toByteArray(), key.length() + 1))
                    : key);
    return state -> table.storeEntries(state, prefix, bound, isDescending);
  }

  void deposit(Exchange exchange) {
    UrlQuery query = new UrlQuery(exchange.query(), "index", "consistency");
    long index = UrlQuery.parse("index", query.text("index"), 0, Long.MAX_VALUE);
    read(
        exchange,
        query,
        state -> {
          boolean isDelivered = state.l1Position().filter(it -> index < it.next()).isPresent();
          String outcome = state.l1Failure(index).isPresent() ? "refunded" : "credited";
          var delivery =
              new Delivery(state.height().toString(), isDelivered ? outcome : "pending", false);
          return new Found(0, () -> delivery);
        });
  }

  /** Lists a page of the withdrawals and refunds to an address, confirmed on L1 or not. */
  void withdrawals(Exchange exchange) {
    UrlQuery query = new UrlQuery(exchange.query(), "to", "from", "consistency");
    Bytes to = query.bytes("to", NetworkRoutes.ADDRESS_BYTES, NetworkRoutes.ADDRESS_BYTES);
    long from = query.number("from", 0, Long.MAX_VALUE, 0);
    read(
        exchange,
        query,
        state -> {
          List<Owed> page = state.withdrawals(to, from).limit(DEFAULT_ROWS).map(Owed::of).toList();
          var response = new Withdrawals(state.height().toString(), page, false);
          return new Found((long) page.size() * OWED_BYTES, () -> response);
        });
  }

  void proof(Exchange exchange) {
    UrlQuery query = new UrlQuery(exchange.query(), "key", "epoch", "consistency");
    Bytes key = query.bytes("key", 0, Store.MAX_KEY_BYTES);
    Epoch known = new Epoch(query.number("epoch", 1, View.MAX_VALUE, 1));
    answer(
        exchange,
        node.prove(admit(exchange, query), key, known)
            .thenApply(proof -> {
              Bytes encoded = proof.encoded();
              String height = proof.block().height().toString();
              return new Found(encoded.length(), () -> new Proof(height, Responses.hex(encoded)));
            }));
  }

  private static Found value(StateView state, Bytes key, Function<Bytes, Object> form) {
    Optional<Bytes> value = state.get(key);
    String height = state.height().toString();
    return new Found(
        value.map(Bytes::length).orElse(0), () -> new Value(height, value.map(form).orElse(null)));
  }

  private static <K, V> Found page(
      Table<K, V> table,
      BlockHeight height,
      Iterator<Map.Entry<Bytes, Bytes>> scan,
      long limit,
      @Nullable Boolean proven) {
    List<Map.Entry<Bytes, Bytes>> stored = new ArrayList<>();
    long bytes = 0;
    while (stored.size() < limit && bytes < PAGE_BYTES && scan.hasNext()) {
      Map.Entry<Bytes, Bytes> entry = scan.next();
      stored.add(entry);
      bytes += entry.getKey().length() + entry.getValue().length();
    }
    String next = scan.hasNext() ? Responses.hex(scan.next().getKey()) : null;
    Function<Map.Entry<K, V>, Row> row =
        it ->
            new Row(
                Responses.json(table.keys(), it.getKey()),
                Responses.json(table.values(), it.getValue()));
    return new Found(
        bytes,
        () ->
            new Page(
                height.toString(),
                stored.stream().map(table::entry).map(row).toList(),
                next,
                proven));
  }

  private void read(Exchange exchange, UrlQuery query, Function<StateView, Found> read) {
    answer(exchange, node.read(admit(exchange, query), read));
  }

  private Consistency admit(Exchange exchange, UrlQuery query) {
    Consistency consistency = query.consistency();
    if (query.waitsAt(node.summary().height())) {
      count(exchange, waiting, "too many reads wait for a block");
    }
    exchange.awaitNode();
    return consistency;
  }

  /**
   * Counts a request against {@code budget} instead of the server's own quota until it ends, or
   * rejects it with status 429 if the budget is used up.
   */
  static void count(Exchange exchange, ClientBudget budget, String problem) {
    AddressRange client = exchange.client();
    if (!budget.take(client, 1)) {
      throw ApiError.of(429, "too_many_requests", problem + "; try again later");
    }
    exchange.onEnd(() -> budget.release(client, 1));
    exchange.leaveQuota();
  }

  static void answer(Exchange exchange, CompletableFuture<Found> read) {
    exchange.after(
        read.handle((found, failure) -> {
          if (failure != null) {
            throw Responses.Failure.of(failure).ofRead();
          }
          exchange.reserve(EXPANSION * found.bytes());
          return found.response();
        }),
        response -> exchange.send(200, Json.bytes(response.get())));
  }
}

package io.hotshot4j.rollup;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.receipt.CallPage;
import io.hotshot4j.state.receipt.CallReceipt;
import io.hotshot4j.state.receipt.PastCall;
import io.hotshot4j.state.request.QueryResult;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decodes a node's JSON responses to read requests. Any malformed one causes an IOException. */
final class Answers {
  private Answers() {}

  interface Reader<T> {
    T read(Json response) throws IOException;
  }

  static <T> QueryResult<T> unproven(Json response, Reader<T> reader) throws IOException {
    try {
      return new QueryResult<>(reader.read(response), height(response.field("height")), false);
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "the answer does not fit its type: " + Json.excerpt(String.valueOf(e.getMessage())), e);
    }
  }

  static <T> T value(Codec<T> codec, Json json) {
    return codec.decode(Bytes.ofUtf8(canonical(json.plain())));
  }

  /** Writes parsed JSON with the escapes that {@link Codec} requires. */
  static String canonical(@Nullable Object json) {
    if (json instanceof Map<?, ?> fields) {
      return fields.entrySet().stream()
          .map(it -> canonical(it.getKey()) + ":" + canonical(it.getValue()))
          .collect(Collectors.joining(",", "{", "}"));
    } else if (json instanceof List<?> items) {
      return items.stream().map(Answers::canonical).collect(Collectors.joining(",", "[", "]"));
    }
    return json instanceof String text
        ? Codec.of(String.class).encode(text).utf8()
        : String.valueOf(json);
  }

  static <K, V> Scan.Page<K, V> rows(Table<K, V> table, Json page) throws IOException {
    List<Map.Entry<K, V>> rows = new ArrayList<>();
    for (Json row : page.field("rows").items()) {
      rows.add(
          Map.entry(
              value(table.keys(), row.field("key")), value(table.values(), row.field("value"))));
    }
    return new Scan.Page<>(List.copyOf(rows), optional(page.field("next")));
  }

  static CallPage calls(Json page) throws IOException {
    List<PastCall> calls = new ArrayList<>();
    for (Json call : page.field("calls").items()) {
      calls.add(
          new PastCall(
              call.field("id").hash(),
              height(call.field("height")),
              Instant.ofEpochMilli(NodeRotation.number(call.field("timestamp").text())),
              new PublicKey(call.field("account").bytes()),
              Long.parseUnsignedLong(call.field("sequence").text()),
              Transaction.of(call.field("data").bytes()),
              status(CallReceipt.Status.class, call),
              optional(call.field("reason")),
              EventStream.events(call)));
    }
    return new CallPage(
        List.copyOf(calls), optional(page.field("next")), height(page.field("oldest")));
  }

  static <E extends Enum<E>> E status(Class<E> type, Json parent) throws IOException {
    return Enum.valueOf(type, parent.field("status").text().toUpperCase(Locale.ROOT));
  }

  private static BlockHeight height(Json text) throws IOException {
    return new BlockHeight(NodeRotation.number(text.text()));
  }

  private static Optional<String> optional(Json text) throws IOException {
    return text.isNull() ? Optional.empty() : Optional.of(text.text());
  }
}

package io.hotshot4j.server.internal.api;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.View;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Table;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The query parameters of a URL. An invalid one causes an {@link ApiError} that says what is
 * allowed.
 */
public final class UrlQuery {
  private final Map<String, String> values = new HashMap<>();

  /**
   * Decodes a query string, and refuses parameters other than {@code names}. Otherwise a misspelled
   * {@code consistency} would silently read old state.
   */
  public UrlQuery(@Nullable String text, String... names) {
    for (String pair : text == null || text.isEmpty() ? new String[0] : text.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      if (parts.length < 2 || !List.of(names).contains(parts[0]) || values.containsKey(parts[0])) {
        throw invalid("parameter", pair, "NAME=VALUE at most once for each of " + List.of(names));
      }
      try {
        values.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
      } catch (IllegalArgumentException _) {
        throw invalid(parts[0], parts[1], "2 hexadecimal digits after each %");
      }
    }
  }

  boolean has(String name) {
    return values.containsKey(name);
  }

  Optional<String> optional(String name) {
    return Optional.ofNullable(values.get(name));
  }

  String text(String name) {
    String text = values.get(name);
    if (text == null) {
      throw ApiError.badRequest("invalid_parameter", "the parameter " + name + " is required");
    }
    return text;
  }

  /**
   * Returns a numeric parameter, which must be from {@code least} to {@code most}, or {@code
   * absent} if it is not given.
   */
  public long number(String name, long least, long most, long absent) {
    return has(name) ? parse(name, text(name), least, most) : absent;
  }

  static long parse(String name, String text, long least, long most) {
    // 19 digits fit in 64 bits, and are negative if they exceed a long.
    long value = text.matches("[0-9]{1,19}") ? Long.parseUnsignedLong(text) : -1;
    if (value < least || value > most) {
      throw invalid(name, text, "an integer from " + least + " to " + most);
    }
    return value;
  }

  /**
   * Returns a required hexadecimal parameter, which must have {@code least} to {@code most} bytes.
   */
  public Bytes bytes(String name, int least, int most) {
    String text = text(name);
    if (text.length() % 2 != 0
        || !text.matches("0[xX]\\p{XDigit}{" + 2 * least + "," + 2 * most + "}")) {
      throw invalid(
          name,
          text,
          "0x and " + (least == most ? "" : least + " to ") + most + " bytes in hexadecimal");
    }
    return Bytes.ofHex(text);
  }

  /**
   * Converts the parameter {@code key}, a key of {@code table}, to the raw key in the state store.
   * The parameter is JSON, or the content of a JSON string.
   */
  public <K> Bytes key(Table<K, ?> table) {
    String text = text("key");
    boolean isJson = text.startsWith("\"") || text.startsWith("{") || text.matches("true|false");
    try {
      Bytes key =
          table.storeKey(
              LooseJson.decode(
                  table.keys(), isJson ? text : Codec.of(String.class).encode(text).utf8()));
      if (key.length() > Store.MAX_KEY_BYTES) {
        throw invalid("key", text, "at most " + Store.MAX_KEY_BYTES + " bytes in the store");
      }
      return key;
    } catch (IllegalArgumentException e) {
      throw invalid("key", text, "a key of " + table.name() + ": " + e.getMessage());
    }
  }

  /**
   * Returns the prefix of the raw keys to scan in the state store: the table's name, a slash, and
   * the optional parameter {@code prefix}.
   */
  public Bytes prefix(Table<?, ?> table) {
    return Bytes.ofUtf8(
        table.name()
            + "/"
            + optional("prefix").map(it -> LooseJson.prefix(table.keys(), it)).orElse(""));
  }

  boolean isDescending() {
    String order = values.getOrDefault("order", "ascending");
    if (!order.matches("ascending|descending")) {
      throw invalid("order", order, "ascending or descending");
    }
    return order.equals("descending");
  }

  /**
   * Decodes the JSON parameter {@code args}, which holds the arguments of a state machine's query.
   */
  public <T> T arguments(Codec<T> codec) {
    String text = values.getOrDefault("args", "{}");
    try {
      return LooseJson.decode(codec, text);
    } catch (IllegalArgumentException e) {
      throw invalid("args", text, "the fields of " + codec + ": " + e.getMessage());
    }
  }

  Bytes account() {
    String text = text("account");
    if (!text.matches("0[xX](\\p{XDigit}{40}|\\p{XDigit}{64})")) {
      throw invalid("account", text, "0x and 40 or 64 hexadecimal digits");
    }
    return Bytes.ofHex(text);
  }

  /** Returns the read consistency in the parameter {@code consistency}; the default is local. */
  public Consistency consistency() {
    String text = values.getOrDefault("consistency", "local");
    int end = text.indexOf(':') + 1;
    Supplier<BlockHeight> height =
        () -> new BlockHeight(parse("height", text.substring(end), 0, View.MAX_VALUE));
    return switch (end == 0 ? text : text.substring(0, end)) {
      case "local" -> Consistency.LOCAL;
      case "linearizable" -> Consistency.LINEARIZABLE;
      case "at_least:" -> Consistency.atLeast(height.get());
      case "at:" -> Consistency.at(height.get());
      default ->
          throw invalid("consistency", text, "local, linearizable, at_least:HEIGHT or at:HEIGHT");
    };
  }

  /**
   * Returns whether the requested read consistency makes the read wait for a block after height
   * {@code applied}. {@link #consistency} must have validated the parameter.
   */
  boolean waitsAt(BlockHeight applied) {
    String text = values.getOrDefault("consistency", "local");
    int end = text.indexOf(':') + 1;
    return end == 0
        ? text.equals("linearizable")
        : Long.parseLong(text.substring(end)) > applied.value();
  }

  private static ApiError invalid(String name, String text, String expected) {
    return ApiError.badRequest(
        "invalid_parameter",
        "invalid %s '%s'; expected %s".formatted(name, ApiError.echo(text), expected));
  }
}

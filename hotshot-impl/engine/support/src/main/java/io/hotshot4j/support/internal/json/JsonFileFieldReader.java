package io.hotshot4j.support.internal.json;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a JSON object from a hand-edited file. An invalid field causes an {@link
 * IllegalArgumentException} that names it and the allowed values.
 */
public final class JsonFileFieldReader {
  private static final int MAX_QUOTED = 200;

  private final Map<?, ?> fields;
  private final String name;

  /** Takes a value from {@link Json#parseStrictly} or {@link #list}, and its name for messages. */
  public JsonFileFieldReader(@Nullable Object value, String name) {
    if (!(value instanceof Map<?, ?> map)) {
      throw new IllegalArgumentException(name + " is not a JSON object");
    }
    this.fields = map;
    this.name = name;
  }

  /** Throws if the object has a field that is not in {@code known}. */
  public void allowOnly(Set<String> known) {
    for (Object field : fields.keySet()) {
      if (!known.contains(field)) {
        throw new IllegalArgumentException(
            "%s has an unknown field '%s'; valid fields are %s"
                .formatted(name, shorten(field.toString()), new TreeSet<>(known)));
      }
    }
  }

  /** Returns whether the field is present, even if it is null. */
  public boolean has(String field) {
    return fields.containsKey(field);
  }

  /** Returns a field as it was parsed, or null if it is missing. */
  public @Nullable Object get(String field) {
    return fields.get(field);
  }

  /** Returns the elements of an array, or none if the field is anything else. */
  public List<?> list(String field) {
    return fields.get(field) instanceof List<?> list ? list : List.of();
  }

  /** Returns a string without surrounding spaces, or an empty one if the field is missing. */
  public String text(String field) {
    if (fields.get(field) instanceof String text) {
      return text.strip();
    }
    if (has(field)) {
      throw invalid(field, "a quoted string");
    }
    return "";
  }

  /** Returns a whole number within limits, or a default if the field is missing. */
  public long number(String field, long otherwise, long min, long max) {
    if (!has(field)) {
      return otherwise;
    }
    Object value = fields.get(field);
    if (!(value instanceof Integer || value instanceof Long)) {
      throw invalid(field, "a whole number");
    }
    long number = ((Number) value).longValue();
    if (number < min || number > max) {
      throw invalid(field, min + " to " + max);
    }
    return number;
  }

  private IllegalArgumentException invalid(String field, String wanted) {
    String found = describe(fields.get(field));
    return new IllegalArgumentException("'" + field + "' is " + found + ", not " + wanted);
  }

  private static String describe(@Nullable Object value) {
    if (value instanceof String text) {
      return '"' + shorten(text) + '"';
    }
    return value instanceof List
        ? "a list"
        : value instanceof Map ? "an object" : shorten("" + value);
  }

  /** Truncates a text to 200 characters and an ellipsis, for quoting in an error message. */
  public static String shorten(String text) {
    return text.length() <= MAX_QUOTED ? text : text.substring(0, MAX_QUOTED) + "...";
  }
}

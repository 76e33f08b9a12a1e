package io.hotshot4j.storage.internal.json;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Parses JSON (RFC 8259). Rejects duplicate fields and trailing content. */
public final class JsonParser {
  private static final int MAX_DEPTH = 16;
  private static final int END = -1;
  private static final Pattern LITERAL =
      Pattern.compile("true|false|null|-?(0|[1-9][0-9]*+)(\\.[0-9]++)?([eE][-+]?[0-9]++)?");

  /** A number, a boolean or null, as it was written. */
  record Literal(String text) {}

  private final String text;
  private int position;

  private JsonParser(String text) {
    this.text = text;
  }

  /**
   * Returns a map, list, string or literal, to be read with {@link JsonObject}.
   *
   * @throws IllegalArgumentException with the line, column and cause of an error
   */
  public static Object parse(String text) {
    JsonParser parser = new JsonParser(text.startsWith("\uFEFF") ? text.substring(1) : text);
    Object value = parser.value(0);
    if (parser.skipSpace() != END) {
      throw parser.expected("the end of the text");
    }
    return value;
  }

  private Object value(int depth) {
    if (depth > MAX_DEPTH) {
      throw error(position, "More than " + MAX_DEPTH + " levels of nesting");
    }
    if (take('{')) {
      return object(depth);
    }
    if (take('[')) {
      return array(depth);
    }
    return take('"') ? string() : literal();
  }

  private Map<String, Object> object(int depth) {
    Map<String, Object> fields = new LinkedHashMap<>();
    if (!take('}')) {
      do {
        require('"', "a field name in double quotes");
        int start = position - 1;
        String name = string();
        require(':', "':'");
        if (fields.put(name, value(depth + 1)) != null) {
          throw error(start, "Duplicate field '" + JsonObject.shorten(name) + "'");
        }
      } while (take(','));
      require('}', "',' or '}'");
    }
    return fields;
  }

  private List<Object> array(int depth) {
    List<Object> elements = new ArrayList<>();
    if (!take(']')) {
      do {
        elements.add(value(depth + 1));
      } while (take(','));
      require(']', "',' or ']'");
    }
    return elements;
  }

  private String string() {
    StringBuilder result = new StringBuilder();
    while (peek() != '"') {
      if (peek() < ' ') {
        throw expected("a closing quote");
      }
      char next = text.charAt(position++);
      result.append(next == '\\' ? escaped() : next);
    }
    position++;
    return result.toString();
  }

  private char escaped() {
    int kind = "u\"\\/bfnrt".indexOf(peek());
    if (kind < 0) {
      throw expected("an escape sequence");
    }
    position++;
    if (kind > 0) {
      return "\"\\/\b\f\n\r\t".charAt(kind - 1);
    }
    int start = position;
    for (; position < start + 4; position++) {
      if (!HexFormat.isHexDigit(peek())) {
        throw expected("a hex digit");
      }
    }
    return (char) HexFormat.fromHexDigits(text, start, position);
  }

  private Literal literal() {
    int start = position;
    while (Character.isLetterOrDigit(peek()) || "+-._".indexOf(peek()) >= 0) {
      position++;
    }
    if (position == start) {
      throw expected("a value");
    }
    String token = text.substring(start, position);
    if (!LITERAL.matcher(token).matches()) {
      throw error(start, "Unrecognized token '" + JsonObject.shorten(token) + "'");
    }
    return new Literal(token);
  }

  private int peek() {
    return position < text.length() ? text.charAt(position) : END;
  }

  private int skipSpace() {
    while (" \t\r\n".indexOf(peek()) >= 0) {
      position++;
    }
    return peek();
  }

  private boolean take(char wanted) {
    if (skipSpace() != wanted) {
      return false;
    }
    position++;
    return true;
  }

  private void require(char wanted, String description) {
    if (!take(wanted)) {
      throw expected(description);
    }
  }

  private IllegalArgumentException expected(String wanted) {
    int next = peek();
    String found =
        next == END
            ? "end-of-input"
            : (next >= ' ' && next <= '~' ? "character '%c'" : "character U+%04X").formatted(next);
    return error(position, "Unexpected " + found + "; expected " + wanted);
  }

  private IllegalArgumentException error(int at, String cause) {
    String before = text.substring(0, at);
    int column = at - Math.max(before.lastIndexOf('\n'), before.lastIndexOf('\r'));
    return new IllegalArgumentException(
        "line " + TextFile.lineAfter(before) + ", column " + column + " is not JSON: " + cause);
  }
}

package io.hotshot4j.state.typed;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.typed.EarlierRules;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** A position in untrusted JSON. Its errors never quote the input. */
final class Cursor {
  final int machineVersion;
  private final Bytes json;
  private int at;

  Cursor(Bytes json, int machineVersion) {
    this.json = json;
    this.machineVersion = machineVersion;
  }

  /** Skips this text if it comes next. */
  boolean take(String text) {
    if (text.length() > json.length() - at) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      if (json.get(at + i) != text.charAt(i)) {
        return false;
      }
    }
    at += text.length();
    return true;
  }

  void expect(String text) {
    if (!take(text)) {
      throw expected(text);
    }
  }

  void expectEnd() {
    if (at < json.length()) {
      throw expected("the end");
    }
  }

  /** Reads what is between the next two quotes, with a parser that returns empty to refuse it. */
  <T> T quoted(Function<String, Optional<T>> parser, Supplier<String> allowed) {
    int end = at + 1;
    while (end < json.length() && json.get(end) != '"') {
      end++;
    }
    boolean isQuoted = end < json.length() && json.get(at) == '"';
    Optional<T> parsed =
        isQuoted ? parser.apply(json.slice(at + 1, end - at - 1).utf8()) : Optional.empty();
    T value = parsed.orElseThrow(() -> expected(allowed.get() + ", in quotes,"));
    at = end + 1;
    return value;
  }

  IllegalArgumentException expected(String what) {
    // A machine may have stored the earlier message, which old blocks must then reproduce.
    boolean isSpace =
        at < json.length() && " \t\r\n".indexOf(json.get(at)) >= 0 && !EarlierRules.apply();
    return new IllegalArgumentException(
        "expected " + (isSpace ? "JSON without white space" : what) + " at byte " + at);
  }
}

package io.hotshot4j.client;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node's HTTP response, with its complete body. */
record Answer(int status, byte[] body) {
  private static final int LONGEST_ECHO = 300;
  private static final Pattern CODE = Pattern.compile("\"code\"\\s*:\\s*\"([a-z0-9_]{1,64})\"");
  private static final Pattern MESSAGE =
      Pattern.compile("\"message\"\\s*:\\s*\"((?:[^\"\\\\]|\\\\.){1,1000})\"");

  boolean isSuccess() {
    return status == 200;
  }

  boolean isNotFound(String code) {
    return status == 404 && code().equals(code);
  }

  /** Returns the machine-readable code of an error response, or an empty string. */
  String code() {
    return first(CODE, "");
  }

  /** Describes an error response in one short, printable line for the log. */
  String problem() {
    String text = first(MESSAGE, text());
    String cut = text.length() > LONGEST_ECHO ? text.substring(0, LONGEST_ECHO) + "..." : text;
    return "the node returned %s %s: %s".formatted(status, code(), cut.replaceAll("[^ -~]", "?"));
  }

  /** Returns the start of the body as text. An honest node's text responses are short. */
  String text() {
    int length = Math.min(body.length, 4 * LONGEST_ECHO);
    return new String(body, 0, length, StandardCharsets.UTF_8);
  }

  private String first(Pattern pattern, String otherwise) {
    Matcher matcher = pattern.matcher(text());
    return matcher.find() ? matcher.group(1) : otherwise;
  }
}

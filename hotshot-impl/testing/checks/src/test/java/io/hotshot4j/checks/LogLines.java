package io.hotshot4j.checks;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Holds the page about log lines to the source: an operator finds each warning there, in the words
 * that the program uses.
 */
final class LogLines {
  static final String PAGE = "doc/reference/log.md";

  /** Programs that operators run, and the libraries in them. */
  private static final List<String> LOGGING =
      List.of(
          "hotshot-impl/engine/runtime",
          "hotshot-impl/engine/storage",
          "hotshot-impl/transport/cdn",
          "hotshot-impl/transport/nats",
          "hotshot-impl/transport/netty",
          "hotshot-impl/transport/tcp",
          "hotshot-impl/rollups/query",
          "hotshot-impl/rollups/engine-api",
          "hotshot-impl/programs/server",
          "examples/sequencer",
          "examples/l2-adaptor");

  private static final Pattern CALL =
      Pattern.compile(
          "\\b(?:LOG(?:\\.get\\(\\)\\s*)?\\.(?:warn|error)|reports\\.(?:warn|trouble)|(?:trouble|warn)\\.accept)\\(");

  private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"");
  private static final Pattern JOINED = Pattern.compile("\"\\s*\\+\\s*\"");
  private static final Pattern VARYING = Pattern.compile("\\{}|%[sd]|[:,;()]");

  /** Shorter ones, such as "height", stand in many lines. */
  private static final int MIN_LETTERS = 12;

  private LogLines() {}

  /** Warnings of the sources below a directory that the page does not have. */
  static List<String> missing(Path root, String page) {
    String said = page.replaceAll("\\s+", " ");
    TreeSet<String> missing = new TreeSet<>();
    for (String module : LOGGING) {
      for (Path source : SourceTree.files(root.resolve(module + "/src/main"), ".java")) {
        for (String line : warnings(SourceTree.text(source))) {
          if (!said.contains(line)) {
            missing.add(source.getFileName() + ": " + line);
          }
        }
      }
    }
    return List.copyOf(missing);
  }

  /** How each warning of a source is known again: by its first words that never vary. */
  static List<String> warnings(String source) {
    List<String> found = new ArrayList<>();
    Matcher call = CALL.matcher(source);
    while (call.find()) {
      String arguments = JOINED.matcher(arguments(source, call.end())).replaceAll("");
      Matcher literal = LITERAL.matcher(arguments);
      Stream.Builder<String> parts = Stream.builder();
      while (literal.find()) {
        VARYING.splitAsStream(literal.group(1)).map(String::strip).forEach(parts);
      }
      parts.build().filter(part -> part.length() >= MIN_LETTERS).findFirst().ifPresent(found::add);
    }
    return found;
  }

  /** Up to the parenthesis that closes the call. */
  private static String arguments(String source, int from) {
    int depth = 1;
    boolean quoted = false;
    int at = from;
    for (; depth > 0; at++) {
      char c = source.charAt(at);
      if (c == '\\') {
        at++;
      } else if (c == '"') {
        quoted = !quoted;
      } else if (!quoted) {
        depth += c == '(' ? 1 : c == ')' ? -1 : 0;
      }
    }
    return source.substring(from, at - 1);
  }
}

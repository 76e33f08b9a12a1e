package io.hotshot4j.checks;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Code in a Markdown file that is shown to compile: a block behind the comment {@code snippet: FILE
 * NAME} is what stands in FILE between the lines {@code snippet:NAME} and {@code end:NAME}. Two
 * kinds of name need no markers: {@code METHOD()} is a method of the top-level class with its
 * comment, and {@code *} is the whole file without its package declaration and markers.
 */
final class Snippets {
  private static final Pattern BLOCK =
      Pattern.compile(
          "<!-- snippet: (\\S+) (\\S+) -->\\n```(?:java|kotlin|xml)\\n(.*?)```", Pattern.DOTALL);
  private static final Pattern JAVA = Pattern.compile("(?m)^```java$");
  private static final String METHOD = "(?m)(^  [/ @][*A-Z].*\n)*^  \\w.* %s\\((?s:.*?)^  }";

  private Snippets() {}

  /** Java and XML blocks that differ from their source, and Java blocks that have none. */
  static List<String> unlike(Path root, String markdown) {
    List<String> complaints = new ArrayList<>();
    Matcher matcher = BLOCK.matcher(markdown);
    int found = 0;
    while (matcher.find()) {
      found += JAVA.matcher(matcher.group()).find() ? 1 : 0;
      Path source = root.resolve(matcher.group(1));
      String name = matcher.group(2);
      if (!Files.exists(source)) {
        complaints.add("snippet " + name + ": no such file: " + matcher.group(1));
      } else if (!matcher.group(3).equals(cut(SourceTree.text(source), name))) {
        complaints.add("snippet " + name + " differs from " + matcher.group(1));
      }
    }
    long blocks = JAVA.matcher(markdown).results().count();
    if (blocks != found) {
      complaints.add((blocks - found) + " Java blocks do not say which source they come from");
    }
    return complaints;
  }

  /** The lines between the markers, moved to the left margin. */
  static String cut(String source, String name) {
    if (name.equals("*")) {
      return source.replaceAll("(?m)\\Apackage .*\n\n|^ *// (snippet|end):.*\n", "");
    }
    if (name.endsWith("()")) {
      Matcher method = Pattern.compile(METHOD.formatted(name.replace("()", ""))).matcher(source);
      return method.find() ? method.group().stripIndent() + "\n" : "";
    }
    List<String> lines = source.lines().toList();
    int from = index(lines, "snippet:" + name);
    int to = index(lines, "end:" + name);
    if (from < 0 || to < from) {
      return "";
    }
    return String.join("\n", lines.subList(from + 1, to)).stripTrailing().stripIndent() + "\n";
  }

  private static int index(List<String> lines, String marker) {
    for (int i = 0; i < lines.size(); i++) {
      if (List.of("// " + marker, "<!-- " + marker + " -->").contains(lines.get(i).strip())) {
        return i;
      }
    }
    return -1;
  }
}

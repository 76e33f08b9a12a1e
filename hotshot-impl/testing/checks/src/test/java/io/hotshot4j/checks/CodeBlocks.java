package io.hotshot4j.checks;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds fenced blocks that nothing in the build covers. Java, Kotlin and XML are {@link Snippets}.
 * Shell blocks go through the script {@code guide-commands}. Any other block follows the comment
 * {@code checked: FILE}, which names the test that reads it from the page.
 */
final class CodeBlocks {
  private static final Pattern FENCE = Pattern.compile("([ >]*)(`{3,}|~{3,})(.*)");
  private static final Pattern CHECKED = Pattern.compile(" *<!-- checked: (\\S+Test\\.java) -->");

  private CodeBlocks() {}

  static List<String> uncovered(Path root, Path page) {
    List<String> lines = SourceTree.text(page).lines().toList();
    List<String> complaints = new ArrayList<>();
    Set<String> languages = new HashSet<>();
    boolean inside = false;
    for (int i = 0; i < lines.size(); i++) {
      Matcher fence = FENCE.matcher(lines.get(i));
      if (!fence.matches()) {
        continue;
      }
      inside = !inside;
      if (inside) {
        String place = page + ":" + (i + 1) + ": ";
        boolean first = languages.add(fence.group(3));
        complaint(root, page, fence, i == 0 ? "" : lines.get(i - 1), first)
            .ifPresent(what -> complaints.add(place + what));
      }
    }
    if (inside) {
      complaints.add(page + ": a block is not closed");
    }
    return complaints;
  }

  private static Optional<String> complaint(
      Path root, Path page, Matcher fence, String above, boolean first) {
    String language = fence.group(3);
    if (!fence.group().matches(" *```[a-z]+")) {
      return Optional.of("begin a block with three backticks and its language");
    }
    // TutorialTest compares the tutorial's output blocks with what its commands print.
    if (language.equals("sh") || language.equals("output") && page.endsWith("tutorial.md")) {
      return Optional.empty();
    }
    if (language.matches("java|kotlin|xml")) {
      return fence.group(1).isEmpty() && above.matches("<!-- snippet: \\S+ \\S+ -->")
          ? Optional.empty()
          : Optional.of("put it at the left margin, below <!-- snippet: FILE NAME -->");
    }
    Matcher checked = CHECKED.matcher(above);
    if (!checked.matches()) {
      return Optional.of("name the test that reads it: <!-- checked: FILE -->");
    }
    Path test = root.resolve(checked.group(1));
    String source = Files.exists(test) ? SourceTree.text(test) : "";
    if (!source.contains(page.getFileName() + "\"")
        || !(source.contains("\"" + language + "\"") || source.contains("```" + language))) {
      return Optional.of(checked.group(1) + " does not read a " + language + " block of this page");
    }
    return first
        ? Optional.empty()
        : Optional.of("tests read only a page's first " + language + " block");
  }
}

package io.hotshot4j.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A fenced block of a guide, as it is written there. A {@link Machine} runs or stores it. */
public record Recipe(String page, String text) {
  /** Returns the only shell block of a page in {@code doc} that contains these words. */
  public static Recipe of(String page, String words) {
    List<Recipe> found =
        blocks(page, "sh").stream().filter(block -> block.text.contains(words)).toList();
    if (found.size() != 1) {
      throw new ScenarioException(
          "%s shell blocks of %s contain '%s'; must be one".formatted(found.size(), page, words));
    }
    return found.getFirst();
  }

  /** Returns a page's first block in a language. */
  public static Recipe file(String page, String language) {
    return blocks(page, language).stream()
        .findFirst()
        .orElseThrow(() -> new ScenarioException(page + " has no block of " + language));
  }

  /** Replaces a sample, such as a key, with the reader's own value. The sample must be there. */
  public Recipe with(String regex, String value) {
    if (!Pattern.compile(regex).matcher(text).find()) {
      throw new ScenarioException("'" + regex + "' is not in this block of " + page + ":\n" + text);
    }
    return new Recipe(page, text.replaceAll(regex, value));
  }

  private static List<Recipe> blocks(String page, String language) {
    Path file = Program.launchers().resolve("../../doc").resolve(page);
    try {
      return Pattern.compile("(?ms)^( *)```" + language + "\n(.*?)^ *```")
          .matcher(Files.readString(file).replace("\r\n", "\n"))
          .results()
          .map(block -> new Recipe(page, block.group(2).replaceAll("(?m)^" + block.group(1), "")))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

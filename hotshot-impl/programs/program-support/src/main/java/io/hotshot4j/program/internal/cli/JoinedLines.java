package io.hotshot4j.program.internal.cli;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds a setting that has been joined to the end of another line, as by appending to a file
 * without a final newline. Such a setting would silently have no effect.
 */
final class JoinedLines {
  /** Matches a word from its first slash or colon on, where a URL's parameters can be. */
  private static final Pattern URL_END = Pattern.compile("[:/]\\S*");

  /** Matches the name of a URL's parameter, which may end like a setting's, as in ?apikey=. */
  private static final Pattern PARAMETER = Pattern.compile("[?&][\\w.-]+=");

  /**
   * Matches the text before a name that a comment only mentions: the start of a commented-out
   * setting, the first half of a longer name, an opening quote, an option's dashes, or a word that
   * introduces an example.
   */
  private static final Pattern MENTION =
      Pattern.compile(
          "(?is)(?:#\\s*){1,3}(?:--)?|#[#\\s]*(?:[-*]\\s*)?\\s|.*\\w[-_]|.*[\\s#](?:[\"'`(\\[]|--)"
              + "|.*(?:[:,]|\\b(?:e\\.g\\.|i\\.e\\.|example|default|was|set|sets|use|try|add|or|and"
              + "|with|as|like|if|when|unless|needs|requires))\\s+");

  /** Matches a value and nothing else, unlike the rest of a sentence. */
  private static final String ONE_VALUE =
      "\\s*(?:\"[^\"]*\"|'[^']*'|[^\\s,]+(?:,\\s*[^\\s,]+)*)(?:\\s*$|\\s+#|\\s+\\S+\\s*=)";

  private final Pattern setting;

  /** Creates a finder for the settings with these names, and for the programs' variables. */
  JoinedLines(Collection<String> names) {
    String any = names.stream().map(Pattern::quote).collect(Collectors.joining("|"));
    setting = Pattern.compile("(?i)(?<name>" + any + ")\\s*(?<sign>=(?=\\s*[^\\s=@])|:(?=\\s))");
  }

  /** Returns the name of a setting or variable within a value that has no quotes. */
  Optional<String> inValue(String value) {
    return KnownVariables.assignedIn(value)
        .or(() ->
            setting
                .matcher(withoutParameters(value))
                .results()
                .findFirst()
                .map(it -> it.group("name")));
  }

  /**
   * Returns the name of a setting that seems to have been joined to a comment. That is a setting
   * with no space before it, or one that ends the line, unless the comment only mentions it.
   *
   * @param comment the text from {@code #} on
   * @param set the settings of the file, which a comment may well discuss
   * @param hasColons whether the file writes settings as {@code name: value}, which is otherwise
   *     taken for prose
   */
  Optional<String> inComment(String comment, Collection<String> set, boolean hasColons) {
    String text = withoutParameters(comment);
    Matcher found = setting.matcher(text);
    while (found.find()) {
      String name = found.group("name").toLowerCase(Locale.ROOT);
      String before = text.substring(0, found.start());
      boolean isGlued = before.equals(before.stripTrailing());
      boolean isProse =
          found.group("sign").equals(":") && !hasColons && !(isGlued && name.contains("-"));
      boolean endsLine =
          Pattern.compile(ONE_VALUE).matcher(text.substring(found.end())).lookingAt();
      if (!isProse
          && !MENTION.matcher(before).matches()
          && (isGlued || (endsLine && !set.contains(name)))) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  private static String withoutParameters(String text) {
    return URL_END
        .matcher(text)
        .replaceAll(
            url -> Matcher.quoteReplacement(PARAMETER.matcher(url.group()).replaceAll("?")));
  }

  /** Returns what to add to the refusal of a joined value of this setting or variable. */
  static String caution(String name) {
    return name.matches("(?i)(.*_)?(storage|home)")
        ? ". If the node has run with the joined name, rename that directory and keep using it: an"
            + " earlier one has an old safety record, so the member could vote twice"
        : "";
  }
}

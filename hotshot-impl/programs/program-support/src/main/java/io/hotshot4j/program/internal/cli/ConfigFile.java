package io.hotshot4j.program.internal.cli;

import com.google.common.base.CharMatcher;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A configuration file with {@code name = value} lines, using the long names of options, and {@code
 * #} comments. Malformed or ambiguous lines are rejected.
 */
public final class ConfigFile {
  /** The empty configuration, for a program that was given no file. */
  static final ConfigFile NONE = new ConfigFile(Map.of());

  private static final int MAX_BYTES = 1 << 20;

  /** White space, with the non-breaking spaces of text that was copied from a web page. */
  private static final CharMatcher SPACE = CharMatcher.whitespace();

  private static final Pattern SETTING =
      Pattern.compile("(?U)(?:--)?(?<name>[\\w.-]+)\\s*(?<sign>[=:])\\s*(?<value>.*)");

  /** Matches a quoted value, which keeps spaces and {@code #} but cannot contain its own quote. */
  private static final Pattern QUOTED =
      Pattern.compile("(?U)([\"'])(?<value>(?:(?!\\1).)*+)\\1\\s*(?<comment>#.*)?");

  /** Matches any other value. A {@code #} without a space before it belongs to the value. */
  private static final Pattern PLAIN =
      Pattern.compile("(?U)(?<value>.*?)(?:(?:^|\\s+)(?<comment>#.*))?");

  /** One configuration setting: its value, whether that was in quotes, and its file and line. */
  public record Setting(String value, boolean isQuoted, Path file, int line) {
    /** Returns the file and line, for messages. */
    String place() {
      return file + " line " + line;
    }
  }

  private final Map<String, Setting> settings;

  private ConfigFile(Map<String, Setting> settings) {
    this.settings = settings;
  }

  /**
   * Reads a configuration file that may set only the options in {@code names}.
   *
   * @throws ProgramException if the file is unreadable or invalid. The message gives the line, and
   *     the valid names if a name is unknown
   */
  public static ConfigFile read(Path file, Collection<String> names) {
    return read(file, names, List.of());
  }

  /** Reads a file that may also set removed options, for which the caller has better advice. */
  static ConfigFile read(Path file, Collection<String> names, Collection<String> removed) {
    JoinedLines joined = new JoinedLines(Stream.concat(names.stream(), removed.stream()).toList());
    Map<String, Setting> settings = new HashMap<>();
    Map<Integer, String> comments = new TreeMap<>();
    boolean hasColons = false;
    List<String> lines = text(file).lines().map(SPACE::trimFrom).toList();
    for (int number = 1; number <= lines.size(); number++) {
      String line = lines.get(number - 1);
      if (line.isEmpty() || line.startsWith("#")) {
        comments.put(number, line);
        continue;
      }
      Matcher said = SETTING.matcher(line);
      if (!said.matches()) {
        throw new ProgramException(
            "%s line %s: '%s' is not followed by = and a value"
                .formatted(file, number, name(line)));
      }
      hasColons |= said.group("sign").equals(":");
      String name = said.group("name").toLowerCase(Locale.ROOT);
      Matcher rest = QUOTED.matcher(said.group("value"));
      boolean isQuoted = rest.matches();
      if (!isQuoted) {
        rest.usePattern(PLAIN).matches();
      }
      String value = isQuoted ? rest.group("value") : rest.group("value").replace('\u00a0', ' ');
      Setting setting = new Setting(value, isQuoted, file, number);
      comments.put(number, Objects.requireNonNullElse(rest.group("comment"), ""));
      if (!names.contains(name) && !removed.contains(name)) {
        throw new ProgramException(
            "%s: unknown setting '%s'; valid settings are %s"
                .formatted(setting.place(), name, String.join(", ", new TreeSet<>(names))));
      }
      if (!isQuoted) {
        requireOneValue(name, setting, joined);
      }
      Setting before = settings.putIfAbsent(name, setting);
      if (before != null) {
        throw new ProgramException(
            setting.place() + ": " + name + " is already set on line " + before.line());
      }
    }
    for (Map.Entry<Integer, String> comment : comments.entrySet()) {
      Optional<String> name =
          joined.inComment(
              SPACE.replaceFrom(comment.getValue(), ' '), settings.keySet(), hasColons);
      if (name.isPresent()) {
        throw new ProgramException(
            ("the comment in %s line %s ends in the setting %s, which would have no effect: put it on"
                    + " its own line, or in quotes if it is only a remark")
                .formatted(file, comment.getKey(), name.get()));
      }
    }
    return new ConfigFile(settings);
  }

  /** Throws if a value without quotes around it has the start of another line in it. */
  private static void requireOneValue(String name, Setting setting, JoinedLines joined) {
    String value = setting.value();
    Optional<String> fault =
        joined
            .inValue(value)
            .map(
                other -> "ends in another setting, " + other + ": put each setting on its own line")
            .or(() ->
                Optional.of("may end in a comment: put a space before #")
                    .filter(_ -> value.contains("# ")))
            .or(() ->
                Optional.of("begins with a quote but does not end with it: remove it")
                    .filter(_ -> value.startsWith("\"") || value.startsWith("'")));
    if (fault.isPresent()) {
      throw new ProgramException(
          "the value of %s in %s %s, or quote the whole value%s"
              .formatted(name, setting.place(), fault.get(), JoinedLines.caution(name)));
    }
  }

  /** Returns a line's first word for an error message, because the rest may be a secret. */
  private static String name(String line) {
    return line.split("[\\s=:]", 2)[0];
  }

  private static String text(Path file) {
    try {
      return TextFileDecoder.read(file, MAX_BYTES);
    } catch (NoSuchFileException e) {
      throw new ProgramException("file not found: " + file, e);
    } catch (IOException e) {
      throw new ProgramException("cannot read " + file + ": " + FailureText.describe(e), e);
    }
  }

  /**
   * Returns the setting for a name. As with environment variables, an empty value counts as unset.
   */
  public Optional<Setting> find(String name) {
    return Optional.ofNullable(settings.get(name)).filter(setting -> !setting.value().isEmpty());
  }

  /** Returns the setting for a name only if its value is empty, which {@link #find} ignores. */
  Optional<Setting> findEmpty(String name) {
    return Optional.ofNullable(settings.get(name)).filter(setting -> setting.value().isEmpty());
  }
}

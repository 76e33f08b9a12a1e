package io.hotshot4j.program.internal.cli;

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
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A configuration file with {@code name = value} lines, using the long names of options, and {@code
 * #} comments. Malformed or ambiguous lines are rejected.
 */
public final class ConfigFile {
  /** The empty configuration, for a program that was given no file. */
  static final ConfigFile NONE = new ConfigFile(Map.of());

  private static final int MAX_BYTES = 1 << 20;
  private static final Pattern SETTING =
      Pattern.compile("(?:--)?(?<name>[\\p{L}\\p{N}_.-]+)\\s*[=:](?<value>.*)");

  /** Matches a quoted value, which keeps spaces and {@code #} but cannot contain its own quote. */
  private static final Pattern QUOTED =
      Pattern.compile("(?:\"(?<double>[^\"]*)\"|'(?<single>[^']*)')(?:\\s*#.*)?");

  /** Matches a trailing comment. A {@code #} without a space before it belongs to the value. */
  private static final Pattern COMMENT = Pattern.compile("(?:^|\\s)#.*");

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
    Map<String, Setting> settings = new HashMap<>();
    List<String> lines = text(file).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      // Text that was copied from a web page may contain non-breaking spaces.
      String line = lines.get(i).replace('\u00a0', ' ').strip();
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      Matcher said = SETTING.matcher(line);
      if (!said.matches()) {
        throw new ProgramException(
            "%s line %s: '%s' is not followed by = and a value".formatted(file, i + 1, name(line)));
      }
      String name = said.group("name").toLowerCase(Locale.ROOT);
      String value = said.group("value").strip();
      Setting setting = new Setting(value(value), QUOTED.matcher(value).matches(), file, i + 1);
      if (!names.contains(name) && !removed.contains(name)) {
        throw new ProgramException(
            "%s: unknown setting '%s'; valid settings are %s"
                .formatted(setting.place(), name, String.join(", ", new TreeSet<>(names))));
      }
      Setting before = settings.putIfAbsent(name, setting);
      if (before != null) {
        throw new ProgramException(
            setting.place() + ": " + name + " is already set on line " + before.line());
      }
    }
    return new ConfigFile(settings);
  }

  /** Returns a line's first word for an error message, because the rest may be a secret. */
  private static String name(String line) {
    return line.split("[\\s=:]", 2)[0];
  }

  private static String value(String text) {
    Matcher quoted = QUOTED.matcher(text);
    if (quoted.matches()) {
      return Optional.ofNullable(quoted.group("double")).orElseGet(() -> quoted.group("single"));
    }
    return COMMENT.matcher(text).replaceFirst("").strip();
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

package io.hotshot4j.examples.common.cli;

import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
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
 * Settings in a file: {@code name = value} lines with the long names of options, and comments after
 * a {@code #}. What a line does not say clearly is refused.
 */
public final class ConfigFile {
  /** Where there is none. */
  static final ConfigFile NONE = new ConfigFile(Map.of());

  private static final int MAX_BYTES = 1 << 20;
  private static final Pattern SETTING =
      Pattern.compile("(?:--)?(?<name>[\\p{L}\\p{N}_.-]+)\\s*[=:](?<value>.*)");

  /** Quotes keep spaces and {@code #}; none may stand between them. */
  private static final Pattern QUOTED =
      Pattern.compile("(?:\"(?<double>[^\"]*)\"|'(?<single>[^']*)')(?:\\s*#.*)?");

  /** A {@code #} without a space before it belongs to the value. */
  private static final Pattern COMMENT = Pattern.compile("(?:^|\\s)#.*");

  /** What a line says, and where it stands. */
  public record Setting(String value, Path file, int line) {
    /** The place for a message. */
    String place() {
      return file + " line " + line;
    }
  }

  private final Map<String, Setting> settings;

  private ConfigFile(Map<String, Setting> settings) {
    this.settings = settings;
  }

  /**
   * Reads a file.
   *
   * @param names that may be set
   * @throws ProgramException that says what is wrong, where, and what is allowed
   */
  public static ConfigFile read(Path file, Collection<String> names) {
    Map<String, Setting> settings = new HashMap<>();
    List<String> lines = text(file).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      // Copied from a web page, a space may be one that does not break.
      String line = lines.get(i).replace('\u00a0', ' ').strip();
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      Matcher said = SETTING.matcher(line);
      if (!said.matches()) {
        throw new ProgramException(
            file + " line " + (i + 1) + ": '" + name(line) + "' is not followed by = and a value");
      }
      String name = said.group("name").toLowerCase(Locale.ROOT);
      Setting setting = new Setting(value(said.group("value").strip()), file, i + 1);
      if (!names.contains(name)) {
        throw new ProgramException(
            setting.place()
                + ": there is no setting '"
                + name
                + "'; there are "
                + String.join(", ", new TreeSet<>(names)));
      }
      Setting before = settings.putIfAbsent(name, setting);
      if (before != null) {
        throw new ProgramException(
            setting.place() + ": " + name + " is set already, in line " + before.line());
      }
    }
    return new ConfigFile(settings);
  }

  /** The rest of a line may be a secret. */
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
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new ProgramException("the file " + file + " is longer than " + MAX_BYTES + " bytes");
      }
      return UserText.decode(bytes);
    } catch (NoSuchFileException e) {
      throw new ProgramException("there is no file " + file, e);
    } catch (IOException e) {
      throw new ProgramException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  /** What it sets a name to. An empty value sets nothing, as with variables. */
  public Optional<Setting> find(String name) {
    return Optional.ofNullable(settings.get(name)).filter(setting -> !setting.value().isEmpty());
  }
}

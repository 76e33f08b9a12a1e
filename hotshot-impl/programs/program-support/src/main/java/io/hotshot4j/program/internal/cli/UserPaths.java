package io.hotshot4j.program.internal.cli;

import io.hotshot4j.program.internal.file.Directories;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.TypeConversionException;

/**
 * Converts every path that a program takes. Straight quotes are removed, and {@code ~} and
 * variables are replaced. Other syntax is refused, unless it is part of a name that exists. Files
 * never choose between two meanings: a path that has two is refused, because the wrong data
 * directory would give a node a new identity.
 */
final class UserPaths {
  private static final Pattern QUOTED = Pattern.compile("([\"'])((?:(?!\\1).)*)\\1");
  private static final Pattern VARIABLE =
      Pattern.compile("\\$\\{([A-Za-z_]\\w*)}|(?<![\\p{L}\\p{N}$}])\\$([A-Za-z_]\\w*)");

  /** Matches syntax that is not supported, and characters that get into a name by accident. */
  private static final Pattern STRAY =
      Pattern.compile("(?U)^[\\s\"'\u201c\u2018~@]|\\s$|\\\\ |[$\\p{Cntrl}\ufffd]");

  /** Matches a comment or a further setting at the end of a line. */
  private static final Pattern LINE_END =
      Pattern.compile("(?:^|\\s+|(?<=/))(?:[#;]|//(?!\\S)).*|[#=].*");

  /**
   * A path as the user wrote it.
   *
   * @param isArgument whether it is from the command line
   * @param isQuoted whether its configuration file had it in quotes
   * @param file the configuration file that it is from
   */
  record Written(String text, boolean isArgument, boolean isQuoted, Optional<Path> file) {
    static Written argument(String text) {
      return new Written(text, true, false, Optional.empty());
    }

    static Written variable(String text) {
      return new Written(text, false, false, Optional.empty());
    }

    static Written setting(ConfigFile.Setting line) {
      return new Written(line.value(), false, line.isQuoted(), Optional.of(line.file()));
    }
  }

  private final Map<String, String> environment;
  private final Path workingDirectory;

  /** Creates a converter. {@code workingDirectory} is the empty path, except in tests. */
  UserPaths(Map<String, String> environment, Path workingDirectory) {
    this.environment = environment;
    this.workingDirectory = workingDirectory;
  }

  /**
   * Converts the user's text to a path.
   *
   * @throws TypeConversionException if the text is empty, ambiguous or not a valid path
   */
  Path path(Written written) {
    return locate(meaning(written), written);
  }

  /** Converts the user's text to a data directory, or to none if it is {@code memory}. */
  Storage storage(Written written) {
    return new Storage(pathUnless("memory", written));
  }

  /** Converts the user's text to a list of observers, or to none if it is {@code any}. */
  Observers observers(Written written) {
    return new Observers(pathUnless("any", written));
  }

  private Optional<Path> pathUnless(String word, Written written) {
    String text = meaning(written);
    return text.equals(word) ? Optional.empty() : Optional.of(locate(text, written));
  }

  /** Resolves a path. A relative one in a configuration file refers to that file's directory. */
  private Path locate(String text, Written written) {
    Path here = resolve(text);
    Path directory =
        written.file().map(it -> it.toAbsolutePath().resolveSibling("")).orElse(workingDirectory);
    if (Path.of(text).isAbsolute() || Directories.isSame(directory, workingDirectory)) {
      return here;
    }
    Path beside = directory.resolve(text);
    if (exists(beside) && !exists(here)) {
      return beside;
    }
    String choice =
        here.toAbsolutePath() + (exists(here) && !exists(beside) ? "" : " or " + beside);
    throw refusal(text, "depends on the working directory: write " + choice);
  }

  private String meaning(Written written) {
    Matcher quoted = QUOTED.matcher(written.text());
    String text = quoted.matches() ? quoted.group(2) : written.text();
    if (text.isBlank()) {
      throw new TypeConversionException("the path is empty: name a file or directory");
    }
    boolean isRestOfLine = !written.isArgument() && !written.isQuoted() && !quoted.matches();
    boolean hasHome = text.equals("~") || text.startsWith("~/");
    String rest = expand(hasHome ? text.substring(1) : text);
    String meant = hasHome ? home(text) + rest : rest;
    String existing = existingPart(text);
    String literal = exists(resolve(written.text())) ? written.text() : text;
    if (!meant.startsWith(existing) || !literal.equals(text)) {
      throw refusal(
          written.text(),
          "could be %s, or %s: write the one that is in use, and rename it if it has a $"
              .formatted(meant, resolve(literal).toAbsolutePath()));
    }
    if (has(STRAY, rest, existing)
        || (isRestOfLine && has(LINE_END, rest, existing))
        || wasRewritten(written, rest)) {
      throw refusal(text, advice(text, isRestOfLine));
    }
    return meant;
  }

  /** Returns whether a pattern matches a path after the part that exists. */
  private static boolean has(Pattern syntax, String path, String existing) {
    return syntax.matcher(path).find(existing.length());
  }

  /**
   * Returns whether release 0.8 changed this name before it looked for it, so that a node's state
   * is elsewhere even if the name exists.
   */
  private static boolean wasRewritten(Written written, String path) {
    return (!written.isArgument() && (path.contains("$$") || path.contains("${")))
        || (written.file().isPresent() && written.text().contains("\u00a0"));
  }

  /** Returns the longest part of a path that exists exactly as written, from its start. */
  private String existingPart(String text) {
    String part = text.matches("(?sU)\\s.*") ? "" : text;
    while (!part.isEmpty() && !exists(resolve(part))) {
      part = part.substring(0, part.lastIndexOf('/', part.length() - 2) + 1);
    }
    return part;
  }

  /** Replaces the variables that are set. */
  private String expand(String text) {
    return VARIABLE
        .matcher(text)
        .replaceAll(found -> {
          String value = environment.getOrDefault(found.group().replaceAll("[${}]", ""), "");
          return Matcher.quoteReplacement(value.isEmpty() ? found.group() : value);
        });
  }

  private String home(String text) {
    return home(environment)
        .orElseThrow(
            () -> refusal(text, "begins with ~, but HOME is not set: write an absolute path"));
  }

  /** Returns the user's home directory, if it is known. */
  static Optional<String> home(Map<String, String> environment) {
    String home = environment.getOrDefault("HOME", "");
    return Optional.of(home.isEmpty() ? System.getProperty("user.home", "") : home)
        .filter(it -> Path.of(it).isAbsolute());
  }

  /** Returns why a path is refused, and what to write instead. */
  private String advice(String text, boolean isRestOfLine) {
    String expanded = expand(text);
    // Picocli knows forms such as ${NAME:-default}, and replaces them in a command's name.
    String line = String.valueOf(CommandSpec.create().name(expanded).name());
    Matcher unset = VARIABLE.matcher(expanded);
    if (unset.find()) {
      return "uses " + unset.group() + ", which is not set: write the path out";
    }
    if (text.contains("\ufffd")) {
      return "is not valid text in this locale: use UTF-8 names and a UTF-8 locale";
    }
    if (line.equals(expanded) && line.contains("$")) {
      return "has $ inside a name: write a variable as ${NAME}, or create that name first";
    }
    String bare = isRestOfLine ? LINE_END.matcher(line).replaceFirst("") : line;
    String likely =
        bare.replaceAll("(?U)^[\\s\"'\u201c\u2018]+|[\\s\"'\u201d\u2019]+$|\"", "")
            .replaceAll("\\\\ |\u00a0", " ")
            .replaceFirst("^@", "./@");
    boolean isGuess = likely.isEmpty() || likely.equals(text) || likely.matches("~[^/].*|.*null.*");
    return "is ambiguous: write "
        + (isGuess || text.contains("=") ? "a plain absolute path" : likely)
        + (bare.equals(line) ? "" : ", or put it in quotes if all of it is the name");
  }

  private Path resolve(String text) {
    try {
      return workingDirectory.resolve(text);
    } catch (InvalidPathException e) {
      throw refusal(
          text,
          "is not a valid path (%s); other characters than ASCII need a locale such as LC_ALL=C.UTF-8"
              .formatted(e.getReason()));
    }
  }

  private static boolean exists(Path path) {
    return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
  }

  private static TypeConversionException refusal(String text, String why) {
    return new TypeConversionException(("'" + text + "' " + why).replaceAll("\\p{Cntrl}", " "));
  }
}

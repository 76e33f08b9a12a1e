package io.hotshot4j.program.internal.cli;

import com.google.common.base.CharMatcher;
import io.hotshot4j.program.internal.file.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.TypeConversionException;

/**
 * Converts every path that a program takes. A path that exists exactly as written is used as it is.
 * Any other is read as a shell would read it, and is refused if that is ambiguous.
 */
final class UserPaths {
  private static final Pattern QUOTED =
      Pattern.compile(
          "(?:\"([^\"]*)\"|'([^']*)'|\u201c(.*)\u201d|\u2018(.*)\u2019)(?:\\s*(?:#|;|//).*)?");
  private static final Pattern OPEN_QUOTE = Pattern.compile("^[\"'\u201c\u2018]");
  private static final Pattern COMMENT = Pattern.compile("(?:^|\\s+)(?:#|;|//)(?:\\s.*)?$");
  private static final Pattern PERHAPS_COMMENT = Pattern.compile("(?:^|\\s)[#;]|#\\s");
  private static final Pattern HOME = Pattern.compile("^~([A-Za-z_][\\w-]*)?(?=/|$)");
  private static final Pattern VARIABLE =
      Pattern.compile("\\$\\{([A-Za-z_]\\w*)}|(?<![\\p{L}\\p{N}])\\$([A-Za-z_]\\w*)");

  /**
   * A path as the user wrote it, before quotes are removed and variables are expanded.
   *
   * @param mayHaveComment whether it is the unquoted rest of a line that no shell has read
   * @param file the configuration file that it is from
   */
  record Written(String text, boolean mayHaveComment, Optional<Path> file) {
    static Written argument(String text) {
      return new Written(text, false, Optional.empty());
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
   * Converts the user's text to a path. A relative path from a configuration file is resolved
   * against the working directory, unless it exists only in that file's directory.
   *
   * @throws TypeConversionException if the text is empty, ambiguous or not a valid path
   */
  Path path(Written written) {
    String text = meaning(written);
    Path here = resolve(text);
    return beside(written, text).filter(other -> !exists(here) && exists(other)).orElse(here);
  }

  /**
   * Converts the user's text to a data directory, or to no directory if it is {@code memory}. If a
   * relative path could refer to the working directory or to the configuration file's, the one with
   * a node's state is preferred, because the wrong one would give the node a new identity.
   */
  Storage storage(Written written) {
    if (written.text().isEmpty() && Directories.holdsState(workingDirectory)) {
      return new Storage(Optional.of(workingDirectory));
    }
    String text = meaning(written);
    if (text.equals("memory")) {
      return new Storage(Optional.empty());
    }
    Path here = resolve(text);
    return new Storage(
        Optional.of(
            beside(written, text)
                .filter(other -> exists(other) && !Directories.holdsState(here))
                .filter(other -> Directories.holdsState(other) || !exists(here))
                .orElse(here)));
  }

  /** Returns whether a value names an existing data directory. */
  boolean holdsState(Written written) {
    try {
      return storage(written).directory().filter(Directories::holdsState).isPresent();
    } catch (TypeConversionException e) {
      return false;
    }
  }

  /**
   * Returns whether a path from a configuration file was resolved against the working directory
   * instead of that file's directory, so that a start from elsewhere would not find it.
   */
  boolean dependsOnWorkingDirectory(Written written, Path converted) {
    return beside(written, converted.toString()).isPresent();
  }

  /**
   * Resolves a relative path against its configuration file's directory. Returns empty if the path
   * is absolute or not from such a file, or if that directory is the working directory.
   */
  private Optional<Path> beside(Written written, String text) {
    Path working = workingDirectory.toAbsolutePath().normalize();
    return written
        .file()
        .map(file -> file.toAbsolutePath().resolveSibling(""))
        .filter(directory -> !Path.of(text).isAbsolute() && !isSame(directory, working))
        .map(directory -> directory.resolve(text));
  }

  private static boolean isSame(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException e) {
      return false;
    }
  }

  private String meaning(Written written) {
    String text = written.text();
    Predicate<String> isThere = name -> !name.isEmpty() && exists(resolve(name));
    if (isThere.test(text)) {
      return text;
    }
    String bare = bare(written);
    if (bare.isEmpty()) {
      throw new TypeConversionException("the path is empty: name a file or directory");
    }
    if (bare.indexOf('\ufffd') >= 0) {
      throw refusal(text, "is not valid text in this locale: use UTF-8 names and a UTF-8 locale");
    }
    return isThere.test(bare) ? bare : expand(bare);
  }

  /** Returns a path's text without surrounding white space, quotes and a trailing comment. */
  private String bare(Written written) {
    String text = CharMatcher.whitespace().trimFrom(written.text());
    Matcher quoted = QUOTED.matcher(text);
    if (quoted.matches()) {
      return Stream.of(1, 2, 3, 4)
          .flatMap(group -> Stream.ofNullable(quoted.group(group)))
          .findFirst()
          .orElseThrow();
    }
    int known = existingPart(text);
    String rest = text.substring(known);
    if (known == 0 && OPEN_QUOTE.matcher(rest).find()) {
      throw refusal(text, "begins with a quote but does not end with it: quote the whole path");
    }
    if (written.mayHaveComment()) {
      rest = COMMENT.matcher(rest).replaceFirst("");
      if (PERHAPS_COMMENT.matcher(rest).find()) {
        throw refusal(text, "may end with a comment: remove the comment, or quote the path");
      }
    }
    return text.substring(0, known) + rest.replace("\\ ", " ");
  }

  /** Replaces {@code ~} and variables, except in the names of directories that exist. */
  private String expand(String text) {
    Matcher home = HOME.matcher(text);
    boolean hasHome = home.find();
    int known = hasHome ? home.end() : text.startsWith("$") ? 0 : existingPart(text);
    String start = hasHome ? home(text, home.group()) : text.substring(0, known);
    return start
        + VARIABLE
            .matcher(text.substring(known))
            .replaceAll(found -> Matcher.quoteReplacement(variable(text, found.group())));
  }

  private String home(String text, String tilde) {
    if (!tilde.equals("~") && !tilde.equals("~" + System.getProperty("user.name"))) {
      throw refusal(text, "begins with another user's home directory: write it out");
    }
    String home = environment.getOrDefault("HOME", "");
    String found = home.isEmpty() ? System.getProperty("user.home", "") : home;
    if (!Path.of(found).isAbsolute()) {
      throw refusal(text, "begins with ~, but HOME is not set: write an absolute path");
    }
    return found;
  }

  private String variable(String text, String reference) {
    String name = reference.replaceAll("[${}]", "");
    String value = environment.getOrDefault(name, "");
    if (value.isEmpty()) {
      throw refusal(text, "uses the variable " + name + ", which is not set: write the path out");
    }
    return value;
  }

  /**
   * Returns the length of the longest prefix of a path that ends in a slash and names an existing
   * directory, or 0.
   */
  private int existingPart(String text) {
    int end = text.lastIndexOf('/') + 1;
    while (end > 0 && !Files.isDirectory(resolve(text.substring(0, end)))) {
      end = text.lastIndexOf('/', end - 2) + 1;
    }
    return end;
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
    return new TypeConversionException("'" + text.replaceAll("\\p{Cntrl}", " ") + "' " + why);
  }
}

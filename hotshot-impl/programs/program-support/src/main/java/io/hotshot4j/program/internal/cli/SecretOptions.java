package io.hotshot4j.program.internal.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Detects a secret that is given in the wrong place, such as a key instead of its file's name, and
 * refuses it before another error message can quote it.
 */
final class SecretOptions {
  private static final int MIN_WORDS = 12;

  /** Matches a private key in hex or PEM, or a mnemonic. */
  private static final Pattern KEY =
      Pattern.compile(
          "(?s)[^\\w/]*(0[xX])?\\p{XDigit}{60,}\\W*|.*PRIVATE KEY-.*|([^\\p{L}/]*+\\p{L}++[,\\s]){11}[^/]*");

  private SecretOptions() {}

  /**
   * Returns whether an option names a file with a password, a token or the secret of a paying L1
   * account. Such a secret, if given directly by mistake, could look like a path.
   */
  static boolean isPasswordFile(OptionSpec option) {
    return option.longestName().matches(".*-(password|token|payer)-file");
  }

  /**
   * Refuses a secret that is given in place of its file's name, or a mnemonic without quotes.
   *
   * @param arguments the command line, in order
   * @param preset the value from the environment or a configuration file
   */
  static void check(
      OptionSpec option,
      List<String> arguments,
      Optional<UserPaths.Written> preset,
      UserPaths paths) {
    String name = option.longestName();
    if (!isPasswordFile(option) && !name.matches(".*-(key|secret|tokens|mnemonic)")) {
      return;
    }
    List<String> words =
        arguments.stream()
            .flatMap(it -> it.startsWith(name + "=") ? Stream.of(it.split("=", 2)) : Stream.of(it))
            .dropWhile(it -> !it.equals(name))
            .skip(1)
            .takeWhile(it -> !it.matches("(?s)--\\w.*"))
            .toList();
    Optional<UserPaths.Written> value =
        words.stream().findFirst().map(UserPaths.Written::argument).or(() -> preset);
    boolean isPath = option.type().equals(Path.class);
    if (isUnquoted(words)
        || (isPath && value.filter(it -> isSecret(option, it, paths)).isPresent())) {
      throw new ParameterException(
          option.command().commandLine(),
          name
              + (isPath
                  ? " takes the name of a file, not the secret itself"
                  : " takes one value; put the words in quotes"));
    }
  }

  /** Returns an error's message, without unknown arguments if they may contain a secret. */
  static String message(ParameterException error) {
    List<String> unknown =
        error instanceof UnmatchedArgumentException e ? e.getUnmatched() : List.of();
    if (!isUnquoted(unknown)
        && unknown.stream()
            .noneMatch(it -> KEY.matcher(it.replaceFirst("^[\\w-]+=", "")).matches())) {
      return String.valueOf(error.getMessage());
    }
    String first = unknown.getFirst().split("[=\\s]", 2)[0];
    return "unknown %s; the rest is not shown, because it looks like a secret"
        .formatted(first.matches("--[a-z1-]{1,40}") ? "option " + first : "argument");
  }

  private static boolean isUnquoted(List<String> words) {
    return words.stream().filter(it -> it.matches("\\W?\\p{L}+\\W?")).count() >= MIN_WORDS - 1;
  }

  private static boolean isSecret(OptionSpec option, UserPaths.Written value, UserPaths paths) {
    boolean isKey = KEY.matcher(value.text()).matches();
    try {
      return !Files.exists(paths.path(value)) && isKey;
    } catch (TypeConversionException _) {
      return isKey || (isPasswordFile(option) && !value.text().isBlank());
    }
  }
}

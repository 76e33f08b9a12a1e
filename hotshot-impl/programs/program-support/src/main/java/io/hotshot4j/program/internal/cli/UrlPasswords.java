package io.hotshot4j.program.internal.cli;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Refuses a URL with a password or token on a command line, which every local user can read. */
final class UrlPasswords {
  /** Matches user information. Even without a colon it is a secret: an API key or a token. */
  private static final Pattern USER = Pattern.compile("://[^/?#]*@");

  /** Matches a password with a delimiter in it, which makes a URL seem to have no valid port. */
  private static final Pattern UNENCODED = Pattern.compile("://[^/?#:\\[,]*:(?!\\d*[/?#,])[^,]*@");

  private static final Pattern PARAMETER =
      Pattern.compile("(?i)(://|jdbc:).*[?&;][\\w.-]*(password|passwd|pwd)=[^&;]");

  /** Matches the start of a CDN server's URL, which names the server's public key. */
  private static final Pattern SERVER_KEY = Pattern.compile("(?i)^\\s*tls://[^/?#:@]*@");

  private UrlPasswords() {}

  /**
   * Throws if an argument has such a URL. The message does not quote it.
   *
   * @param variables returns the environment variable of an option, or "" if it has none
   */
  static void refuse(
      CommandSpec program, List<String> arguments, Function<OptionSpec, String> variables) {
    Optional<OptionSpec> expecting = Optional.empty();
    for (String argument : arguments) {
      Optional<OptionSpec> named = named(program, argument);
      Optional<OptionSpec> option = named.isPresent() ? named : expecting;
      String value =
          named.isPresent() ? argument.replaceFirst("^(--[\\w-]+|-\\w)=?", "") : argument;
      if (hasPassword(option.map(OptionSpec::longestName).orElse(""), value)) {
        throw new ParameterException(
            program.commandLine(),
            "%s has a password or token in a URL, which other users of this machine can read: %s"
                .formatted(
                    option.map(OptionSpec::longestName).orElse("an argument"),
                    remedy(program, option.map(variables).orElse(""))));
      }
      expecting = named.filter(it -> value.isEmpty() && it.arity().max() > 0);
    }
  }

  /** Returns the option that an argument starts with, as in {@code --url=...} or {@code -c...}. */
  private static Optional<OptionSpec> named(CommandSpec program, String argument) {
    String name = argument.replaceFirst("(?s)^(--[\\w-]+|-\\w).*", "$1");
    return Optional.ofNullable(program.optionsMap().get(name));
  }

  private static boolean hasPassword(String option, String value) {
    return switch (option) {
      case "--nats-url" -> value.contains("@"); // Its scheme is optional.
      case "--cdn-url" -> hasPassword("", SERVER_KEY.matcher(value).replaceFirst("tls://"));
      default -> Stream.of(USER, UNENCODED, PARAMETER).anyMatch(it -> it.matcher(value).find());
    };
  }

  private static String remedy(CommandSpec program, String variable) {
    if (variable.isEmpty()) {
      return "remove it";
    }
    boolean hasFile = program.findOption(ServiceArguments.CONFIG) != null;
    return "put the URL into " + variable + (hasFile ? ", or into the file of --config" : "");
  }
}

package io.hotshot4j.program.internal.options;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.program.internal.cli.Sources;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base class of a group of options, which checks their values after parsing. */
public abstract class Arguments {
  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec spec;

  /** Parses an option's value as a list of public keys, separated by commas or white space. */
  final List<PublicKey> keys(String option, String value) {
    return parse(option, () -> split(value).stream().map(Arguments::key).toList());
  }

  /**
   * Parses a public key of exactly 64 hex digits. A shortened key, as in some log lines, is
   * refused, because in an option such as {@code --deny-keys} it would match nobody.
   */
  public static PublicKey key(String hex) {
    if (!hex.matches("(0[xX])?\\p{XDigit}{64}")) {
      throw new IllegalArgumentException(
          "each key must be 64 hex digits, as 'members status' prints them");
    }
    return PublicKey.parse(hex.toLowerCase(Locale.ROOT));
  }

  private static List<String> split(String list) {
    return Stream.of(list.split("[,\\s]+")).filter(item -> !item.isEmpty()).distinct().toList();
  }

  protected final List<String> items(String option, String list) {
    List<String> items = split(list);
    if (items.isEmpty() && firstSet(List.of(option)).isPresent()) {
      throw wrong(option + " is empty: list at least one address, or remove the option");
    }
    return items;
  }

  protected final <T> T parse(String option, Supplier<T> parser) {
    try {
      return parser.get();
    } catch (IllegalArgumentException e) {
      throw wrong("Invalid value for option '" + option + "': " + e.getMessage());
    }
  }

  protected final Optional<String> firstSet(List<String> options) {
    return options.stream().flatMap(name -> Sources.whereSet(program(), name).stream()).findFirst();
  }

  /** Returns the whole command's specification; {@code spec} may be only an enclosing mixin's. */
  private CommandSpec program() {
    return Objects.requireNonNull(spec).commandLine().getCommandSpec();
  }

  protected final ParameterException wrong(String message) {
    return new ParameterException(program().commandLine(), message);
  }
}

package io.hotshot4j.program.internal.cli;

import com.google.common.io.Resources;
import io.hotshot4j.program.internal.ProgramException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses the environment variables that seem meant for a command, but that no program reads. A
 * misspelt one would silently leave its setting at the default.
 */
public final class KnownVariables {
  private static final List<String> PREFIXES =
      List.of(
          "ESPRESSO_CDN_SERVER_",
          "ESPRESSO_KEYGEN_",
          "ESPRESSO_SEQUENCER_",
          "ESPRESSO_STAKE_",
          "ESPRESSO_VERIFY_",
          "ESPRESSO_ZKEVM_",
          "ROLLUP_");

  private static final Pattern ASSIGNMENT =
      Pattern.compile("((?:" + String.join("|", PREFIXES) + ")[A-Z0-9_]+)\\s*=");

  /** The command's variables, by their own names and by those that their options suggest. */
  private final Map<String, String> own = new TreeMap<>();

  private final Set<String> prefixes = new TreeSet<>();

  /** Creates the check for a command with these variables, by option name. */
  KnownVariables(Map<String, String> variables, ProgramNames names) {
    variables.values().stream()
        .flatMap(it -> Stream.of(it.split(" or ")))
        .forEach(it -> own.put(it, it));
    own.keySet().forEach(name -> prefixOf(name).ifPresent(prefixes::add));
    if (prefixes.isEmpty()) {
      prefixes.add(names.prefix());
    }
    variables.forEach((option, variable) ->
        prefixes.forEach(prefix -> own.putIfAbsent(of(prefix, option), variable.split(" ", 2)[0])));
  }

  /**
   * Returns an option's usual variable: {@code P_LOG_LEVEL} for {@code P_} and {@code --log-level}.
   */
  static String of(String prefix, String option) {
    return prefix + option.substring(2).replace('-', '_').toUpperCase(Locale.ROOT);
  }

  /**
   * Returns the variables that a command must accept even if it does not read them, because another
   * command or program with the same prefix does.
   */
  public static Set<String> shared() {
    try {
      return Resources.readLines(
              Objects.requireNonNull(KnownVariables.class.getResource("variables.txt")),
              StandardCharsets.UTF_8)
          .stream()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .collect(Collectors.toCollection(TreeSet::new));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the name of a program's variable that is assigned within a value. */
  static Optional<String> assignedIn(String value) {
    return ASSIGNMENT.matcher(value).results().findFirst().map(it -> it.group(1));
  }

  private static Optional<String> prefixOf(String name) {
    return PREFIXES.stream().filter(name::startsWith).findFirst();
  }

  /** Returns the prefixes of the command's variables, or that of its program if it has none. */
  Set<String> prefixes() {
    return prefixes;
  }

  /**
   * Throws a {@link ProgramException} if a variable is unknown, or has another joined to its value.
   * The message has no value in it, because that may be a secret.
   */
  void check(Map<String, String> environment) {
    List<String> names = environment.keySet().stream().filter(this::seemsOurs).sorted().toList();
    for (String name : names) {
      Optional<String> joined = assignedIn(environment.getOrDefault(name, ""));
      if (joined.isPresent()) {
        throw new ProgramException(
            "the value of the environment variable %s ends in another setting, %s: put each on its own line%s"
                .formatted(shown(name), joined.get(), JoinedLines.caution(name)));
      }
    }
    Set<String> shared = names.isEmpty() ? Set.of() : shared();
    List<String> unknown =
        names.stream()
            .filter(name -> !own.containsValue(name) && !shared.contains(name))
            .map(name ->
                shown(name)
                    + nearest(normal(name), shared)
                        .map(it -> " (did you mean " + it + "?)")
                        .orElse(""))
            .toList();
    if (!unknown.isEmpty()) {
      throw new ProgramException(
          "unknown environment variable %s: correct or unset it"
              .formatted(String.join(", ", unknown)));
    }
  }

  /** Returns whether a name has one of the prefixes, or is one typing error from a variable. */
  private boolean seemsOurs(String name) {
    String normal = normal(name);
    return prefixes.stream().anyMatch(normal::startsWith)
        || own.keySet().stream().anyMatch(it -> Spelling.isOneErrorApart(it, normal));
  }

  private static String normal(String name) {
    return name.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  private static String shown(String name) {
    return name.replaceFirst("(?s)[\\s:].*", " ...");
  }

  /** Returns the variable that a name most likely stands for. The command's own come first. */
  private Optional<String> nearest(String name, Set<String> shared) {
    Map<String, String> all = new LinkedHashMap<>(own);
    shared.stream()
        .filter(it -> prefixes.stream().anyMatch(it::startsWith))
        .forEach(it -> all.putIfAbsent(it, it));
    int letters = name.length() - prefixOf(name).orElse("").length();
    return Spelling.nearest(name, all.keySet(), letters / 2).map(all::get);
  }
}

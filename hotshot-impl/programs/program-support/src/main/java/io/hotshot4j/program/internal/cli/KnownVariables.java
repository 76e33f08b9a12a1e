package io.hotshot4j.program.internal.cli;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** The environment variables that the programs read. */
final class KnownVariables {
  private static final List<String> PREFIXES =
      List.of(
          "ESPRESSO_CDN_SERVER_",
          "ESPRESSO_KEYGEN_",
          "ESPRESSO_SEQUENCER_",
          "ESPRESSO_STAKE_",
          "ESPRESSO_VERIFY_",
          "ESPRESSO_ZKEVM_",
          "ROLLUP_");

  private KnownVariables() {}

  /**
   * Returns an option's usual variable: {@code P_LOG_LEVEL} for {@code P_} and {@code --log-level}.
   */
  static String of(String prefix, String option) {
    return prefix + option.substring(2).replace('-', '_').toUpperCase(Locale.ROOT);
  }

  /** Returns the prefixes of a command's variables, or that of its program if it reads none. */
  static Set<String> prefixes(Collection<String> variables, ProgramNames names) {
    Set<String> found = new TreeSet<>(PREFIXES);
    found.removeIf(prefix -> variables.stream().noneMatch(name -> name.startsWith(prefix)));
    return found.isEmpty() ? Set.of(names.prefix()) : found;
  }
}

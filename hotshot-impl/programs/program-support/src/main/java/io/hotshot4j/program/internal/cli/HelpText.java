package io.hotshot4j.program.internal.cli;

import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Adapts the help of shared options to the program that offers them.
 *
 * @param descriptions replaces the text of some options
 * @param hidden the options to leave out
 */
public record HelpText(Map<String, String> descriptions, Set<String> hidden) {
  /**
   * Changes the descriptions of a command's options and hides some, as this record specifies.
   * Picocli's options are immutable, so all are replaced, which keeps their order.
   */
  public void applyTo(CommandSpec spec) {
    for (OptionSpec option : List.copyOf(spec.options())) {
      String name = option.longestName();
      OptionSpec.Builder copy = option.toBuilder().hidden(option.hidden() || hidden.contains(name));
      if (descriptions.containsKey(name)) {
        copy.description(descriptions.get(name));
      }
      spec.remove(option).addOption(copy.build());
    }
  }
}

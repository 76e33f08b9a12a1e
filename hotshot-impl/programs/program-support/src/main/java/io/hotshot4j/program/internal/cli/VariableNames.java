package io.hotshot4j.program.internal.cli;

import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Adds environment variable names to option descriptions, so that programs can share an option and
 * still use different variables for it. Also fills the placeholders in help text from {@link
 * ProgramNames}.
 */
final class VariableNames extends ResourceBundle {
  private static final String VARIABLE = " [env: ";
  private static final String DEFAULT = " [default: ";

  private final Map<String, String> descriptions = new HashMap<>();

  private final Map<String, String> placeholders;

  private VariableNames(ProgramNames names) {
    placeholders = names.placeholders();
  }

  /** Adds each option's environment variable to its description. */
  static void describe(CommandSpec program, ProgramNames own, Map<String, String> variables) {
    // Install the placeholders first, because reading a description already fills them in.
    program.resourceBundle(new VariableNames(own));
    VariableNames names = new VariableNames(own);
    for (OptionSpec option : program.options()) {
      String variable = variables.get(option.longestName());
      String said = String.join(" ", option.description());
      if (variable != null && !said.contains(VARIABLE)) {
        int end = said.contains(DEFAULT) ? said.indexOf(DEFAULT) : said.length();
        names.descriptions.put(
            option.longestName().replaceFirst("^-+", ""),
            said.substring(0, end) + VARIABLE + variable + "]" + said.substring(end));
      }
    }
    program.resourceBundle(names);
  }

  @Override
  protected @Nullable Object handleGetObject(String key) {
    return descriptions.getOrDefault(key, placeholders.get(key));
  }

  @Override
  public Enumeration<String> getKeys() {
    return Collections.enumeration(descriptions.keySet());
  }
}

package io.hotshot4j.harness;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the list of variables that all commands accept with those that a program reads. */
public final class SharedVariables {
  private SharedVariables() {}

  /**
   * Returns the variables with a prefix that the help names but the list lacks, and those in the
   * list that the program neither reads nor refuses as removed.
   *
   * @param parse parses the main command with an environment
   */
  public static List<String> differences(
      String prefix, Set<String> listed, Stream<String> help, Consumer<Map<String, String>> parse) {
    Pattern name = Pattern.compile("\\b" + prefix + "\\w+");
    List<String> named =
        help.flatMap(line -> name.matcher(line).results())
            .map(MatchResult::group)
            .distinct()
            .toList();
    return Stream.concat(
            named.stream()
                .filter(it -> !listed.contains(it))
                .map(it -> "variables.txt lacks " + it),
            listed.stream()
                .filter(it -> it.startsWith(prefix) && !named.contains(it) && !isRemoved(it, parse))
                .map(it -> "variables.txt has the unused " + it))
        .toList();
  }

  private static boolean isRemoved(String variable, Consumer<Map<String, String>> parse) {
    try {
      parse.accept(Map.of(variable, "true"));
      return false;
    } catch (RuntimeException e) {
      return String.valueOf(e.getMessage()).contains(variable + " is no longer supported");
    }
  }
}

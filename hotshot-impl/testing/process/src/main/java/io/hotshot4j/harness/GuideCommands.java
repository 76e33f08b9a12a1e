package io.hotshot4j.harness;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads the commands in the shell blocks of the README and the guides. */
public final class GuideCommands {
  private GuideCommands() {}

  /**
   * Returns the arguments of each call of a program. There must be at least one.
   *
   * @param pages paths from {@code doc}; none for all pages but those for contributors
   */
  public static List<List<String>> of(String program, String... pages) {
    Path root = Program.launchers().resolve("../..");
    ProcessBuilder script =
        new ProcessBuilder(root + "/hotshot-impl/testing/checks/guide-commands", program);
    Stream.of(pages).forEach(page -> script.command().add(root + "/doc/" + page));
    List<String> lines = Program.run(script).lines().toList();
    if (lines.isEmpty()) {
      throw new ScenarioException("no guide calls " + program);
    }
    return lines.stream()
        .map(line -> line.isEmpty() ? List.<String>of() : List.of(line.split("\t", -1)))
        .toList();
  }
}

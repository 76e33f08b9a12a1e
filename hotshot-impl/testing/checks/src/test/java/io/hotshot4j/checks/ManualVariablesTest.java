package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A reader may export the shell variables of the manual, so no program may refuse them. */
class ManualVariablesTest {
  private static final Path ROOT = SourceTree.root();
  private static final Pattern PREFIXED = Pattern.compile("\\$\\{?((?:ROLLUP|ESPRESSO)_\\w+)");

  @Test
  void noneHasThePrefixOfAProgramThatDoesNotKnowIt() throws IOException {
    Set<String> unknown = new TreeSet<>();
    for (Path page : SourceTree.files(ROOT.resolve("doc"), ".md")) {
      PREFIXED.matcher(Files.readString(page)).results().forEach(it -> unknown.add(it.group(1)));
    }
    Path resources = ROOT.resolve("hotshot-impl/programs/program-support/src/main/resources");
    List<String> known =
        Files.readAllLines(resources.resolve("io/hotshot4j/program/internal/cli/variables.txt"));
    known.forEach(unknown::remove);
    assertEquals(Set.of(), unknown);
  }
}

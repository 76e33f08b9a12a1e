package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A switch over a sealed type stops compiling when a case is added; a chain of tests does not. */
@Tag("slow")
class InstanceofChainsTest {
  @Test
  void mainCodeSwitchesOnSealedTypes() throws IOException {
    Path root = SourceTree.root();
    List<Path> sources =
        SourceTree.files(root, ".java").stream()
            .filter(file -> !root.relativize(file).toString().matches(".*src.test.*"))
            .filter(file -> SourceTree.text(file).matches("(?s).*(sealed|instanceof) .*"))
            .toList();
    assertEquals(Set.of(), InstanceofChains.in(sources));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      textBlock =
          """
          1 # if (s instanceof A) {} else if (s instanceof S.B b && ready) {}
          1 # if (s instanceof A) {} else { if (s instanceof B) {} }
          1 # if (s instanceof A()) { return 1; } if (s instanceof B) { return 2; }
          1 # if (s instanceof A) { return 1; } B b = (B) s;
          1 # return s instanceof A ? 1 : s instanceof B ? 2 : 3;
          0 # if (s instanceof A) {} else if (other instanceof B) {}
          0 # if (s instanceof String) {} else if (s instanceof Long) {}
          0 # return switch (s) { case A _ -> 1; case B _ -> 2; };
          """)
  void eachKindOfChainIsFound(int chains, String body, @TempDir Path tree) throws IOException {
    String source =
        "sealed interface S { record A() implements S {} record B() implements S {} static int f() { %s } }";
    Path file = Files.writeString(tree.resolve("S.java"), source.formatted(body));
    assertEquals(chains, InstanceofChains.in(List.of(file)).size());
  }
}

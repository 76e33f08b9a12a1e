package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our node programs use only what an embedder can use, which shows that the API is enough. */
class ProgramsTest {
  private static final Pattern INTERNAL =
      Pattern.compile("\\bio\\.hotshot4j\\.(?!support\\.)(\\w+\\.)*internal\\.[\\w.]+");

  @ParameterizedTest
  @ValueSource(strings = {"sequencer", "evm-node"})
  void usesNoInternalPackageButThoseOfSupport(String program) {
    Path sources = SourceTree.root().resolve("examples/" + program + "/src/main/java");
    List<Path> files = SourceTree.files(sources, ".java");
    assertFalse(files.isEmpty());
    for (Path file : files) {
      assertEquals(List.of(), internals(SourceTree.text(file)), file + ": export what it needs");
    }
  }

  @Test
  void importsAndQualifiedNamesAreFound() {
    String source =
        """
        import static io.hotshot4j.query.internal.A.b;
        import io.hotshot4j.support.internal.json.Json;
        import io.hotshot4j.query.store.QueryStore;
        class C extends io.hotshot4j.transport.tcp.internal.mesh.D {}
        """;
    assertEquals(
        List.of("io.hotshot4j.query.internal.A.b", "io.hotshot4j.transport.tcp.internal.mesh.D"),
        internals(source));
  }

  private static List<String> internals(String source) {
    return INTERNAL.matcher(source).results().map(MatchResult::group).toList();
  }
}

package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Our node programs use only the API, the support modules and the packages {@code internal.shared},
 * which shows that the API is enough to run a node.
 */
class ProgramsTest {
  private static final Pattern INTERNAL =
      Pattern.compile(
          "\\bio\\.hotshot4j\\.(?!(?:support|ethereum|program|server\\.internal\\.log)\\b)(\\w+\\.)*internal\\.(?!shared\\.)[\\w.]+");

  /** The modules whose internal packages one program may use, because it is their front end. */
  private static final Map<String, String> OWN_PROGRAMS =
      Map.of("adaptor", "examples/l2-adaptor", "server", Part.SERVER.directory());

  private static final Pattern ETHEREUM_KEY = Pattern.compile("[Ee]thereumKey");
  private static final Pattern SIGN = Pattern.compile("\\.sign\\(|(?<!this)::sign\\b");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "examples/sequencer",
        "examples/evm-node",
        "examples/l2-adaptor",
        "examples/contracts",
        "hotshot-impl/programs/program-support",
        "hotshot-impl/programs/server"
      })
  void usesNoInternalPackageThatIsNotMeantForIt(String program) {
    Path sources = SourceTree.root().resolve(program + "/src/main/java");
    List<Path> files = SourceTree.files(sources, ".java");
    assertFalse(files.isEmpty());
    for (Path file : files) {
      List<String> used = new ArrayList<>(internals(SourceTree.text(file)));
      used.removeIf(name -> program.equals(OWN_PROGRAMS.get(name.split("\\.")[2])));
      assertEquals(List.of(), used, file + ": export what it needs");
    }
  }

  /** Extends {@link HostRules#onlyNamedClassesUseEthereumKeys}, which sees only the library. */
  @Test
  void onlyNamedClassesSignWithEthereumKeys() {
    List<String> signers =
        Stream.of("sequencer", "evm-node")
            .map(program -> SourceTree.root().resolve("examples/" + program + "/src/main/java"))
            .flatMap(sources -> SourceTree.files(sources, ".java").stream())
            .filter(file -> signsWithEthereumKey(SourceTree.text(file)))
            .map(file -> file.getFileName().toString())
            .toList();
    // The HTTP route signs finalized states of the node's own chain, of which each height has one.
    assertEquals(
        List.of("StateSignatures.java"),
        signers,
        "a member signs for contracts only what it has decided itself");
  }

  private static boolean signsWithEthereumKey(String source) {
    return ETHEREUM_KEY.matcher(source).find() && SIGN.matcher(source).find();
  }

  @Test
  void importsAndQualifiedNamesAreFound() {
    String source =
        """
        import static io.hotshot4j.query.internal.A.b;
        import io.hotshot4j.support.internal.json.Json;
        import io.hotshot4j.query.store.QueryStore;
        import io.hotshot4j.storage.internal.shared.StorageView;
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

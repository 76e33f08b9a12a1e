package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Git with the settings of Windows checks out the same bytes as on Linux. */
class LineEndsTest {
  private static final Map<String, String> FILES =
      Map.of(
          ".ci/run",
          "a\n",
          ".mvn/jvm.config",
          "a\n",
          "examples/guest/run",
          "a\n",
          "README.md",
          "a\n",
          "A.sol",
          "a\n",
          "golden.hex",
          "a\n",
          "hotshot-impl/testing/fuzz/src/test/resources/corpus/a/seed",
          "a\r\nb\n");

  @TempDir private Path tree;

  @Test
  void aCheckoutConvertsNoFile() throws Exception {
    assumeTrue(
        Files.exists(SourceTree.root().resolve(".git")),
        "the host does not support Git: this is not a clone");
    Files.copy(SourceTree.root().resolve(".gitattributes"), tree.resolve(".gitattributes"));
    for (var file : FILES.entrySet()) {
      Files.createDirectories(tree.resolve(file.getKey()).getParent());
      Files.writeString(tree.resolve(file.getKey()), file.getValue());
    }
    git("init");
    git("add", "--force", ".");
    git("checkout-index", "--all", "--prefix=copy/");
    FILES.forEach(
        (name, text) -> assertEquals(text, SourceTree.bytes(tree.resolve("copy/" + name)), name));
  }

  private void git(String... arguments) throws Exception {
    var builder =
        new ProcessBuilder("git", "-c", "core.autocrlf=true", "-c", "core.safecrlf=false");
    builder.command().addAll(List.of(arguments));
    // In a hook, these variables point to the project's own repository.
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    Process git = builder.directory(tree.toFile()).redirectErrorStream(true).start();
    List<String> output = git.inputReader().lines().toList();
    assertEquals(0, git.waitFor(), output::toString);
  }
}

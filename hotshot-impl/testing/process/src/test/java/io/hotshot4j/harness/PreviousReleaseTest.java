package io.hotshot4j.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a repository of two commits, and shell commands in place of Maven. */
class PreviousReleaseTest {
  private static final String BUILD = "cp source built";

  private final Path repository;
  private final Path cache;

  PreviousReleaseTest(@TempDir Path repository, @TempDir Path cache) {
    this.repository = repository;
    this.cache = cache;
  }

  @BeforeEach
  void commitAReleaseAndAChange() {
    assumeTrue(Program.isInstalled("git"), "git is not installed");
    shell(
        """
        commit() { git add .; git -c user.name=test -c user.email=test@test.example commit -m "$1"; }
        git init
        printf old > source
        commit release
        printf new > source
        mkdir -p doc
        printf '| Release %s | `%s` |\\n' 1 0000000 2 $(git rev-parse HEAD) > doc/upgrading.md
        commit change
        """);
  }

  @Test
  void buildsTheLastReleaseOnce() throws Exception {
    assertEquals("old", built(repository, BUILD));
    assertEquals("old", built(repository, "false"));
  }

  @Test
  void discardsABuildThatWasKilled() throws Exception {
    String killed = "echo partial > built; echo $((6 * 7)) files; kill -9 $$";
    var failure = assertThrows(ScenarioException.class, () -> built(repository, killed));
    assertTrue(failure.toString().contains("42 files"), failure::toString);
    assertEquals(List.of(), List.of(cache.toFile().list()));
    assertEquals("old", built(repository, BUILD));
  }

  @Test
  void buildsADeletedTreeAgain() throws Exception {
    ProcessNetwork.wipe(PreviousRelease.tree(repository, cache, "true"));
    assertEquals("old", built(repository, BUILD));
  }

  @Test
  void tellsHowToCompleteAShallowClone() {
    shell("git clone --depth 1 --no-local . shallow");
    var failure =
        assertThrows(ScenarioException.class, () -> built(repository.resolve("shallow"), BUILD));
    assertTrue(failure.toString().contains("git fetch --unshallow"), failure::toString);
  }

  private String built(Path clone, String build) throws IOException, InterruptedException {
    return Files.readString(PreviousRelease.tree(clone, cache, "sh", "-c", build).resolve("built"));
  }

  private void shell(String script) {
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script).directory(repository.toFile());
    // In a git hook, these variables name the real repository.
    shell.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    shell.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    Program.run(shell);
  }
}

package io.hotshot4j.program.internal.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultDirectoriesTest {
  @TempDir Path disk;

  private Path root() {
    return disk.resolve("Application Support/it's");
  }

  private DefaultDirectories directories() {
    return new DefaultDirectories(
        root(), List.of(disk.resolve("installed"), disk.resolve("working")));
  }

  @ParameterizedTest
  @CsvSource({
    "Linux, '', /h/.local/state/hotshot4j",
    "Linux, relative, /h/.local/state/hotshot4j",
    "Linux, /x, /x/hotshot4j",
    "Mac OS X, '', /h/Library/Application Support/hotshot4j",
    "Mac OS X, /x, /x/hotshot4j"
  })
  void theRootIsWhereThePlatformKeepsAUsersState(String system, String variable, Path root) {
    assertEquals(
        Optional.of(root),
        DefaultDirectories.root(Map.of("HOME", "/h", "XDG_STATE_HOME", variable), system));
  }

  @Test
  void testsDoNotUseTheUsersOwnDirectory() {
    assertTrue(DefaultDirectories.named("node").startsWith(Path.of("target").toAbsolutePath()));
  }

  @ParameterizedTest
  @CsvSource({
    "installed, key.pem, ''",
    "working, outbox.log, ''",
    "installed, sequencer-2/key.pem, ''",
    "working, key.pem, .lock",
    "working, key.pem, key.pem"
  })
  void stateInAFormerPlaceIsRefusedWithACommandThatMovesIt(String place, String file, String inNew)
      throws IOException, InterruptedException {
    write(disk.resolve(place).resolve("node").resolve(file), "old");
    if (!inNew.isEmpty()) {
      write(root().resolve("node").resolve(inNew), "new");
    }
    String message =
        String.valueOf(
            assertThrows(ProgramException.class, () -> directories().resolve("node")).getMessage());
    assertEquals(inNew.equals("key.pem"), message.contains("has state too"), message);

    String command = message.substring(message.indexOf("run: ") + "run: ".length());
    assertEquals(0, new ProcessBuilder("sh", "-c", command).start().waitFor(), command);
    assertEquals("old", Files.readString(directories().resolve("node").resolve(file)));
    assertTrue(inNew.isEmpty() || Files.exists(root().resolve("node.replaced-1").resolve(inNew)));
  }

  @Test
  void otherNodesLeftoversAndLinksToTheNewPlaceAreNoObstacle() throws IOException {
    write(disk.resolve("installed/other/key.pem"), "");
    write(disk.resolve("installed/node/.lock"), "");
    write(root().resolve("node/key.pem"), "");
    Files.createSymbolicLink(disk.resolve("working"), root());
    assertEquals(root().resolve("node"), directories().resolve("node"));
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, text);
  }
}

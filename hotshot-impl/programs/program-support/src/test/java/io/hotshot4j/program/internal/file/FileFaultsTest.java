package io.hotshot4j.program.internal.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class FileFaultsTest {
  @TempDir Path root;

  @Test
  void theCauseReplacesTheNameOfTheException() throws IOException {
    Path file = Files.createFile(root.resolve("file"));
    Path link = Files.createSymbolicLink(root.resolve("link"), Path.of("gone"));
    assertEquals(root.resolve("a") + " does not exist", why(() -> Files.size(root.resolve("a"))));
    assertEquals(
        file + " is a file, not a directory",
        why(() -> Files.createDirectories(file.resolve("a"))));
    String dangling = why(() -> Files.createDirectories(link.resolve("a")));
    assertTrue(dangling.startsWith(link + " is a link to gone"), dangling);
    assertEquals("Is a directory", why(() -> Files.readAllBytes(root)));
  }

  @Test
  void aMissingFileIsReportedOnce() {
    IOException cause = assertThrows(IOException.class, () -> Files.size(root.resolve("a")));
    String message = "file not found: a";
    assertEquals(message, FileFaults.explain(new IllegalStateException(message, cause)));
  }

  /** The exception is made up, because root is never denied. */
  @Test
  void aDenialNamesOwnerAndMode() throws IOException {
    Path closed = Files.createDirectory(root.resolve("closed"));
    Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("r-x------"));
    String why =
        why(() -> {
          throw new AccessDeniedException(closed.resolve("lock").toString());
        });
    String owner = Files.getOwner(closed).getName();
    assertTrue(why.contains(closed + " belongs to " + owner + " and has mode r-x------"), why);
  }

  private static String why(Executable step) {
    IOException cause = assertThrows(IOException.class, step);
    return FileFaults.explain(new IllegalStateException(cause.toString(), cause));
  }
}

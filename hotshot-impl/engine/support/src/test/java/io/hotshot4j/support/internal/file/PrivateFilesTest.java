package io.hotshot4j.support.internal.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(OS.WINDOWS)
class PrivateFilesTest {
  private static final SecretFiles.Chmod READ_ONLY =
      (file, _) -> {
        throw new FileSystemException(file.toString(), null, "Read-only file system");
      };

  @TempDir Path directory;

  private static String mode(Path path) throws IOException {
    return Integer.toOctalString((int) Files.getAttribute(path, "unix:mode") % 4096);
  }

  private static Path chmod(String mode, Path path) throws IOException {
    return Files.setAttribute(path, "unix:mode", Integer.parseInt(mode, 8));
  }

  private Path file(String mode, String name) throws IOException {
    Files.createDirectories(directory.resolve(name).resolveSibling(""));
    return chmod(mode, Files.createFile(directory.resolve(name)));
  }

  private boolean isRoot() throws IOException {
    return Files.getAttribute(directory, "unix:uid").equals(0);
  }

  @Test
  void newFilesAndDirectoriesArePrivate() throws IOException {
    Path home = directory.resolve("parent/home");
    DurableFiles.createDirectories(home);
    DurableFiles.write(home.resolve("a"), new byte[1]);
    DurableFiles.rewrite(home.resolve("b"), _ -> {});
    PrivateFiles.prepare(home.resolve("c"));
    DirectoryLock.tryLock(home, "lock").orElseThrow().close();
    assertEquals("700", mode(home));
    for (String name : List.of("a", "b", "c", "lock", "lock.jvm")) {
      assertEquals("600", mode(home.resolve(name)), name);
    }
  }

  @Test
  void aDirectoryIsRestrictedWithItsOwnFilesOnly() throws IOException {
    Path own = file("664", "home/own");
    Path nested = file("644", "home/named/deep/file");
    Path unrelated = file("644", "home/notes.txt");
    Path outside = file("644", "outside");
    Path home = chmod("755", directory.resolve("home"));
    Files.createSymbolicLink(home.resolve("own-link"), outside);
    Files.createSymbolicLink(home.resolve("named/link"), outside);

    assertTrue(PrivateFiles.restrictDirectory(home, "own", "named", "missing"));

    assertEquals(
        List.of("700", "600", "600", "644", "644"),
        List.of(mode(home), mode(own), mode(nested), mode(unrelated), mode(outside)));
  }

  @Test
  void aDirectoryThatUsersShareStaysOpen() throws IOException {
    Path other = file("644", "tmp/other");
    Path shared = chmod("1777", directory.resolve("tmp"));
    assertFalse(PrivateFiles.restrictDirectory(shared, "other"));
    assertEquals(List.of("1777", "644"), List.of(mode(shared), mode(other)));
  }

  @ParameterizedTest
  @CsvSource({"644, 600, 640", "666, 600, 640", "440, 400, 440", "604, 600, 600"})
  void aSecretIsRepaired(String found, String repaired, String shared) throws IOException {
    Path key = file(found, "key");
    SecretFiles.requirePrivate(Files.createSymbolicLink(directory.resolve("link"), key));
    assertEquals(repaired, mode(key));
    SecretFiles.requirePrivateToGroup(chmod(found, key));
    assertEquals(shared, mode(key));
  }

  @ParameterizedTest
  @CsvSource({"644", "444", "660"})
  void aSecretThatCannotBeRepairedNeedsAPrivateDirectory(String found) throws IOException {
    // Not in the test's directory, which is private.
    Path key = chmod(found, Files.createTempFile(Path.of("/tmp"), "key", ""));
    try {
      var refusal =
          assertThrows(IOException.class, () -> SecretFiles.require(key, false, READ_ONLY));
      assertTrue(refusal.toString().contains("chmod 600"), refusal::toString);
    } finally {
      Files.delete(key);
    }
    chmod("700", directory);
    SecretFiles.require(file(found, "mount/key"), false, READ_ONLY);
  }

  @Test
  void aGroupMayReadOnlyASecretOfRoot() throws IOException {
    Path key = chmod("440", Files.createTempFile(Path.of("/tmp"), "key", ""));
    try {
      if (isRoot()) {
        SecretFiles.require(key, false, READ_ONLY);
        SecretFiles.requirePrivate(Files.setAttribute(key, "unix:gid", 10_001));
        assertEquals("440", mode(key));
        Files.setAttribute(key, "unix:uid", 10_001);
      }
      assertThrows(IOException.class, () -> SecretFiles.require(key, false, READ_ONLY));
    } finally {
      Files.delete(key);
    }
  }
}

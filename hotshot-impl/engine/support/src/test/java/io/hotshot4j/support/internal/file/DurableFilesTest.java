package io.hotshot4j.support.internal.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
  private static final byte[] NEW = {'n', 'e', 'w'};

  @TempDir Path directory;

  @Test
  void theOldContentStaysUntilTheNewIsComplete() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "old");
    DurableFiles.write(
        file,
        out -> {
          out.write(NEW);
          out.flush();
          assertEquals("old", Files.readString(file));
        });
    assertEquals("new", Files.readString(file));
    assertEquals(List.of("file"), names());
  }

  @Test
  void aFailedWriteLeavesNoTrace() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "old");
    DurableFiles.Content failing =
        out -> {
          out.write(new byte[1 << 20]);
          throw new IOException("disk full");
        };
    assertThrows(IOException.class, () -> DurableFiles.write(file, failing));
    assertThrows(IOException.class, () -> DurableFiles.rewrite(file, failing));
    assertEquals("old", Files.readString(file));
    Path occupied = Files.createDirectory(directory.resolve("occupied"));
    assertThrows(IOException.class, () -> DurableFiles.write(occupied, NEW));
    assertEquals(List.of("file", "occupied"), names());
  }

  @Test
  void rewritingRemovesTheDraftOfAKilledProcess() throws IOException {
    Files.writeString(directory.resolve("file.new"), "a longer draft");
    DurableFiles.rewrite(directory.resolve("file"), out -> out.write(NEW));
    assertEquals("new", Files.readString(directory.resolve("file")));
    assertEquals(List.of("file"), names());
  }

  @Test
  void aPrivateFileIsNeverReplaced() throws IOException {
    Path file = directory.resolve("file");
    DurableFiles.createPrivate(file, NEW);
    assertThrows(
        FileAlreadyExistsException.class, () -> DurableFiles.createPrivate(file, new byte[1]));
    assertEquals("new", Files.readString(file));
    assertEquals(List.of("file"), names());
    assumePosix();
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  @Test
  void withoutLinksAFileIsMovedInPlaceAndNothingReplaced() throws IOException {
    Path file = directory.resolve("file");
    Path draft = Files.writeString(directory.resolve("draft"), "new");
    DurableFiles.moveUnlessTaken(draft, file);
    Files.writeString(draft, "newer");
    assertThrows(FileAlreadyExistsException.class, () -> DurableFiles.moveUnlessTaken(draft, file));
    assertEquals("new", Files.readString(file));
    assertEquals(List.of("draft", "file"), names());
  }

  /** The flight recorder reports every sync, with the path that was opened. */
  @Test
  @Tag("slow")
  void syncsTheContentAndThenTheDirectory() throws IOException {
    assumePosix();
    Path events = directory.resolve("events.jfr");
    Path inner = directory.resolve("a/b");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withThreshold(Duration.ZERO).withoutStackTrace();
      recording.start();
      DurableFiles.createDirectories(inner);
      DurableFiles.write(inner.resolve("file"), NEW);
      DurableFiles.createPrivate(inner.resolve("key"), NEW);
      recording.dump(events);
    }
    List<String> synced =
        RecordingFile.readAllEvents(events).stream()
            .sorted(Comparator.comparing(RecordedEvent::getStartTime))
            .map(event -> Path.of(event.getString("path")))
            .filter(path -> path.startsWith(directory))
            .map(path ->
                path.toString().endsWith(".new") ? "draft" : "/" + directory.relativize(path))
            .toList();
    assertEquals(List.of("/", "/a", "draft", "/a/b", "draft", "/a/b"), synced);
  }

  @Test
  void aLinkToADirectoryCountsAsOne() throws IOException {
    assumePosix();
    Path target = Files.createDirectory(directory.resolve("target"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), target);
    DurableFiles.createDirectories(link.resolve("inner"));
    assertTrue(Files.isDirectory(target.resolve("inner")));
  }

  private void assumePosix() {
    assumeTrue(directory.getFileSystem().supportedFileAttributeViews().contains("posix"));
  }

  private List<String> names() throws IOException {
    try (var files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }
}

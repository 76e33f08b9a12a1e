package io.hotshot4j.support.internal.file;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnmountedDiskDetectorTest {
  @TempDir Path root;

  @Test
  void aDirectoryOnADiskThatIsNotMountedIsRefused() throws IOException {
    Path disk = Files.createDirectory(root.toRealPath().resolve("big disk"));
    Path link = Files.createSymbolicLink(root.resolve("link"), disk);
    String entry = "UUID=1 " + disk.toString().replace(" ", "\\040") + " ext4 nofail 0 2\n";
    String others = "/dev/a / ext4 rw 0 1\n/dev/b none swap sw 0 0\n#/dev/c " + root + " xfs\n";
    UnmountedDiskDetector detector =
        new UnmountedDiskDetector(
            Files.writeString(root.resolve("fstab"), others + entry), root.resolve("mtab"));
    detector.requireMounted(disk); // Without the second table, nothing is known.
    Files.writeString(detector.mounted(), others);
    for (Path directory : List.of(disk, disk.resolve("a/b"), link.resolve("a"))) {
      IOException refused =
          assertThrows(IOException.class, () -> detector.requireMounted(directory));
      assertTrue(String.valueOf(refused.getMessage()).startsWith(disk + " is not mounted"));
    }
    detector.requireMounted(root.resolve("big disk 2"));
    Files.writeString(detector.mounted(), others + entry);
    detector.requireMounted(link.resolve("a"));
  }
}

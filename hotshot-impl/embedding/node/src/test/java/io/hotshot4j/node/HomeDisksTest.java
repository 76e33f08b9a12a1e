package io.hotshot4j.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeDisksTest {
  private record Fixed(long usableBytes, long totalBytes) implements Disk {}

  @Test
  void measuresTheDiskThatIsCloserToItsReserve(@TempDir Path home) throws IOException {
    Disk small = new Fixed(200L << 20, 400L << 20);
    Disk largeButFull = new Fixed(500L << 20, 1L << 40);
    Disk disks = new HomeDisks(home, path -> path.equals(home) ? small : largeButFull);
    assertEquals(small, new Fixed(disks.usableBytes(), disks.totalBytes()));
    Files.createDirectory(home.resolve("consensus"));
    assertEquals(largeButFull, new Fixed(disks.usableBytes(), disks.totalBytes()));
    Disk swapped = new HomeDisks(home, path -> path.equals(home) ? largeButFull : small);
    assertEquals(largeButFull.usableBytes(), swapped.usableBytes());
  }
}

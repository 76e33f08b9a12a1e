package io.hotshot4j.node.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.Ratio;
import io.hotshot4j.api.Timing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CdnTimingCacheFileTest {
  private static final Timing TIMING =
      new Timing(
          Duration.ofSeconds(7),
          new Ratio(3, 2),
          Duration.ofNanos(1_500),
          Duration.ofMinutes(2),
          5,
          Duration.ofMillis(4));

  @Test
  void theLatestTimingIsReadBack(@TempDir Path directory) {
    Path file = directory.resolve("timing.json");
    assertEquals(Optional.empty(), CdnTimingCacheFile.read(file));
    CdnTimingCacheFile.write(file, Timing.defaults());
    CdnTimingCacheFile.write(file, TIMING);
    assertEquals(Optional.of(TIMING), CdnTimingCacheFile.read(file));
  }

  @Test
  void earlierReleasesWroteNoChecksum(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("timing.json");
    CdnTimingCacheFile.write(file, TIMING);
    Files.writeString(file, Files.readString(file).replaceFirst(",\\s*\"checksum\": \\d+", ""));
    assertEquals(Optional.of(TIMING), CdnTimingCacheFile.read(file));
  }

  @Test
  void aDamagedFileCountsAsMissing(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("timing.json");
    CdnTimingCacheFile.write(file, TIMING);
    String whole = Files.readString(file);
    for (String damaged :
        List.of(
            "",
            "[]",
            whole.substring(0, 40),
            whole.replace("PT7S", "PT6S"),
            whole.replace("PT7S", "soon"),
            whole.replace("PT7S", "PT7H"),
            whole + " ".repeat(5_000))) {
      Files.writeString(file, damaged);
      assertEquals(Optional.empty(), CdnTimingCacheFile.read(file), damaged);
    }
  }
}

package io.hotshot4j.runtime.internal.pruning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class LogRetentionTest {
  /** The payload of a block that counts 1 MiB. */
  private static final int LARGE = 1023 << 10;

  private static final long AMPLE = 1L << 40;

  private static long kept(long blocks, long blockMillis, int payloadBytes, long freeBytes) {
    LogRetention retention = new LogRetention(() -> freeBytes, true);
    for (long height = 1; height <= blocks; height++) {
      retention.onApplied(height, height * blockMillis, payloadBytes);
    }
    return blocks - retention.keptFrom();
  }

  @Test
  void keepsAnHourHoweverManyBlocksItHas() {
    assertEquals(720_000, kept(1_000_000, 5, 100, AMPLE), 2_048);
    assertEquals(360, kept(2_000, 10_000, LARGE, AMPLE));
  }

  @Test
  void keepsAtMostAGibibyteOrAQuarterOfTheFreeSpace() {
    assertEquals(1_024, kept(2_000, 5, LARGE, AMPLE));
    assertEquals(100, kept(2_000, 5, LARGE, 400 << 20));
  }

  @Test
  void keeps64MebibytesOfAnyAgeOnAnyDisk() {
    assertEquals(64, kept(2_000, 86_400_000, LARGE, AMPLE));
    assertEquals(64, kept(2_000, 5, LARGE, 0));
  }

  @Test
  void keepsTenThousandBlocksIfNoSnapshotCanReplaceThem() {
    LogRetention retention = new LogRetention(() -> 0, false);
    for (long height = 1; height <= 12_000; height++) {
      retention.onApplied(height, height, LARGE);
    }
    assertEquals(2_000, retention.keptFrom());
  }

  @Test
  void aRestartKeepsRecentBlocksAndStillPrunesOldOnes() {
    LogRetention retention = new LogRetention(() -> AMPLE, true);
    retention.resume(1_000_000, height -> Optional.of(height * 20));
    retention.onApplied(1_000_001, 20_000_020, LARGE);
    assertEquals(1 << 18, 1_000_001 - retention.keptFrom(), "an hour has 180,000 blocks");
  }
}

package io.hotshot4j.program.internal.options;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.View;
import io.hotshot4j.storage.MemoryStorage;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AgeRetentionTest {
  private final AgeRetention retention = new AgeRetention(Duration.ofHours(2));
  private long prunedBelow = -1;

  @Test
  void prunesOnlyBlocksThatAreKnownToBeOlder() {
    assertEquals(0, prune(9_000));
    retention.update(10_000, height -> Optional.of(1_000 * height));
    assertEquals(2_800, prune(9_000));
    assertEquals(100, prune(100));
  }

  @Test
  void aHaltCostsOneMinute() {
    retention.update(
        10_000, height -> Optional.of(1_000 * height + (height > 9_990 ? 86_400_000 : 0)));
    assertEquals(2_859, prune(9_000));
  }

  @Test
  void keepsTheBlocksThatAShortLogStillLacks() {
    retention.update(10_000, height -> Optional.of(1_000 * height).filter(_ -> height > 8_000));
    assertEquals(0, prune(9_000));
  }

  private long prune(long wanted) {
    ConsensusStorage watched =
        new ForwardingStorage(MemoryStorage.create()) {
          @Override
          public void prune(View view, BlockHeight height) {
            prunedBelow = height.value();
          }
        };
    try (ConsensusStorage storage = retention.limit(watched)) {
      storage.prune(View.GENESIS, new BlockHeight(wanted));
    }
    return prunedBelow;
  }
}

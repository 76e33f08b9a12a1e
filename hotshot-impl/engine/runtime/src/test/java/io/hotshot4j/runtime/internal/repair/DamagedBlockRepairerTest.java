package io.hotshot4j.runtime.internal.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.BlockHeight;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DamagedBlockRepairerTest {
  private final List<CompletableFuture<Void>> attempts = new ArrayList<>();
  private long now;
  private final DamagedBlockRepairer damaged =
      new DamagedBlockRepairer(
          (_, _) -> {
            attempts.add(new CompletableFuture<>());
            return attempts.getLast();
          },
          () -> now,
          Runnable::run);

  private void read(int heights) {
    Exception why = new IOException("bad sector");
    for (int i = 0; i < 1_000; i++) {
      damaged.report(new BlockHeight(1 + i % heights), why);
    }
  }

  @Test
  void readersCauseLimitedWork() {
    read(1);
    assertEquals(1, attempts.size());
    read(1_000);
    assertEquals(DamagedBlockRepairer.AT_ONCE, attempts.size());
    for (int i = 0; i < attempts.size(); i++) {
      attempts.get(i).cancel(false);
    }
    read(1_000);
    assertEquals(DamagedBlockRepairer.MAX_KNOWN, attempts.size());
    now += DamagedBlockRepairer.REST_NANOS;
    read(1);
    assertEquals(DamagedBlockRepairer.MAX_KNOWN + 1, attempts.size());
  }
}

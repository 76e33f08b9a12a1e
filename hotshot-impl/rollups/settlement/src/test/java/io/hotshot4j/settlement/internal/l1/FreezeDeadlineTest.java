package io.hotshot4j.settlement.internal.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreezeDeadlineTest {
  private static final EthereumAddress BRIDGE = EthereumAddress.parse("0x" + "12".repeat(20));
  private static final ExitTerms EXIT = new ExitTerms(Duration.ofDays(14), Bytes.ofUtf8("cash/"));
  private static final Instant L1_TIME = Instant.ofEpochSecond(1_000_000);

  /** This node's clock differs from L1's by years. */
  private static final Instant SEEN = Instant.ofEpochSecond(1_800_000_000);

  private static FreezeDeadline in(Optional<Integer> days, boolean isFrozen) {
    return new FreezeDeadline(
        BRIDGE, EXIT, days.map(it -> L1_TIME.plus(Duration.ofDays(it))), isFrozen, L1_TIME, SEEN);
  }

  private static long daysLeft(FreezeDeadline deadline, int daysLater) {
    return deadline.timeLeft(SEEN.plus(Duration.ofDays(daysLater))).toDays();
  }

  @Test
  void countsDownWhileL1IsSilent() {
    FreezeDeadline deadline = in(Optional.of(10), false);
    assertEquals(10, daysLeft(deadline, 0));
    assertEquals(7, daysLeft(deadline, 3));
    assertEquals(0, daysLeft(deadline, 30));
    assertEquals(10, daysLeft(deadline, -3), "the clock was set back");
  }

  @Test
  void nothingRunsOutBeforeTheOpeningAndNothingIsLeftAfterAFreeze() {
    assertEquals(14, daysLeft(in(Optional.empty(), false), 100));
    assertEquals(0, daysLeft(in(Optional.of(10), true), 0));
  }

  @Test
  void isStoredForOneBridge(@TempDir Path home) throws IOException {
    Path file = home.resolve("exit");
    assertEquals(Optional.empty(), FreezeDeadline.read(file, BRIDGE));
    for (FreezeDeadline each : List.of(in(Optional.empty(), false), in(Optional.of(3), true))) {
      each.write(file);
      assertEquals(Optional.of(each), FreezeDeadline.read(file, BRIDGE));
    }
    assertEquals(Optional.empty(), FreezeDeadline.read(file, EthereumAddress.ZERO));
    Files.writeString(file, "{");
    assertThrows(IOException.class, () -> FreezeDeadline.read(file, BRIDGE));
  }
}

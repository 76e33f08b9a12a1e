package io.hotshot4j.rollup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.l1.Withdrawal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargestFirstTest {
  @Test
  void batchesOfAnySizeYieldEachWithdrawalOnceInOrderAndLeaveNoFile(@TempDir Path directory)
      throws DecodeException, IOException {
    List<Withdrawal> all = new ArrayList<>();
    for (long gwei : List.of(1L, 5L, 1L, 9L, 5L, 1L)) {
      String hex = "%016x%s%016x%s".formatted(all.size(), "a1".repeat(20), gwei, "f".repeat(16));
      all.add(Withdrawal.read(new CanonicalReader(Bytes.ofHex(hex))));
    }
    for (int size = 1; size <= 7; size++) {
      List<Long> indexes = new ArrayList<>();
      try (var sorted = new LargestFirst()) {
        sorted.addAll(all.iterator(), size, directory); // An iterator allows only one pass.
        while (sorted.hasNext()) {
          indexes.add(sorted.next().index());
        }
      }
      assertEquals(0, directory.toFile().list().length);
      assertEquals(List.of(3L, 1L, 4L, 0L, 2L, 5L), indexes);
    }
  }
}

package io.hotshot4j.storage.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.storage.internal.SimulatedDisk.Fault;
import io.hotshot4j.storage.internal.SimulatedDisk.Loss;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** An end that was kept is never lost without an error, and an unfinished one does no harm. */
class EpochEndsFileTest {
  private static final List<Bytes> ENDS =
      List.of(Bytes.ofUtf8("one"), Bytes.ofUtf8("the second end, a long one"), Bytes.ofUtf8("3"));

  private static SimulatedDisk holding(int count) throws IOException {
    SimulatedDisk disk = new SimulatedDisk();
    EpochEndsFile file = new EpochEndsFile(disk);
    for (Bytes end : ENDS.subList(0, count)) {
      file.append(end);
    }
    return disk.afterCrash(Loss.ALL, new Random(0));
  }

  @Test
  void aNetworkThatNeverChangesHasNoFile() throws IOException {
    SimulatedDisk disk = new SimulatedDisk();
    DiskStorage storage = DiskStorage.open(disk, 4096, () -> 7);
    assertThrows(IOException.class, () -> storage.keepEnd(ENDS.getFirst()));
    storage.recover();
    assertEquals(List.of(), storage.ends());
    storage.close();
    assertThrows(IOException.class, () -> storage.keepEnd(ENDS.getFirst()));
    assertFalse(disk.list().contains(EpochEndsFile.NAME));
  }

  @Test
  void theBytesAreThoseOfTheSpecification() throws IOException {
    assertEquals(
        "4853344a454e4431" + "000000000000001fc953d15b" + "00000003deb7c7636f6e65",
        HexFormat.of().formatHex(holding(1).content(EpochEndsFile.NAME)));
  }

  @Test
  void aCrashOnTheWayLeavesTheEarlierOnes() throws IOException {
    for (int before = 0; before <= 1; before++) {
      boolean kept = false;
      for (int operation = 1; !kept; operation++) {
        SimulatedDisk disk = holding(before).failing(operation, Fault.CRASH);
        kept = tryToAppend(new EpochEndsFile(disk), ENDS.get(before));
        for (Loss loss : Loss.values()) {
          for (int seed = 0; seed < 16; seed++) {
            String context = "operation " + operation + ", loss " + loss + ", seed " + seed;
            SimulatedDisk found = disk.afterCrash(loss, new Random(seed));
            EpochEndsFile file = new EpochEndsFile(found);
            int count = file.read().size();
            assertTrue(count == before + 1 || !kept && count == before, context);
            for (Bytes end : ENDS.subList(count, ENDS.size())) {
              file.append(end);
            }
            assertEquals(ENDS, new EpochEndsFile(found).read(), context);
          }
        }
      }
    }
  }

  @Test
  void whatIsReadAfterAFailedSyncSurvivesAPowerLoss() throws IOException {
    for (int before = 0; before <= 1; before++) {
      for (int operation = 1; ; operation++) {
        SimulatedDisk disk = holding(before);
        EpochEndsFile failed = new EpochEndsFile(disk);
        failed.read();
        disk.failing(operation, Fault.ERROR_FORGOTTEN);
        if (tryToAppend(failed, ENDS.get(before))) {
          break;
        }
        assertFalse(tryToAppend(failed, ENDS.get(before)), "a failed sync was retried");
        List<Bytes> read = new EpochEndsFile(disk.afterKill()).read();
        assertEquals(
            read,
            new EpochEndsFile(disk.afterCrash(Loss.ALL, new Random(0))).read(),
            "operation " + operation);
      }
    }
  }

  private static boolean tryToAppend(EpochEndsFile file, Bytes end) {
    try {
      file.append(end);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @Test
  void everyDamageIsReportedOrHarmless() throws IOException {
    byte[] good = holding(3).content(EpochEndsFile.NAME);
    for (int i = 0; i < good.length; i++) {
      byte[] flipped = good.clone();
      flipped[i] ^= (byte) 0x80;
      if (i >= EpochEndsFile.MARK_AT && i < EpochEndsFile.HEADER_BYTES) {
        assertEquals(ENDS, new EpochEndsFile(with(flipped)).read());
      } else {
        refused(flipped);
      }
      refused(Arrays.copyOf(good, i));
    }
  }

  private static SimulatedDisk with(byte[] content) {
    SimulatedDisk disk = new SimulatedDisk();
    disk.overwrite(EpochEndsFile.NAME, content);
    return disk;
  }

  private static void refused(byte[] content) {
    SimulatedDisk disk = with(content);
    EpochEndsFile file = new EpochEndsFile(disk);
    String message = String.valueOf(assertThrows(IOException.class, file::read).getMessage());
    assertTrue(message.contains("simulated/ends is damaged at offset"), message);
    assertTrue(message.contains("another node"), message);
    assertThrows(IOException.class, () -> file.append(ENDS.getFirst()));
    assertEquals(0, disk.operations());
  }
}

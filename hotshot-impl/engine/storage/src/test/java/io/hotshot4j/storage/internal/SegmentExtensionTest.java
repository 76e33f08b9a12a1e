package io.hotshot4j.storage.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.View;
import io.hotshot4j.storage.internal.SimulatedDisk.Fault;
import io.hotshot4j.storage.internal.SimulatedDisk.Loss;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A segment of small records grows ahead of its frames. */
class SegmentExtensionTest {
  private static final String NAME = Segment.name(1);
  private static final int VOTES = 200;

  private final SimulatedDisk disk = new SimulatedDisk();

  private static DiskStorage open(SimulatedDisk disk) {
    return DiskStorage.open(disk, 1 << 26, () -> 5);
  }

  private static void append(DiskStorage storage, WriteBatch batch) {
    storage.append(batch, Durability.SYNCED).toCompletableFuture().join();
  }

  private static RecoveredState recover(SimulatedDisk disk) throws IOException {
    try (DiskStorage storage = open(disk)) {
      return storage.recover();
    }
  }

  /** Returns the disk as a kill would have left it, and closes the storage. */
  private SimulatedDisk killedAfter(IntFunction<WriteBatch> batches) throws IOException {
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      IntStream.rangeClosed(1, VOTES).forEach(i -> append(storage, batches.apply(i)));
      return disk.copy();
    }
  }

  @Test
  void recoveryRemovesTheFiller() throws IOException {
    SimulatedDisk killed = killedAfter(Batches::vote);
    int used = disk.content(NAME).length;
    int extra = killed.content(NAME).length - used;
    assertTrue(extra > 0 && extra <= used / 8, extra + " bytes after " + used);
    assertTrue(
        recover(killed).notes().getFirst().startsWith("truncated " + extra + " reserved bytes"));
    assertArrayEquals(disk.content(NAME), killed.content(NAME));
  }

  @Test
  void largeRecordsAreWrittenOnce() throws IOException {
    List<Bytes> large = List.of(Bytes.wrap(new byte[5_000]));
    SimulatedDisk killed =
        killedAfter(i ->
            WriteBatch.ofBlock(new WriteBatch.BlockRecord(Batches.leaf(i), new View(i), large)));
    assertEquals(disk.content(NAME).length, killed.content(NAME).length);
  }

  @Test
  void otherBytesAreReportedAndALostWriteIsDamage() throws IOException {
    SimulatedDisk killed = killedAfter(Batches::vote);
    byte[] content = killed.content(NAME);
    content[content.length - 1] = 0;
    killed.overwrite(NAME, content);
    assertFalse(recover(killed.copy()).notes().getFirst().contains("reserved"));
    Arrays.fill(content, disk.content(NAME).length - 1_000, content.length, Segment.FILLER);
    killed.overwrite(NAME, content);
    String why =
        String.valueOf(assertThrows(IOException.class, () -> recover(killed)).getMessage());
    assertTrue(why.contains("was durable"), why);
  }

  @Test
  void aPowerFailureAtAnyStepLosesNoCompletedVote() throws IOException {
    killedAfter(Batches::vote);
    for (int step = 1; step <= 20; step++) {
      SimulatedDisk faulty = disk.copy();
      int voted = VOTES;
      try (DiskStorage storage = open(faulty)) {
        storage.recover();
        faulty.failing(faulty.operations() + step, Fault.CRASH);
        while (storage
            .append(Batches.vote(voted + 1), Durability.SYNCED)
            .handle((_, failure) -> failure == null)
            .toCompletableFuture()
            .join()) {
          voted++;
        }
      }
      for (Loss loss : Loss.values()) {
        String context = loss + ", step and seed " + step;
        RecoveredState state = recover(faulty.afterCrash(loss, new Random(step)));
        assertTrue(state.undecided().size() >= voted, context);
        assertTrue(
            List.of(Batches.safety(voted), Batches.safety(voted + 1))
                .contains(state.safetyRecord().orElseThrow()),
            context);
      }
    }
  }
}

package io.hotshot4j.storage.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.View;
import io.hotshot4j.storage.internal.SimulatedDisk.Fault;
import io.hotshot4j.storage.internal.SimulatedDisk.Loss;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The file of a segment that was dropped becomes the next one. All segments have the same salt
 * here, so nothing but their sequences tells the frames of one use from those of another.
 */
class SegmentReuseTest {
  private static final int MAX_VOTES = 20;

  private final SimulatedDisk disk = new SimulatedDisk();
  private int vote;

  private static DiskStorage open(SimulatedDisk disk) {
    return DiskStorage.open(disk, 450, () -> 5);
  }

  private static void append(DiskStorage storage, WriteBatch batch) {
    storage.append(batch, Durability.SYNCED).toCompletableFuture().join();
  }

  /** Votes and decisions, of which only the last stay: a few segments have nothing left in them. */
  private void dropSegments(DiskStorage storage) {
    int first = vote + 1;
    for (int i = 0; i < 6; i++) {
      append(storage, Batches.vote(++vote));
      if (vote > 1) {
        append(storage, Batches.decision(vote - 1, vote - 1));
      }
    }
    storage.prune(new View(vote), new BlockHeight(vote - 1));
    // Segments go behind the append they go with: the one after it finds them gone.
    append(storage, WriteBatch.ofSafetyRecord(Batches.safety(vote)));
    append(storage, WriteBatch.ofSafetyRecord(Batches.safety(vote)));
    assertTrue(vote > first);
  }

  private void appendUntilTheFileIsUsed(DiskStorage storage) throws IOException {
    while (disk.list().contains(Segment.SPARE)) {
      append(storage, Batches.vote(++vote));
      assertTrue(vote < MAX_VOTES, "it is never used");
    }
  }

  private static String last(SimulatedDisk disk) throws IOException {
    return disk.list().stream().filter(Segment::isName).reduce((_, b) -> b).orElseThrow();
  }

  private static Optional<Bytes> safetyRecord(SimulatedDisk disk) throws IOException {
    try (DiskStorage storage = open(disk)) {
      return storage.recover().safetyRecord();
    }
  }

  @Test
  void whatTheFileHeldBeforeMeansNothing() throws IOException {
    SimulatedDisk killed;
    int length;
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      dropSegments(storage);
      length = disk.content(Segment.SPARE).length;
      assertTrue(length > 0, "one file is kept");
      appendUntilTheFileIsUsed(storage);
      killed = disk.copy();
    }
    assertTrue(killed.content(last(killed)).length >= length, "it is as long as it was");
    try (DiskStorage storage = open(killed)) {
      RecoveredState state = storage.recover();
      assertEquals(Optional.of(Batches.safety(vote)), state.safetyRecord());
      assertTrue(
          state.notes().getFirst().contains("after the last complete batch"), "" + state.notes());
      append(storage, Batches.vote(vote + 1));
    }
    assertEquals(Optional.of(Batches.safety(vote + 1)), safetyRecord(killed));
  }

  @Test
  void onClosingWhatIsLeftOfItIsCutOff() throws IOException {
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      dropSegments(storage);
      appendUntilTheFileIsUsed(storage);
    }
    try (DiskStorage storage = open(disk.copy())) {
      assertEquals(List.of(), storage.recover().notes());
    }
  }

  /** Whether it has another name on the disk as well nobody knows. */
  @Test
  void aFileKeptInAnotherLifeIsRemoved() throws IOException {
    disk.overwrite(Segment.SPARE, new byte[100]);
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      assertFalse(disk.copy().list().contains(Segment.SPARE), "removed, durably");
      append(storage, Batches.vote(1));
    }
    assertEquals(Optional.of(Batches.safety(1)), safetyRecord(disk));
  }

  @Test
  void closingFreesTheKeptFile() throws IOException {
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      dropSegments(storage);
      assertTrue(disk.list().contains(Segment.SPARE));
    }
    assertFalse(disk.list().contains(Segment.SPARE));
  }

  /** Somebody who looks for room may find it. */
  @Test
  void aFileThatIsGoneIsNotMissed() throws IOException {
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      dropSegments(storage);
      assertTrue(disk.list().contains(Segment.SPARE));
      disk.remove(Segment.SPARE);
      while (vote < MAX_VOTES) {
        append(storage, Batches.vote(++vote));
      }
    }
    assertEquals(Optional.of(Batches.safety(MAX_VOTES)), safetyRecord(disk));
  }

  /** C-07: a cut whose sync failed is seen by the next life, and may not be on the disk. */
  @Test
  @Tag("slow")
  void aCutWhoseSyncFailedIsMadeAgain() throws IOException {
    for (int operation = 1; ; operation++) {
      String context = "operation " + operation;
      SimulatedDisk faulty = new SimulatedDisk().failing(operation, Fault.ERROR_FORGOTTEN);
      useALongFileForAShortSegment(faulty);
      if (faulty.operations() < operation) {
        assertTrue(operation > 20, context);
        return;
      }
      faulty.failing(-1, Fault.CRASH);
      try (DiskStorage storage = open(faulty)) {
        storage.recover();
        for (int next = 0; next < 4; next++) {
          append(storage, Batches.vote(50 + next));
        }
      }
      SimulatedDisk found = faulty.afterCrash(Loss.ALL, new Random(0));
      assertEquals(Optional.of(Batches.safety(53)), safetyRecord(found), context);
    }
  }

  private static void useALongFileForAShortSegment(SimulatedDisk disk) {
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      Bytes large = Bytes.wrap(new byte[3_000]);
      append(
          storage,
          WriteBatch.ofBlock(
              new WriteBatch.BlockRecord(Batches.leaf(1), new View(1), List.of(large))));
      append(storage, Batches.vote(2));
      storage.prune(new View(2), new BlockHeight(0));
      for (int number = 3; number < 12; number++) {
        append(storage, Batches.vote(number));
      }
    } catch (IOException | CompletionException e) {
      assertTrue(String.valueOf(e.getMessage()).contains("injected"), () -> "" + e);
    }
  }
}

package io.hotshot4j.storage.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.View;
import io.hotshot4j.storage.internal.SimulatedDisk.Fault;
import io.hotshot4j.storage.internal.SimulatedDisk.Loss;
import java.io.IOException;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log that has begun anew gets its older blocks, including those that it had before. */
@Tag("slow")
class PrependCrashTest {
  private static final int SNAPSHOT = 10;
  private static final int RANGE = 3;

  private int segmentBytes;

  @ParameterizedTest(name = "segments of {0} bytes")
  @ValueSource(ints = {1, 900, 100_000})
  void aCrashAtAnyOperationLeavesWholeRanges(int bytes) throws IOException {
    segmentBytes = bytes;
    SimulatedDisk begun = begun();
    SimulatedDisk whole = begun.copy();
    assertEquals(1, fill(whole));
    for (int operation = 1; operation <= whole.operations(); operation++) {
      for (Loss loss : Loss.values()) {
        String context = "operation and seed " + operation + ", loss " + loss;
        SimulatedDisk disk = begun.copy().failing(operation, Fault.CRASH);
        long durable = fill(disk);
        SimulatedDisk found = disk.afterCrash(loss, new Random(operation));
        check(found.copy(), durable, context);
        assertEquals(1, fill(found), context);
        check(found.copy(), 1, context);
      }
    }
  }

  private SimulatedDisk begun() throws IOException {
    SimulatedDisk disk = new SimulatedDisk();
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      append(storage, blocks(1, 2));
      append(storage, Batches.vote(99)); // Keeps its segment and the later ones.
      append(storage, blocks(3, 5));
      storage.beginAnew(blocks(SNAPSHOT, SNAPSHOT)).toCompletableFuture().join();
    }
    return disk;
  }

  /** Returns the lowest height that is acknowledged. */
  private long fill(SimulatedDisk disk) {
    long lowest = SNAPSHOT;
    try (DiskStorage storage = open(disk)) {
      long last = storage.recover().lastDecided().orElseThrow().value();
      lowest = storage.lowestDecided().orElseThrow().value();
      while (lowest > 1) {
        append(storage, blocks(lowest - RANGE, lowest - 1));
        lowest -= RANGE;
        storage.prune(new View(last++), BlockHeight.GENESIS);
        append(storage, blocks(last, last));
      }
      return lowest;
    } catch (IOException | CompletionException _) {
      return lowest;
    }
  }

  private void check(SimulatedDisk disk, long durable, String context) throws IOException {
    try (DiskStorage storage = open(disk)) {
      long last = storage.recover().lastDecided().orElseThrow().value();
      long lowest = storage.lowestDecided().orElseThrow().value();
      assertTrue(lowest <= durable && last >= SNAPSHOT, context);
      assertEquals(0, (SNAPSHOT - lowest) % RANGE, context);
      for (long at = 1; at <= last; at++) {
        var block = new StoredBlock(Batches.blockBytes(at), Batches.proof(at));
        assertEquals(
            at < lowest ? Optional.empty() : Optional.of(block),
            storage.decided(new BlockHeight(at)),
            context);
      }
      new ClosedSegmentVerifier(disk).check(storage, _ -> {});
    }
  }

  private DiskStorage open(SimulatedDisk disk) {
    return DiskStorage.open(disk, segmentBytes, () -> 7);
  }

  private static WriteBatch blocks(long first, long last) {
    return Batches.older(first, last, height -> height);
  }

  private static void append(DiskStorage storage, WriteBatch batch) {
    storage.append(batch, Durability.SYNCED).toCompletableFuture().join();
  }
}

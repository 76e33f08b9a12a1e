package io.hotshot4j.bench.traffic;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.disk.SimDisk;
import io.hotshot4j.runtimesim.disk.SimWriting;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.storage.internal.DiskStorage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * How often a member waits for its disk: for each vote twice, since the log with the block is
 * synced in front of the safety file, for each proposal once, and for each decision once.
 */
@Tag("slow")
class SyncGuardTest {
  private static final int NODES = 4;
  private static final long SYNC_NANOS = 1_000_000;
  private static final long SEGMENT_BYTES = 64L << 20;
  private static final int FIRST = 8;

  /** Every member leads as often as every other. */
  private static final int VIEWS = 3 * NODES;

  private static final int LED = VIEWS / NODES;

  private record Reading(
      long records, long decides, long safetySyncs, long logSyncs, long directorySyncs) {
    Reading minus(Reading before) {
      return new Reading(
          records - before.records,
          decides - before.decides,
          safetySyncs - before.safetySyncs,
          logSyncs - before.logSyncs,
          directorySyncs - before.directorySyncs);
    }
  }

  private static final class Disks implements VirtualNetwork.Probe {
    private final List<CountingStorage> storages = new ArrayList<>();
    private final List<CountingDisk> disks = new ArrayList<>();

    @Override
    public ConsensusStorage storage(int node, Universe universe) {
      CountingDisk disk = new CountingDisk(new SimDisk(new Platter(), null));
      CountingStorage storage =
          new CountingStorage(
              DiskStorage.open(
                  disk,
                  SEGMENT_BYTES,
                  () -> node,
                  () -> new SimWriting(universe, () -> SYNC_NANOS)));
      disks.add(disk);
      storages.add(storage);
      return storage;
    }

    Reading read(int node) {
      CountingDisk disk = disks.get(node);
      CountingStorage storage = storages.get(node);
      return new Reading(
          storage.records(),
          storage.decides(),
          disk.safetySyncs(),
          disk.logSyncs(),
          disk.directorySyncs());
    }
  }

  /** With few transactions, and with so many that payloads are sent ahead. */
  @ParameterizedTest
  @ValueSource(ints = {10, 400})
  void aMemberSyncsForItsStatementsAndForDecisions(int transactions) {
    Disks disks = new Disks();
    VirtualNetwork network = new VirtualNetwork(NODES, transactions, 100, disks);
    network.runToHeight(FIRST);
    List<Reading> before = new ArrayList<>();
    for (int i = 0; i < NODES; i++) {
      before.add(disks.read(i));
    }
    network.runToHeight(FIRST + VIEWS);
    for (int i = 0; i < NODES; i++) {
      check(disks.read(i).minus(before.get(i)));
    }
  }

  private static void check(Reading reading) {
    assertAll(
        () -> assertEquals(VIEWS + LED, reading.records(), "records to be durable"),
        () -> assertEquals(VIEWS, reading.decides(), "decisions to be durable"),
        () -> assertEquals(VIEWS + LED, reading.safetySyncs(), "syncs of the safety file"),
        () -> assertEquals(2 * VIEWS, reading.logSyncs(), "syncs of the log"),
        () -> assertEquals(0, reading.directorySyncs(), "syncs of the directory"));
  }
}

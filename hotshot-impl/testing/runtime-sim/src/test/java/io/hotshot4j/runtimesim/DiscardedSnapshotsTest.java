package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that takes snapshots, on an embedder's storage that may not keep them. */
class DiscardedSnapshotsTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStorageThatDropsSnapshotsIsReportedAndNotPruned(boolean keeps) {
    try (QuietNetwork network = new QuietNetwork(1, 4, 4, Availability.ALL, 1)) {
      network.options = network.options.withSnapshotEvery(4).withRetainedBlocks(4);
      for (int i = 0; i < 4; i++) {
        network.machine(i).ledger = network.new SnapshotLedger();
      }
      network.machine(0).storageWrapper =
          storage ->
              new ForwardingStorage(storage) {
                @Override
                public void keepSnapshot(Bytes snapshot) throws IOException {
                  if (keeps) {
                    super.keepSnapshot(snapshot);
                  }
                }

                @Override
                public Optional<SnapshotStore> snapshotStore() {
                  return Optional.empty();
                }
              };
      network.start(0, 1, 2, 3);
      List<String> troubles = network.troublesOf(0);
      for (int i = 0; i < 40; i++) {
        network.decide(0);
      }

      assertEquals(
          !keeps,
          troubles.stream().anyMatch(it -> it.contains("does not keep snapshots")),
          troubles.toString());
      assertEquals(!keeps, network.node(0).decided(new BlockHeight(1)).isPresent());
    }
  }
}

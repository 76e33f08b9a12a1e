package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.storage.FileStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** C-20: joining a network that has forgotten its first blocks, on real disks. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class SnapshotNetworkTest {
  private static final int OBSERVER = 4;
  private static final int HEIGHT = 190;
  private static final int STEP = 50;

  @TempDir Path directory;
  private final Map<Integer, Tally> tallies = new TreeMap<>();

  private boolean streams;

  private Tally newTally() {
    return streams ? new StreamedTally(List.of(300_000, 1)) : new Tally();
  }

  private HotShotNode start(TestNetwork network, int index, Tally tally) throws IOException {
    tallies.put(index, tally);
    HotShotNode node = network.builder(index).application(tally).storage(storage(index)).start();
    network.nodes.put(index, node);
    return node;
  }

  private FileStorage storage(int index) throws IOException {
    return FileStorage.open(directory.resolve("node-" + index));
  }

  private void found(TestNetwork network, int index) throws IOException {
    NextStart.of(() -> storage(index)).markNewKey(network.keys.get(index).publicKey());
    start(network, index, newTally());
  }

  private Tally tally(int index) {
    return java.util.Objects.requireNonNull(tallies.get(index));
  }

  /** Submits until the node is at a height. Each step has its own deadline, for slow machines. */
  private void driveTo(TestNetwork network, int index, long height) {
    for (long step = tally(index).height + STEP; step < height; step += STEP) {
      submitUntil(network, index, step);
    }
    submitUntil(network, index, height);
  }

  private void submitUntil(TestNetwork network, int index, long height) {
    int[] submitted = {0};
    long[] before = {-1};
    Await.until(
        () -> "height " + height + ", now " + tally(index).height,
        () -> {
          if (tally(index).height > before[0]) {
            before[0] = tally(index).height;
            network.node(index).submit(Transaction.ofUtf8(height + " " + submitted[0]++));
          }
          return tally(index).height >= height;
        });
  }

  private void assertSameChain(TestNetwork network, int one, int other, long from) {
    long to = Math.min(tally(one).height, tally(other).height);
    for (long height = from; height <= to; height++) {
      BlockHeight each = new BlockHeight(height);
      assertEquals(
          network.node(one).decided(each).orElseThrow().block(),
          network.node(other).decided(each).orElseThrow().block());
    }
  }

  private void awaitSameState(int one, int other) {
    Await.until(
        () -> tally(one).state + " and " + tally(other).state,
        () -> tally(one).state.equals(tally(other).state));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void c20AnObserverAndAWipedMemberBeginWithASnapshot(boolean streamed) throws IOException {
    streams = streamed;
    try (TestNetwork network = TestNetwork.of(4)) {
      network.with(TestNetwork.OPTIONS.withSnapshotEvery(50).withRetainedBlocks(10));
      for (int member = 0; member < 4; member++) {
        found(network, member);
      }
      driveTo(network, 0, HEIGHT);
      assertTrue(network.node(0).decided(new BlockHeight(1)).isEmpty(), "it has forgotten");

      // Empty blocks may reach the next snapshot, after which it would prune what is compared.
      NodeOptions pruning = network.options;
      start(network.with(pruning.withRetainedBlocks(10_000)), OBSERVER, newTally());
      network.with(pruning);
      long anchor = tally(OBSERVER).restoredAt;
      assertTrue(anchor >= 100, "it began at " + anchor);
      driveTo(network, OBSERVER, HEIGHT + 5);
      awaitSameState(0, OBSERVER);
      assertSameChain(network, 0, OBSERVER, anchor);

      network.stop(3);
      wipe(3);

      start(network, 3, newTally());
      assertEquals(1, tally(3).restores.get());
      Await.until("it signs", () -> network.node(3).status().role() == Role.MEMBER);
      driveTo(network, 3, HEIGHT + 10);
      awaitSameState(0, 3);

      // With everything in memory, and with an application that has kept its state.
      network.stop(OBSERVER);
      network.stop(3);
      start(network, OBSERVER, newTally());
      assertEquals(1, tally(OBSERVER).restores.get());
      start(network, 3, tally(3));
      assertEquals(1, tally(3).restores.get());
      driveTo(network, 3, HEIGHT + 15);
      awaitSameState(0, 3);
      awaitSameState(0, OBSERVER);
    }
  }

  /**
   * C-20: a member was away for longer than the others keep blocks. It goes on by itself, with the
   * record of what it has signed, whether its application has kept its state or not.
   */
  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "false, true"})
  void aMemberThatWasAwayForLongGoesOnFromASnapshot(boolean applicationForgets, boolean streamed)
      throws IOException {
    streams = streamed;
    try (TestNetwork network = TestNetwork.of(4)) {
      network.with(TestNetwork.OPTIONS.withSnapshotEvery(50).withRetainedBlocks(10));
      for (int member = 0; member < 4; member++) {
        found(network, member);
      }
      driveTo(network, 3, 20);
      network.stop(3);
      long left = tally(3).height;
      driveTo(network, 0, HEIGHT);
      assertTrue(network.node(0).decided(new BlockHeight(left + 1)).isEmpty(), "it has forgotten");

      start(network, 3, applicationForgets ? newTally() : tally(3));
      assertEquals(Role.MEMBER, network.node(3).status().role());
      // Not just above where it left: its log may hold blocks that it had not applied yet.
      Await.until("it has gone on", () -> network.node(3).status().appliedHeight().value() >= 100);
      assertTrue(tally(3).restoredAt > left, "it has a snapshot");
      driveTo(network, 3, HEIGHT + 5);
      awaitSameState(0, 3);
      assertSameChain(network, 0, 3, Math.min(tally(0).height, tally(3).height));
      assertTrue(network.node(3).decided(new BlockHeight(left)).isEmpty(), "so has it");

      // The others are no quorum without it.
      network.stop(2);
      driveTo(network, 0, HEIGHT + 10);
      network.stop(3);
      start(network, 3, tally(3));
      driveTo(network, 3, HEIGHT + 15);
      assertEquals(1, tally(3).restores.get());
      awaitSameState(0, 3);
    }
  }

  @Test
  void fetchesASnapshotIfTheStateIsDeletedAndTheStoredOneIsDamaged() throws IOException {
    streams = true;
    try (TestNetwork network = TestNetwork.of(4)) {
      network.with(TestNetwork.OPTIONS.withSnapshotEvery(50).withRetainedBlocks(10));
      for (int member = 0; member < 4; member++) {
        found(network, member);
      }
      driveTo(network, 3, HEIGHT);
      assertTrue(network.node(3).decided(new BlockHeight(1)).isEmpty(), "it has pruned");
      network.stop(3);
      try (var files = Files.newDirectoryStream(directory.resolve("node-3"), "snapshot-*")) {
        for (Path file : files) {
          byte[] bytes = Files.readAllBytes(file);
          bytes[bytes.length / 2]++;
          Files.write(file, bytes);
        }
      }

      start(network, 3, newTally());

      assertTrue(tally(3).restores.get() > 1, "the stored snapshot was rejected");
      driveTo(network, 3, HEIGHT + 10);
      awaitSameState(0, 3);
    }
  }

  private void wipe(int index) throws IOException {
    try (var files = Files.list(directory.resolve("node-" + index))) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
  }
}

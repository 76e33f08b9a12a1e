package io.hotshot4j.state.internal.app;

import static io.hotshot4j.state.internal.app.Driver.GENESIS;
import static io.hotshot4j.state.internal.app.Driver.failure;
import static io.hotshot4j.state.internal.app.Driver.join;
import static io.hotshot4j.state.internal.app.Driver.mentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.store.BackendBatchSettings;
import io.hotshot4j.state.internal.store.BackendException;
import io.hotshot4j.state.internal.store.VersionRetention;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.request.RequestException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose backend lags, beside a leader that writes each block. */
class FlushTest {
  private static final int AMPLE = 1 << 30;

  private final Driver leader = new Driver(1);
  private final List<DecidedBlock> chain = new ArrayList<>();
  private Driver node = new Driver(0);

  private VersionedStore versions() {
    return node.application.decided().versions();
  }

  /** Starts after a crash, and replays the blocks that the node has asked the log to keep. */
  private void restart(BackendBatchSettings batching, long heights) {
    BlockHeight needed = node.application.durableHeight().orElseThrow();
    node = new Driver(0, node.backend, GENESIS);
    versions().retain(new VersionRetention(heights, AMPLE));
    versions().writeBehind(batching, () -> {});
    assertEquals(needed, node.application.onStart(leader.tip.height()));
    chain.subList((int) needed.value(), chain.size()).forEach(node::decide);
    node.tip = leader.tip;
  }

  private void extend(String call) {
    chain.add(node.decide(leader.next(leader.request("add n 1; " + call))));
  }

  @Test
  void withoutSnapshotsOnlyASyncedFlushReleasesBlocks() {
    versions().syncIf(() -> true);
    node.backend.syncs = true;
    extend("add a 1");
    node.backend.syncs = false;
    extend("add a 2");
    assertEquals(Optional.of(new BlockHeight(1)), node.application.durableHeight());
    assertEquals(Optional.of(new BlockHeight(1)), node.application.oldestNeededBlock());
    node = new Driver(0, node.backend, GENESIS);
    versions().syncIf(() -> true);
    assertEquals(Optional.of(BlockHeight.GENESIS), node.application.durableHeight());
  }

  private VersionedStore.Pin pin(long height) {
    return versions().pin(Optional.of(new BlockHeight(height)));
  }

  private void requireComplete(VersionedStore.Pin pin) {
    try (pin) {
      int height = (int) pin.version().height().value();
      var block = chain.get(height - 1).block();
      assertEquals(block.header().stateCommitment(), pin.version().trie().commitment());
      pin.decision(height).ifPresent(it -> assertEquals(block, it.block()));
      long bytes = 0;
      var cursor = pin.version().trie().from(Bytes.EMPTY);
      for (var entry = cursor.next(); entry != null; entry = cursor.next()) {
        bytes += entry.getKey().length() + entry.getValue().length();
      }
      assertEquals(pin.version().trie().size(), bytes);
    }
  }

  private void requireNoGarbage() throws Exception {
    versions().flush();
    Driver plain = new Driver(0, node.backend, GENESIS);
    plain.tip = node.tip;
    StoredStateTest.requireNoGarbage(plain);
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(ints = {1, 2, 3})
  void everyRetainedVersionSurvivesFlushesCrashesAndRestores(int seed) throws Exception {
    Random random = new Random(seed);
    BackendBatchSettings batching = new BackendBatchSettings(8_000L * seed, seed, 32);
    int heights = 4 * seed;
    restart(batching, heights);
    List<VersionedStore.Pin> pins = new ArrayList<>();
    int oldest = 1;
    while (chain.size() < 120) {
      extend(
          "add k%d 1; fill k%dx 0; clear k%d"
              .formatted(random.nextInt(40), random.nextInt(40), random.nextInt(40)));
      switch (random.nextInt(20)) {
        case 0 -> versions().flush();
        case 1, 2 -> versions().beginFlush();
        case 3, 4, 5 -> versions().writeFlush();
        case 6, 7 -> pins.add(pin(Math.max(oldest, chain.size() - random.nextInt(heights + 1))));
        case 8 -> {
          pins.forEach(this::requireComplete);
          pins.clear();
          restart(batching, heights);
        }
        default -> {}
      }
      if (chain.size() == 70) {
        chain.add(leader.next());
        join(node.restore(leader));
        oldest = chain.size();
      }
      requireComplete(pin(Math.max(oldest, chain.size() - random.nextInt(heights + 1))));
      requireComplete(pin(Math.max(oldest, chain.size() - heights)));
    }
    pins.forEach(this::requireComplete);
    requireNoGarbage();
  }

  @Test
  void aCrashWithinASweepLeavesNeitherIncompleteVersionsNorGarbage() throws Exception {
    BackendBatchSettings batching = new BackendBatchSettings(AMPLE, 8, 32);
    restart(batching, 1);
    List<Integer> records = new ArrayList<>();
    for (int block = 1; block <= 21; block++) {
      String value = " " + block;
      extend(
          IntStream.range(0, 300)
              .mapToObj(i -> "fill " + i + value)
              .collect(Collectors.joining("; ")));
      versions().flush();
      records.add(node.backend.records.size());
    }
    // The first 4,096 ids have their turn in flushes 1, 9 and 17.
    assertTrue(records.get(7) > 8 * 300 && records.get(8) < 4 * 400, records.toString());
    restart(batching, 100);
    requireComplete(pin(20));
    assertThrows(RequestException.class, () -> pin(19));
    requireNoGarbage();
  }

  @Test
  void runsThatAreShorterThanASweepLeaveLittleGarbage() {
    for (int run = 0; run < 60; run++) {
      restart(new BackendBatchSettings(AMPLE, 32, 32), 0);
      extend("add a 1");
      versions().flush();
    }
    assertTrue(
        node.backend.records.keySet().stream().filter(id -> id < 0 && id > -100).count() < 10);
  }

  @Test
  void nodesThatAreReplacedBeforeAFlushAreNeverWritten() {
    restart(BackendBatchSettings.of(AMPLE), 0);
    node.backend.writesLeft = 1;
    IntStream.range(0, 20).forEach(_ -> extend("fill big 10000"));
    assertEquals(20, node.get("n"));
    versions().flush();
    assertEquals(
        1, node.backend.records.values().stream().filter(it -> it.length() > 10_000).count());
  }

  @Test
  void aStalledWriterLeavesAtMostTwoFlushesOnTheHeap() {
    restart(BackendBatchSettings.of(30_000), 0);
    for (int i = 0; i < 20; i++) {
      extend("fill big" + i + " 10000");
      assertTrue(chain.size() - versions().storedHeight().value() < 6);
    }
  }

  @Test
  void aBlockWhoseWritesFitNoRecordIsAFlush() {
    restart(BackendBatchSettings.of(AMPLE), 10);
    extend("fill a 1048576; fill b 1048576");
    extend("clear a");
    versions().writeFlush();
    assertEquals(1, versions().storedHeight().value());
  }

  @Test
  void writesThatChangeNothingCountInTheHistory() {
    versions().retain(new VersionRetention(1_000, 100_000));
    versions().writeBehind(BackendBatchSettings.of(100_000), versions()::writeFlush);
    String call =
        IntStream.range(0, 100)
            .mapToObj(i -> "fill " + "k".repeat(200) + i + " 0; ")
            .collect(Collectors.joining("", "", "clear k"));
    IntStream.range(0, 40).forEach(_ -> extend(call));
    long bytes = node.backend.records.values().stream().mapToLong(Bytes::length).sum();
    assertTrue(bytes < 300_000, bytes + " bytes");
  }

  @Test
  void aFailedFlushFailsTheNextBlockAndLosesNothing() {
    restart(BackendBatchSettings.of(AMPLE), 10);
    extend("add a 1");
    node.backend.writesLeft = 0;
    assertThrows(BackendException.class, versions()::flush);
    chain.add(leader.next());
    failure(node.application.onDecide(chain.get(1)), "disk full");
    restart(BackendBatchSettings.of(AMPLE), 10);
    assertEquals(1, node.get("a"));
  }

  @Test
  void wrongWritesFailOnlyTheReadsThatNeedThem() {
    restart(BackendBatchSettings.of(AMPLE), 10);
    IntStream.range(0, 4).forEach(_ -> extend("add a 1"));
    versions().flush();
    restart(BackendBatchSettings.of(AMPLE), 10);
    long first = -(3L << 59) - 1;
    node.backend.records.put(first - 1, node.backend.records.getOrDefault(first, Bytes.EMPTY));
    node.backend.records.remove(first - 2);
    mentions(assertThrows(BackendException.class, () -> pin(2)), "another state at height 2");
    mentions(assertThrows(BackendException.class, () -> pin(3)), "is damaged");
    requireComplete(pin(1));
    requireComplete(pin(4));
  }

  private Transaction bulk(int from, int until) {
    return node.request(
        IntStream.range(from, until)
            .mapToObj(i -> "fill " + i + " 1")
            .collect(Collectors.joining("; ")));
  }

  @Test
  void bulkWritesAreLoadedInBatchesWithinTheLeadersTime() {
    node.next(bulk(0, 2_000));
    node.backend.onRead = () -> node.idleNanos++;
    node.next(bulk(0, 2_000));
    assertTrue(node.idleNanos < 150, node.idleNanos + " reads");

    node.backend.onRead = () -> node.idleNanos += 10_000_000;
    assertEquals(1, node.next(bulk(0, 1_100), bulk(1_100, 2_000)).payload().transactions().size());
  }
}

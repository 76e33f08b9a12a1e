package io.hotshot4j.state.internal.app;

import static io.hotshot4j.state.internal.app.Driver.GENESIS;
import static io.hotshot4j.state.internal.app.Driver.join;
import static io.hotshot4j.state.internal.app.Driver.mentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.store.VersionRetention;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.request.RequestException;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Past versions. In these chains, the key "n" holds the height. */
class HistoryTest {
  private static final long AMPLE = 1 << 30;

  private Driver node = new Driver(0);

  private void restart(long heights, long bytes) {
    Driver after = new Driver(0, node.backend, GENESIS);
    after.application.decided().retain(new VersionRetention(heights, bytes));
    after.tip = node.tip;
    node = after;
  }

  /** The client differs for each height, because a restarted driver repeats sequence numbers. */
  private static DecidedBlock extend(Driver driver, String more) {
    int client = 10 + (int) driver.tip.height().value();
    return driver.next(driver.request(client, Driver.EXPIRY, "add n 1" + more).encoded());
  }

  private void extend(int blocks) {
    for (int i = 0; i < blocks; i++) {
      extend(node, "");
    }
  }

  private long at(long height, Function<StateView, Long> query) {
    return node.application.decided().read(Optional.of(new BlockHeight(height)), query);
  }

  private void assertRetainsFrom(long oldest) {
    for (long height = oldest; height <= node.tip.height().value(); height++) {
      assertEquals(height, at(height, state -> state.getLong("n")));
      assertEquals(height, at(height, state -> state.height().value()));
      assertTrue(at(height, state -> state.scan("").count()) > 0);
    }
    if (oldest > 0) {
      var refusal = assertThrows(RequestException.class, () -> at(oldest - 1, _ -> 0L));
      assertEquals(RequestException.Reason.NOT_RETAINED, refusal.reason());
      mentions(refusal, "oldest height at this node is " + oldest + ",");
    }
  }

  private long storedBytes() {
    return node.backend.records.values().stream().mapToLong(Bytes::length).sum();
  }

  @Test
  void theLastHeightsSurviveARestart() {
    restart(40, AMPLE);
    extend(3);
    assertRetainsFrom(0);
    extend(42);
    assertRetainsFrom(5);
    restart(40, AMPLE);
    assertRetainsFrom(5);
    extend(1);
    restart(100, AMPLE);
    assertRetainsFrom(6);
    restart(3, AMPLE);
    assertRetainsFrom(43);
  }

  /** Without retention, a node stores what release 3 stores. */
  @Test
  void aStateWithoutHistoryGainsOneAndLosesItWithoutGarbage() throws Exception {
    extend(3);
    restart(10, AMPLE);
    assertRetainsFrom(3);
    extend(5);
    assertRetainsFrom(3);
    restart(0, 0);
    extend(1);
    restart(10, AMPLE);
    assertRetainsFrom(9);
    restart(0, 0);
    StoredStateTest.requireNoGarbage(node);
  }

  @Test
  void largeBlocksDisplaceManySmallOnesAtOnce() {
    restart(1_000, 1_000_000);
    extend(60);
    assertRetainsFrom(0);
    for (int i = 0; i < 10; i++) {
      extend(node, "; fill big 300000");
      assertTrue(storedBytes() < 1_350_000, "the state and 1,000,000 bytes");
    }
    assertRetainsFrom(67);
    restart(1_000, 700_000);
    assertRetainsFrom(68);
  }

  @Test
  void deletedValuesCountAndOneBlockMayExceedTheLimit() {
    restart(10, 500_000);
    extend(node, "; fill big1 300000");
    extend(node, "; fill big2 300000");
    assertRetainsFrom(1);
    extend(node, "; clear big");
    assertRetainsFrom(3);
    extend(1);
    assertTrue(storedBytes() < 10_000);
  }

  @Test
  void aReadKeepsAVersionThatLeavesTheHistory() {
    restart(2, AMPLE);
    extend(5);
    long read =
        at(
            3,
            state -> {
              extend(5);
              return state.getLong("n");
            });
    assertEquals(3, read);
    assertRetainsFrom(8);
  }

  @Test
  void aRestoreBeginsANewHistory() throws Exception {
    restart(10, AMPLE);
    Driver source = new Driver(1);
    source.application.decided().retain(new VersionRetention(10, AMPLE));
    node.decide(extend(source, ""));
    node.decide(extend(source, ""));
    DecidedBlock third = extend(source, "");
    try (SnapshotChunks chunks = source.application.openSnapshot(third)) {
      DecidedBlock fourth = extend(source, "");
      join(node.application.restore(third.block(), chunks));
      node.decide(fourth);
    }
    assertRetainsFrom(3);
    restart(10, AMPLE);
    assertRetainsFrom(3);
    restart(0, 0);
    StoredStateTest.requireNoGarbage(node);
  }

  @Test
  void aDamagedRecordOfTheHistoryCostsOnlyTheHeightsUpToIt() throws Exception {
    restart(10, AMPLE);
    extend(3);
    node.backend.records.put(-(1L << 60) - 1, Bytes.ofUtf8("damage"));
    restart(10, AMPLE);
    assertRetainsFrom(2);
    restart(0, 0);
    StoredStateTest.requireNoGarbage(node);
  }
}

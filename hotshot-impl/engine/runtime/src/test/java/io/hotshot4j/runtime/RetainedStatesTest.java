package io.hotshot4j.runtime;

import static io.hotshot4j.runtime.StreamingNode.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.runtime.internal.snapshot.RequestedSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A node keeps a snapshot at or below the oldest state that it must retain. */
class RetainedStatesTest {
  private final VirtualScheduling time = new VirtualScheduling();
  private final StreamingNode node =
      new StreamingNode(time, new StreamedTally(List.of(10, 10, 10)));

  RetainedStatesTest() throws IOException {
    node.oldestRetainedState = 1;
    node.snapshotUpTo(1);
  }

  private static long stored(StreamingNode of) {
    return of.snapshots.load().orElseThrow().block().height().value();
  }

  private void retainFrom(long height) {
    node.oldestRetainedState = height;
    time.advance(5 * SECOND);
  }

  @Test
  void aNewerSnapshotIsNeitherStoredNorOfferedUntilTheOldestStateReachesIt() throws IOException {
    node.snapshotUpTo(5);
    time.advance(3600 * SECOND);
    assertEquals(List.of(1L, 2L), node.files());
    assertEquals(1, stored(node));
    assertEquals(1, node.snapshots.neededFrom());
    assertEquals(1, node.offer().block().height().value());

    time.advance(3600 * SECOND);
    retainFrom(4);
    assertEquals(List.of(2L), node.files());
    assertEquals(2, node.snapshots.neededFrom());

    node.snapshotUpTo(8);
    retainFrom(5);
    assertEquals(2, stored(node));
    retainFrom(6);
    assertEquals(6, stored(node));
    assertEquals(3, node.tally.snapshots.get(), "none is taken while one is deferred");
    assertEquals(List.of(), node.log);
  }

  @Test
  void aRestartedNodePrunesNothingUntilItKnowsTheOldestState() throws IOException {
    node.snapshotUpTo(2).snapshots.close();
    StreamingNode restarted = new StreamingNode(time, node.tally, node.storage);
    restarted.oldestRetainedState = 0;
    time.advance(SECOND);
    restarted.snapshotUpTo(5).answer(SnapshotRequest.OFFER);
    time.advance(3600 * SECOND);
    assertEquals(List.of(1L, 3L), restarted.files());
    assertEquals(0, restarted.snapshots.neededFrom());

    restarted.oldestRetainedState = 2;
    assertEquals(1, restarted.snapshots.neededFrom());
  }

  @Test
  void aRequestedSnapshotIsOfferedButDoesNotReplaceTheStoredOne() throws IOException {
    node.snapshotUpTo(4);
    for (int requests = 0; requests < 2; requests++) {
      BlockHeight applied = new BlockHeight(4);
      var request = new RequestedSnapshot(node.snapshots, applied);
      if (request.isWaiting()) {
        request.tryAt(applied, node.blocks());
        time.advance(0);
      }
      var result = new CompletableFuture<BlockHeight>();
      request.report(result);
      assertEquals(applied, result.getNow(BlockHeight.GENESIS));
    }

    assertEquals(3, node.tally.snapshots.get());
    assertEquals(4, node.offer().block().height().value());
    assertEquals(List.of(1L, 4L), node.files());
    assertEquals(1, stored(node));
    assertEquals(1, node.snapshots.neededFrom());

    retainFrom(4);
    assertEquals(4, node.snapshotUpTo(6).offer().block().height().value());
    assertEquals(4, stored(node));
  }

  @Test
  void aLostSnapshotIsReplacedAtOnceButNothingIsPrunedBelowTheNewOne() {
    node.snapshotUpTo(3).snapshots.onLost();
    assertEquals(4, stored(node.snapshotUpTo(6)));
    assertEquals(0, node.snapshots.neededFrom());
  }

  @Test
  void aDamagedDeferredSnapshotIsNeverStored() throws IOException {
    node.snapshotUpTo(2).store().write(node.store().names().getLast(), 50, Bytes.EMPTY);
    node.answer(SnapshotRequest.OFFER);
    time.advance(20 * SECOND);

    retainFrom(2);
    assertEquals(1, stored(node));
    assertEquals(List.of(1L), node.files());
  }

  @Test
  void aPassingReadErrorDoesNotReplaceTheStoredSnapshot() throws IOException {
    var piece = new SnapshotRequest(node.snapshotUpTo(3).offer().hash(), 0);
    time.advance(SECOND);
    node.failing = List.of("read");
    node.answer(piece);
    node.failing = List.of();
    node.snapshotUpTo(6);
    time.advance(60 * SECOND);
    assertKeepsTheFirst();
  }

  @Test
  void aPassingErrorOfALoadDoesNotReplaceTheStoredSnapshot() throws IOException {
    node.snapshotUpTo(3).failing = List.of("length");
    node.snapshots.load();
    node.snapshotUpTo(5);
    time.advance(60 * SECOND);
    node.failing = List.of();
    time.advance(60 * SECOND);
    node.snapshotUpTo(6);
    assertKeepsTheFirst();
  }

  private void assertKeepsTheFirst() throws IOException {
    assertEquals(List.of(1L, 2L), node.files());
    assertEquals(1, node.snapshots.neededFrom(), "it is checked again without a peer's request");
    assertEquals(1, node.offer().block().height().value());
    assertEquals(1, stored(node));
  }

  @Test
  void aStoredSnapshotThatProvesTruncatedIsReplaced() throws IOException {
    var piece = new SnapshotRequest(node.snapshotUpTo(3).offer().hash(), 0);
    time.advance(SECOND);
    node.store().write(node.store().names().getFirst(), 50, Bytes.EMPTY);
    node.answer(piece);
    time.advance(60 * SECOND);
    assertEquals(List.of(2L), node.files());
    assertEquals(2, stored(node));
  }
}

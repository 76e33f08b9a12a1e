package io.hotshot4j.runtime;

import static io.hotshot4j.runtime.StreamingNode.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.runtime.internal.record.SnapshotFileName;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.runtime.internal.snapshot.StreamedSnapshotManager;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Taking, keeping and deleting streamed snapshots. */
class StreamedSnapshotsTest {
  private static final List<Integer> SMALL = List.of(10, 10, 10);
  private final VirtualScheduling time = new VirtualScheduling();
  private IntConsumer onChunk = _ -> {};
  private final StreamingNode node =
      new StreamingNode(
          time,
          new StreamedTally(SMALL) {
            @Override
            Bytes produce(State of, int index) {
              onChunk.accept(index);
              return chunk(of, index);
            }
          });

  StreamedSnapshotsTest() throws IOException {}

  @Test
  void appliesAndServesWhileASnapshotIsTaken() {
    node.snapshotUpTo(1);
    onChunk =
        _ -> {
          node.apply();
          assertEquals(1, node.offer().block().height().value());
        };
    node.snapshotUpTo(2);

    assertEquals(6, node.tally.height);
    assertEquals(2, node.offer().block().height().value());
    assertEquals(2, node.tally.snapshots.get());
    assertEquals(0, node.tally.open.get());
  }

  @Test
  void keepsThePreviousSnapshotIfOneFails() throws IOException {
    node.snapshotUpTo(1);
    onChunk = index -> Objects.checkIndex(index, 2);
    node.snapshotUpTo(2);
    onChunk = _ -> {};
    node.tally.state = Tally.State.EMPTY;
    node.snapshotUpTo(3);

    assertLinesMatch(
        List.of(
            "cannot take a snapshot at height 2: .*",
            ".* height 3: .*chunk 0 is wrong. The node tries again .*"),
        node.log);
    assertEquals(List.of(1L), node.files());
    assertEquals(1, node.snapshots.neededFrom());
    assertEquals(0, node.tally.open.get());
  }

  private static StreamedTally failingAt(long failing, List<Integer> lengths) {
    return new StreamedTally(lengths) {
      @Override
      public SnapshotChunks openSnapshot(DecidedBlock at) {
        if (at.height().value() == failing) {
          throw new IllegalStateException("not at this block");
        }
        return super.openSnapshot(at);
      }
    };
  }

  @Test
  void takesASnapshotThatCannotBeOpenedAtTheNextBlock() throws IOException {
    StreamingNode spoiled = new StreamingNode(time, failingAt(4, SMALL), node.storage, 4);

    assertEquals(List.of(5L), spoiled.snapshotUpTo(7).files());
    assertEquals(List.of(8L), spoiled.snapshotUpTo(8).files());
  }

  @Test
  void aSnapshotThatCannotBeOpenedDoesNotUseUpItsPeriod() throws IOException {
    List<Integer> large = Collections.nCopies(5, 1 << 20);
    StreamingNode spoiled = new StreamingNode(time, failingAt(3, large)).snapshotUpTo(2);
    spoiled.snapshots.onLost();

    assertEquals(List.of(4L), spoiled.snapshotUpTo(6).files());
  }

  @Test
  void closingAbandonsASnapshot() throws IOException {
    node.apply();
    node.snapshots.close();

    assertEquals(0, node.tally.open.get());
    assertEquals(List.of(), node.files());
  }

  @Test
  void keepsAtMostTwoOldSnapshotsAndNotForever() throws IOException {
    List<SnapshotRequest> requests = new ArrayList<>();
    for (int height = 1; height <= 5; height++) {
      requests.add(new SnapshotRequest(node.snapshotUpTo(height).offer().hash(), 0));
    }
    time.advance(100 * SECOND);
    assertEquals(List.of(1L, 2L, 5L), node.files());
    assertFalse(node.answer(requests.getFirst()).bytes().isEmpty());
    assertEquals(1, node.snapshots.neededFrom());

    for (int i = 0; i < 20; i++) {
      requests.forEach(node::answer);
      time.advance(10 * SECOND);
    }
    assertEquals(List.of(5L), node.files());
    assertEquals(5, node.snapshots.neededFrom());
  }

  @Test
  void deletesWhatACrashLeftButKeepsADownloadUntilItsHeight() throws IOException {
    node.snapshotUpTo(1).snapshots.close();
    node.store().write(new SnapshotFileName(false, 2, Hash.ZERO).toString(), 0, Bytes.ofLong(1));
    node.store().write(new SnapshotFileName(true, 3, Hash.ZERO).toString(), 0, Bytes.ofLong(1));

    StreamingNode restarted = new StreamingNode(time, node.tally, node.storage);
    time.advance(600 * SECOND);

    assertEquals(List.of(3L, 1L), restarted.files());
    assertEquals(List.of(4L), restarted.snapshotUpTo(4).files());
  }

  @Test
  void reportsAMissingFile() throws IOException {
    node.snapshotUpTo(1).store().delete(node.store().names().getFirst());

    assertEquals(SnapshotResponse.NONE, node.answer(new SnapshotRequest(node.offer().hash(), 0)));
    assertEquals(Optional.empty(), node.snapshots.load());
    assertLinesMatch(
        List.of("cannot serve .*", "ignoring .* is missing or truncated. The node fetches .*"),
        node.log);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withdrawsADamagedFileAndReplacesItAtTheNextBlock(boolean truncated) throws IOException {
    node.snapshotUpTo(1).snapshots.close();
    StreamingNode rare = new StreamingNode(time, node.tally, node.storage, 100);
    Hash id = rare.offer().hash();
    time.advance(SECOND);
    rare.store()
        .write(rare.store().names().getFirst(), 50, Bytes.wrap(new byte[truncated ? 0 : 36]));

    rare.answer(new SnapshotRequest(id, 0));
    time.advance(10 * SECOND);
    assertEquals(SnapshotResponse.NONE, rare.answer(new SnapshotRequest(id, 0)));
    assertLinesMatch(List.of("cannot serve the snapshot at height 1, and no longer .*"), rare.log);
    rare.snapshots.load();
    assertEquals(SnapshotResponse.NONE, rare.answer(SnapshotRequest.OFFER));
    assertEquals(0, rare.snapshots.neededFrom(), "nothing is pruned below a damaged snapshot");

    assertEquals(2, rare.snapshotUpTo(4).offer().block().height().value());
    assertEquals(List.of(2L), rare.files());
    time.advance(600 * SECOND);
    assertEquals(2, rare.snapshots.neededFrom());
  }

  @Test
  void offersAWithdrawnFileAgainOnceItCanBeVerified() throws IOException {
    Hash id = node.snapshotUpTo(1).offer().hash();
    String file = node.store().names().getFirst();
    Bytes content = node.store().read(file, 0, (int) node.store().length(file));
    node.store().write(file, 50, Bytes.EMPTY);
    assertEquals(SnapshotResponse.NONE, node.answer(new SnapshotRequest(id, 0)));
    time.advance(20 * SECOND);

    node.store().write(file, 0, content);
    assertEquals(SnapshotResponse.NONE, node.answer(SnapshotRequest.OFFER));
    time.advance(20 * SECOND);
    assertEquals(id, node.offer().hash());
  }

  @Test
  void takesASnapshotAtTheFirstBlockAfterASwitchToStreaming() throws IOException {
    node.snapshotUpTo(1).snapshots.close();
    History chain = StreamingNode.HISTORY;
    node.storage.keepSnapshot(
        SnapshotWithBlockRecord.of(chain.block(1), chain.proof(1), chain.payload(1), Bytes.EMPTY)
            .encoded());
    StreamingNode switched = new StreamingNode(time, node.tally, node.storage, 100);

    assertEquals(2, switched.snapshotUpTo(4).offer().block().height().value());
  }

  @Test
  void prunesNothingUpToAWholeSnapshotThatTheApplicationCannotRestore() throws IOException {
    node.snapshotUpTo(1).snapshots.close();
    History chain = StreamingNode.HISTORY;
    node.storage.keepSnapshot(
        SnapshotWithBlockRecord.of(chain.block(1), chain.proof(1), chain.payload(1), Bytes.EMPTY)
            .encoded());
    var onlyStreaming =
        (StreamingSnapshotApplication)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {StreamingSnapshotApplication.class},
                (_, method, arguments) -> method.invoke(node.tally, arguments));
    var snapshots =
        new StreamedSnapshotManager(
            node.storage,
            node.store(),
            onlyStreaming,
            NodeOptions.defaults().withSnapshotEvery(100),
            1024,
            time,
            node.log::add,
            node.log::add,
            Assertions::fail);
    snapshots.load();
    snapshots.start(new BlockHeight(1));
    snapshots.close();

    assertEquals(0, snapshots.neededFrom());
    assertLinesMatch(List.of(".*at height 1 is invalid: .*no SnapshotApplication.*"), node.log);
  }

  @Test
  void leavesSpaceForConsensusAndResumesOnceThereIsRoom() throws IOException {
    StreamingNode full = new StreamingNode(time, new StreamedTally(List.of(1 << 20, 1 << 20)));
    full.diskBytes = 18 << 20;
    assertEquals(List.of(), full.snapshotUpTo(1).files());
    full.diskBytes = 20 << 20;
    assertEquals(List.of(2L), full.snapshotUpTo(3).files());

    assertEquals(2, full.tally.snapshots.get(), "the third is not begun");
    assertTrue(full.minFree >= 16 << 20, full.minFree + " bytes were free");
    String shortage = ".* it needs \\d+ more bytes .* only \\d+ are free.*";
    assertLinesMatch(List.of(".* height 1:" + shortage, ".* height 3:" + shortage), full.log);

    full.diskBytes = 22 << 20;
    assertEquals(List.of(4L), full.snapshotUpTo(4).files());
  }

  @Test
  void skipsHeightsIfTheStateIsLarge() throws IOException {
    StreamedTally large = new StreamedTally(Collections.nCopies(5, 1 << 20));
    new StreamingNode(time, large).snapshotUpTo(5);

    assertEquals(1, large.snapshots.get());
  }

  @Test
  void refusesAStorageWithoutASnapshotStore() {
    ConsensusStorage storage =
        new ForwardingStorage(MemoryStorage.create()) {
          @Override
          public Optional<SnapshotStore> snapshotStore() {
            return Optional.empty();
          }
        };
    try (TestNetwork network = TestNetwork.of(1).with(TestNetwork.OPTIONS.withSnapshotEvery(1))) {
      NodeBuilder builder = network.builder(0).application(node.tally).storage(storage);
      HotShotException refusal = assertThrows(HotShotException.class, builder::start);
      assertTrue(refusal.toString().contains("ConsensusStorage.snapshotStore"), refusal::toString);
    }
  }
}

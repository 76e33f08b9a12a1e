package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.storage.MemoryStorage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that prunes, and an observer that gets no payload unless it retrieves it. */
@Tag("slow")
class DispersedSnapshotsTest {
  private static final NodeOptions PRUNING =
      TestNetwork.OPTIONS.withRetainedBlocks(4).withSnapshotEvery(4);

  private final Restorable member = new Restorable();
  private final Restorable observer = new Restorable();
  private int submitted;

  private static final class Restorable extends DispersedLedger implements SnapshotApplication {
    final CompletableFuture<Bytes> state = new CompletableFuture<>();
    final List<DecidedBlock> taken = new CopyOnWriteArrayList<>();
    volatile long restored;

    @Override
    public boolean canSnapshot(Block at) {
      return at.header().payloadLength() > 0;
    }

    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      taken.add(at);
      return state;
    }

    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
      return Optional.of(at.header().stateCommitment());
    }

    @Override
    public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
      height = at.height().value();
      blocks.put(height, at.commitment());
      restored = height;
      return CompletableFuture.completedStage(at.header().stateCommitment());
    }
  }

  private TestNetwork start(int version) {
    TestNetwork network =
        TestNetwork.of(
            1, it -> it.withAvailability(Availability.committee(1)).withProtocolVersion(version));
    network.dispersedLedgers.putAll(Map.of(0, member, 1, observer));
    network.storages.put(0, network.marked(0, MemoryStorage.create(0)));
    return network.with(PRUNING).startAll();
  }

  private void decide(TestNetwork network, int count) {
    for (int i = 0; i < count; i++) {
      network
          .node(0)
          .submitForReceipt(Transaction.ofUtf8("text " + submitted++))
          .toCompletableFuture()
          .orTimeout(60, TimeUnit.SECONDS)
          .join();
    }
  }

  private static boolean has(HotShotNode node, long height) {
    return node.decided(new BlockHeight(height)).isPresent();
  }

  private void pruneBeyond(TestNetwork network, long height) {
    Await.until(
        "pruning",
        () -> {
          decide(network, 1);
          return member.height > height && !has(network.node(0), height);
        });
  }

  private void awaitRestoreAbove(long height) {
    Await.until(
        "the payload of the snapshot's block",
        () -> observer.restored > height && observer.payloads.containsKey(observer.restored));
    assertEquals(member.payloads.get(observer.restored), observer.payloads.get(observer.restored));
  }

  @Test
  void blocksAreAppliedWhileASnapshotIsPendingAndANewNodeStartsFromIt() {
    try (TestNetwork network = start(3)) {
      decide(network, 40);
      assertEquals(
          List.of(Payload.EMPTY), member.taken.stream().map(DecidedBlock::payload).toList());
      assertTrue(has(network.node(0), 1));

      member.state.complete(Bytes.ofUtf8("state"));
      pruneBeyond(network, 1);
      network.start(1);
      awaitRestoreAbove(1);
    }
  }

  @Test
  void aNodeThatWasAwayContinuesFromASnapshot() {
    try (TestNetwork network = start(3)) {
      network.start(1);
      decide(network, 1);
      Await.until("a block", () -> observer.height > 0);
      network.stop(1);
      long away = member.height + 4;
      member.state.complete(Bytes.ofUtf8("state"));
      pruneBeyond(network, away);
      network.start(1);
      awaitRestoreAbove(away);
    }
  }

  @Test
  void readingABlockRetrievesAPayloadThatTheApplicationDoesNotAskFor() {
    try (TestNetwork network = start(3)) {
      decide(network, 1);
      long last = member.height;
      HotShotNode without = network.with(PRUNING.withRetrieval(false)).start(1);
      Await.until("the headers", () -> observer.height > last);
      long height = Collections.min(observer.missing);
      assertFalse(has(without, height));
      network.stop(1);
      observer.missing.clear();
      HotShotNode node = network.with(PRUNING).start(1);
      Await.until("the payload", () -> has(node, height));
    }
  }

  @Test
  void streamedSnapshotsAreRefused() {
    class Streamed extends DispersedLedger implements StreamingSnapshotApplication {
      @Override
      public SnapshotChunks openSnapshot(DecidedBlock at) {
        throw new AssertionError();
      }

      @Override
      public SnapshotVerifier snapshotVerifier(Hash stateCommitment) {
        throw new AssertionError();
      }

      @Override
      public CompletionStage<Void> restore(Block at, SnapshotChunks chunks) {
        throw new AssertionError();
      }
    }
    try (TestNetwork network = start(3)) {
      network.dispersedLedgers.put(1, new Streamed());
      var refusal = assertThrows(HotShotException.class, () -> network.start(1));
      assertTrue(String.valueOf(refusal.getMessage()).contains("cannot be streamed"));
    }
  }

  @Test
  void beforeVersion3NothingIsTakenOrPruned() {
    try (TestNetwork network = start(2)) {
      member.state.complete(Bytes.ofUtf8("state"));
      decide(network, 40);
      assertEquals(List.of(), member.taken);
      assertTrue(has(network.node(0), 1));
    }
  }
}

package io.hotshot4j.node.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.StartMode;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.runtime.StoredRecords;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.StorageView;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The tools serve an application that has its own payload commitment and large snapshots. */
@Timeout(120)
class ChainToolsTest {
  private static final NodeOptions PRUNING = NodeOptions.defaults().withRetainedBlocks(5);

  @TempDir private Path temporary = Path.of(".");
  private NodeHome home = NodeHome.of(temporary);
  private NodeHome empty = home;
  private Path file = temporary;
  private long submitted;

  /** Counts transactions. Its snapshot is larger than any block's record. */
  private static final class Counter implements SnapshotApplication {
    private volatile long count;
    private volatile BlockHeight height = BlockHeight.GENESIS;

    private static Hash hash(long count) {
      return count == 0 ? Hash.ZERO : new CanonicalWriter(8).i64(count).sha256();
    }

    @Override
    public Hash commit(Payload payload) {
      return CanonicalWriter.tagged("counter", 64).raw(payload.encoded()).sha256();
    }

    @Override
    public BlockHeight onStart(BlockHeight lastDecided) {
      return height;
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      long before = block.parentState().reference() instanceof Long known ? known : count;
      long after = before + block.payload().transactions().size();
      return CompletableFuture.completedStage(Verdict.accept(new StateRef(hash(after), after)));
    }

    @Override
    public synchronized CompletionStage<Void> onDecide(DecidedBlock block) {
      count += block.payload().transactions().size();
      height = block.height();
      return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      byte[] padded = Arrays.copyOf(Bytes.ofLong(count).toByteArray(), 3 << 20);
      return CompletableFuture.completedStage(Bytes.wrap(padded));
    }

    @Override
    public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
      count = snapshot.slice(0, Long.BYTES).toLong();
      height = at.height();
      return CompletableFuture.completedStage(hash(count));
    }
  }

  @BeforeEach
  void createHome() {
    home = NodeHome.of(temporary.resolve("home"));
    empty = NodeHome.of(temporary.resolve("empty"));
    file = temporary.resolve("backup");
    home.store(
        Genesis.of(Committee.ofEqualStake(List.of(home.publicKey()))).withMaxBlockBytes(1 << 16));
  }

  private static ChainTools tools(NodeHome of) {
    return ChainTools.of(of).commitment(new Counter()::commit);
  }

  private static HotShotNode start(NodeHome at, Counter counter, NodeOptions options)
      throws IOException {
    return HotShot.node(at.genesis().orElseThrow())
        .crypto(Ed25519.suite(at.key()))
        .transport(MemoryNetwork.create().endpoint(at.publicKey().toPeerId()))
        .storage(FileStorage.open(at.consensus()))
        .application(counter)
        .options(options)
        .forceRejoin(options.startMode() == StartMode.REJOINING)
        .start();
  }

  private void add(HotShotNode node) {
    node.submitForReceipt(Transaction.ofUtf8("+" + submitted++)).toCompletableFuture().join();
  }

  private void runUntilPruned(NodeOptions options) throws IOException {
    try (HotShotNode node = start(home, new Counter(), options)) {
      do {
        add(node);
      } while (tools(home).check(repair -> {}).first() == 1);
      Path draftOfAKilledBackup = Files.writeString(temporary.resolve("backup.new"), "half");
      tools(home).backupWithKey(file);
      assertTrue(Files.notExists(draftOfAKilledBackup));
    }
  }

  private static void assertRefused(String why, Executable job) {
    String message = String.valueOf(assertThrows(NodeException.class, job).getMessage());
    assertTrue(message.contains(why), message);
  }

  @Test
  @Tag("slow")
  void theOnlyMemberContinuesFromTheSnapshotInItsBackup() throws IOException {
    NodeOptions options = PRUNING.withSnapshotEvery(20);
    runUntilPruned(options);
    Restored restored = tools(empty).restore(file);
    assertTrue(restored.chain().first() > 1 && restored.hasKey() && restored.needsForce());
    try (StorageView view = StorageView.open(empty.consensus())) {
      assertTrue(signed(view).lost() && signed(view).votes().isEmpty());
    }
    Counter counter = new Counter();
    try (HotShotNode node = start(empty, counter, options.withStartMode(StartMode.REJOINING))) {
      add(node);
      assertEquals(submitted, counter.count);
    }

    Path other = temporary.resolve("other");
    assertRefused(
        "the configured maximum for a snapshot",
        () -> tools(home).maxSnapshotBytes(1).backup(other));
    assertRefused("belongs to another application", () -> ChainTools.of(home).backup(other));
    assertTrue(Files.notExists(other));
  }

  private static StoredRecords.Signed signed(StorageView view) {
    return StoredState.signed(view).orElseThrow();
  }

  /** Such an application keeps its own state, and has its own backup of it. */
  @Test
  @Tag("slow")
  void aPrunedChainWithoutASnapshotIsRestored() throws IOException {
    runUntilPruned(PRUNING);
    Path other = temporary.resolve("other");
    assertRefused("has no snapshot", () -> tools(home).maxSnapshotBytes(1).backup(other));
    assertRefused(
        "import the earlier blocks first",
        () -> tools(NodeHome.of(other)).maxSnapshotBytes(1).restore(file));
    ChainReport restored = tools(empty).restore(file).chain();
    assertTrue(restored.first() > 1);
    assertEquals(restored.last(), tools(empty).check(repair -> {}).last());
  }
}

package io.hotshot4j.node.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.internal.shared.StorageView;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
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
    private Optional<BlockLimits> limits = Optional.empty();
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
    public Optional<BlockLimits> limits(StateRef after) {
      return limits;
    }

    /** Stands for a database, so that the node can prune without snapshots. */
    @Override
    public Optional<BlockHeight> durableHeight() {
      return Optional.of(height);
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
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
      return Optional.of(hash(snapshot.slice(0, Long.BYTES).toLong()));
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
    home.nextStart().markNewKey(home.publicKey());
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
        .start();
  }

  private static HotShotNode force(NodeHome at, Counter counter, NodeOptions options)
      throws IOException {
    at.nextStart().forceRejoin(at.genesis().orElseThrow(), at.publicKey());
    return start(at, counter, options);
  }

  private void add(HotShotNode node) {
    node.submitForReceipt(Transaction.ofUtf8("+" + submitted++)).toCompletableFuture().join();
  }

  private void runUntilPruned(NodeOptions options) throws IOException {
    try (HotShotNode node = start(home, new Counter(), options)) {
      do {
        add(node);
      } while (tools(home).check(_ -> {}).first() == 1);
      Path draftOfAKilledBackup = Files.writeString(temporary.resolve("backup.new"), "half");
      tools(home).backupWithKey(file);
      assertTrue(Files.notExists(draftOfAKilledBackup));
    }
  }

  @Test
  @Tag("slow")
  void aLogWithPrependedBlocksIsCheckedAndRestored() throws IOException, DecodeException {
    try (HotShotNode node = start(home, new Counter(), NodeOptions.defaults())) {
      while (submitted < 5) {
        add(node);
      }
    }
    try (FileStorage storage = FileStorage.open(home.consensus())) {
      BlockHeight last = storage.recover().lastDecided().orElseThrow();
      List<WriteBatch> older = new ArrayList<>();
      for (long at = last.value() - 1; at > 0; at--) {
        older.add(again(storage.decided(new BlockHeight(at)).orElseThrow()));
      }
      storage.prune(View.GENESIS, last);
      older.forEach(it -> storage.append(it, Durability.SYNCED).toCompletableFuture().join());
    }
    assertEquals(1, tools(home).check(_ -> {}).first());
    tools(home).backupWithKey(file);
    assertEquals(1, tools(empty).restore(file).chain().first());
    Counter counter = new Counter();

    try (HotShotNode node = force(empty, counter, NodeOptions.defaults())) {
      add(node);
      assertEquals(submitted, counter.count);
    }
  }

  @Test
  @Tag("slow")
  void aBlockAboveTheLimitsOfTheGenesisIsCheckedBackedUpAndExported() throws IOException {
    BlockLimits raised = new BlockLimits(4 << 20, 10_000);
    Counter raising = new Counter();
    raising.limits = Optional.of(raised);
    // The leader waits for all three, which together exceed the records that the genesis allows.
    Timing timing =
        Timing.defaults()
            .withMinTransactions(3)
            .withProposeTimes(Duration.ZERO, Duration.ofSeconds(2));
    try (HotShotNode node = start(home, raising, NodeOptions.defaults().withTiming(timing))) {
      Eventually.until("the limits rise", () -> node.epochs().latest().limits().equals(raised));
      List<BlockHeight> heights =
          IntStream.range(0, 3)
              .mapToObj(i -> Transaction.ofUtf8(("" + i).repeat(900_000)))
              .map(it -> node.submitForReceipt(it).toCompletableFuture())
              .toList()
              .stream()
              .map(receipt -> receipt.join().height().orElseThrow())
              .toList();
      assertEquals(1, heights.stream().distinct().count());
    }
    long last = tools(home).check(_ -> {}).last();
    tools(home).backupWithKey(file);
    assertEquals(last, tools(empty).restore(file).chain().last());
    Counter counter = new Counter();
    try (HotShotNode node = force(empty, counter, NodeOptions.defaults())) {
      add(node);
      assertEquals(4, counter.count);
      assertEquals(raised, node.epochs().latest().limits());
    }

    Path exported = temporary.resolve("exported");
    tools(home).export(exported, OptionalLong.empty(), OptionalLong.empty());
    try (InputStream in = Files.newInputStream(exported)) {
      NodeHome fresh = NodeHome.of(temporary.resolve("new"));
      assertEquals(last, tools(fresh).importChain(in, "exported").last());
    }
  }

  private static WriteBatch again(StoredBlock stored) throws DecodeException {
    Block block = StoredRecords.block(stored.block()).block();
    Hash leaf = block.commitment();
    return new WriteBatch(
        Optional.empty(),
        List.of(new WriteBatch.BlockRecord(leaf, block.view(), List.of(stored.block()), true)),
        List.of(new WriteBatch.DecidedRecord(block.height(), leaf, stored.proof())));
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
    try (HotShotNode node = force(empty, counter, options)) {
      add(node);
      assertEquals(submitted, counter.count);
    }

    Path other = temporary.resolve("other");
    assertRefused(
        "the configured maximum for a snapshot",
        () ->
            tools(home)
                .maxSnapshotBytes(1)
                .export(other, OptionalLong.empty(), OptionalLong.empty()));
    assertRefused("belongs to another application", () -> ChainTools.of(home).backup(other));
    assertTrue(Files.notExists(other));
  }

  @Test
  @Tag("slow")
  void aBackupHasASnapshotOfAnySizeUnlessTheLogIsPrunedAboveIt() throws IOException {
    try (HotShotNode node = start(home, new Counter(), NodeOptions.defaults())) {
      add(node);
      node.takeSnapshot().toCompletableFuture().join();
    }
    Path unpruned = temporary.resolve("unpruned");
    tools(home).maxSnapshotBytes(1).backup(unpruned);
    assertEquals(1, tools(empty).maxSnapshotBytes(1).restore(unpruned).chain().first());
    Path name = Path.of("snapshot");
    assertEquals(
        -1, Files.mismatch(home.consensus().resolve(name), empty.consensus().resolve(name)));

    runUntilPruned(PRUNING);
    NodeHome later = NodeHome.of(temporary.resolve("later"));
    assertTrue(tools(later).restore(file).chain().first() > 1);
    assertTrue(Files.notExists(later.consensus().resolve(name)));
  }

  private void decideABlock() throws IOException {
    try (HotShotNode node = start(home, new Counter(), NodeOptions.defaults())) {
      add(node);
    }
  }

  private void put(String name, String content) throws IOException {
    Path path = home.path().resolve(name);
    Files.createDirectories(path.resolveSibling(""));
    Files.writeString(path, content);
  }

  @Test
  @Tag("slow")
  void aBackupHasTheFilesThatCannotBeRebuiltAndNoOthers() throws IOException {
    decideABlock();
    List<String> copied =
        List.of(
            "executed-block-tree",
            "exits/copied",
            "exits/block-7",
            "tree-from-peer",
            "tree-confirmed",
            "end-signatures",
            "light-clients",
            "extensions/mine/large");
    List<String> omitted =
        List.of("accepted.log", "exits/block-8.new", "payer.key", "query/a", "consensus/novel");
    for (String name : copied) {
      put(name, name.repeat(name.endsWith("large") ? 110_000 : name.startsWith("tree") ? 0 : 1));
    }
    for (String name : omitted) {
      put(name, name);
    }
    List<String> order = new ArrayList<>();
    HomeFileBackupPolicy.forEachCopied(home.path(), (name, _) -> order.add(name));
    assertEquals(copied, order);

    tools(home).backup(file);
    tools(empty).restore(file);
    for (String name : copied) {
      assertEquals(-1, Files.mismatch(home.path().resolve(name), empty.path().resolve(name)), name);
    }
    omitted.forEach(name -> assertTrue(Files.notExists(empty.path().resolve(name)), name));
    assertTrue(Files.notExists(empty.keyFile()));
    assertEquals(List.of("consensus/novel", "payer.key"), tools(home).unknownFiles());
    empty.lock().close();

    Files.createSymbolicLink(home.path().resolve("extensions/far"), temporary.resolve("unmounted"));
    assertRefused("is its disk mounted", () -> tools(home).backup(temporary.resolve("other")));
  }

  @Test
  @Tag("slow")
  void noFileOfAnExtensionIsTakenForADraft() throws IOException {
    decideABlock();
    List<String> names = List.of(".state", ".d/a", "a.new", "a", "b", "b.new", "c.new/a");
    for (String name : names) {
      put("extensions/" + name, name);
    }
    tools(home).backup(file);
    tools(empty).restore(file);
    for (String name : names) {
      assertEquals(name, Files.readString(empty.path().resolve("extensions/" + name)));
    }
  }

  @Test
  void aBackupOfARunningNodeReachesItsDecidedHeight() throws IOException {
    try (HotShotNode node = start(home, new Counter(), NodeOptions.defaults())) {
      for (int round = 0; round < 3; round++) {
        add(node);
        long decided = node.status().decidedHeight().value();
        Path backup = temporary.resolve("backup" + round);
        tools(home).backup(backup);
        ChainTools restored = tools(NodeHome.of(temporary.resolve("home" + round)));
        restored.restore(backup);
        long last = restored.check(_ -> {}).last();
        assertTrue(last > round && last >= decided, last + " of " + decided);
      }
    }
  }

  /** Returns a copy of the backup with another record after the first one. */
  private Path with(byte type, Bytes data) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int at = 17 + ByteBuffer.wrap(bytes).getInt(9);
    var out = new ByteArrayOutputStream();
    out.write(bytes, 0, at);
    new ChainFileWriter(out, home.genesis().orElseThrow(), new ChainToolSettings())
        .record(type, data);
    out.write(bytes, at, bytes.length - at);
    return Files.write(temporary.resolve("changed"), out.toByteArray());
  }

  private Path withFile(String name, long length) throws IOException {
    return with(
        ChainFileFormat.FILE,
        new CanonicalWriter(64).i64(length).raw(Bytes.ofUtf8(name)).toBytes());
  }

  @Test
  @Tag("slow")
  void aRestoreWritesOnlyWhatABackupMayHold() throws IOException {
    decideABlock();
    tools(home).backup(file);
    for (String name :
        List.of(
            "../out",
            "exits/../../out",
            "extensions/../../out",
            "extensions/../consensus/safety",
            "extensions/./a",
            temporary.resolve("out").toString(),
            "exits/a\\..\\..\\b",
            "exits//a",
            "exits/",
            "",
            "consensus/safety",
            "key.pem",
            "accepted.log")) {
      assertRefused("restores only", () -> tools(empty).restore(withFile(name, 0)));
    }
    assertRefused("bytes of a file", () -> tools(empty).restore(withFile("exits/a", 1L << 40)));
    assertTrue(empty.isUnused());

    tools(empty).restore(with(ChainFileFormat.END_SIGNATURES, Bytes.ofUtf8("of release 4")));
    assertEquals("of release 4", Files.readString(empty.path().resolve("end-signatures")));
  }

  @Test
  @Tag("slow")
  void noNodeStartsOnAnInterruptedRestore() throws IOException {
    decideABlock();
    put("exits/a/b", "proof");
    tools(home).backupWithKey(file);
    assertRefused("cannot restore exits/a/b", () -> tools(empty).restore(withFile("exits/a", 0)));
    assertRefused("has not finished", empty::lock);

    NodeHome killed = NodeHome.of(temporary.resolve("killed"));
    Progress kill =
        (step, _, _) -> {
          if (step.equals("blocks imported")) {
            throw new IllegalStateException();
          }
        };
    assertThrows(IllegalStateException.class, () -> tools(killed).progress(kill).restore(file));
    assertRefused("has not finished", killed::lock);
  }

  private static StoredRecords.Signed signed(StorageView view) {
    return StoredChainView.signed(view).orElseThrow();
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
    assertEquals(restored.last(), tools(empty).check(_ -> {}).last());
  }
}

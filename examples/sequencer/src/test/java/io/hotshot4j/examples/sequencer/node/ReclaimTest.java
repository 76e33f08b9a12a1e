package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.examples.sequencer.state.SampleChains;
import io.hotshot4j.node.Disk;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.internal.db.QueryDatabase;
import io.hotshot4j.query.internal.shared.StoredChain;
import io.hotshot4j.query.store.QueryStore;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.storage.internal.shared.StorageView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReclaimTest {
  private static final Retention RETENTION = Retention.ofBlocks(10);

  @TempDir private Path directory;

  @Test
  void nothingIsPrunedBeforeItIsCopied() throws IOException {
    SampleChains.fill(directory, 40);
    NodeHome home = NodeHome.of(directory);
    Path query = directory.resolve(Identity.QUERY);
    try (QueryDatabase database = QueryDatabase.inDirectory(query)) {
      database.bind(GENESIS);
      SampleChains.blocks(40).forEach(block -> database.add(block).toCompletableFuture().join());
    }
    List<Long> asked = new ArrayList<>();
    try (QueryStore database = QueryStore.open(query, GENESIS)) {
      database
          .pruner()
          .copyWith((until, _) -> {
            asked.add(until);
            return false;
          });
      database.pruner().retain(RETENTION);
      SequencerSettings settings = LeavingSequencerTest.settings(directory, 1, RETENTION);

      new Reclaim(settings, home, database, Disk.of(directory)).reclaim();
      database.pruner().prune();

      assertEquals(Set.of(31L), Set.copyOf(asked));
      assertEquals(1, database.pruner().stored().oldest());
    }
    try (StorageView log = StorageView.open(home.consensus())) {
      assertEquals(Optional.of(new BlockHeight(1)), log.lowestDecided());
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "5, 5", "15, 11"})
  void withADaCommitteeTheLogIsPrunedOnlyBelowTheStoredSnapshot(long snapshot, long lowest)
      throws Exception {
    SampleChain chain = new SampleChain(SampleChain.DISPERSED.withProtocolVersion(3));
    List<DecidedBlock> blocks = Stream.generate(() -> chain.next()).limit(20).toList();
    SampleChains.fill(directory, chain.genesis(), blocks);
    NodeHome home = NodeHome.of(directory);
    if (snapshot > 0) {
      try (FileStorage storage = FileStorage.open(home.consensus())) {
        storage.recover();
        storage.keepSnapshot(
            StoredRecords.encodeSnapshot(
                storage.decided(new BlockHeight(snapshot)).orElseThrow(), Bytes.EMPTY));
      }
    }
    try (QueryStore database =
        QueryStore.open(directory.resolve(Identity.QUERY), chain.genesis())) {
      blocks.forEach(block -> database.application().onDecide(block).toCompletableFuture().join());
      database.pruner().retain(RETENTION);
      SequencerSettings settings = LeavingSequencerTest.settings(directory, 1, RETENTION);
      new Reclaim(settings, home, database, Disk.of(directory)).reclaim();
    }
    try (StorageView log = StorageView.open(home.consensus())) {
      assertEquals(Optional.of(new BlockHeight(lowest)), log.lowestDecided());
    }
  }

  /** The rebuild cannot go on while the disk is full, so pruning must not wait for it. */
  @Test
  @Tag("slow")
  void theLogIsPrunedAsFarAsARebuildHasCome() throws IOException {
    SampleChains.fill(directory, 150);
    Path query = directory.resolve(Identity.QUERY);
    try (QueryDatabase database = QueryDatabase.inDirectory(query)) {
      database.bind(GENESIS);
      SampleChains.blocks(40).forEach(block -> database.add(block).toCompletableFuture().join());
    }
    NodeHome home = NodeHome.of(directory);
    try (QueryStore database = QueryStore.open(query, GENESIS)) {
      database.pruner().retain(RETENTION);
      // A closed writer notes that a rebuild is due, and copies nothing.
      var writer =
          database.writer(
              new StoredChain(MemoryStorage.create(), Optional.empty(), _ -> {}, RETENTION), true);
      writer.close();
      writer.resumeFrom(150);
      assertTrue(database.trouble().orElseThrow().contains("it has block 40 of 150"));
      SequencerSettings settings = LeavingSequencerTest.settings(directory, 1, RETENTION);
      new Reclaim(settings, home, database, Disk.of(directory)).reclaim();
    }
    try (StorageView log = StorageView.open(home.consensus())) {
      assertEquals(Optional.of(new BlockHeight(31)), log.lowestDecided());
      assertTrue(log.snapshot().isPresent());
    }
    assertTrue(Files.exists(directory.resolve("block-tree")));
  }
}

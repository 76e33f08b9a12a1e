package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.sequencer.state.SampleChains;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.query.internal.db.QueryDatabase;
import io.hotshot4j.storage.FileStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose log has blocks 1 to 3, and whose query database has 1 to 5. */
class TreeCheckTest {
  @TempDir private Path directory;
  @AutoClose private FileStorage storage;
  @AutoClose private QueryDatabase database;
  private TreeCheck check;
  private Map<BlockHeight, Hash> settled = Map.of();

  @BeforeEach
  void start() throws IOException {
    SampleChains.fill(directory, 3);
    storage = FileStorage.open(NodeHome.of(directory).consensus());
    storage.recover();
    database = QueryDatabase.inDirectory(directory.resolve(Identity.QUERY));
    database.bind(GENESIS);
    SampleChains.blocks(5).forEach(block -> database.add(block).toCompletableFuture().join());
    check = reopened();
    assertFalse(check.isConfirmed());
    check.onStart(new BlockHeight(3));
  }

  private TreeCheck reopened() {
    return new TreeCheck(
        Optional.of(directory.resolve(TreeCheck.FILE)), storage, database.reader(), () -> settled);
  }

  private static Block block(int height) {
    return SampleChains.blocks(height).get(height - 1).block();
  }

  @Test
  void l1ConfirmsTheTreeOfABackupButNotThatOfAPeer() throws IOException {
    Files.delete(directory.resolve(TreeCheck.FILE));
    check = reopened();
    settled = Map.of(new BlockHeight(5), Hash.ZERO, new BlockHeight(9), Hash.ZERO);
    check.attempt(_ -> false);
    assertFalse(check.isConfirmed());

    settled = Map.of(new BlockHeight(5), database.treeBelow(5).root());
    check.attempt(_ -> false);
    assertTrue(reopened().isConfirmed());

    check.beforeRestore(block(5));
    check.attempt(_ -> false);
    assertFalse(check.isConfirmed());
  }

  @Test
  void itsOwnSnapshotLeavesItsTreeTrusted() throws IOException {
    check.beforeRestore(block(2));
    assertTrue(check.isConfirmed());
    assertTrue(reopened().isConfirmed());
  }

  @Test
  void aPeersTreeIsTrustedOnceTheMembersHaveSignedIt() throws IOException {
    check.beforeRestore(block(5));
    check.onStart(new BlockHeight(5));
    check.attempt(_ -> false);
    check.attempt(_ -> {
      throw new IOException("they sign another root");
    });
    assertFalse(check.isConfirmed());
    assertFalse(reopened().isConfirmed());

    check.attempt(_ -> true);
    assertTrue(reopened().isConfirmed());
  }

  @Test
  void aRestartDoesNotConfirmAPeersTreeEvenIfTheLogHasEveryBlock() throws IOException {
    check.beforeRestore(block(5));
    TreeCheck restarted = reopened();
    restarted.onStart(new BlockHeight(5));
    assertFalse(restarted.isConfirmed());
    assertFalse(restarted.maySnapshot());
  }

  @Test
  void aPeersTreeIsNotPassedOnWhileTheMembersCouldConfirmIt() throws IOException {
    check.beforeRestore(block(5));
    assertFalse(check.maySnapshot());
    check.attempt(_ -> false);
    assertTrue(check.maySnapshot(), "the members have no addresses");
    check.attempt(_ -> {
      throw new IOException("they sign another root");
    });
    assertFalse(check.maySnapshot());
    check.attempt(_ -> true);
    assertTrue(check.maySnapshot());
    assertTrue(reopened().maySnapshot());
  }

  @Test
  void aConfirmationDoesNotCoverALaterSnapshot() throws IOException {
    check.beforeRestore(block(5));
    check.attempt(block -> {
      check.beforeRestore(block(9));
      return true;
    });
    assertFalse(check.isConfirmed());
  }
}

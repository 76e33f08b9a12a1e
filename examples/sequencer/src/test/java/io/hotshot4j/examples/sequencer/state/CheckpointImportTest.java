package io.hotshot4j.examples.sequencer.state;

import static io.hotshot4j.examples.sequencer.state.ChangedMembersTest.BLOCKS;
import static io.hotshot4j.examples.sequencer.state.ChangedMembersTest.ENDS;
import static io.hotshot4j.examples.sequencer.state.ChangedMembersTest.assertRefused;
import static io.hotshot4j.examples.sequencer.state.ChangedMembersTest.file;
import static io.hotshot4j.examples.sequencer.state.ChangedMembersTest.head;
import static io.hotshot4j.examples.sequencer.state.ChangedMembersTest.range;
import static io.hotshot4j.examples.sequencer.state.SequencerChain.tools;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.Progress;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.query.SampleChain;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node starts only from what the checkpoint confirms. Blocks 3 and 6 end the epochs. */
class CheckpointImportTest {
  private static final Progress QUIET = (_, _, _) -> {};
  private static final String UNFINISHED = "an import with --checkpoint 6:";

  @TempDir private Path directory = Path.of(".");

  @BeforeAll
  static void nameSettings() {
    Programs.nameSettings(ProgramNames.SEQUENCER);
  }

  private static void load(byte[] file, Path path, int epoch, Progress progress) {
    Checkpoint trusted = Checkpoint.of(ENDS.get(epoch - 1));
    tools(path)
        .checkpoint(trusted.height(), trusted.leaf())
        .progress(progress)
        .importChain(new ByteArrayInputStream(file), "file");
  }

  /** The first committee has certified another block 1. */
  private static byte[] forged() {
    List<DecidedBlock> blocks = new ArrayList<>(BLOCKS);
    blocks.set(0, new SampleChain().next(SampleChain.transaction(1, "forged")));
    return file(ENDS, blocks);
  }

  private static byte[] pruned(int first, int snapshot) {
    BlockTree below = BlockTree.EMPTY;
    for (DecidedBlock block : BLOCKS.subList(0, snapshot)) {
      below = below.append(block.block().leaf().parent());
    }
    List<DecidedBlock> kept = BLOCKS.subList(first - 1, 9);
    return head("HS4JCHN1", ENDS, kept).snapshot(BLOCKS.get(snapshot - 1), below).all(kept).bytes();
  }

  private void assertUnusableUntilAnImportSucceeds() {
    assertRefused(UNFINISHED, () -> NodeHome.of(directory).lock().close());
    assertRefused(UNFINISHED, () -> SampleFile.check(directory));
    assertRefused(UNFINISHED, () -> tools(directory).backup(directory.resolve("copy")));
    assertTrue(Inspector.inspect(directory).problems().toString().contains(UNFINISHED));
    assertRefused(UNFINISHED, () -> SampleFile.load(range(1, 9), directory));
    assertRefused(UNFINISHED, () -> load(range(1, 9), directory, 1, QUIET));

    load(range(1, 9), directory, 2, QUIET);
    NodeHome.of(directory).lock().close();
    assertEquals(9, SampleFile.check(directory).last());
  }

  @Test
  void aFailedImportLeavesANewDirectoryAsItWas() throws Exception {
    KeyFiles.write(directory.resolve("key.pem"), Ed25519.insecureKeyPair(1), Optional.empty());
    assertRefused("block 2 of the file", () -> load(forged(), directory, 2, QUIET));
    try (Stream<Path> files = Files.list(directory)) {
      assertEquals(
          List.of("key.pem", "lock", "lock.jvm"),
          files.map(it -> "" + it.getFileName()).sorted().toList());
    }
    load(range(1, 9), directory, 2, QUIET);
    assertEquals(9, SampleFile.check(directory).last());
  }

  @Test
  void aFailedExtensionBlocksTheDirectoryOnlyIfItHasWritten() {
    SampleFile.load(range(1, 1), directory);
    assertRefused("has a different block", () -> load(forged(), directory, 2, QUIET));
    assertEquals(1, SampleFile.check(directory).last());

    List<DecidedBlock> broken = new ArrayList<>(BLOCKS);
    broken.set(3, BLOCKS.get(4));
    assertRefused(UNFINISHED, () -> load(file(ENDS, broken), directory, 2, QUIET));
    assertRefused(
        "block 1 of the file",
        () ->
            load(
                file(ENDS, BLOCKS.subList(0, 9).stream().map(SampleFile::badlySigned).toList()),
                directory,
                2,
                QUIET));
    assertUnusableUntilAnImportSucceeds();
  }

  @Test
  void anImportThatIsKilledBlocksTheDirectory() {
    Progress killed =
        (_, _, _) -> {
          throw new InternalError("no handler runs");
        };
    assertThrows(InternalError.class, () -> load(range(1, 9), directory, 2, killed));
    assertUnusableUntilAnImportSucceeds();
  }

  @Test
  void aSnapshotNeedsACommitteeThatIsLinkedToTheCheckpoint() {
    assertRefused(
        "nothing links the members of epoch 2", () -> load(pruned(4, 5), directory, 2, QUIET));
    assertTrue(NodeHome.of(directory).isUnused());
    for (int[] good : new int[][] {{2, 2, 2}, {3, 5, 2}, {4, 5, 1}, {4, 7, 2}, {8, 8, 2}}) {
      Path path = directory.resolve(good[0] + "-" + good[1]);
      load(pruned(good[0], good[1]), path, good[2], QUIET);
      assertEquals(9, SampleFile.check(path).last());
    }
  }
}

package io.hotshot4j.examples.sequencer.state;

import static io.hotshot4j.examples.sequencer.state.SequencerChain.tools;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainReport;
import io.hotshot4j.node.chain.Progress;
import io.hotshot4j.query.SampleChain;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Chains come through files whole, and nothing else does. */
class ChainFileTest {
  private static final List<DecidedBlock> BLOCKS = SampleFile.blocks(30);

  @TempDir private Path temporary = Path.of(".");

  private static byte[] exported(Path directory, OptionalLong from, OptionalLong to)
      throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    tools(directory).export(out, from, to);
    return out.toByteArray();
  }

  private String refusal(byte[] file) {
    return refusal(file, temporary.resolve("new" + Arrays.hashCode(file)));
  }

  private static String refusal(byte[] file, Path directory) {
    NodeException refused =
        assertThrows(NodeException.class, () -> SampleFile.load(file, directory));
    return refused.getMessage() + "";
  }

  /** Why a file cannot be read to its end, which a restore tries before it writes anything. */
  private String unreadable(byte[] file) throws IOException {
    Path backup = Files.write(temporary.resolve("backup"), file);
    Path target = temporary.resolve("target");
    NodeException refused = assertThrows(NodeException.class, () -> tools(target).restore(backup));
    assertTrue(Files.notExists(target));
    return refused.getMessage() + "";
  }

  private static byte[] smallBackup() {
    return new SampleFile("HS4JBAK1", SampleChain.GENESIS, 1, 3).all(BLOCKS.subList(0, 3)).bytes();
  }

  @Test
  void whatWasImportedIsExportedByteByByte() throws IOException {
    byte[] file = SampleFile.of(BLOCKS);
    assertEquals(30, SampleFile.load(file, temporary).blocks());
    assertArrayEquals(file, exported(temporary, OptionalLong.empty(), OptionalLong.empty()));
    assertArrayEquals(
        SampleFile.of(BLOCKS.subList(9, 20)),
        exported(temporary, OptionalLong.of(10), OptionalLong.of(20)));
    assertEquals(30, SampleFile.check(temporary).blocks());
  }

  @Test
  void partsFollowEachOther() throws IOException {
    SampleFile.load(SampleFile.of(BLOCKS.subList(0, 10)), temporary);
    String gap = refusal(SampleFile.of(BLOCKS.subList(12, 20)), temporary);
    assertTrue(gap.contains("begins with block 13") && gap.contains("ends with block 10"), gap);
    SampleFile.load(SampleFile.of(BLOCKS.subList(10, 20)), temporary);
    SampleFile.load(SampleFile.of(BLOCKS), temporary);
    assertArrayEquals(
        SampleFile.of(BLOCKS), exported(temporary, OptionalLong.empty(), OptionalLong.empty()));
  }

  /** What came before stays, and the whole file completes it. */
  @Test
  @Tag("slow")
  void aFileThatIsCutOffIsToldWithItsHeight() throws IOException {
    byte[] file = SampleFile.of(BLOCKS.subList(0, 3));
    byte[] backup = smallBackup();
    for (int length = 0; length < backup.length; length += 3) {
      String why = unreadable(Arrays.copyOf(backup, length));
      assertTrue(why.matches("(?s).*(too short|truncated at (block [123]|its beginning)).*"), why);
    }
    assertTrue(refusal(Arrays.copyOf(file, file.length + 1)).contains("data after the last block"));
    Path half = temporary.resolve("half");
    assertTrue(
        refusal(Arrays.copyOf(file, file.length - 1), half).contains("truncated at block 3"));
    assertEquals(2, SampleFile.check(half).last(), "those before are there");
    SampleFile.load(file, half);
    assertEquals(3, SampleFile.check(half).blocks());
  }

  /** From a node that has forgotten the first blocks. */
  private static byte[] later(int first, int last) {
    return later(BLOCKS, first, last, 15);
  }

  private static byte[] later(List<DecidedBlock> chain, int first, int last, int snapshot) {
    BlockTree below = BlockTree.EMPTY.append(SampleChain.GENESIS.block().commitment());
    for (DecidedBlock block : chain.subList(0, snapshot - 1)) {
      below = below.append(block.block().commitment());
    }
    return SampleFile.of(chain.subList(first - 1, last), chain.get(snapshot - 1), below);
  }

  /** Wherever it is cut off, before the block of its snapshot or behind. */
  @Test
  void aChainThatBeginsLaterIsCompletedByTheWholeFile() throws IOException {
    byte[] file = later(10, 20);
    for (int last : new int[] {11, 18}) {
      Path half = temporary.resolve("to" + last);
      String why = refusal(Arrays.copyOf(file, later(10, last).length), half);
      assertTrue(why.contains("truncated at block " + (last + 1)), why);
      if (last > 15) {
        assertArrayEquals(
            later(10, last), exported(half, OptionalLong.empty(), OptionalLong.empty()));
      }
      SampleFile.load(file, half);
      assertArrayEquals(file, exported(half, OptionalLong.empty(), OptionalLong.empty()));
    }
  }

  /** A job begins again with what is left, whatever it has written. */
  @Test
  @Tag("slow")
  void blocksThatTheNodeDropsMeanwhileAreLeftOut() {
    List<DecidedBlock> chain = SampleFile.blocks(300);
    for (String job : List.of("backup", "check")) {
      Path running = temporary.resolve(job);
      Path pruned = temporary.resolve(job + "-pruned");
      SampleFile.load(SampleFile.of(chain), running);
      SampleFile.load(later(chain, 270, 300, 280), pruned);
      Progress pruning =
          (_, _, _) -> {
            if (Files.exists(pruned.resolve("consensus"))) {
              replace(running.resolve("consensus"), pruned.resolve("consensus"));
            }
          };
      try (NodeHome held = NodeHome.of(running).lock()) {
        ChainReport report =
            job.equals("check")
                ? tools(held.path()).progress(pruning).check(_ -> {})
                : tools(held.path()).progress(pruning).backup(temporary.resolve("file"));
        assertEquals(270, report.first(), job);
        assertEquals(300, report.last(), job);
      }
    }
  }

  private static void replace(Path before, Path after) {
    try {
      Files.move(before, before.resolveSibling("former"));
      Files.move(after, before);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  @Tag("slow")
  void everyChangedByteIsFound() throws IOException {
    byte[] file = smallBackup();
    for (int at = 0; at < file.length; at++) {
      byte[] altered = file.clone();
      altered[at] ^= 1;
      assertFalse(unreadable(altered).isEmpty());
    }
  }

  /** Whoever makes a file of lies also makes its checksums. */
  @Test
  void blocksOfAnotherChainAreToldWithTheirHeight() {
    DecidedBlock tenth = BLOCKS.get(9);
    assertRefused("not from a quorum of epoch 1", SampleFile.badlySigned(tenth));
    assertRefused("payload", new DecidedBlock(tenth.block(), Payload.EMPTY, tenth.proof()));
    assertRefused("not the previous block", other(10, "another"));
    assertRefused("another block", new DecidedBlock(tenth.block(), tenth.payload(), proofOf(3)));
    assertRefused("found block 11 instead", BLOCKS.get(10));
  }

  private static CommitProof proofOf(int height) {
    return BLOCKS.get(height - 1).proof();
  }

  private static DecidedBlock other(int height, String text) {
    SampleChain chain = new SampleChain();
    DecidedBlock last = chain.next(SampleChain.transaction(1, text));
    while (last.height().value() < height) {
      last = chain.next();
    }
    return last;
  }

  private void assertRefused(String why, DecidedBlock tenth) {
    List<DecidedBlock> blocks = new ArrayList<>(BLOCKS.subList(0, 20));
    blocks.set(9, tenth);
    Path directory = temporary.resolve(why.replace(' ', '-'));
    String refusal = refusal(SampleFile.of(blocks), directory);
    assertTrue(refusal.startsWith("block 10 of the file") && refusal.contains(why), refusal);
    assertEquals(9, SampleFile.check(directory).last(), "those below are good");
  }

  /** After many views in a row in which a leader failed. */
  @Test
  void aLaterBlockMayProveThoseBelow() throws IOException {
    List<DecidedBlock> blocks = new ArrayList<>(BLOCKS);
    for (int i = 3; i < 8; i++) {
      blocks.set(i, SampleFile.provenBy(BLOCKS.get(8), BLOCKS.get(i)));
    }
    SampleFile.load(SampleFile.of(blocks), temporary);
    assertEquals(30, SampleFile.check(temporary).last());
    assertArrayEquals(
        SampleFile.of(blocks), exported(temporary, OptionalLong.empty(), OptionalLong.empty()));
    Path cut = temporary.resolve("short");
    SampleFile.load(SampleFile.of(blocks.subList(0, 6)), cut);
    assertEquals(3, SampleFile.check(cut).last(), "nothing proves the others yet");
  }

  @Test
  void aFileOfAnotherNetworkIsRefused() {
    byte[] file = SampleFile.of(BLOCKS);
    NodeException refused =
        assertThrows(
            NodeException.class,
            () ->
                tools(temporary)
                    .genesis(SampleChain.DISPERSED)
                    .importChain(new ByteArrayInputStream(file), "file"));
    String why = refused.getMessage() + "";
    assertTrue(why.contains(SampleChain.GENESIS.hash().toString()), why);
    assertTrue(why.contains(SampleChain.DISPERSED.hash().toString()), why);
  }

  /** The length is refused, or the file found short, before there is memory for it. */
  @Test
  void memoryFollowsTheFileAndNotItsClaims() {
    SampleFile head = new SampleFile("HS4JCHN1", SampleChain.GENESIS, 1, View.MAX_VALUE);
    byte[] file = head.bytes();
    byte[] claim = Arrays.copyOf(file, file.length + 5);
    claim[file.length] = 5;
    claim[file.length + 1] = 0x7f;
    assertTrue(refusal(claim).contains("the limit is"), refusal(claim));
    claim[file.length + 1] = 0;
    claim[file.length + 2] = 0x7f;
    assertTrue(refusal(claim).contains("truncated at block 1"), refusal(claim));
    head.record(12, Bytes.EMPTY);
    assertTrue(refusal(head.bytes()).contains("type 12 is unknown"), refusal(head.bytes()));
  }

  @Test
  void anotherKindOfFileIsNamed() {
    String backup = refusal(new SampleFile("HS4JBAK1", SampleChain.GENESIS, 1, 0).bytes());
    assertTrue(backup.contains("is a backup; use 'restore'"), backup);
    String text = refusal(Bytes.ofUtf8("a text of somebody").toByteArray());
    assertTrue(text.contains("not an exported chain"), text);
  }
}

package io.hotshot4j.examples.sequencer.state;

import static io.hotshot4j.examples.sequencer.state.SequencerChain.tools;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.query.SampleChain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup brings back the certified block above its last one, and no other. */
class CertifiedBlocksTest {
  private static final List<DecidedBlock> BLOCKS = SampleFile.blocks(3);
  private static final DecidedBlock LAST = BLOCKS.get(1);

  /** A sample block's proof names a child with the same header. */
  private static final Block CHILD = new Block(LAST.proof().child(), LAST.block().header());

  @TempDir private Path temporary = Path.of(".");

  private static Bytes record(Block block, Bytes payload) {
    CanonicalWriter writer = block.write(new CanonicalWriter(1024).u8(1)).u8(1);
    return BLOCKS.get(0).proof().childQc().write(writer).raw(payload).toBytes();
  }

  /** Returns the undecided blocks of the restored directory. */
  private List<Bytes> restore(List<Bytes> certified) throws IOException {
    SampleFile file = new SampleFile("HS4JBAK1", SampleChain.GENESIS, 1, 2);
    certified.forEach(record -> file.record(6, record));
    BLOCKS.subList(0, 2).forEach(file::block);
    Path backup = Files.write(temporary.resolve("backup"), file.bytes());
    Path directory = temporary.resolve("restored");
    tools(directory).restore(backup);
    assertEquals(2, SampleFile.check(directory).last());
    return SampleFile.undecided(directory);
  }

  private void assertRefused(String why, List<Bytes> certified) {
    String message = assertThrows(NodeException.class, () -> restore(certified)).getMessage();
    assertTrue(String.valueOf(message).contains(why), message);
  }

  @Test
  void theCertifiedBlockIsRestoredUndecided() throws IOException {
    List<Bytes> certified = List.of(record(CHILD, LAST.payload().encoded()));
    assertEquals(certified, restore(certified));
  }

  @Test
  void aBackupWithoutItIsRestored() throws IOException {
    assertEquals(List.of(), restore(List.of()));
  }

  @Test
  void aForeignBlockIsRefused() {
    DecidedBlock other = BLOCKS.get(2);
    assertRefused(
        "block 3 of the file: it is not in the commit proof",
        List.of(record(other.block(), other.payload().encoded())));
  }

  @Test
  void aWrongPayloadIsRefused() {
    assertRefused(
        "block 3 of the file: its payload does not match",
        List.of(record(CHILD, BLOCKS.get(2).payload().encoded())));
  }

  @Test
  void aMissingPayloadIsRefused() {
    assertRefused("its payload is missing", List.of(record(CHILD, Bytes.EMPTY)));
  }

  @Test
  void moreBlocksThanAProofCanNameAreRefused() {
    assertRefused(
        "more than 256 certified blocks",
        Collections.nCopies(CommitProof.MAX_PATH + 1, record(CHILD, LAST.payload().encoded())));
  }
}

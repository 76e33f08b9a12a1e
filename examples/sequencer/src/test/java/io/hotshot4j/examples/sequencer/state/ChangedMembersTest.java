package io.hotshot4j.examples.sequencer.state;

import static io.hotshot4j.examples.sequencer.state.SequencerChain.tools;
import static io.hotshot4j.query.SampleChain.keys;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.chain.Restored;
import io.hotshot4j.node.members.SampleEndings;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.internal.shared.StorageView;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The tools for data directories follow a chain through its epochs. */
class ChangedMembersTest {
  static final List<DecidedBlock> BLOCKS = blocks(new SampleChain(), 9);
  static final List<EpochEnd> ENDS = endsIn(BLOCKS);

  @TempDir private Path temporary = Path.of(".");

  /** Block 3 hands over to the keys 4 to 8, and block 6 to the keys 8 and 9. */
  private static List<DecidedBlock> blocks(SampleChain chain, int count) {
    List<DecidedBlock> blocks = new ArrayList<>();
    for (int height = 1; height <= count; height++) {
      blocks.add(
          switch (height) {
            case 3 -> SampleEndings.ending(chain, keys(4, 9), transaction(1, "the last one"));
            case 6 -> SampleEndings.ending(chain, keys(8, 10));
            default -> chain.next(transaction(1, "in block " + height));
          });
    }
    return blocks;
  }

  private static List<EpochEnd> endsIn(List<DecidedBlock> blocks) {
    return blocks.stream()
        .flatMap(block -> EpochEnd.of(block.block(), block.proof()).stream())
        .toList();
  }

  static SampleFile head(String magic, List<EpochEnd> ends, List<DecidedBlock> blocks) {
    long first = blocks.get(0).height().value();
    return new SampleFile(magic, SampleChain.GENESIS, first, first + blocks.size() - 1).ends(ends);
  }

  static byte[] file(List<EpochEnd> ends, List<DecidedBlock> blocks) {
    return head("HS4JCHN1", ends, blocks).all(blocks).bytes();
  }

  static byte[] range(int first, int last) {
    return file(endsIn(BLOCKS.subList(0, last)), BLOCKS.subList(first - 1, last));
  }

  private static byte[] exported(Path directory, long from, long to) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    tools(directory).export(out, OptionalLong.of(from), OptionalLong.of(to));
    return out.toByteArray();
  }

  private static List<Bytes> storedEnds(Path directory) throws IOException {
    try (StorageView view = StorageView.open(directory.resolve("consensus"))) {
      return view.ends();
    }
  }

  static void assertRefused(String why, Executable job) {
    String message = String.valueOf(assertThrows(NodeException.class, job).getMessage());
    assertTrue(message.contains(why), message);
  }

  private void assertRefused(String why, byte[] file) throws IOException {
    Path directory = Files.createTempDirectory(temporary, "refused");
    assertRefused(why, () -> SampleFile.load(file, directory));
  }

  @Test
  void aRangeCarriesTheEndsUpToItsLastBlock() throws IOException {
    for (int[] part : new int[][] {{1, 2}, {3, 3}, {4, 7}, {2, 8}, {9, 9}}) {
      SampleFile.load(range(part[0], part[1]), temporary);
      assertEquals(part[1], SampleFile.check(temporary).last());
    }
    assertEquals(ENDS.stream().map(EpochEnd::encoded).toList(), storedEnds(temporary));
    assertArrayEquals(range(1, 9), exported(temporary, 1, 9));
    assertArrayEquals(range(4, 5), exported(temporary, 4, 5));
    assertArrayEquals(range(5, 6), exported(temporary, 5, 6));
    assertArrayEquals(SampleFile.of(BLOCKS.subList(0, 2)), exported(temporary, 1, 2));
  }

  @Test
  void aPrunedChainCarriesTheEndsBelowIt() throws IOException {
    BlockTree below = BlockTree.EMPTY;
    for (DecidedBlock block : BLOCKS.subList(0, 8)) {
      below = below.append(block.block().leaf().parent());
    }
    List<DecidedBlock> kept = BLOCKS.subList(6, 9);
    byte[] file = head("HS4JCHN1", ENDS, kept).snapshot(BLOCKS.get(7), below).all(kept).bytes();
    Path pruned = temporary.resolve("pruned");
    SampleFile.load(file, pruned);
    tools(pruned).backup(temporary.resolve("backup"));
    Path restored = temporary.resolve("restored");
    tools(restored).restore(temporary.resolve("backup"));
    assertEquals(3, SampleFile.check(restored).blocks());
    assertArrayEquals(file, exported(restored, 7, 9));

    Files.delete(restored.resolve("consensus/ends"));
    assertRefused("lacks the end of epoch 1; replace", () -> SampleFile.check(restored));
  }

  @Test
  void lostEndsAreTakenFromTheBlocksAndDamagedOnesAreReported() throws IOException {
    SampleFile.load(range(1, 9), temporary);
    Path ends = temporary.resolve("consensus/ends");
    byte[] content = Files.readAllBytes(ends);
    Files.delete(ends);
    assertEquals(9, SampleFile.check(temporary).blocks());
    assertArrayEquals(range(1, 9), exported(temporary, 1, 9));

    content[content.length - 1] ^= 1;
    Files.write(ends, content);
    assertRefused("ends is damaged at offset", () -> SampleFile.check(temporary));
    Inspection found = Inspector.inspect(temporary);
    assertNull(found.epoch());
    assertTrue(found.problems().toString().contains("ends is damaged"), found.toString());
  }

  @Test
  void aFormerCommitteeCannotExtendTheChain() throws IOException {
    SampleChain chain = new SampleChain();
    List<DecidedBlock> forged = blocks(chain, 3);
    forged.add(chain.forgedBy(Epoch.FIRST));
    String why = "block 4 of the file: it is from epoch 1, but that committee was replaced";
    assertRefused(why, file(ENDS.subList(0, 1), forged));
    assertRefused("block 3 of the file: it needs the end of epoch 1", file(List.of(), forged));

    Path directory = temporary.resolve("begun");
    SampleFile.load(range(1, 3), directory);
    byte[] silent = file(List.of(), forged.subList(3, 4));
    assertRefused(why, () -> SampleFile.load(silent, directory));
    Files.delete(directory.resolve("consensus/ends"));
    assertRefused(why, () -> SampleFile.load(silent, directory));
  }

  @Test
  void aBlockNeedsTheCertificateOfItsOwnCommittee() throws IOException {
    List<DecidedBlock> blocks = new ArrayList<>(BLOCKS.subList(0, 4));
    DecidedBlock last = blocks.get(3);
    Leaf child = last.proof().child();
    CommitProof old =
        new CommitProof(last.proof().path(), child, SampleChain.certificate(child, 0, 1, 2, 3));
    blocks.set(3, new DecidedBlock(last.block(), last.payload(), old));
    assertRefused("not from a quorum of epoch 2", file(ENDS.subList(0, 1), blocks));
  }

  @Test
  void endsMustBeValidAndInOrder() throws IOException {
    EpochEnd first = ENDS.getFirst();
    EpochEnd weak =
        new EpochEnd(
            first.block(),
            first.closing(),
            SampleChain.certificate(first.closing().getFirst(), 0, 1));
    assertRefused("the end of epoch 1 is invalid: its certificate", file(List.of(weak), BLOCKS));
    assertRefused("end of epoch 1 is invalid: it ends epoch 2", file(ENDS.subList(1, 2), BLOCKS));
    assertRefused("end of epoch 2 is invalid", file(List.of(first, first), BLOCKS));
    assertRefused("block 6 of the file: it needs the end of epoch 2", file(List.of(first), BLOCKS));
  }

  @Test
  void aSecondEndOfAnEpochIsRefusedAndLeavesNothingBehind() throws IOException {
    SampleChain chain = new SampleChain();
    List<DecidedBlock> other = blocks(chain, 1);
    other.add(chain.ending(keys(20, 24)));
    other.add(chain.next());
    List<EpochEnd> second = endsIn(other);
    assertRefused("block 2 of the file: epoch 1 ends with another block", file(second, BLOCKS));
    assertRefused("block 2 of the file: epoch 1 ends with another block", file(ENDS, other));
    for (int present : new int[] {2, 4}) {
      Path directory = temporary.resolve("to" + present);
      SampleFile.load(range(1, present), directory);
      assertRefused("holds another chain", () -> SampleFile.load(file(second, other), directory));
      SampleFile.load(range(1, 9), directory);
      assertEquals(9, SampleFile.check(directory).last());
    }
  }

  @Test
  void aNodeThatWasStoppedOnASecondChainIsToldHowToRejoin() throws IOException {
    SampleChain other = new SampleChain();
    EpochEnd second = endsIn(List.of(other.next(), other.ending(keys(20, 24)))).getFirst();
    assertRefused(
        "ends has two ends of the first epoch: this node was stopped on a second chain",
        () -> SampleFile.check(withExtraEnd("second", second)));
    assertRefused(
        "replace it with a copy", () -> SampleFile.check(withExtraEnd("same", ENDS.getFirst())));
  }

  private Path withExtraEnd(String name, EpochEnd end) throws IOException {
    Path directory = temporary.resolve(name);
    SampleFile.load(range(1, 4), directory);
    try (FileStorage storage = FileStorage.open(directory.resolve("consensus"))) {
      storage.recover();
      storage.keepEnd(end.encoded());
    }
    return directory;
  }

  @Test
  void sharesAreThoseOfTheBlocksCommittee() {
    Genesis genesis = SampleChain.DISPERSED;
    List<DecidedBlock> blocks = blocks(new SampleChain(genesis), 9);
    SampleFile file = new SampleFile("HS4JCHN1", genesis, 1, 9).ends(endsIn(blocks));
    assertEquals(9, SampleFile.load(file.all(blocks).bytes(), temporary).blocks());
  }

  /** When every other view fails for a long time after the last block. */
  @Test
  void anEndMayHaveMoreClosingLeavesThanAProofHolds() throws IOException {
    DecidedBlock last = BLOCKS.get(2);
    List<Leaf> closing = new ArrayList<>();
    Leaf top = last.block().leaf();
    for (int left = CommitProof.MAX_PATH + 10; left > 0; left--) {
      View view = new View(top.view().value() + (left == 1 ? 1 : 2));
      top = Block.extending(top, view, Epoch.FIRST, BlockHeader.closing()).leaf();
      closing.add(top);
    }
    EpochEnd end = new EpochEnd(last.block(), closing, SampleChain.certificate(top, 0, 1, 2));
    List<DecidedBlock> blocks = new ArrayList<>(BLOCKS.subList(0, 5));
    for (int i = 1; i <= 2; i++) {
      blocks.set(i, new DecidedBlock(blocks.get(i).block(), blocks.get(i).payload(), end.proof()));
    }
    SampleFile.load(file(List.of(), blocks.subList(0, 2)), temporary);
    assertEquals(1, SampleFile.check(temporary).last(), "nothing proves block 2 yet");
    SampleFile.load(file(List.of(end), blocks), temporary);
    assertEquals(5, SampleFile.check(temporary).last());
  }

  private Restored restore(int last, int key) throws IOException {
    List<DecidedBlock> blocks = BLOCKS.subList(0, last);
    SampleFile file = head("HS4JBAK1", endsIn(blocks), blocks).record(2, key(key).encoded());
    Path backup = Files.write(temporary.resolve("backup"), file.all(blocks).bytes());
    return tools(temporary.resolve(last + "-" + key)).restore(backup);
  }

  private static PublicKey key(int number) {
    return keys(number, number + 1).getFirst().publicKey();
  }

  @Test
  void theMembersAfterTheLastBlockDecideWhoNeedsForce() throws IOException {
    Restored amongFive = restore(5, 8);
    assertFalse(amongFive.needsForce() || amongFive.present().committee().isInEveryQuorum(0));
    assertTrue(restore(6, 8).needsForce());
    Restored former = restore(9, 0);
    assertTrue(former.present().committee().isInEveryQuorum(0) && !former.needsForce());
    assertEquals(new Epoch(3), former.present().epoch());
    assertNull(Inspector.inspect(temporary.resolve("9-0")).key().member());

    Inspection found = Inspector.inspect(temporary.resolve("6-8"));
    String checkpoint = "6:" + BLOCKS.get(5).block().commitment();
    List<Inspection.Seat> seats =
        List.of(new Inspection.Seat(key(8) + "", 1), new Inspection.Seat(key(9) + "", 1));
    assertEquals(
        new Inspection.LatestEpoch(
            3, SampleChain.GENESIS.protocolVersion(), 7, checkpoint, seats, 2),
        found.epoch());
    assertEquals(0, found.key().member());
    assertEquals(4, Objects.requireNonNull(found.network()).members());
  }

  @Test
  void aBackupHasTheCertifiedBlockIfThePresentMembersMayNeedIt() throws IOException {
    for (int last : new int[] {5, 6, 7}) {
      Path directory = temporary.resolve("to" + last);
      SampleFile.load(range(1, last), directory);
      Bytes child = storeChild(directory, BLOCKS.get(last - 1));
      Files.writeString(directory.resolve("end-signatures"), "of " + last);
      Path backup = temporary.resolve("backup" + last);
      tools(directory).backup(backup);
      Path restored = temporary.resolve("restored" + last);
      tools(restored).restore(backup);
      assertEquals(last == 7 ? List.of(child) : List.of(), SampleFile.undecided(restored));
      assertEquals("of " + last, Files.readString(restored.resolve("end-signatures")));
    }
  }

  private static Bytes storeChild(Path directory, DecidedBlock last) throws IOException {
    BlockHeader header = last.block().header();
    Block child =
        new Block(last.proof().child(), header.end().isEmpty() ? header : BlockHeader.closing());
    Bytes record =
        child.write(new CanonicalWriter(1024).u8(1)).u8(0).raw(last.payload().encoded()).toBytes();
    try (FileStorage storage = FileStorage.open(directory.resolve("consensus"))) {
      storage.recover();
      WriteBatch.BlockRecord block =
          new WriteBatch.BlockRecord(child.commitment(), child.view(), List.of(record));
      storage.append(WriteBatch.ofBlock(block), Durability.SYNCED).toCompletableFuture().join();
    }
    return record;
  }
}

package io.hotshot4j.examples.sequencer.state;

import static io.hotshot4j.examples.sequencer.state.ChangedMembersTest.assertRefused;
import static io.hotshot4j.examples.sequencer.state.SequencerChain.tools;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.query.SampleChain;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tools for data directories take both forms of commit proof, each where it is valid. */
class CommitVotesFileTest {

  private final SampleChain chain = new SampleChain(SampleChain.GENESIS.withProtocolVersion(2));

  @TempDir private Path temporary = Path.of(".");

  private static byte[] file(SampleChain of, DecidedBlock... blocks) {
    return new SampleFile("HS4JCHN1", of.genesis(), 1, blocks.length)
        .ends(of.epochs().ends(Epoch.FIRST, 1))
        .all(List.of(blocks))
        .bytes();
  }

  @Test
  void aChainThatBeginsWithVersion2SurvivesEveryTool() throws IOException {
    assertSurvives(
        file(chain, chain.committed(chain.next()), chain.next(), chain.committed(chain.next())));
  }

  @Test
  void soDoesOneThatSwitches() throws IOException {
    SampleChain old = new SampleChain(SampleChain.GENESIS.withProtocolVersion(1));
    assertSurvives(file(old, old.next(), old.upgrading(), old.committed(old.next())));
  }

  private void assertSurvives(byte[] file) throws IOException {
    Path restored = temporary.resolve("restored");
    SampleFile.load(file, temporary.resolve("imported"));
    tools(temporary.resolve("imported")).backup(temporary.resolve("backup"));
    tools(restored).restore(temporary.resolve("backup"));
    assertEquals(3, SampleFile.check(restored).last());
    assertEquals(2, Objects.requireNonNull(Inspector.inspect(restored).epoch()).protocolVersion());
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    tools(restored).export(out, OptionalLong.empty(), OptionalLong.empty());
    assertArrayEquals(file, out.toByteArray());
  }

  @Test
  void commitVotesAreRefusedBeforeTheSwitch() {
    SampleChain old = new SampleChain(SampleChain.GENESIS.withProtocolVersion(1));
    byte[] file = file(old, old.committed(old.next()), old.upgrading());
    assertRefused("epoch 1 uses protocol version 1", () -> SampleFile.load(file, temporary));
  }

  @Test
  void neitherCertificatePassesForTheOther() {
    DecidedBlock block = chain.next();
    Leaf leaf = block.block().leaf();
    Leaf child = block.proof().child();
    assertInvalid(
        "not from a quorum", block, new CommitProof(List.of(leaf), leaf, chain.certify(leaf)));
    assertInvalid(
        "not from a quorum",
        block,
        new CommitProof(List.of(leaf), child, chain.committed(List.of(child)).childQc()));
  }

  @Test
  void commitVotesProveNeitherAnEndNorItsClosingLeaves() {
    DecidedBlock end = chain.ending(SampleChain.keys(0, 5));
    assertInvalid("below the end of its epoch", end, chain.committed(end).proof());
    List<Leaf> closing =
        Stream.iterate(
                end.proof().child(),
                top ->
                    Block.extending(top, top.view().next(), Epoch.FIRST, BlockHeader.closing())
                        .leaf())
            .limit(CommitProof.MAX_PATH)
            .toList();
    assertInvalid("its commit proof is invalid", end, chain.committed(closing));
  }

  private void assertInvalid(String why, DecidedBlock block, CommitProof proof) {
    byte[] file = file(chain, new DecidedBlock(block.block(), block.payload(), proof));
    assertRefused(why, () -> SampleFile.load(file, temporary));
  }
}

package io.hotshot4j.examples.sequencer.state;

import static io.hotshot4j.examples.sequencer.state.SequencerChain.tools;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.StateHashes;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import io.hotshot4j.node.internal.SettlementTreeFiles;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.vid.Dispersal;
import io.hotshot4j.vid.NamespaceRanges;
import io.hotshot4j.vid.VidScheme;
import io.hotshot4j.vid.VidShare;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chain tools verify the evidence and the settlement tree of a network with a DA committee. */
class CommitteeChainTest {
  private static final Genesis GENESIS =
      Settlement.genesisWithoutL1(SampleChain.KEYS.stream().map(Seat::of).toList())
          .withAvailability(Availability.committee(1))
          .withProtocolVersion(3);
  private static final Transaction TRANSACTION = SampleChain.transaction(1, "text");
  private static final Dispersal SHARES =
      VidScheme.of(GENESIS.committee())
          .disperse(Payload.of(List.of(TRANSACTION)).encoded(), NamespaceRanges.NONE);
  private static final int SNAPSHOT = 6;

  @TempDir private Path directory;
  private final SampleChain chain = new SampleChain(GENESIS);
  private final List<DecidedBlock> blocks =
      Stream.generate(() -> chain.next(TRANSACTION)).limit(8).toList();

  /** Returns a file with one block, which is void unless its header declares one transaction. */
  private static byte[] withEvidence(Genesis genesis, int declared, VidShare... shares) {
    SampleChain chain = new SampleChain(genesis);
    BlockHeader honest = chain.next(TRANSACTION).block().header();
    var header =
        new BlockHeader(
            honest.payloadCommitment(),
            honest.payloadLength(),
            declared,
            honest.vidCommitment(),
            honest.timestampMillis(),
            honest.stateCommitment(),
            Bytes.EMPTY);
    Block block = Block.extending(genesis.block().leaf(), new View(1), Epoch.FIRST, header);
    CanonicalWriter record = block.write(new CanonicalWriter(1024).u8(3)).u8(0);
    record.bytes(SHARES.common().encoded()).i32(shares.length);
    Stream.of(shares).forEach(share -> record.bytes(share.encoded()));
    CanonicalWriter both = new CanonicalWriter(1024).bytes(record.toBytes()).u8(1);
    chain.committed(List.of(block.leaf())).write(both);
    return new SampleFile("HS4JCHN1", genesis, 1, 1).record(5, both.toBytes()).bytes();
  }

  private void assertRefused(String reason, byte[] file) throws IOException {
    Path home = Files.createTempDirectory(directory, "refused");
    var refusal = assertThrows(NodeException.class, () -> SampleFile.load(file, home));
    assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal.getMessage());
  }

  private Path restored(Path home) throws IOException {
    Path place = Files.createTempDirectory(directory, "restored");
    tools(home).backup(place.resolve("backup"));
    tools(place.resolve("home")).restore(place.resolve("backup"));
    SampleFile.check(place.resolve("home"));
    return place.resolve("home");
  }

  @Test
  void evidenceSurvivesImportBackupAndExport() throws IOException {
    byte[] file = withEvidence(GENESIS, 2, SHARES.share(1), SHARES.share(3));
    Path home = directory.resolve("home");
    SampleFile.load(file, home);
    ByteArrayOutputStream exported = new ByteArrayOutputStream();
    tools(restored(home)).export(exported, OptionalLong.empty(), OptionalLong.empty());
    assertArrayEquals(file, exported.toByteArray());
  }

  @Test
  void falseEvidenceIsRefused() throws IOException {
    String reason = "its shares do not prove that it is void";
    VidShare one = SHARES.share(1);
    VidShare other = SHARES.share(3);
    assertRefused(reason, withEvidence(GENESIS, 1, one, other));
    assertRefused(reason, withEvidence(GENESIS, 2, one));
    assertRefused(reason, withEvidence(GENESIS, 2, one, other, one));
    assertRefused(reason, withEvidence(GENESIS, 2, one, new VidShare(3, one.data(), other.path())));
    assertRefused(reason, withEvidence(GENESIS.withProtocolVersion(2), 2, one, other));
  }

  private Hash entry(long height) {
    return blocks.get((int) height).block().leaf().parent();
  }

  private static Hash word(long value) {
    return Hash.of(ByteBuffer.allocate(32).putLong(24, value).array());
  }

  /** Returns the chain from block 3 on, with a snapshot that has no tree if nobody signs. */
  private byte[] pruned(int signers) throws DecodeException {
    BlockTree below = BlockTree.EMPTY;
    while (below.size() < SNAPSHOT) {
      below = below.append(entry(below.size()));
    }
    List<Hash> state =
        List.of(word(1), word(SNAPSHOT), entry(SNAPSHOT), below.root(), word(0), word(0), word(0));
    Hash signed = StateHashes.signingHash(GENESIS.hash(), state);
    var signatures =
        SampleChain.KEYS.stream()
            .limit(signers)
            .map(key -> EthereumKey.ofMember(key::deriveSecret).sign(signed))
            .toList();
    var certificate =
        new TreeCertificate(
            state, Epoch.FIRST, EthereumCommittee.of(GENESIS).orElseThrow(), signatures);
    DecidedBlock at = blocks.get(SNAPSHOT - 1);
    CanonicalWriter record = at.block().write(new CanonicalWriter(1024).u8(1));
    at.proof().write(record).bytes(Bytes.EMPTY);
    record.raw(
        signers == 0
            ? below.encoded()
            : new CertifiedSettlementTree(below, certificate).appendedTo(below.encoded()));
    return new SampleFile("HS4JCHN1", GENESIS, 3, 8)
        .record(4, record.toBytes())
        .all(blocks.subList(2, 8))
        .bytes();
  }

  @Test
  void aSnapshotNeedsATreeThatAQuorumHasSigned() throws Exception {
    assertRefused("has no settlement tree", pruned(0));
    assertRefused("is not certified", pruned(2));
  }

  private static SettlementTreeFiles tree(Path home) {
    return new SettlementTreeFiles(Optional.of(home.resolve(SettlementTreeFiles.NAME)));
  }

  @ParameterizedTest
  @CsvSource({"3, 7, 7", "3, 4, 0", "1, 7, 0"})
  void aRestoreKeepsOnlyCertifiedEntries(int firstBlock, int forged, int kept) throws Exception {
    Path home = directory.resolve("home");
    SampleFile.load(
        firstBlock == 1 ? new SampleFile("HS4JCHN1", GENESIS, 1, 8).all(blocks).bytes() : pruned(3),
        home);
    SettlementTreeFiles files = tree(home);
    for (int height = 0; height < 8; height++) {
      files.append(height, height == forged ? Hash.ZERO : entry(height));
    }
    files.save();

    Path restored = restored(home);
    assertEquals(kept, tree(restored).size());
    for (int height = 0; height < kept; height++) {
      assertEquals(Optional.of(entry(height)), tree(restored).entry(height));
    }
    assertFalse(Files.exists(restored.resolve(SettlementTreeFiles.NAME + ".new")));
  }
}

package io.hotshot4j.api.crypto;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The chain of ends, as every verifier follows it. */
class EpochsTest {
  private static final QuorumScheme QUORUMS =
      new SignatureList(
          Hash.LENGTH, (key, statement, signed) -> sign(key, statement).encoded().equals(signed));
  private static final Genesis GENESIS = Genesis.of(committee(1, 2, 3, 4)).withProtocolVersion(1);
  private static final Membership FIRST = Membership.of(GENESIS);
  private static final Membership VERSION_2 = Membership.of(GENESIS.withProtocolVersion(2));
  private static final NextEpoch OTHERS = NextEpoch.of(1, committee(5, 6, 7, 8));
  private static final BlockHeader PLAIN =
      new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 1, Hash.ZERO, Bytes.ofUtf8("app"));

  private final Epochs epochs = new Epochs(GENESIS, QUORUMS, 1);
  private final Epochs ofVersion2 = new Epochs(VERSION_2.genesis(), QUORUMS, 2);

  @Test
  void eachEndNamesTheCommitteeThatSignsTheNext() throws DecodeException {
    EpochEnd first = end(FIRST, OTHERS, 1);
    Membership second = FIRST.next(first.block());
    EpochEnd next = end(second, NextEpoch.of(1, committee(9)), 1);
    assertRefused("latest known epoch is 1", epochs.add(next));

    assertEquals(Optional.empty(), epochs.add(EpochEnd.decode(first.encoded())));
    assertEquals(Optional.empty(), epochs.add(next));
    assertEquals(Optional.empty(), epochs.add(first));

    assertEquals(committee(9), epochs.latest().committee());
    assertEquals(List.of(first, next), epochs.ends(Epoch.FIRST, 64));
    assertEquals(List.of(first), epochs.ends(Epoch.FIRST, 1));
    assertEquals(
        List.of(1L, 1L, 2L, 3L, 3L),
        LongStream.range(0, 5)
            .mapToObj(h -> epochs.at(new BlockHeight(h)).epoch().value())
            .toList());
    assertEquals(key(6), epochs.leader(second.epoch(), new View(5)).key());
  }

  @Test
  void aRaiseAppliesFromTheNextEpochOnAndStays() throws DecodeException {
    Genesis genesis = GENESIS.withProtocolVersion(4);
    Epochs raising = new Epochs(genesis, QUORUMS);
    BlockLimits higher = genesis.limits().withMaxBlockBytes(8 << 20);
    NextEpoch raise = raising.latest().nextEpoch(4, genesis.committee(), higher);
    assertEquals(
        Optional.empty(), raising.add(EpochEnd.decode(end(raising.latest(), raise, 1).encoded())));
    assertRefused("stay the same", raising.add(end(raising.latest(), raise, 1)));
    assertRefused(
        "only rise", raising.add(end(raising.latest(), raise.raisingTo(genesis.limits()), 1)));
    assertEquals(
        Optional.empty(), raising.add(end(raising.latest(), NextEpoch.of(4, committee(9)), 1)));

    assertEquals(
        List.of(genesis.limits(), higher, higher),
        LongStream.of(1, 2, 3).mapToObj(h -> raising.at(new BlockHeight(h)).limits()).toList());
  }

  @Test
  void anEndingBlockHasTheOldLimits() {
    Genesis genesis = GENESIS.withProtocolVersion(4).withMaxBlockBytes(1024);
    Membership first = Membership.of(genesis);
    NextEpoch raise =
        first.nextEpoch(4, genesis.committee(), genesis.limits().withMaxBlockBytes(4096));
    int room = 1024 - raise.encodedLength();
    for (int length : List.of(room, room + 1)) {
      var header = new BlockHeader(Hash.ZERO, length, 1, Hash.ZERO, 1, Hash.ZERO, Bytes.EMPTY);
      Block ending = child(first, first.root(), 1, header.ending(raise));
      Leaf closing = child(first, ending, 1, BlockHeader.closing()).leaf();
      var end = new EpochEnd(ending, List.of(closing), certify(first, closing));
      assertEquals(length > room, new Epochs(genesis, QUORUMS).add(end).isPresent());
    }
  }

  @Test
  void anEndNeedsAQuorumOfItsOwnCommittee() {
    EpochEnd end = end(FIRST, OTHERS, 1);
    Leaf child = end.closing().getFirst();
    assertRefused(
        "not from a quorum", epochs.add(with(end, certify(FIRST, FIRST.committee(), child, 2))));
    assertRefused(
        "not from a quorum", epochs.add(with(end, certify(FIRST, OTHERS.committee(), child, 4))));
    assertEquals(FIRST, epochs.latest());
  }

  @Test
  void anEndNeedsAClosingChildInTheNextView() {
    Block ending = child(FIRST, FIRST.root(), 1, PLAIN.ending(OTHERS));
    for (Block child :
        List.of(child(FIRST, ending, 2, BlockHeader.closing()), child(FIRST, ending, 1, PLAIN))) {
      assertRefused(
          "closing leaves",
          epochs.add(new EpochEnd(ending, List.of(child.leaf()), certify(FIRST, child.leaf()))));
    }
  }

  @Test
  void anEndIsProvenHoweverManyViewsWereSpoiled() throws DecodeException {
    EpochEnd end = end(FIRST, OTHERS, 3 * CommitProof.MAX_PATH);
    assertEquals(Optional.empty(), epochs.add(EpochEnd.decode(end.encoded())));
    assertFalse(end.proof().isLinked());
    EpochEnd longest = end(FIRST, OTHERS, CommitProof.MAX_PATH);
    assertEquals(Optional.of(longest), EpochEnd.of(longest.block(), longest.proof()));
  }

  @Test
  void aFormerCommitteeCannotContinueItsChain() {
    EpochEnd end = end(FIRST, OTHERS, 1);
    Block beside = child(FIRST, FIRST.root(), 1, PLAIN);
    CommitProof above = proof(FIRST, child(FIRST, beside, 1, PLAIN));
    assertEquals(Optional.empty(), epochs.objectionTo(above));

    epochs.addVerified(end);

    assertEquals(Optional.empty(), epochs.objectionTo(end.proof()));
    assertRefused("ended with another block", epochs.objectionTo(above));
    assertRefused("ended with another block", epochs.objectionTo(proof(FIRST, beside)));
    assertRefused("ends epoch 1", epochs.add(end(FIRST, NextEpoch.of(1, committee(9)), 1)));
  }

  @Test
  void anEpochOfAnUnknownVersionIsEnteredButNotVerified() {
    EpochEnd end = end(FIRST, NextEpoch.of(2, FIRST.committee()), 1);
    assertEquals(Optional.empty(), epochs.add(end));
    Membership second = epochs.latest();
    CommitProof proof = proof(second, child(second, second.root(), 1, PLAIN));
    assertRefused("needs a newer release", epochs.objectionTo(proof));

    Epochs upgraded = new Epochs(GENESIS, QUORUMS, 2);
    upgraded.addVerified(end);
    assertEquals(Optional.empty(), upgraded.objectionTo(proof));
    assertEquals(2, second.domain().protocolVersion());
    assertRefused("lower than the current", second.objectionTo(OTHERS));
  }

  @Test
  void impossibleCommitteesEndNoEpoch() {
    assertRefused("neither", epochs.add(end(FIRST, NextEpoch.of(1, FIRST.committee()), 1)));
    assertRefused(
        "data availability committee needs 3",
        Membership.of(GENESIS.withAvailability(Availability.committee(3)))
            .objectionTo(NextEpoch.of(1, committee(1, 2))));
    assertRefused(
        "at most 1024",
        Membership.of(GENESIS.withMaxBlockBytes(1024))
            .objectionTo(NextEpoch.of(1, committee(IntStream.range(0, 100).toArray()))));
  }

  @Test
  void theEndIsPartOfTheHeaderAndNotOfTheApplicationsData() throws DecodeException {
    BlockHeader ending = PLAIN.ending(OTHERS);
    assertNotEquals(PLAIN, ending);
    assertNotEquals(PLAIN.commitment(), ending.commitment());
    assertEquals(Optional.of(OTHERS), ending.withStateCommitment(GENESIS.hash()).end());
    assertEquals(
        ending,
        BlockHeader.read(new CanonicalReader(ending.write(new CanonicalWriter(0)).toBytes())));
    assertEquals(
        PLAIN, new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 1, Hash.ZERO, ending.application()));
    assertFalse(BlockHeader.closing().ending(OTHERS).isClosing());
  }

  @Test
  void version2AcceptsBothFormsOfProofAndDoesNotConfuseThem() {
    Block lower = child(VERSION_2, VERSION_2.root(), 1, PLAIN);
    Block upper = child(VERSION_2, lower, 1, PLAIN);
    CommitProof byChild = proof(VERSION_2, lower);
    CommitProof byCommits = committed(VERSION_2, 3, lower, upper);
    assertEquals(Optional.empty(), ofVersion2.objectionTo(byChild));
    assertEquals(Optional.empty(), ofVersion2.objectionTo(byCommits));
    assertEquals(Optional.empty(), byChild.commitCertificate());
    assertEquals(Optional.empty(), byCommits.quorumCertificate());

    for (CommitProof forged :
        List.of(
            new CommitProof(byCommits.path(), upper.leaf(), byChild.childQc()),
            new CommitProof(byChild.path(), upper.leaf(), byCommits.childQc()),
            committed(VERSION_2, 2, lower))) {
      assertRefused("not from a quorum", ofVersion2.objectionTo(forged));
    }
  }

  @Test
  void aCommitCertificateProvesOnlyItsLeafAndItsAncestors() {
    Block beside = child(VERSION_2, VERSION_2.root(), 2, PLAIN);
    Block upper = child(VERSION_2, child(VERSION_2, VERSION_2.root(), 1, PLAIN), 1, PLAIN);
    CommitCertificate commits = committed(VERSION_2, 3, upper).commitCertificate().orElseThrow();
    for (List<Leaf> path : List.of(List.of(beside.leaf()), List.of(beside.leaf(), upper.leaf()))) {
      assertTrue(ofVersion2.objectionTo(CommitProof.of(path, commits)).isPresent());
    }
  }

  @Test
  void theSecondFormIsValidOnlyInEpochsOfVersion2() {
    Epochs upgraded = new Epochs(GENESIS, QUORUMS, 2);
    CommitProof early = committed(FIRST, 3, child(FIRST, FIRST.root(), 1, PLAIN));
    assertRefused("uses protocol version 1", upgraded.objectionTo(early));

    upgraded.addVerified(end(FIRST, NextEpoch.of(2, FIRST.committee()), 1));
    Membership second = upgraded.latest();
    assertFalse(upgraded.isCertified(early));
    assertEquals(
        Optional.empty(),
        upgraded.objectionTo(committed(second, 3, child(second, second.root(), 1, PLAIN))));
  }

  @Test
  void commitVotesEndNoEpoch() {
    EpochEnd end = end(VERSION_2, NextEpoch.of(2, OTHERS.committee()), 1);
    Block ending = end.block();
    CommitProof direct = committed(VERSION_2, 3, ending);
    CommitProof closed =
        committed(VERSION_2, 3, ending, child(VERSION_2, ending, 1, BlockHeader.closing()));
    assertEquals(Optional.empty(), EpochEnd.of(ending, direct));
    assertFalse(closed.isLinked());
    assertRefused("not from a quorum", ofVersion2.add(with(end, closed.childQc())));
    assertRefused(
        "closing leaves", ofVersion2.add(new EpochEnd(ending, direct.path(), direct.childQc())));

    assertEquals(Optional.empty(), ofVersion2.add(end));
    assertRefused("below the end", ofVersion2.objectionTo(direct));
  }

  private static void assertRefused(String expected, Optional<String> objection) {
    assertTrue(objection.orElse("").contains(expected), objection::toString);
  }

  private static EpochEnd with(EpochEnd end, QuorumCertificate certificate) {
    return new EpochEnd(end.block(), end.closing(), certificate);
  }

  /** Only the last closing block directly follows its parent. */
  private static EpochEnd end(Membership in, NextEpoch next, int closingBlocks) {
    Block ending = child(in, in.root(), 1, PLAIN.ending(next));
    List<Leaf> closing = new ArrayList<>();
    Block last = ending;
    for (int i = 1; i <= closingBlocks; i++) {
      last = child(in, last, i == closingBlocks ? 1 : 2, BlockHeader.closing());
      closing.add(last.leaf());
    }
    return new EpochEnd(ending, closing, certify(in, last.leaf()));
  }

  private static CommitProof proof(Membership in, Block block) {
    Leaf child = child(in, block, 1, PLAIN).leaf();
    return new CommitProof(List.of(block.leaf()), child, certify(in, child));
  }

  private static Block child(Membership in, Block parent, int views, BlockHeader header) {
    return Block.extending(parent.leaf(), parent.view().plus(views), in.epoch(), header);
  }

  private static QuorumCertificate certify(Membership in, Leaf leaf) {
    return certify(in, in.committee(), leaf, (int) in.committee().quorum());
  }

  private static QuorumCertificate certify(Membership in, Committee by, Leaf leaf, int signers) {
    Statement vote = Statement.vote(in.domain(), in.epoch(), leaf.view(), leaf.commitment());
    return certify(in, by, leaf, signers, vote);
  }

  /** A proof of the second form. */
  private static CommitProof committed(Membership in, int signers, Block... path) {
    Leaf top = path[path.length - 1].leaf();
    Statement commit = Statement.commit(in.domain(), in.epoch(), top.view(), top.commitment());
    return new CommitProof(
        Arrays.stream(path).map(Block::leaf).toList(),
        top,
        certify(in, in.committee(), top, signers, commit));
  }

  private static QuorumCertificate certify(
      Membership in, Committee by, Leaf leaf, int signers, Statement vote) {
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    for (int i = 0; i < signers; i++) {
      signatures.put(i, sign(by.member(i).key(), vote.encoded()));
    }
    return new QuorumCertificate(
        leaf.commitment(),
        leaf.view(),
        in.epoch(),
        SignerSet.of(IntStream.range(0, signers).toArray()),
        QUORUMS.assemble(by, vote, signatures));
  }

  private static Signature sign(PublicKey key, Bytes statement) {
    Hash hash = new CanonicalWriter(0).raw(key.encoded()).raw(statement).sha256();
    return new Signature(Bytes.wrap(hash.toByteArray()));
  }

  private static Committee committee(int... keys) {
    return Committee.ofEqualStake(Arrays.stream(keys).mapToObj(EpochsTest::key).toList());
  }

  private static PublicKey key(int number) {
    return new PublicKey(Bytes.ofUtf8("key " + number));
  }
}

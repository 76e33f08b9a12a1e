package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.core.EpochFixture.Node;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.safety.Unsigned.UnsignedProposal;
import io.hotshot4j.core.safety.Unsigned.UnsignedVote;
import io.hotshot4j.core.verify.Verification;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How a replica ends its epoch. Member a leads views 4 and 8, and is in no certificate. */
class EpochEndTrackerTest {
  private final EpochFixture epoch = EpochFixture.FIRST;
  private final Block first = epoch.ordinary(epoch.root(), 1);
  private final Block ending = epoch.ending(first, 2, "wxyz");
  private final Block closing = epoch.closing(ending, 3);
  private final Node node = epoch.start('a');

  @Test
  void aCertifiedClosingBlockDecidesTheEndingBlockAndNothingElse() {
    node.follow(first, ending, closing);
    assertEquals(Optional.empty(), node.replica.end());
    node.hearCertificate(closing);

    assertEquals(Optional.of(epoch.end(ending)), node.replica.end());
    assertEquals(List.of(first, ending), node.decided());
    assertEquals(
        List.of(first, ending),
        node.all(Effect.Validate.class).stream().map(Effect.Validate::block).toList());
    node.effects.clear();
    node.hear('b', epoch.proposal(epoch.closing(closing, 5), closing));
    node.fire(TimerKind.RESEND);
    assertEquals(List.of(), node.effects);
  }

  @Test
  void onlyClosingBlocksGetVotesAboveAnEndingBlock() {
    Block late = epoch.closing(ending, 5);
    assertTrue(votesForLast(first, ending, closing));
    assertTrue(votesForLast(first, ending, late, epoch.closing(late, 6)));
    assertFalse(votesForLast(first, ending, epoch.ordinary(ending, 3)));
    assertFalse(votesForLast(first, ending, epoch.ending(ending, 3, "abc")));
    assertFalse(votesForLast(first, ending, late, epoch.ordinary(late, 6)));
  }

  @Test
  void aClosingBlockGetsNoVoteElsewhere() {
    assertFalse(votesForLast(first, epoch.closing(first, 2)));
  }

  @Test
  void anEndingBlockMustChangeSomething() {
    assertTrue(votesForLast(first, epoch.ending(first, 2, "abdc")));
    assertFalse(votesForLast(first, epoch.ending(first, 2, "abcd")));
  }

  @Test
  void anEndingBlockHasNoPayloadInVersion3WithADaCommittee() {
    assertFalse(votesForEndWithPayload(Availability.committee(2), 3));
    assertTrue(votesForEndWithPayload(Availability.committee(2), 2));
    assertTrue(votesForEndWithPayload(Availability.ALL, 3));
  }

  private boolean votesForEndWithPayload(Availability availability, int version) {
    EpochFixture in =
        EpochFixture.of(
            epoch.membership.genesis().withAvailability(availability).withProtocolVersion(version));
    Hash payload = Fixture.hash("payload");
    Hash vid = availability.isDispersed() ? Fixture.hash("shares") : Hash.ZERO;
    BlockHeader header = new BlockHeader(payload, 9, 1, vid, 0, Hash.ZERO, Bytes.EMPTY);
    Block block =
        in.child(
            in.root(), 1, header.ending(NextEpoch.of(version, EpochFixture.committee("wxyz"))));
    Node voter = in.start('a');
    voter.step(new Input.PayloadAvailable(block.view(), payload, vid, 9, 1));
    voter.follow(block);
    return !voter.signed(UnsignedVote.class).isEmpty();
  }

  @Test
  void theRootOfAnEpochIsExtendedByAnOrdinaryBlock() {
    EpochFixture next = epoch.next(ending);
    for (Block child : List.of(next.ordinary(ending, 3), next.closing(ending, 3))) {
      Node member = next.start('w');
      member.follow(child);
      assertEquals(child.header().isClosing(), member.signed(UnsignedVote.class).isEmpty());
    }
  }

  private boolean votesForLast(Block... chain) {
    Node voter = epoch.start('a');
    voter.follow(chain);
    Hash last = chain[chain.length - 1].commitment();
    return voter.signed(UnsignedVote.class).stream().anyMatch(vote -> vote.leaf().equals(last));
  }

  @Test
  void aLeaderProposesAClosingBlockAtOnceAndWithoutTheApplication() {
    Block last = epoch.ending(first, 3, "wxyz");
    node.follow(first, last);
    node.hearCertificate(last);

    assertEquals(
        List.of(epoch.closing(last, 4)),
        node.signed(UnsignedProposal.class).stream().map(UnsignedProposal::block).toList());
    assertEquals(List.of(), node.all(Effect.Build.class));
  }

  @Test
  void aClosingBlockCanBeFetched() {
    node.follow(first, ending);
    node.hearCertificate(closing);
    node.hear('b', new BlockResponse(closing, epoch.qc(ending), Bytes.EMPTY));

    assertEquals(List.of(first, ending), node.decided());
    assertRejected(new BlockResponse(closing, epoch.qc(ending), Bytes.ofUtf8("content")));
  }

  @Test
  void anEndBehindMoreSpoiledViewsThanAProofHoldsIsKnownAndCanBePassedOn() {
    List<Block> chain = new ArrayList<>(List.of(first, ending));
    for (int i = 0; i <= CommitProof.MAX_PATH; i++) {
      chain.add(epoch.closing(chain.getLast(), 5 + 2 * i));
    }
    Block top = chain.getLast();
    chain.add(epoch.closing(top, top.view().value() + 1));
    Node observer = epoch.start('w');
    observer.follow(chain.toArray(Block[]::new));
    assertEquals(List.of(first), observer.decided());
    observer.hearCertificate(chain.getLast());

    EpochEnd end = observer.replica.end().orElseThrow();
    assertEquals(CommitProof.MAX_PATH + 2, end.closing().size());
    assertEquals(
        Optional.empty(), new Epochs(epoch.membership.genesis(), new ToyCrypto()).add(end));
    assertEquals(List.of(first, ending), observer.decided());
    node.learn(end);
    node.hear('w', new BlockResponse(ending, epoch.qc(first), Bytes.EMPTY));
    node.hear('w', new BlockResponse(first, epoch.qc(epoch.root()), Bytes.EMPTY));
    assertEquals(List.of(first, ending), node.decided());
  }

  @Test
  void aMemberThatKnowsTheEndSignsNothingMore() {
    node.learn(epoch.end(ending));
    node.follow(first);
    node.fire(TimerKind.VIEW);
    node.fire(TimerKind.VIEW);

    assertEquals(List.of(), node.all(Effect.Attest.class));
  }

  @Test
  void aFormerCommitteeCannotReplaceOrPassAKnownEnd() {
    node.learn(epoch.end(ending));
    Block rival = epoch.ordinary(first, 5);
    Block above = epoch.ordinary(rival, 6);
    Block early = epoch.ending(epoch.root(), 9, "bcd");
    node.hear('b', epoch.range(above, first, rival));
    node.hear('b', epoch.range(epoch.ordinary(above, 7), first, rival, above));
    node.hear('b', epoch.range(epoch.closing(early, 10), early));
    assertEquals(List.of(), node.decided());

    node.hear('w', epoch.range(closing, first, ending));
    assertEquals(List.of(first, ending), node.decided());
  }

  @Test
  void aRangeEndsWithItsEpoch() {
    Block above = epoch.ordinary(ending, 3);
    assertRejected(epoch.range(epoch.ordinary(above, 4), first, ending, above));

    node.hear('b', epoch.range(closing, first, ending));
    assertEquals(Optional.of(epoch.end(ending)), node.replica.end());
  }

  @Test
  void anEndThatContradictsTheDecidedChainIsAFork() {
    node.hear('b', epoch.range(epoch.ordinary(first, 2), first));
    EpochEnd beside = epoch.end(epoch.ending(epoch.root(), 5, "wxyz"));

    assertThrows(ForkException.class, () -> node.learn(beside));
  }

  @Test
  void aCertifiedClosingBlockWithoutAnEndingBlockIsAFork() {
    Block stray = epoch.closing(first, 2);
    node.follow(first, stray);

    assertThrows(ForkException.class, () -> node.hearCertificate(stray));
  }

  @Test
  void theCertificatesOfTheLastEpochDoNotCountInTheNext() {
    EpochFixture next = epoch.next(epoch.ending(first, 2, "abcde"));
    Certificates old = new Certificates(epoch.qc(closing), Optional.empty());
    assertInstanceOf(Verification.Failed.class, next.check('b', old));

    Node member = next.start('a');
    member.step(new Input.Received(((Verification.Passed) epoch.check('b', old)).message()));
    assertEquals(next.membership.rootCertificate(), member.replica.status().record().highQc());
  }

  @Test
  void theLatestCommitteeIsAskedForBlocksOnceTheMembersHaveLeft() {
    node.effects.clear();
    node.learn(epoch.end(ending));

    for (Class<? extends Message> request : List.of(RangeRequest.class, BlockRequest.class)) {
      Recipients.Only asked = (Recipients.Only) node.recipients(request).getFirst();
      assertTrue(EpochFixture.peers("wxyz").contains(asked.peer()), request::getName);
    }
  }

  @Test
  void membersThatLackTheBlocksBelowAKnownEndDoNotStopTheSearch() {
    node.effects.clear();
    node.learn(epoch.end(ending));
    RangeResponse nothing = new RangeResponse(BlockHeight.GENESIS, List.of(), Optional.empty());
    for (int turn = 0; turn < 3; turn++) {
      for (char name : "wxyz".toCharArray()) {
        node.hear(name, nothing);
      }
    }

    assertEquals(4, node.recipients(RangeRequest.class).stream().distinct().count());
  }

  private void assertRejected(Message message) {
    assertInstanceOf(Verification.Failed.class, epoch.check('b', message));
  }
}

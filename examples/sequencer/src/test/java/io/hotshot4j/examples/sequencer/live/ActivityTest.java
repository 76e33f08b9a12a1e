package io.hotshot4j.examples.sequencer.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.query.SampleChain;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What people see of members and blocks is what they have done. */
class ActivityTest {

  private final SampleChain chain = new SampleChain();
  private final Activity activity = new Activity(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));

  private static PublicKey key(int member) {
    return SampleChain.GENESIS.committee().member(member).key();
  }

  private void decide(int transactions) {
    DecidedBlock block =
        chain.next(
            IntStream.range(0, transactions)
                .mapToObj(i -> SampleChain.transaction(1, "t" + i))
                .toArray(Transaction[]::new));
    activity.decided(block.block(), block.proof());
  }

  @Test
  void countsFollowAKeyIntoTheNextEpoch() {
    activity.learn(SampleChain.GENESIS.committee());
    activity.onNext(new NodeEvent.ViewEntered(1, new View(1), key(0), "qc"));
    activity.onNext(new NodeEvent.ViewEntered(2, new View(2), key(3), "qc"));
    decide(0);
    DecidedBlock ending = chain.ending(SampleChain.keys(3, 8));
    activity.decided(ending.block(), ending.proof());
    decide(0);

    List<MemberActivity> members = activity.members(chain.epochs().latest(), Optional.of(key(3)));

    assertEquals(new MemberActivity(true, "1", 1, 0, false), members.get(0));
    assertEquals(new MemberActivity(false, "1", 0, 0, false), members.get(4));
    assertEquals(List.of(-1, 0, -1), activity.blocks().stream().map(RecentBlock::leader).toList());
  }

  @Test
  void aMissingCommitVoteIsAGapOfItsOwnKind() {
    activity.learn(SampleChain.GENESIS.committee());
    decide(0);
    chain.next();
    chain.next();
    Block block = chain.next().block();
    var commits =
        new CommitCertificate(
            block.commitment(),
            block.view(),
            block.leaf().epoch(),
            SignerSet.of(1, 2, 3),
            Bytes.EMPTY);
    activity.decided(block, CommitProof.of(List.of(block.leaf()), commits));
    List<MemberActivity> members = activity.members(chain.epochs().latest(), Optional.empty());
    assertEquals(
        List.of("1-", "11", "01"), members.stream().limit(3).map(MemberActivity::votes).toList());
  }

  @Test
  void membersAreWhatTheyDid() {
    activity.learn(SampleChain.GENESIS.committee());
    activity.onPeer(key(0).toPeerId(), true);
    activity.onPeer(key(2).toPeerId(), true);
    activity.onPeer(key(2).toPeerId(), false);
    activity.onNext(new NodeEvent.ViewEntered(1, new View(1), key(3), "qc"));
    activity.onNext(new NodeEvent.ViewTimedOut(2, new View(1)));
    activity.onNext(new NodeEvent.Equivocation(3, key(0), new View(1), "two votes"));
    decide(0);
    decide(0);
    List<MemberActivity> members = activity.members(chain.epochs().latest(), Optional.of(key(1)));
    assertTrue(members.get(0).present());
    assertTrue(members.get(1).present(), "this node");
    assertFalse(members.get(2).present());
    assertEquals("11", members.get(0).votes());
    assertEquals("00", members.get(2).votes(), "certificates of the sample chain are without it");
    assertEquals(1, members.get(3).led());
    assertEquals(1, members.get(3).failed());
    assertTrue(members.get(0).contradicted());
  }
}

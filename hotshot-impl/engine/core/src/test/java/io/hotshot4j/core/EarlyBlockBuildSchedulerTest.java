package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.safety.Unsigned.UnsignedProposal;
import io.hotshot4j.core.safety.Unsigned.UnsignedVote;
import io.hotshot4j.core.verify.MessageVerifier;
import io.hotshot4j.core.verify.Verification;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The payload of view 2, which member 2 leads, while view 1 of member 1 is under way. */
class EarlyBlockBuildSchedulerTest {
  private static final View ONE = new View(1);
  private static final View TWO = new View(2);
  private static final int LEADER = 2;
  private static final int OTHER = 3;

  private final Fixture fixture = new Fixture(1, 1, 1, 1);
  private final Genesis genesis = fixture.genesis;
  private final QuorumCertificate root = genesis.quorumCertificate();
  private final MessageVerifier verifier = fixture.verifier();
  private final int loaded = genesis.maxBlockBytes() / 32 + 1;
  private final List<Effect> effects = new ArrayList<>();
  private Replica replica = replica(LEADER);

  private Replica replica(int member) {
    return fixture.replica(genesis.committee().member(member).key(), Fixture.fastTiming());
  }

  private BlockHeader header(String payload, int bytes) {
    return new BlockHeader(
        bytes == 0 ? genesis.header().payloadCommitment() : Fixture.hash(payload),
        bytes,
        bytes == 0 ? 0 : 1,
        Hash.ZERO,
        1_000,
        Hash.ZERO,
        Bytes.EMPTY);
  }

  private Block block(long view, BlockHeader header) {
    return Block.extending(genesis.block().leaf(), new View(view), Epoch.FIRST, header);
  }

  private void step(Input input) {
    effects.addAll(replica.step(0, input));
  }

  private void hear(int from, Message message) {
    Verification checked =
        verifier.check(genesis.committee().member(from).key().toPeerId(), message);
    step(new Input.Received(((Verification.Passed) checked).message()));
  }

  /** Begins, with as many transactions in the pool, and votes for a block of so many bytes. */
  private Block voteInViewOne(int pending, int bytes) {
    step(new Input.Started());
    step(new Input.PoolChanged(pending));
    BlockHeader header = header("one", bytes);
    Block block = block(1, header);
    hear(1, fixture.proposal(block, root, Optional.empty()));
    if (bytes > 0) {
      step(new Input.PayloadAvailable(ONE, header.payloadCommitment(), Hash.ZERO, bytes, 1));
    }
    step(new Input.Validated(block.commitment(), true));
    return block;
  }

  private void certify(Block block) {
    for (int signer : new int[] {0, 1, 3}) {
      hear(signer, fixture.vote(signer, 1, block.commitment()));
    }
  }

  private void giveUp() {
    for (int signer : new int[] {0, 1, 3}) {
      hear(signer, fixture.timeout(signer, 1, root));
    }
  }

  private void built(Block parent, BlockHeader header) {
    step(new Input.Built(TWO, parent.commitment(), header));
  }

  private <T extends Effect> List<T> all(Class<T> kind) {
    return effects.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  private Stream<Unsigned> attested() {
    return all(Effect.Attest.class).stream().map(Effect.Attest::statement);
  }

  private List<Block> proposed() {
    return attested()
        .filter(UnsignedProposal.class::isInstance)
        .map(each -> ((UnsignedProposal) each).block())
        .toList();
  }

  private List<Hash> builtOn() {
    return all(Effect.Build.class).stream().map(build -> build.parent().commitment()).toList();
  }

  /** The payload is on its way before the certificate is there, and the proposal is not. */
  @Test
  void underLoadThePayloadIsSentAheadAndTheProposalWaitsForTheCertificate() {
    Block parent = voteInViewOne(1, loaded);
    assertTrue(
        attested().anyMatch(each -> each instanceof UnsignedVote vote && vote.view().equals(ONE)));
    assertEquals(List.of(parent.commitment()), builtOn());
    BlockHeader header = header("two", 100);
    built(parent, header);
    assertEquals(
        List.of(new Effect.Disseminate(TWO, header.payloadCommitment())),
        all(Effect.Disseminate.class));
    assertEquals(List.of(), proposed());
    certify(parent);
    assertEquals(List.of(Block.extending(parent.leaf(), TWO, Epoch.FIRST, header)), proposed());
    assertEquals(1, all(Effect.Disseminate.class).size(), "once is enough");
    assertEquals(1, builtOn().size());
  }

  /** It is not asked for twice, and goes out once, with the proposal. */
  @Test
  void aBlockThatComesAfterTheCertificateIsProposedAtOnce() {
    Block parent = voteInViewOne(1, loaded);
    certify(parent);
    assertEquals(List.of(parent.commitment()), builtOn());
    assertEquals(List.of(), proposed());
    BlockHeader header = header("two", 100);
    built(parent, header);
    assertEquals(List.of(Block.extending(parent.leaf(), TWO, Epoch.FIRST, header)), proposed());
    assertEquals(1, all(Effect.Disseminate.class).size());
  }

  /** Then another block is made, on what is certified, and its payload sent. */
  @Test
  void whatWasSentAheadIsNotProposedOnAnotherParent() {
    Block parent = voteInViewOne(1, loaded);
    built(parent, header("two", 100));
    giveUp();
    assertEquals(List.of(parent.commitment(), genesis.block().commitment()), builtOn());
    built(parent, header("late", 100));
    assertEquals(List.of(), proposed());
    BlockHeader again = header("again", 100);
    built(genesis.block(), again);
    assertEquals(List.of(block(2, again)), proposed());
    assertEquals(
        List.of(Fixture.hash("two"), Fixture.hash("again")),
        all(Effect.Disseminate.class).stream().map(Effect.Disseminate::payload).toList());
  }

  /** An answer for a parent that was given up does not go out any more. */
  @Test
  void whatComesForAnotherParentIsNotSent() {
    Block parent = voteInViewOne(1, loaded);
    giveUp();
    built(parent, header("late", 100));
    assertEquals(List.of(), all(Effect.Disseminate.class));
    assertEquals(List.of(), proposed());
  }

  /** The pool was empty after all: the block is made when it can be proposed. */
  @Test
  void anEmptyBlockIsNotProposedAhead() {
    Block parent = voteInViewOne(1, loaded);
    built(parent, header("", 0));
    certify(parent);
    assertEquals(List.of(parent.commitment(), parent.commitment()), builtOn());
    BlockHeader header = header("two", 100);
    built(parent, header);
    assertEquals(List.of(Block.extending(parent.leaf(), TWO, Epoch.FIRST, header)), proposed());
  }

  @ParameterizedTest
  @CsvSource({"0, true", "1, false"})
  void withLittleToDoABlockIsMadeWhenItCanBeProposed(int pending, boolean load) {
    Block parent = voteInViewOne(pending, load ? loaded : loaded - 1);
    assertEquals(List.of(), builtOn());
    certify(parent);
    assertEquals(List.of(parent.commitment()), builtOn());
  }

  /** Transactions that come while the votes are under way go with the first block still open. */
  @ParameterizedTest
  @CsvSource({"true, 3", "false, 2"})
  void transactionsGoToTheLeaderWhoseBlockIsOpen(boolean load, int open) {
    replica = replica(OTHER);
    Block block = voteInViewOne(1, load ? loaded : loaded - 1);
    assertEquals(new Effect.NextProposer(new View(open), open), lastProposer());
    certify(block);
    assertEquals(new Effect.NextProposer(new View(open), open), lastProposer());
  }

  /** Whoever does not vote sees the load, too, and must not send what always comes too late. */
  @Test
  void anObserverKnowsWhoseBlockIsOpen() {
    replica = fixture.replica(new PublicKey(Bytes.ofUtf8("observer")), Fixture.fastTiming());
    voteInViewOne(1, loaded);
    assertEquals(List.of(), attested().toList());
    assertEquals(new Effect.NextProposer(new View(3), 3), lastProposer());
  }

  /** The DA committee has the first members. With three, the leader of view 2 is its last. */
  @ParameterizedTest
  @CsvSource({"2, 3", "3, 2", "4, 3"})
  void forwardsDoNotSkipADaMemberForALeaderWithoutPayloads(int daMembers, int open) {
    var dispersed = new Fixture(new Availability(daMembers), 1, 1, 1, 1);
    replica = dispersed.replica(new PublicKey(Bytes.ofUtf8("observer")), Fixture.fastTiming());
    Payload payload = Payload.of(List.of(Transaction.ofUtf8("x".repeat(loaded))));
    BlockHeader header = Fixture.header(payload, Fixture.vid(payload.merkleRoot()), 1_000);
    Block block = Block.extending(dispersed.genesis.block().leaf(), ONE, Epoch.FIRST, header);
    Message proposal =
        dispersed.proposal(block, dispersed.genesis.quorumCertificate(), Optional.empty());
    Verification checked =
        dispersed.verifier().check(genesis.committee().member(1).key().toPeerId(), proposal);
    step(new Input.Started());
    step(new Input.Received(((Verification.Passed) checked).message()));
    assertEquals(new Effect.NextProposer(new View(open), open), lastProposer());
  }

  /** The wait is there to collect transactions: a block must not be made before it. */
  @ParameterizedTest
  @CsvSource({"5, 0", "0, 5"})
  void whereLeadersAreToldToWaitNothingIsMadeAhead(int least, int delay) {
    Timing timing =
        Fixture.fastTiming()
            .withProposeTimes(Duration.ofMillis(least), Duration.ofMillis(400))
            .withRoundStartDelay(Duration.ofMillis(delay));
    replica = fixture.replica(genesis.committee().member(LEADER).key(), timing);
    voteInViewOne(1, loaded);
    assertEquals(List.of(), builtOn());
    replica = fixture.replica(genesis.committee().member(OTHER).key(), timing);
    voteInViewOne(1, loaded);
    assertEquals(new Effect.NextProposer(TWO, LEADER), lastProposer());
  }

  /** What was sent ahead for a view is of no use if the view before failed. */
  @Test
  void afterAFailedViewTheBlockOfItsSuccessorIsOpen() {
    replica = replica(OTHER);
    voteInViewOne(1, loaded);
    giveUp();
    assertEquals(new Effect.NextProposer(TWO, LEADER), lastProposer());
  }

  /** The leader itself keeps transactions until its block is made. */
  @Test
  void theLeaderForwardsNothingBeforeItsOwnBlockIsMade() {
    Block parent = voteInViewOne(1, loaded);
    assertEquals(new Effect.NextProposer(TWO, LEADER), lastProposer());
    built(parent, header("two", 100));
    assertEquals(new Effect.NextProposer(new View(3), 3), lastProposer());
  }

  private Effect.NextProposer lastProposer() {
    List<Effect.NextProposer> all = all(Effect.NextProposer.class);
    return all.getLast();
  }

  @Test
  void anObserverGivesTheNextLeaderItsTimeWhateverHappensMeanwhile() {
    replica = fixture.replica(new PublicKey(Bytes.ofUtf8("observer")), Fixture.fastTiming());
    effects.addAll(replica.step(0, new Input.Started()));
    effects.addAll(replica.step(0, new Input.PoolChanged(1)));
    long now = lastViewTimer();
    effects.addAll(replica.step(now, new Input.TimerFired(TimerKind.VIEW)));
    assertEquals(new Effect.NextProposer(TWO, LEADER), lastProposer());
    long next = lastViewTimer();

    effects.addAll(
        replica.step(
            now, new Input.PeerChanged(genesis.committee().member(OTHER).key().toPeerId(), true)));

    assertEquals(next, lastViewTimer());
  }

  private long lastViewTimer() {
    List<Effect.SetTimer> set =
        all(Effect.SetTimer.class).stream().filter(each -> each.timer() == TimerKind.VIEW).toList();
    return set.getLast().atNanos();
  }
}

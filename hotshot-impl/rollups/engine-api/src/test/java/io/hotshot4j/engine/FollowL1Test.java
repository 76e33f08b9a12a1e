package io.hotshot4j.engine;

import static io.hotshot4j.engine.Batches.deposit;
import static io.hotshot4j.engine.DrivenMember.executionOf;
import static io.hotshot4j.engine.DrivenMember.hashOf;
import static io.hotshot4j.engine.DrivenMember.millisOf;
import static io.hotshot4j.engine.Expect.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Json;
import io.hotshot4j.engine.scripted.Setup;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Source;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A leader that reads L1, and a voter that does not. */
class FollowL1Test {
  private static final Bytes ALICE = Bytes.ofHex("a1".repeat(20));
  private static final Bytes MALLORY = Bytes.ofHex("bd".repeat(20));
  private static final Optional<NextEpoch> END =
      Optional.of(NextEpoch.of(2, DrivenMember.NETWORK.committee()));

  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  private final DrivenMember leader = members.startRelaying();
  private final Batches l1 = new Batches(leader.genesis);
  private final Batches heard = new Batches(leader.genesis);
  private final DrivenMember voter = members.start(Setup.prague(), following(heard));

  FollowL1Test() {
    leader.restart(following(l1));
  }

  private static Consumer<EngineApplication.Builder> following(L1Source source) {
    return builder -> builder.followL1(source, Batches.VERIFIER);
  }

  private ProposedBlock decide(long view) {
    ProposedBlock block = leader.lead(view);
    voter.assertAccepts(block);
    voter.decide(block);
    return block;
  }

  private static long gwei(DrivenMember member, Bytes address) {
    return member.client.balance(address).divide(BigInteger.TEN.pow(9)).longValueExact();
  }

  private static Bytes prefix(L1Entry entry) {
    return entry.batch().position().headerPrefix();
  }

  /** Returns a block with the same execution hash, but other entries and another header. */
  private ProposedBlock altered(
      Block parent, ProposedBlock block, Bytes header, L1Entry... entries) {
    List<Transaction> all = new ArrayList<>(block.payload().transactions());
    all.removeIf(L1Entry::isIn);
    Stream.of(entries).map(L1Entry::toTransaction).forEach(all::add);
    long view = block.block().view().value();
    return leader.proposal(
        parent, view, millisOf(view), new BlockDraft(Payload.of(all), hashOf(block), header));
  }

  @Test
  void onlyDepositsAreMintedAndHeadersChangeOnlyFromTheFirstBatchOn() {
    assertEquals(Bytes.EMPTY, decide(1).block().header().application());
    L1Entry entry =
        l1.offer(
            7,
            0,
            new L1Message(0, ALICE, 9, 0, ALICE),
            deposit(1, ALICE, 5),
            deposit(2, Bytes.ofHex("01"), 6),
            deposit(3, MALLORY, Long.MAX_VALUE));

    ProposedBlock block = decide(4);
    ProposedBlock next = decide(7);

    assertEquals(Optional.of(entry), executionOf(block).l1Entry());
    assertEquals(block.payload(), executionOf(block).toPayload());
    String listed = "{'address':'0x%s','amount':'%s','index':'%s','validatorIndex':'0x0'}";
    assertEquals(
        Json.parse(
            ("[" + listed + "," + listed + "]")
                .replace('\'', '"')
                .formatted(
                    ALICE.toHex(), "0x5", "0x1", MALLORY.toHex(), "0x7fffffffffffffff", "0x3")),
        voter.client.chain().get(2).payload().path("withdrawals"));
    assertEquals(5, gwei(voter, ALICE));
    assertEquals(prefix(entry), block.block().header().application());
    assertEquals(prefix(entry), next.block().header().application());
    assertEquals(List.of(Optional.empty(), Optional.of(entry.batch().position())), heard.decided);
  }

  @Test
  void aLeaderMintsExactlyTheDepositsOfItsEntry() {
    Block genesis = leader.genesis.block();
    L1Message first = deposit(0, ALICE, 5);
    L1Entry honest = l1.signed(7, 0, first, deposit(1, ALICE, 6));
    List<List<L1Message>> minted =
        List.of(
            List.of(),
            List.of(first),
            List.of(first, deposit(1, MALLORY, 6)),
            List.of(first, deposit(1, ALICE, 7)),
            List.of(deposit(0, ALICE, 6), deposit(1, ALICE, 5)),
            List.of(first, deposit(1, ALICE, 6), deposit(2, MALLORY, 1)));

    for (List<L1Message> messages : minted) {
      L1Entry own = l1.offer(7, 0, messages.toArray(L1Message[]::new));
      ProposedBlock block = leader.build(1);

      voter.assertRejects("blockhash mismatch", altered(genesis, block, prefix(honest), honest));
      voter.assertRejects(
          "(I1)",
          altered(genesis, block, prefix(own), new L1Entry(own.batch(), honest.signatures())));
      if (!messages.isEmpty()) {
        voter.assertRejects("blockhash mismatch", altered(genesis, block, Bytes.EMPTY));
      }
    }
  }

  @Test
  void anEntryIsLastAloneAndInAnExecutionBlock() {
    Block genesis = leader.genesis.block();
    L1Entry entry = l1.offer(7, 0, deposit(0, ALICE, 5));
    leader.client.send(Transactions.transfer(1));
    ProposedBlock block = leader.build(1);
    List<Transaction> all = block.payload().transactions();

    for (List<Transaction> wrong :
        List.of(
            List.of(all.get(2)),
            List.of(all.get(0), all.get(2), all.get(1)),
            List.of(all.get(0), all.get(1), all.get(2), all.get(2)),
            List.of(all.get(0), all.get(1), ExecutionBlock.entry(L1Entry.NAMESPACE, ALICE)))) {
      var draft = new BlockDraft(Payload.of(wrong), hashOf(block), prefix(entry));
      voter.assertRejects(
          "not an execution block", leader.proposal(genesis, 1, millisOf(1), draft));
    }
    voter.assertAccepts(block);
  }

  @Test
  void otherEncodingsAreLeftToTheClientOnlyUntilTheFirstBatch() {
    l1.offer(7, 0, deposit(0, ALICE, 5));
    voter.assertRejects("the execution client", withLeadingZero(leader.genesis.block(), 1));
    Block first = decide(1).block();

    voter.assertRejects("(X8)", withLeadingZero(first, 4));
  }

  /** Returns a block with a transaction whose chain id has a leading zero. */
  private ProposedBlock withLeadingZero(Block parent, long view) {
    ProposedBlock block = leader.build(view);
    List<Transaction> all = new ArrayList<>(block.payload().transactions());
    all.add(1, ExecutionBlock.entry(2, Bytes.ofHex("01cd820001010101800180c0010101")));
    var draft =
        new BlockDraft(Payload.of(all), hashOf(block), block.block().header().application());
    return leader.proposal(parent, view, millisOf(view), draft);
  }

  @Test
  void anEntryIsNotReplayedOnADecidedOrAnUndecidedParent() {
    L1Entry entry = l1.offer(7, 0, deposit(0, ALICE, 5));
    ProposedBlock first = leader.lead(1);
    l1.next = Optional.empty();
    ProposedBlock replay = altered(first.block(), leader.build(4), prefix(entry), entry);
    var draft = new BlockDraft(Payload.EMPTY, hashOf(first), Bytes.EMPTY);
    ProposedBlock empty = leader.proposal(first.block(), 2, millisOf(2), draft);

    StateRef undecided = voter.accepted(first);
    StateRef afterEmpty =
        voter.accepted(new ProposedBlock(empty.block(), empty.payload(), undecided));
    for (StateRef parent : List.of(undecided, afterEmpty)) {
      voter.assertRejects("(I2)", new ProposedBlock(replay.block(), replay.payload(), parent));
    }
    voter.decide(first);
    voter.assertRejects("(I2)", replay);
    voter.restart(following(heard), first);
    voter.assertRejects("(I2)", replay);
  }

  @Test
  void thePositionBelongsToTheHotShotBlockAndNotToTheExecutionHash() {
    L1Entry entry = l1.offer(7, 0, new L1Message(0, ALICE, 9, 0, ALICE));
    ProposedBlock with = leader.build(1);
    ProposedBlock without = altered(leader.genesis.block(), with, Bytes.EMPTY);
    leader.decide(without);
    ProposedBlock child = leader.build(4);

    StateRef lacking = voter.accepted(without);
    StateRef having = voter.accepted(with);

    assertEquals(Optional.of(entry), executionOf(child).l1Entry());
    voter.assertRejects("(I2)", new ProposedBlock(child.block(), child.payload(), having));
    voter.assertAccepts(new ProposedBlock(child.block(), child.payload(), lacking));
  }

  @Test
  void aHeaderHasThePositionExactlyIfItsBlockShowsOne() {
    Block genesis = leader.genesis.block();
    Bytes other = prefix(l1.signed(8, 1));
    voter.assertRejects("must not start", altered(genesis, leader.build(1), other));
    L1Entry entry = l1.offer(7, 0, deposit(0, ALICE, 5));
    ProposedBlock first = leader.build(1);
    voter.assertRejects("must start with", altered(genesis, first, Bytes.EMPTY, entry));
    voter.assertRejects("must start with", altered(genesis, first, other, entry));
    voter.assertRejects("malformed", altered(genesis, first, prefix(entry).slice(0, 76), entry));

    Block parent = decide(1).block();
    ProposedBlock second = leader.build(4);
    voter.assertRejects("must start with", altered(parent, second, Bytes.EMPTY));
    voter.assertRejects("must start with", altered(parent, second, other));
    var empty = new BlockDraft(Payload.EMPTY, hashOf(first), prefix(entry));
    voter.assertRejects("must not start", leader.proposal(parent, 2, millisOf(2), empty));
  }

  @Test
  void anEndingBlockKeepsThePositionAndARestartFindsItBelow() {
    L1Entry entry = l1.offer(7, 0, deposit(0, ALICE, 5));
    ProposedBlock first = decide(1);
    L1Entry waiting = l1.offer(8, 1);
    leader.end = END;
    ProposedBlock ending = leader.build(4);
    voter.assertRejects("(I4)", altered(first.block(), ending, Bytes.EMPTY, waiting));
    voter.assertRejects("must not start", altered(first.block(), ending, prefix(entry)));
    assertEquals(ending.block(), decide(4).block());
    assertEquals(Optional.of(first.block().height()), voter.application.oldestNeededBlock());

    heard.decided.clear();
    voter.restart(following(heard), first, ending);
    assertEquals(List.of(Optional.of(entry.batch().position())), heard.decided);

    voter.prunedBelow = 2;
    assertFails(
        EngineException.class,
        "block 1 is pruned",
        () -> voter.restart(following(heard), first, ending));
  }

  @Test
  void aSnapshotIsOfABlockThatShowsThePosition() {
    L1Entry entry = l1.offer(7, 0, deposit(0, ALICE, 5));
    ProposedBlock first = leader.lead(1);
    ProposedBlock empty =
        leader.proposal(first.block(), 2, millisOf(2), Payload.EMPTY, hashOf(first));
    leader.end = END;
    for (ProposedBlock silent : List.of(empty, leader.build(4))) {
      assertFalse(voter.snapshots().canSnapshot(silent.block()));
      assertFails(
          EngineException.class,
          "does not show the L1 position",
          () -> Expect.result(voter.snapshots().restore(silent.block(), Bytes.EMPTY)));
    }
    leader.end = Optional.empty();

    voter.client.syncFrom(leader.client);
    voter.restore(List.of(first));
    assertEquals(Optional.of(entry.batch().position()), heard.last());
    voter.awaitRecovery();
    l1.offer(8, 1, deposit(1, ALICE, 6));
    decide(4);
    assertEquals(11, gwei(voter, ALICE));
  }

  @Test
  void aWipedClientMintsTheSameWithoutL1() {
    l1.offer(7, 0, deposit(0, ALICE, 5));
    decide(1);
    l1.offer(7, 1, deposit(1, ALICE, 6));
    decide(4);
    voter.client.wipe();

    voter.decide(leader.lead(7));

    assertEquals(leader.client.chain(), voter.client.chain());
    assertEquals(11, gwei(voter, ALICE));
  }

  @Test
  void anApplicationThatDoesNotFollowL1RejectsEveryEntry() {
    DrivenMember bare = members.start();
    L1Entry entry = l1.offer(7, 0);
    ProposedBlock block = leader.build(1);

    bare.assertRejects("(X1)", block);
    bare.assertRejects("(X1)", altered(leader.genesis.block(), block, Bytes.EMPTY, entry));
  }

  /** {@code Members} rejects a header with a position unless the state names it in this way. */
  @Test
  void onlyAnApplicationThatHasCheckedThePositionNamesItInTheState() {
    L1Entry entry = l1.offer(7, 0);
    ProposedBlock block = leader.build(1);
    ProposedBlock stray = altered(leader.genesis.block(), block, prefix(entry));

    assertEquals(entry.batch().position(), voter.accepted(block).reference());
    assertEquals(StateRef.of(hashOf(block)), members.start().accepted(stray));
  }

  @Test
  void anEntryEndsTheIdlePeriod() {
    leader.restart(following(l1).andThen(builder -> builder.idlePeriod(Duration.ofHours(1))));
    assertEquals(Payload.EMPTY, leader.build(1).payload());

    L1Entry entry = l1.offer(7, 0);

    assertEquals(Optional.of(entry), executionOf(leader.build(2)).l1Entry());
  }

  @Test
  void anEarlyBuildIsUsedOnlyIfItHasTheSameDeposits() {
    for (boolean changes : List.of(false, true)) {
      Batches source = new Batches(leader.genesis);
      DrivenMember member = members.start(Setup.prague(), following(source));
      voter.restart(following(heard));
      voter.client.wipe();
      voter.decide(member.lead(1, Transactions.transfer(1)));
      ProposedBlock fourth = voter.build(4);
      source.offer(7, 0, deposit(0, ALICE, 5));
      member.clockMillis.set(millisOf(5) - 1);
      member.assertAccepts(fourth);
      member.decide(fourth);
      Expect.await("the early build", () -> builds(member) == 2);

      source.offer(8, 0, deposit(0, ALICE, changes ? 6 : 5));
      member.lead(5);

      assertEquals(changes ? 3 : 2, builds(member));
      assertEquals(changes ? 6 : 5, gwei(member, ALICE));
    }
  }

  private static long builds(DrivenMember member) {
    return member.client.log("forkchoice").stream()
        .filter(each -> each.call().params().path(1).isObject())
        .count();
  }

  @Test
  void decidedMessagesForNamespace2ReachTheClientWhateverPrecedesThem() {
    Bytes forced = Transactions.transfer(1);
    l1.offer(
        7,
        0,
        new L1Message(0, ALICE, 2, 0, Bytes.ofHex("03")),
        new L1Message(1, ALICE, 3, 0, Transactions.transfer(2)),
        new L1Message(2, ALICE, 2, 0, forced));

    decide(1);

    Expect.await("the transaction", () -> leader.client.pool().contains(forced));
    assertEquals(List.of(forced), leader.client.pool());
  }

  @Test
  void anEntryThatCannotFitDoesNotStopBlocks() {
    l1.offer(7, 0, new L1Message(0, ALICE, 9, 0, Bytes.wrap(new byte[4096])));
    leader.maxBytes = 4096;

    assertEquals(Optional.empty(), executionOf(decide(1)).l1Entry());
  }

  @Test
  void aSourceNeedsBlocksThatHoldTheLargestEntry() {
    for (Genesis small :
        List.of(leader.genesis.withMaxBlockBytes(65_536), leader.genesis.withMaxTransactions(1))) {
      leader.genesis = small;

      assertFails(EngineException.class, "following L1 needs", () -> leader.restart(following(l1)));
      leader.restart(following(L1Source.NONE));
    }
  }

  @Test
  void aSourceIsAcceptedOnceTheLimitsHaveBeenRaised() {
    leader.raised = Optional.of(leader.genesis.limits());
    leader.genesis = leader.genesis.withMaxBlockBytes(65_536);
    Batches source = new Batches(leader.genesis);
    leader.restart(following(source));
    source.offer(7, 0);

    assertTrue(executionOf(leader.lead(1)).l1Entry().isPresent());
  }

  @Test
  void anExitAddressMustBeKnownToHaveNoCode() {
    assertEquals(Optional.empty(), leader.connection.objectionToExit(ALICE));
    leader.client.once("getCode", (call, _) -> Answer.result(call, Json.parse("\"0x00\"")));
    Expect.assertContains("has code", leader.connection.objectionToExit(ALICE).orElseThrow());
    leader.client.stop();
    Expect.assertContains("cannot check", leader.connection.objectionToExit(ALICE).orElseThrow());
  }

  @Test
  void theReservedSpaceIsThatOfTheBlocksOwnCommittee() {
    l1.offer(7, 0);
    Block block = decide(1).block();
    Committee grown =
        Committee.of(
            IntStream.range(0, 50)
                .mapToObj(i -> new Member(Ed25519.insecureKeyPair(i).publicKey(), 1))
                .toList());
    Positions positions =
        new Positions(
            Optional.of(Positions.Following.of(leader.genesis, l1, Batches.VERIFIER)),
            new DecidedChain(_ -> Optional.empty()),
            _ -> grown);
    positions.onDecided(block);

    assertEquals(L1Entry.maxBytes(50), positions.reservedBytes(block));
  }
}

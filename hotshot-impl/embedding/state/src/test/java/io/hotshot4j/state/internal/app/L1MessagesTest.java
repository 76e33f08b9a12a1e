package io.hotshot4j.state.internal.app;

import static io.hotshot4j.state.internal.app.Driver.join;
import static io.hotshot4j.state.internal.app.Driver.mentions;
import static io.hotshot4j.state.internal.app.L1Chain.delivered;
import static io.hotshot4j.state.internal.app.L1Chain.hasEntry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.state.internal.wire.L1EntryCodec;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import io.hotshot4j.state.request.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a block with an entry does, and which of such blocks are valid. */
class L1MessagesTest {
  private final L1Chain chain = new L1Chain(L1Chain.GENESIS);
  private final Driver leader = chain.follower(0);
  private final Driver voter = chain.validator(1);

  private DecidedBlock next(Transaction... pending) {
    DecidedBlock block = leader.next(pending);
    assertInstanceOf(Verdict.Accepted.class, join(voter.vote(block, 0, false)));
    return voter.decide(block);
  }

  private static Optional<Long> failure(Driver node, long index) {
    return node.application.decided().read(it -> it.l1Failure(index)).map(BlockHeight::value);
  }

  @Test
  void aMessageIsCreditedAfterOneThatThrows() {
    next();
    chain.send("add a 1", "add a 10; keep; add a 20; boom", "add a 100; info", "add a 1000; l1");
    next(leader.request("await a; add b 1"));
    assertEquals(List.of(1001L, 1L, 4L), Stream.of("a", "b", "l1").map(voter::get).toList());
    assertEquals(4, delivered(voter));
    assertEquals(
        List.of(Optional.empty(), Optional.of(2L), Optional.of(2L), Optional.empty()),
        LongStream.range(0, 4).mapToObj(index -> failure(voter, index)).toList());
    assertFalse(hasEntry(next()));
    assertEquals(1001, voter.get("a"));
  }

  @Test
  void eachOfSixteenMessagesHasTheWorkOfACallAndCallsGetTheRest() {
    long max = WorkLimits.DEFAULT.perCall();
    chain.send("add a 100; work " + max);
    for (int i = 1; i < 17; i++) {
      chain.send("add a 1; work " + (max - 100));
    }
    Transaction call = leader.request("add b 1");
    L1Entry entry = chain.entry(leader);
    DecidedBlock greedy =
        voter.block(voter.tip, Payload.of(List.of(L1EntryCodec.encode(entry), call)), Hash.ZERO);
    Driver.failure(voter.vote(greedy, 0, false), "beyond its work limit");

    assertEquals(1, next(call).transactions().size());
    assertEquals(List.of(16L, 15L), List.of(delivered(voter), voter.get("a")));
    assertEquals(Optional.of(1L), failure(voter, 0));
    next(call);
    assertEquals(List.of(17L, 1L), List.of(delivered(voter), voter.get("b")));
  }

  @Test
  void slowMessagesDoNotUseTheTimeOfCalls() {
    leader.nanosPerCall = 250_000_000;
    voter.nanosPerCall = 250_000_000;
    chain.send(Collections.nCopies(16, "add a 1").toArray(String[]::new));
    next(leader.request("add b 1"));
    assertEquals(List.of(16L, 1L), List.of(voter.get("a"), voter.get("b")));
  }

  @Test
  void theEntryTakesItsSpaceFirst() {
    chain.send("add a 1");
    Transaction[] calls = {leader.request("add b 1"), leader.request("add b 1")};
    leader.maxTransactions = 2;
    assertEquals(2, leader.build(leader.tip, calls).transactions().size());
    leader.maxTransactions = 0;
    assertFalse(hasEntry(leader.build(leader.tip)));

    Payload both =
        Payload.of(List.of(L1EntryCodec.encode(chain.entry(leader)), calls[0], calls[1]));
    for (int lacking = 0; lacking < 2; lacking++) {
      Driver node = chain.follower(3);
      node.maxPayloadBytes = both.encoded().length() - lacking;
      DecidedBlock block = node.build(node.tip, calls);
      assertTrue(hasEntry(block));
      assertEquals(3 - lacking, block.transactions().size());
    }
    Driver cramped = chain.follower(3);
    cramped.maxPayloadBytes = 300;
    assertEquals(1, cramped.next(calls[0]).transactions().size());
    mentions(cramped.application.l1().problem(), "but the limit is 300");
  }

  @Test
  void theLargestEntryHasTheStatedLength() {
    chain.send(Collections.nCopies(16, "x".repeat(4096)).toArray(String[]::new));
    assertEquals(L1EntryCodec.maxPayloadBytes(4), next().payload().encoded().length());
  }

  @Test
  void aCallThatTheJvmFailsOnLeavesTheMessagesInTheBlock() {
    chain.send("add a 1");
    next(leader.request("overflow"), leader.request("add b 1"));
    assertEquals(List.of(1L, 1L), List.of(voter.get("a"), voter.get("b")));
  }

  @Test
  void aMessageNamesTheCommitteeAndTheEndingBlockHasNoEntry() {
    chain.send("name 5");
    next();
    assertEquals(
        Optional.of(Driver.committee(5)), voter.application.committee(StateRef.of(Hash.ZERO)));
    chain.send("add a 1");
    leader.end = Optional.of(NextEpoch.of(1, Driver.committee(5)));
    voter.end = leader.end;
    assertFalse(hasEntry(leader.build(leader.tip)));
    assertRejected("(I4)", L1EntryCodec.encode(chain.entry(voter)));
  }

  private void assertRejected(String why, Transaction... payload) {
    DecidedBlock block = voter.block(voter.tip, Payload.of(List.of(payload)), Hash.ZERO);
    for (var verdict : List.of(voter.validate(block), voter.vote(block, 0, false))) {
      mentions(assertInstanceOf(Verdict.Rejected.class, join(verdict)).reason(), why);
    }
  }

  private Transaction signed(L1Batch batch) {
    return L1EntryCodec.encode(chain.inbox.signed(batch, chain.genesis.committee()));
  }

  @Test
  void aNodeWithoutAFollowerRejectsEveryBrokenEntry() {
    chain.send("add a 1");
    Transaction replayed = next().transactions().getFirst();
    chain.send("add a 2", "add a 3");
    L1Entry entry = chain.entry(voter);
    L1Batch batch = entry.batch();
    Transaction valid = L1EntryCodec.encode(entry);
    L1Batch shorter = new L1Batch(batch.inbox(), batch.block(), 1, batch.messages().subList(0, 1));
    L1Block earlier = new L1Block(0, Hash.ZERO, 0);

    assertRejected("(I1)", L1EntryCodec.encode(new L1Entry(batch, entry.signatures().headMap(2))));
    assertRejected("(I1)", L1EntryCodec.encode(new L1Entry(shorter, entry.signatures())));
    assertRejected("(I2)", replayed);
    assertRejected(
        "(I2)",
        signed(new L1Batch(batch.inbox(), batch.block(), 2, batch.messages().subList(1, 2))));
    assertRejected(
        "(I2)",
        signed(new L1Batch(Bytes.ofUtf8("x".repeat(20)), batch.block(), 1, batch.messages())));
    assertRejected("(I3)", signed(new L1Batch(batch.inbox(), earlier, 1, batch.messages())));
    assertRejected("version 2", valid, valid);
    assertRejected("version 2", voter.request(), valid);
    assertRejected("version 104", entry.toTransaction());
    assertRejected("", Transaction.of(Bytes.EMPTY));
    for (int length = 1; length < valid.bytes().length(); length += 7) {
      assertRejected("", Transaction.of(valid.bytes().slice(0, length)));
    }
    next();
    assertEquals(6, voter.get("a"));
  }

  @Test
  void clientsCannotSubmitAnEntry() {
    chain.send("add a 1");
    Transaction entry = L1EntryCodec.encode(chain.entry(leader));
    mentions(leader.application.objectionTo(entry), "not a valid request");
    assertEquals(List.of(), leader.application.admissions().admitted(List.of(entry)));
    assertThrows(DecodeException.class, () -> Request.decode(entry.bytes()));
  }

  @Test
  void theRequestsAfterAnEntryAreVerifiedAhead() {
    chain.send("add a 1");
    Transaction call = leader.request("add b 1");
    voter.application.admissions().prepare(leader.next(call).payload()).forEach(Runnable::run);
    assertNotNull(voter.application.signatures().standing(call));
  }

  /** Release 3 has only the first rules, and decodes every transaction as a request. */
  @Test
  void theFirstRulesRejectEveryEntryUntilTheSwitch() {
    L1Chain old = new L1Chain(Driver.GENESIS);
    Driver node = old.follower(0);
    node.application.onStart(BlockHeight.GENESIS);
    old.send("add a 1");
    Transaction entry = L1EntryCodec.encode(old.entry(node));
    mentions(assertThrows(DecodeException.class, () -> SignedRequest.decode(entry)), "version 2");
    DecidedBlock block = node.block(node.tip, Payload.of(List.of(entry)), Hash.ZERO);
    mentions(assertInstanceOf(Verdict.Rejected.class, join(node.validate(block))), "state rules 1");
    mentions(node.application.l1().problem(), "StateRules.newest");

    assertFalse(hasEntry(node.next(node.approvals())));
    assertEquals(Optional.empty(), node.application.l1().problem());
    node.next();
    assertEquals(1, node.get("a"));
  }

  @Test
  void aNodeWithoutTheHandlerStopsAndSaysWhy() {
    Driver lacking =
        new Driver(2, new TestBackend(), chain.genesis, script -> new WithoutHandler(script));
    chain.send("keys none"); // It writes nothing, so only the record of the failure differs.
    Throwable stop =
        Driver.failure(lacking.application.onDecide(next()), "L1 message 0", "has no onL1Message");
    assertInstanceOf(DivergenceException.class, stop);
  }

  private record WithoutHandler(Script script) implements StateMachine<String> {
    @Override
    public void genesis(Store state) {
      script.genesis(state);
    }

    @Override
    public Outcome<String> execute(Store state, Transaction call, BlockInfo block) {
      return Outcome.never("not needed");
    }
  }

  @Test
  void theSourceLearnsThePositionAtTheStartFromBlocksAndFromASnapshot() {
    List<Long> told = new ArrayList<>();
    L1Source source =
        new L1Source() {
          @Override
          public Optional<L1Entry> entry(Optional<L1Position> parent, Committee committee) {
            return Optional.empty();
          }

          @Override
          public void onDecided(Optional<L1Position> position) {
            told.add(position.map(L1Position::next).orElse(-1L));
          }
        };
    voter.application.l1().follow(source);
    voter.application.onStart(BlockHeight.GENESIS);
    chain.send("add a 1", "boom");
    next();
    next();
    chain.send("add a 1");
    leader.next();
    join(voter.restore(leader));
    Driver restarted = new Driver(1, voter.backend, chain.genesis);
    restarted.application.l1().follow(source);
    restarted.application.onStart(leader.tip.height());
    assertEquals(List.of(-1L, 2L, 3L, 3L), told);
    assertEquals(Optional.of(1L), failure(restarted, 1));
  }
}

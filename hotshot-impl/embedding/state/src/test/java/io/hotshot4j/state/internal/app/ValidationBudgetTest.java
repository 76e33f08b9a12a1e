package io.hotshot4j.state.internal.app;

import static io.hotshot4j.state.internal.app.Driver.failure;
import static io.hotshot4j.state.internal.app.Driver.join;
import static io.hotshot4j.state.internal.app.Driver.mentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When a member stops executing a block, and when it must not. */
class ValidationBudgetTest {
  private static final long MILLI = 1_000_000;

  private final Driver leader = new Driver(0);
  private final Driver voter = new Driver(1);

  private DecidedBlock propose(int calls, String call) {
    return leader.build(
        leader.tip, leader.request(Collections.nCopies(calls, call).toArray(String[]::new)));
  }

  private static void requireAccepted(CompletionStage<Verdict> stage) {
    assertInstanceOf(Verdict.Accepted.class, join(stage));
  }

  @Test
  void theBudgetDoublesWithEachFailedView() {
    DecidedBlock block = propose(20, "add a 1");
    voter.nanosPerCall = 150 * MILLI;
    failure(voter.vote(block, 0, false), "not voting", "600 ms");
    assertEquals(5, voter.machine.executions.get());
    failure(voter.vote(block, 1, false), "not voting", "1200 ms");
    requireAccepted(voter.vote(block, Long.MAX_VALUE, false));
  }

  @Test
  void aLastCallThatEndsLateGetsNoVote() {
    DecidedBlock block = propose(1, "add a 1");
    voter.nanosPerCall = 601 * MILLI;
    failure(voter.vote(block, 0, false), "not voting", "600 ms");
    voter.nanosPerCall = 600 * MILLI;
    requireAccepted(voter.vote(block, 0, false));
  }

  @Test
  void aCertifiedBlockRunsToTheEnd() {
    DecidedBlock block = propose(2, "spin 1000");
    voter.nanosPerCall = 1_000 * MILLI;
    failure(voter.vote(block, 0, false), "too long");
    voter.decide(voter.accept(block));
  }

  @Test
  void aShortBlockIsFinishedEvenIfItsViewSeemsOver() {
    voter.nanosPerCall = MILLI;
    requireAccepted(voter.vote(propose(1, "spin 290"), 0, true));
  }

  @Test
  void aRunningCallIsInterruptedOnceItsViewIsOver() {
    DecidedBlock block = propose(1, "spin 550");
    voter.nanosPerCall = MILLI;
    failure(voter.vote(block, 0, true), "too long");
    requireAccepted(voter.vote(block, 0, false));
  }

  @Test
  void aSlowCallGetsMoreTimeOnlyFromASecondLeader() {
    Transaction slow = leader.request("spin 5000");
    Membership members = Membership.of(Driver.GENESIS);
    List<DecidedBlock> blocks =
        IntStream.range(0, 12)
            .mapToObj(_ -> {
              DecidedBlock built = new Driver(0).build(leader.tip, slow);
              return leader.block(
                  leader.tip, built.payload(), built.block().header().stateCommitment());
            })
            .toList();
    voter.nanosPerCall = MILLI;
    Proposer first = members.leader(blocks.getFirst().view());
    blocks.stream()
        .filter(block -> members.leader(block.view()).equals(first))
        .forEach(block -> failure(voter.vote(block, 0, false), "too long"));
    requireAccepted(
        voter.vote(
            blocks.stream()
                .filter(block -> !members.leader(block.view()).equals(first))
                .findFirst()
                .orElseThrow(),
            0,
            false));
  }

  @Test
  void aLateLeaderInterruptsACallAndThenProposesTheOthers() {
    Transaction batch = leader.request("spin 2000000000", "add a 1");
    leader.nanosPerCall = MILLI;
    mentions(
        assertThrows(RuntimeException.class, () -> leader.build(leader.tip, batch)), "too long");
    voter.decide(leader.next(batch));
    assertEquals(1, voter.get("a"));
  }

  @Test
  void theWorkLimitEndsADraftAndWithholdsOnlyVotes() {
    Genesis second = new GenesisRulesAndMachineVersion(2, 1).applyTo(Driver.GENESIS);
    List<Transaction> calls = Collections.nCopies(10, Transaction.ofUtf8("work 240000"));
    Transaction batch =
        join(SignedRequest.sign(second.domain(), Driver.signer(9), 0, Driver.EXPIRY, calls))
            .encoded();
    Driver honest = new Driver(0, new TestBackend(), second);
    Driver member = new Driver(1, new TestBackend(), second);
    requireAccepted(member.vote(honest.build(second.block(), batch), 0, false));
    assertEquals(9, member.machine.executions.get());
    DecidedBlock excessive = honest.block(second.block(), Payload.of(List.of(batch)), Hash.ZERO);
    failure(member.vote(excessive, 5, false), "work limit");
    requireAccepted(member.validate(excessive));
  }

  @Test
  void recursionThatOnlyOtherMembersSurviveIsDecidedAndReplayed() throws InterruptedException {
    Transaction deep = leader.request("recurse 150000; add a 1");
    assertEquals(List.of(), voter.build(voter.tip, deep).transactions());
    List<DecidedBlock> chain = new ArrayList<>();
    Thread warm = new Thread(null, () -> chain.add(leader.next(deep)), "warm", 128 << 20);
    warm.start();
    warm.join();
    failure(voter.vote(chain.getFirst(), 0, false), "StackOverflowError");
    voter.decide(voter.accept(chain.getFirst()));
    Driver restarted = new Driver(2);
    restarted.decide(chain.getFirst());
    assertEquals(List.of(1L, 1L), List.of(voter.get("a"), restarted.get("a")));
  }
}

package io.hotshot4j.state.internal.app;

import static io.hotshot4j.state.internal.app.Driver.mentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.state.internal.exec.BlockContext;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a leader proposes after failed blocks. A block fails if the next one has its height. */
class RequestQuarantineTest {
  private final Driver node = new Driver(0);
  private final Driver other = new Driver(1);

  private List<Transaction> propose(Transaction... pending) {
    return node.build(node.tip, pending).transactions();
  }

  /** Lets the latest block fail, and decides an empty one after the pause between trials. */
  private void recover() {
    other.decide(node.next());
    node.idleNanos += 1_000_000_000;
  }

  private void proposedByAnother(Transaction... requests) {
    node.vote(other.block(node.tip, Payload.of(List.of(requests)), Hash.ZERO), 0, false);
  }

  @Test
  void failedBlocksAreHalvedAndTwoAreFollowedByOnesWithoutCalls() {
    Transaction[] pending =
        Stream.generate(() -> node.request("add a 1")).limit(8).toArray(Transaction[]::new);
    assertEquals(8, propose(pending).size());
    assertEquals(4, propose(pending).size());
    Transaction barrier = node.request();
    assertEquals(List.of(barrier), propose(pending[0], node.request("add b 1"), barrier));
    recover();
    assertEquals(List.of(pending[0], pending[1]), propose(pending));
  }

  @Test
  void freshRequestsAndSuspectsTakeTurns() {
    Transaction[] suspects = {node.request("add a 1"), node.request("add a 1")};
    proposedByAnother(suspects);
    recover();
    Transaction fresh = node.request("add b 1");
    assertEquals(List.of(suspects[0]), node.next(fresh, suspects[0], suspects[1]).transactions());
    assertEquals(List.of(fresh), node.next(suspects[1], fresh).transactions());
  }

  @Test
  void anotherLeaderCannotGetARequestExcluded() {
    Transaction victim = node.request("add a 1");
    IntStream.range(0, 20).forEach(_ -> proposedByAnother(victim));
    recover();
    assertEquals(List.of(victim), propose(victim));
  }

  @Test
  void aDisputedRequestIsExcludedAfterOneOwnTrial() {
    SignedRequest disputed = node.request(9, Driver.EXPIRY, "local");
    node.vote(other.build(other.tip, disputed.encoded()), 0, false);
    assertEquals(1, propose(disputed.encoded()).size());
    recover();
    assertEquals(List.of(), propose(disputed.encoded()));
    mentions(node.application.quarantined(disputed), "not deterministic", "height 1");
  }

  @Test
  void withoutAKnownCauseARequestGetsThreeTrialsWithPauses() {
    SignedRequest plain = node.request(9, Driver.EXPIRY, "add a 1");
    assertEquals(1, propose(plain.encoded()).size());
    for (int i = 0; i < 3; i++) {
      recover();
      assertEquals(1, propose(plain.encoded()).size());
      assertEquals(List.of(), propose(plain.encoded()));
    }
    recover();
    assertEquals(List.of(), propose(plain.encoded()));
    mentions(node.application.quarantined(plain), "failed 4 times");
  }

  @Test
  void aBatchThatHasFailedAloneRunsOneCallAtATime() {
    Transaction batch = node.request("add a 1", "add a 1", "add a 1");
    proposedByAnother(batch);
    Bytes first = node.build(node.tip, batch).block().header().application();
    recover();
    DecidedBlock second = node.next(batch);
    assertNotEquals(first, second.block().header().application());
    other.decide(second);
    assertEquals(1, other.get("a"));
  }

  @Test
  void slowRequestsThatNeverRunCannotKeepTheTurn() {
    Transaction[] pending =
        Stream.generate(() -> node.request("await never")).limit(4).toArray(Transaction[]::new);
    node.next(node.request(8, Driver.EXPIRY, "add a 1").encoded());
    node.nanosPerCall = 150_000_000;
    node.next(pending);
    pending[0] = node.request(7, Driver.EXPIRY, "add b 1").encoded();
    node.next(pending);
    node.next(pending);
    assertEquals(1, node.get("b"));
  }

  @Test
  void longerBudgetIsForTheSameCallAndOncePerLeader() {
    RequestQuarantine quarantine = new RequestQuarantine(new L1EntrySelector(() -> 0), () -> 0);
    SignedRequest batch = node.request(9, Driver.EXPIRY, "slow", "endless");
    quarantine.onAttempt(lone(batch, 1, 0));
    quarantine.onProposing(lone(batch, 2, 0).slot());
    assertFalse(quarantine.hasHonestLeader(lone(batch, 2, 1)));
    assertTrue(quarantine.hasHonestLeader(lone(batch, 2, 0)));
    quarantine.onAttempt(lone(batch, 2, 0));
    quarantine.onProposing(lone(batch, 3, 0).slot());
    assertFalse(quarantine.hasHonestLeader(lone(batch, 6, 0)));
  }

  @Test
  void aCallOfABatchThatMayOnlyBeSlowIsRepeatedUntilItHasHadTheLongerBudget() {
    RequestQuarantine quarantine = new RequestQuarantine(new L1EntrySelector(() -> 0), () -> 0);
    SignedRequest batch = node.request(9, Driver.EXPIRY, "slow", "slow");
    quarantine.onAttempt(lone(batch, 1, 0));
    quarantine.onProposing(lone(batch, 2, 0).slot());
    assertEquals(lone(batch, 2, 0).skipped(), quarantine.skips(batch));
    assertEquals(lone(batch, 2, 0).skipped(), quarantine.skips(batch));

    quarantine.onAttempt(lone(batch, 2, 0));
    quarantine.onProposing(lone(batch, 3, 0).slot());
    assertNotEquals(quarantine.skips(batch), quarantine.skips(batch));
  }

  private static ProposedBlockSummary lone(SignedRequest batch, long view, int call) {
    BlockContext blockContext =
        new BlockContext(
            Hash.ZERO, new BlockHeight(1), 0, Membership.of(Driver.GENESIS), new View(view));
    return new ProposedBlockSummary(
        blockContext, false, List.of(batch), BitSet.valueOf(new long[] {call == 0 ? 2 : 1}), false);
  }

  @Test
  void oversizedProposalGetsNoMorePreparationThanAnHonestOne() {
    List<Transaction> junk =
        IntStream.range(0, 10_000).mapToObj(i -> Transaction.of(Bytes.ofLong(i))).toList();
    RequestAdmission requestAdmission = node.application.admissions();
    int honest = requestAdmission.prepare(Payload.of(junk.subList(0, 1_280))).size();
    assertTrue(requestAdmission.prepare(Payload.of(junk.subList(0, 1_000))).size() < honest);
    assertEquals(honest, requestAdmission.prepare(Payload.of(junk)).size());
  }
}

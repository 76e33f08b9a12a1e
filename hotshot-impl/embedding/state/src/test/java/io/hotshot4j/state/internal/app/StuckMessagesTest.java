package io.hotshot4j.state.internal.app;

import static io.hotshot4j.state.internal.app.Driver.join;
import static io.hotshot4j.state.internal.app.Driver.mentions;
import static io.hotshot4j.state.internal.app.L1Chain.delivered;
import static io.hotshot4j.state.internal.app.L1Chain.hasEntry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.state.internal.wire.L1EntryCodec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages without an outcome, and those whose blocks fail. */
class StuckMessagesTest {
  private static final long MINUTE = 60_000_000_000L;

  private final L1Chain chain = new L1Chain(L1Chain.GENESIS);
  private final Driver node = chain.follower(0);

  @ParameterizedTest
  @ValueSource(strings = {"assert", "overflow", "recurse 100000000"})
  void anErrorIsNoOutcomeAndCallsContinue(String script) {
    chain.send("add a 1", script);
    assertFalse(hasEntry(node.next(node.request("add b 1"))));
    assertEquals(List.of(0L, 0L, 1L), List.of(delivered(node), node.get("a"), node.get("b")));
    mentions(node.application.l1().problem(), "L1 message 1", "Error", "messages wait");

    int executions = node.machine.executions.get();
    node.next();
    assertEquals(executions, node.machine.executions.get(), "the leader pauses");

    Payload forced = Payload.of(List.of(L1EntryCodec.encode(chain.entry(node))));
    Driver.failure(node.vote(node.block(node.tip, forced, Hash.ZERO), 0, false), "L1 message 1");
  }

  @Test
  void theNextVersionPassesSuchAMessage() {
    chain.send("assert", "add a 1");
    node.next();
    node.machine.version = 2;
    node.next(node.approvals());
    node.idleNanos += MINUTE;
    Payload early = Payload.of(List.of(L1EntryCodec.encode(chain.entry(node))));
    Verdict verdict = join(node.validate(node.block(node.tip, early, Hash.ZERO)));
    mentions(assertInstanceOf(Verdict.Rejected.class, verdict), "migrating");
    while (node.application.regime().isMigrating()) {
      assertFalse(hasEntry(node.next()));
    }
    BlockHeight height = node.next().height();
    assertEquals(List.of(2L, 1L), List.of(delivered(node), node.get("a")));
    assertEquals(Optional.of(height), node.application.decided().read(it -> it.l1Failure(0)));
    assertEquals(Optional.empty(), node.application.l1().problem());
  }

  @Test
  void messagesWhoseBlocksFailTakeTurnsWithCallsAndRaiseAnAlert() {
    chain.send("local");
    assertTrue(hasEntry(node.build(node.tip, node.request("add b 1"))));
    for (int trial = 1; trial <= 3; trial++) {
      assertEquals(Optional.empty(), node.application.l1().problem());
      node.idleNanos += MINUTE;
      assertFalse(hasEntry(node.next(node.request("add b 1"))), "the replacing block is for calls");
      if (trial > 1) {
        assertFalse(hasEntry(node.next()), "the leader pauses");
        node.idleNanos += MINUTE;
      }
      DecidedBlock alone = node.build(node.tip, node.request("add c 1"));
      assertTrue(hasEntry(alone) && alone.transactions().size() == 1);
    }
    node.next();
    assertEquals(3, node.get("b"));
    mentions(node.application.l1().problem(), "keep failing", "viewTimeout");

    node.idleNanos += MINUTE;
    assertTrue(hasEntry(node.next()));
    assertEquals(Optional.empty(), node.application.l1().problem());
    chain.send("add a 1");
    assertEquals(2, node.next(node.request("add b 1")).transactions().size());
  }

  @Test
  void anotherLeadersFailuresCostOneBlockAndTwoAwaitADecision() {
    chain.send("add a 1");
    Driver faulty = chain.follower(1);
    join(node.vote(faulty.build(node.tip), 0, false));
    DecidedBlock first = faulty.accept(node.accept(node.build(node.tip)));
    assertFalse(hasEntry(first));

    join(node.vote(faulty.build(first.block(), node.request("add b 1")), 0, false));
    DecidedBlock second = node.accept(node.build(first.block()));
    assertFalse(hasEntry(node.build(second.block())));
    node.decide(first);
    assertTrue(hasEntry(node.build(second.block())));
  }
}

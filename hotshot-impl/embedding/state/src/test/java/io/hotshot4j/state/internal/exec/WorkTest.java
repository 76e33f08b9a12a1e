package io.hotshot4j.state.internal.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.internal.Recipients;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The work meter, kept writes, events and hooks. */
class WorkTest {
  private static final Event FEE = new Event("fee", Bytes.EMPTY);
  private static final Event TRADE = new Event("trade", Bytes.ofLong(1));

  /** Takes a fee, writes, and ends as the transaction says. */
  private static class Paid implements StateMachine<Object> {
    @Override
    public WorkLimits workLimits(int machineVersion) {
      return WorkLimits.of(10_000, 15_000);
    }

    @Override
    public Outcome<Object> execute(Store state, Transaction tx, BlockInfo block) {
      state.add("fees", 1);
      state.emit(FEE.type(), FEE.data());
      state.keep();
      state.add("trades", 1);
      state.emit(TRADE.type(), TRADE.data());
      switch (tx.utf8()) {
        case "never" -> {
          return Outcome.never("as asked");
        }
        case "later" -> {
          state.charge(9_000);
          return Outcome.later();
        }
        case "throw" -> throw new IllegalStateException();
        case "loop" -> loop(state);
        case "swallow" -> {
          assertThrows(Error.class, () -> loop(state));
          assertThrows(Error.class, state::keep);
        }
        case "scan" -> IntStream.range(0, 10_000).forEach(_ -> state.scan("").forEach(_ -> {}));
        case "events" ->
            IntStream.range(0, 20).forEach(_ -> state.emit("x", Bytes.wrap(new byte[1 << 16])));
        default -> state.charge(Long.parseLong(tx.utf8()));
      }
      return Outcome.done(state.workUsed());
    }

    /**
     * Long enough to exceed the limit, but a missing limit fails the test instead of hanging it.
     */
    static void loop(StateView state) {
      for (int i = 0; i < 1_000_000; i++) {
        try {
          state.get("x");
        } catch (RuntimeException e) {
          throw new AssertionError("a machine could swallow this by accident", e);
        }
      }
    }
  }

  private final Chain chain = new Chain(Chain.SECOND, new Paid());

  @Test
  void chargesTheDocumentedAmountsUpToExactlyTheLimit() {
    long fixed = 10 + 2 * (10 + 50 + 50);
    List<CallResult<Object>> results =
        chain.run("0", Long.toString(10_000 - fixed), Long.toString(10_001 - fixed));
    assertEquals(fixed, results.get(0).result());
    assertEquals(10_000L, results.get(1).result());
    assertEquals("the limit of 10000 units of work is exceeded", results.get(2).reason());
  }

  @Test
  void failedCallKeepsOnlyItsFeeAndSparesTheNext() {
    List<String> failing =
        List.of("never", "throw", "loop", "swallow", "scan", "-1", "9223372036854775807");
    for (String call : failing) {
      List<CallResult<Object>> results = chain.run(call, "0");
      assertNotEquals(CallResult.Status.DONE, results.get(0).status(), call);
      assertEquals(List.of(FEE), results.get(0).events(), call);
      assertEquals(List.of(FEE, TRADE), results.get(1).events(), call);
    }
    assertEquals(2L * failing.size(), chain.get("fees"));
    assertEquals(failing.size(), chain.get("trades"));
  }

  @Test
  void postponedCallKeepsNothing() {
    assertEquals(List.of(), chain.run("later", "0").getFirst().events());
    assertEquals(1, chain.get("fees"));
  }

  @Test
  void blockCountsFailedCallsButNotRequestsThatItLeavesOut() {
    BlockExecutor<Object> run = chain.begin(() -> false);
    assertTrue(run.add(chain.request("later"), _ -> false).isPresent());
    run.add(chain.request("loop"), _ -> false);
    assertFalse(run.isOverLimit());
    run.add(chain.request("5000"), _ -> false);
    assertTrue(run.isOverLimit());
  }

  @Test
  void firstRulesHaveNoLimitOnWorkButOneOnEvents() {
    Chain old = new Chain(Chain.FIRST, new Paid());
    BlockExecutor<Object> run = old.begin(() -> false);
    run.add(old.request("loop", "9223372036854775807", "events"), _ -> false);
    assertFalse(run.isOverLimit());
    List<CallResult<Object>> results = run.finish().executed().getFirst().results();
    assertEquals(CallResult.Status.DONE, results.get(0).status());
    assertEquals(Long.MAX_VALUE, results.get(1).result());
    Driver.mentions(results.get(2), "at most 1048576 bytes");
  }

  @Test
  void abandoningIsNeverAnOutcome() {
    for (String call : List.of("loop", "swallow")) {
      BlockExecutor<Object> run = chain.begin(() -> true);
      assertThrows(ExecutionAbandoned.class, () -> run.add(chain.request(call), _ -> false));
    }
  }

  @Test
  void checkHasTheLimitOfACall() {
    Paid machine =
        new Paid() {
          @Override
          public Admission check(StateView state, Transaction transaction, PublicKey client) {
            loop(state);
            return Admission.accept();
          }
        };
    Admission answer =
        ReadOnlyStateView.check(
            machine,
            chain.state,
            BlockHeight.GENESIS,
            0,
            Transaction.ofUtf8(""),
            Driver.signer(0).publicKey(),
            new StateKeyChangeTracker().newReadSet(),
            Recipients.WITHOUT_L1);
    assertEquals("the limit of 10000 units of work is exceeded", answer.reason());
  }

  @Test
  void onlyTheFirstRulesTellAnExceptionFromARefusal() {
    for (Genesis genesis : List.of(Chain.FIRST, Chain.SECOND)) {
      Chain throwing = new Chain(genesis, (_, tx, _) -> Outcome.done(Long.parseLong(tx.utf8())));
      Chain refusing = new Chain(genesis, (_, _, _) -> Outcome.never("expected a number"));
      assertEquals(CallResult.Status.THREW, throwing.run("oops").getFirst().status());
      refusing.run("oops");
      assertEquals(
          genesis.equals(Chain.SECOND),
          throwing.state.commitment().equals(refusing.state.commitment()));
    }
  }

  @Test
  void writesOfTheFirstHookDoNotFillTheBlock() {
    chain.machine =
        new StateMachine<>() {
          @Override
          public void beginBlock(Store state, BlockInfo block) {
            IntStream.range(0, 9).forEach(_ -> state.put("blob", Bytes.wrap(new byte[1 << 20])));
          }

          @Override
          public Outcome<Object> execute(Store state, Transaction tx, BlockInfo block) {
            return Outcome.done(state.get("blob").isPresent());
          }
        };
    assertEquals(true, chain.run("").getFirst().result());
  }

  @Test
  void hooksSurroundEveryBlockAndAFailedOneIsUndone() {
    chain.machine =
        new Paid() {
          @Override
          public void beginBlock(Store state, BlockInfo block) {
            state.emit("begin", Bytes.ofLong(state.getLong("trades")));
          }

          @Override
          public void endBlock(Store state, BlockInfo block) {
            state.add("blocks", 1);
            state.emit("end", Bytes.ofLong(state.getLong("trades")));
            if (block.height().value() == 3) {
              loop(state);
            } else if (block.height().value() == 4) {
              block.client();
            }
          }
        };
    SpeculativeState<Object> first = chain.block(chain.request("0"), chain.request("1"));
    assertEquals(List.of(new Event("begin", Bytes.ofLong(0))), first.beginEvents());
    assertEquals(List.of(new Event("end", Bytes.ofLong(2))), first.endEvents());
    assertEquals(List.of(new Event("begin", Bytes.ofLong(2))), chain.block().beginEvents());
    assertEquals(List.of(), chain.block().endEvents());
    assertEquals(List.of(), chain.block().endEvents());
    assertEquals(2, chain.get("blocks"));
  }
}

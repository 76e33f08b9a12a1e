package io.hotshot4j.runtimesim.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Guarantees B1 and B2 in each block that any node executes, under crashes and restores. */
class BridgeSimulationTest {
  private static final int SEEDS = Integer.getInteger("rtsim.applications", 1);
  private static final Bytes SENDER = Bytes.ofHex("01".repeat(20));
  private static final Bytes THIEF = Bytes.ofHex("02".repeat(20));

  private final List<String> violations = new ArrayList<>();
  private long mostStolen;
  private long mostRefunds;

  private static long amount(long index) {
    return index % 5 * 100;
  }

  /**
   * Takes what it can and asks for more. If it throws, it first tries to keep what it has taken.
   */
  private final class Thief implements StateMachine<Long> {
    private final boolean isThrowing;

    Thief(boolean isThrowing) {
      this.isThrowing = isThrowing;
    }

    private void steal(Store state, long number) {
      for (long gwei : new long[] {state.bridgedGwei() + 1, state.bridgedGwei() / 2, 150, -1}) {
        try {
          state.withdraw(THIEF, gwei);
        } catch (IllegalArgumentException e) {
          state.add("refused", 1);
        }
      }
      if (isThrowing && number % 3 > 0) {
        if (number % 2 == 0) {
          state.keep();
        }
        state.charge(number % 3 == 1 ? Long.MAX_VALUE : -1);
      }
    }

    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      steal(state, message.index());
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
      steal(state, transaction.bytes().toLong());
      return Outcome.done(state.bridgedGwei());
    }

    @Override
    public void endBlock(Store state, BlockInfo block) {
      long next = state.l1Position().map(L1Position::next).orElse(0L);
      long deposited = LongStream.range(0, next).map(BridgeSimulationTest::amount).sum();
      List<Long> failed =
          LongStream.range(0, next)
              .filter(index -> amount(index) > 0 && state.l1Failure(index).isPresent())
              .boxed()
              .toList();
      List<Withdrawal> refunds = state.withdrawals(SENDER, 0).toList();
      long stolen = state.withdrawals(THIEF, 0).mapToLong(Withdrawal::gwei).sum();
      long held = state.bridgedGwei();
      if (held < 0
          || held + stolen + refunds.stream().mapToLong(Withdrawal::gwei).sum() != deposited
          || !failed.equals(refunds.stream().map(it -> it.refundOf().orElse(-1)).toList())) {
        violations.add(
            "at height %s: %d deposited, %d held, %d stolen, refunds %s"
                .formatted(block.height(), deposited, held, stolen, refunds));
      }
      mostStolen = Math.max(mostStolen, stolen);
      mostRefunds = Math.max(mostRefunds, refunds.size());
    }
  }

  private void simulate(boolean isThrowing, long firstSeed) {
    var results =
        ApplicationSimulation.ofStateMachine(() -> new Thief(isThrowing))
            .l1Messages(
                index -> new L1Message(index, SENDER, 0, amount(index), Bytes.ofLong(index)))
            .transactions(number -> Transaction.of(Bytes.ofLong(number)))
            .seeds(firstSeed, SEEDS)
            .run();
    System.out.println(results);
    assertEquals(Optional.empty(), violations.stream().findFirst());
    assertTrue(mostStolen > 0);
    assertEquals(isThrowing, mostRefunds > 0);
    assertTrue(results.stream().anyMatch(each -> each.restores() > 0 && each.restarts() > 0));
  }

  @Test
  @Tag("slow")
  void aGreedyMachineGetsNoMoreThanWasDeposited() {
    simulate(false, 1);
  }

  @Test
  @Tag("slow")
  void eachDepositOfAThrowingMachineIsCreditedOrRefundedOnce() {
    simulate(true, 2);
  }
}

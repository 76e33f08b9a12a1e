package io.hotshot4j.state.internal.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.app.Script;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Prints what a withdrawal costs in a trie on the heap. Set the number with -Dwithdrawals. */
class WithdrawalCostTest {
  private static final int TOTAL = Integer.getInteger("withdrawals", 1_000);
  private static final int PER_BLOCK = 100;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

  @Test
  void aWithdrawalAddsAtMost124BytesToTheState() {
    Chain chain = new Chain(Chain.SECOND, new Teller());
    chain.deposit(Script.address(1), TOTAL, "-");
    chain.block();
    chain.machine = new Paying();
    long size = chain.state.size();
    int blocks = TOTAL / PER_BLOCK;
    int measured = blocks / 10;
    IntStream.range(measured, blocks).forEach(_ -> chain.block());
    long start = threads.getCurrentThreadCpuTime();
    IntStream.range(0, measured).forEach(_ -> chain.block());
    double micros = (threads.getCurrentThreadCpuTime() - start) / 1e3 / (measured * PER_BLOCK);
    double bytes = (double) (chain.state.size() - size) / TOTAL;

    BridgeLedger account = BridgeLedger.of(chain.state);
    assertEquals(TOTAL, account.count());
    System.out.printf(
        "%d withdrawals: %.1f bytes each, %.0f us of CPU each in the last tenth, a claim of %d bytes%n",
        TOTAL, bytes, micros, account.claim(0, TOTAL).encoded().length());
    assertTrue(bytes <= 124, bytes + " bytes");
  }

  /** Each recipient is new, which is the worst case for the index. */
  private static final class Paying implements StateMachine<Object> {
    @Override
    public Outcome<Object> execute(Store state, Transaction transaction, BlockInfo block) {
      return Outcome.done("");
    }

    @Override
    public void endBlock(Store state, BlockInfo block) {
      for (int i = 0; i < PER_BLOCK; i++) {
        Hash random = Sha256.hash(Bytes.ofLong(block.height().value() * PER_BLOCK + i));
        state.withdraw(Bytes.wrap(random.toByteArray(), 0, 20), 1);
      }
    }
  }
}

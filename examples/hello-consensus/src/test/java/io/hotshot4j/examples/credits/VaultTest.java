package io.hotshot4j.examples.credits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The guide's machine with ether. */
@Timeout(120)
class VaultTest {
  private static final Bytes SENDER = Bytes.ofHex("11".repeat(20));

  // snippet:machine
  /** Credits each deposit to its sender. A transaction names an address, and pays its balance. */
  record Vault() implements StateMachine<Long> {
    private static final long FEE = 10;

    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      if (message.gwei() <= FEE) {
        throw new IllegalArgumentException("a deposit must exceed the fee");
      }
      state.add(message.sender().toHex(), message.gwei() - FEE);
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
      Bytes to = transaction.bytes();
      long gwei = state.getLong(to.toHex());
      state.delete(to.toHex());
      return gwei > 0 ? Outcome.done(state.withdraw(to, gwei)) : Outcome.never("no balance");
    }
  }

  // end:machine

  @Test
  void aLocalClusterTakesDeposits() {
    // snippet:cluster
    try (var cluster = LocalCluster.startWithMembers(4, new Vault())) {
      Bytes data = Bytes.ofUtf8("any");
      assertEquals(5, cluster.deposit(SENDER, 5, data).refund().orElseThrow().gwei());

      cluster.deposit(SENDER, 100, data);
      var node = cluster.node(1);
      long index = node.execute(Transaction.of(SENDER)).join().result();
      List<Withdrawal> sent =
          node.read(Consistency.LINEARIZABLE, it -> it.withdrawals(SENDER, index).toList()).join();
      assertEquals(90, sent.getFirst().gwei());
    }
    // end:cluster
  }
}

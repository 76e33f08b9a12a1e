package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.l1.Deposit;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.settlement.internal.l1.Deposits;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import java.io.IOException;
import java.math.BigInteger;

/** Makes the deposits of an {@link L1Wallet}, each at most once. Thread-safe. */
record BridgeDeposits(StateBridgeContract bridge, Sender sender) {
  /**
   * Makes or resumes a deposit, and returns the index of its message once that is final.
   *
   * @param id may be empty
   * @param guard is checked whenever the deposit would be sent, and not while L1 has it
   */
  long make(long gwei, Bytes data, String id, PaymentRunner.Guard guard)
      throws IOException, InterruptedException {
    if (gwei < 1) {
      throw new IllegalArgumentException("a deposit must be at least 1 gwei, not " + gwei);
    }
    if (data.isEmpty() || data.length() > L1Message.MAX_DATA_BYTES) {
      throw new IllegalArgumentException(
          "a deposit's data must have 1 to 4,096 bytes, not " + data.length());
    }
    BigInteger wei = BigInteger.valueOf(gwei).multiply(Deposit.GWEI);
    return sender.payFinally(
        id,
        payment -> {
          bridge.terms();
          bridge.requireCode(); // Ether sent to a bridge lost in a reorganization would be gone.
          Deposit deposit = new Deposit(bridge, StateBridgeContract.deposit(data), wei, data);
          return Deposits.send(payment, deposit, guard).index();
        });
  }
}

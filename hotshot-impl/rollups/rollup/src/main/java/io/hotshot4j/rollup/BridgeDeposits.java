package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.Deposit;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.settlement.internal.l1.Deposits;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import java.io.IOException;
import java.math.BigInteger;
import java.util.OptionalLong;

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
          boolean takesIds = bridge.terms().code().hasDepositIds();
          bridge.requireCode(); // Ether sent to a bridge lost in a reorganization would be gone.
          if (id.isEmpty() || !takesIds) {
            Deposit deposit = new Deposit(bridge, StateBridgeContract.deposit(data), wei, data);
            return Deposits.send(payment, deposit, guard).index();
          }
          Hash key = Keccak.hash(Bytes.ofUtf8(id));
          Bytes call = StateBridgeContract.depositOnce(data, key);
          return makeOnce(payment, new Deposit(bridge, call, wei, data), key, guard);
        });
  }

  /** Makes a deposit with an id, unless the bridge has one with that id, or gets one first. */
  private long makeOnce(PaymentRunner payment, Deposit deposit, Hash id, PaymentRunner.Guard guard)
      throws IOException, InterruptedException {
    OptionalLong known = recorded(payment, deposit, id);
    if (known.isPresent()) {
      return known.getAsLong();
    }
    try {
      return Deposits.send(payment, deposit, guard).index();
    } catch (IOException e) {
      return recorded(payment, deposit, id).orElseThrow(() -> e);
    }
  }

  /** Returns the index of the account's deposit with an id, which then counts as this payment. */
  private OptionalLong recorded(PaymentRunner payment, Deposit deposit, Hash id)
      throws IOException {
    EthereumAddress account = payment.address();
    OptionalLong known = bridge.depositOf(account, id);
    if (known.isPresent()) {
      long index = known.getAsLong();
      MessageQueue.Entry message =
          bridge.entries(index, payment.provider().head()).stream()
              .findFirst()
              .filter(it -> it.sender().equals(account))
              .orElseThrow(
                  () -> new IOException("L1 has just been reorganized; repeat the deposit"));
      if (!deposit.matches(message)) {
        throw new IllegalArgumentException(
            "the payment id belongs to deposit %d, which has other arguments; use a new id"
                .formatted(index));
      }
      payment.adopt(deposit, index);
    }
    return known;
  }
}

package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Deposit;
import io.hotshot4j.ethereum.internal.l1.L1Header;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import java.io.IOException;
import java.util.Optional;

/**
 * Keeps deposits out of the bridge of a chain that has stopped. The contract itself notices that
 * only when its time limit for confirming the first lost deposit has passed.
 */
public final class Deposits {
  private Deposits() {}

  /**
   * Returns why a deposit is unsafe if, by L1's clock, the light client's newest state is older
   * than the bridge's time limit for confirmations. Empty if there is no state, because the bridge
   * then refuses deposits by itself.
   */
  public static Optional<String> whyStale(MessageQueue bridge) throws IOException {
    Rpc l1 = bridge.contract().provider();
    LightClientContract.Newest newest =
        LightClientContract.usedBy(l1, bridge.address()).requireNewest("latest");
    if (newest.height() == 0) {
      return Optional.empty();
    }
    long age = L1Header.read(l1, "latest").timeSeconds() - newest.timestampMillis() / 1000;
    long window = bridge.window().toSeconds();
    return age <= window
        ? Optional.empty()
        : Optional.of(
            ("the bridge %s is closed: its chain's newest state on L1 is %d s old, more than the"
                    + " window of %d s. The chain has stopped or nobody posts its states, so a deposit"
                    + " could be lost; try again when it has a new state")
                .formatted(bridge.address(), age, window));
  }

  /**
   * Sends a deposit, unless {@code guard} throws or the bridge is {@linkplain #whyStale stale}. A
   * deposit that L1 already has is resumed in any case, so that its sender learns the outcome.
   */
  public static Deposit.Made send(PaymentRunner payment, Deposit deposit, PaymentRunner.Guard guard)
      throws IOException, InterruptedException {
    return payment.deposit(
        deposit,
        () -> {
          guard.check();
          Optional<String> refusal = whyStale(deposit.queue());
          if (refusal.isPresent()) {
            throw new IOException(refusal.get());
          }
        });
  }
}

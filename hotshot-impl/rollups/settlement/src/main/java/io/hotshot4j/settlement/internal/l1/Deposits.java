package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.L1Header;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/**
 * Keeps deposits out of the bridge of a chain that has stopped. The contracts notice that only when
 * a message is overdue, which is a window after the first lost deposit.
 */
public final class Deposits {
  private Deposits() {}

  /**
   * Returns a message if the newest state is older than the bridge's window, by L1's clock. A
   * bridge without a state has not opened, and refuses deposits by itself.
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
   * Sends a deposit, unless the bridge is {@linkplain #whyStale stale}. One that L1 already has is
   * resumed in any case, so that its sender learns the outcome.
   */
  public static Json send(PaymentRunner payment, MessageQueue bridge, Bytes call, BigInteger wei)
      throws IOException, InterruptedException {
    return payment.enqueue(
        bridge,
        call,
        wei,
        () -> {
          Optional<String> refusal = whyStale(bridge);
          if (refusal.isPresent()) {
            throw new IOException(refusal.get());
          }
        });
  }
}

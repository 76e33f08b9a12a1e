package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.l1.L1Position;
import io.hotshot4j.program.internal.l1.L1Report;
import io.hotshot4j.settlement.EthereumStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Computes the {@code hotshot.l1} metrics, which a sequencer has even if it does not read L1. */
final class L1Meters {
  private L1Meters() {}

  /**
   * Returns the metrics of the L1 connection by name, plus those of {@code position}: how far the
   * chain has consumed L1 messages, which every node knows from its blocks.
   */
  static Map<String, Double> of(Optional<L1Position> position, EthereumStatus status, Instant now) {
    Map<String, Double> values = new HashMap<>(status.metrics(now));
    position.ifPresent(at -> {
      values.put("hotshot.l1.active", 1.0);
      values.put("hotshot.l1.block", (double) at.block().number());
      values.put("hotshot.l1.age.seconds", (double) L1Report.ageSeconds(at, now));
      values.put("hotshot.l1.delivered", (double) at.next());
    });
    return values;
  }
}

package io.hotshot4j.state.internal.exec;

import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.state.machine.Event;
import java.util.List;

/** A batch from L1 that a block has delivered, with a result for each of its messages. */
public record DeliveredL1Batch(L1Batch batch, List<CallResult<?>> results) {
  /**
   * Returns a failed deposit's result with the refund attached as its only event. A failed deposit
   * has no events of its own, so its receipt can store the refund there.
   */
  static CallResult<Boolean> refunded(CallResult<Boolean> failed, Withdrawal refund) {
    return failed.with(List.of(new Event("refund", refund.encoded())));
  }

  /** Returns a sentence for each message that has failed on this node. */
  public String failures() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < results.size(); i++) {
      if (results.get(i).status() != CallResult.Status.DONE) {
        text.append(
            ". On this node, L1 message %d fails with %s"
                .formatted(batch.first() + i, results.get(i).reason()));
      }
    }
    return text.toString();
  }
}

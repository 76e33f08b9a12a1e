package io.hotshot4j.state.receipt;

import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.state.machine.Event;
import java.util.List;
import java.util.Optional;

/** One message from L1 in a decided block, and its outcome. Immutable. */
public interface MessageReceipt {
  /** Returns what the state machine was given. */
  L1Message message();

  /**
   * Returns the first 1,024 characters of the exception if the message has failed. It has then had
   * no effect, and is not delivered again.
   */
  Optional<String> failure();

  /** Returns the withdrawal that gives a failed deposit back to its sender. */
  Optional<Withdrawal> refund();

  /** Returns the message's events. One that has failed has none. */
  List<Event> events();
}

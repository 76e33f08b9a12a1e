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
   * Returns the first 1,024 characters of the reason if the message has failed. It is not delivered
   * again, and has had no effect, except for what a call has kept, such as its fee.
   */
  Optional<String> failure();

  /** Returns the withdrawal that gives a failed deposit back to its sender. */
  Optional<Withdrawal> refund();

  /** Returns the message's events. One that has failed has only those that a call has kept. */
  List<Event> events();
}

package io.hotshot4j.state.receipt;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.state.machine.Event;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The calls, outcomes and events of one decided block. Immutable.
 *
 * <p>Each node computes its receipts when it executes the block. From state rules version 4 on, all
 * nodes have the same events. The reasons of failures may differ between nodes.
 */
public interface BlockReceipt {
  /** Returns the block's height. */
  BlockHeight height();

  /** Returns the time in the block's header. */
  Instant time();

  /** Returns the events that were emitted before the first message and the first call. */
  List<Event> beginEvents();

  /** Returns the block's messages from L1, which are executed in this order before its calls. */
  List<MessageReceipt> l1Messages();

  /** Returns the block's calls in the order of their execution. There may be none. */
  List<CallReceipt> calls();

  /** Returns the events that were emitted after the last call. */
  List<Event> endEvents();

  /** Returns all of the block's events in the order in which they were emitted. */
  default List<Event> events() {
    List<Event> all = new ArrayList<>(beginEvents());
    l1Messages().forEach(message -> all.addAll(message.events()));
    calls().forEach(call -> all.addAll(call.events()));
    all.addAll(endEvents());
    return List.copyOf(all);
  }
}

package io.hotshot4j.sim.rounds;

import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.core.TraceEvent;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;

/** Observes the events of all seats, and throws an exception to report a violation. */
public interface Watch {
  /** Called when a seat starts or restarts. */
  default void onStarted(Seat seat, SafetyRecord used, ReplicaStatus status) {}

  /** Called before a statement is signed and sent. */
  default void onSaid(Seat seat, Unsigned unsigned, Statement statement) {}

  /** Called when the safety guard refuses to sign, which stops the seat. */
  default void onRefused(Seat seat, String why) {}

  /** Called when a message fails verification and is dropped. */
  default void onRejected(Seat from, Message message) {}

  /** Called when a block is appended to a seat's log. */
  default void onStored(Seat seat, Effect.StoreBlock stored) {}

  /** Called when a proposal reaches a seat. */
  default void onProposal(Seat seat, Proposal proposal) {}

  /** Called when a seat decides a block. */
  default void onDecided(Seat seat, Effect.Decided decided) {}

  /** Called when a decided block is durable and is reported to the application. */
  default void onReported(Seat seat, Effect.Decided decided) {}

  /** Called after a replica has processed an input. */
  default void onStatus(Seat seat, ReplicaStatus status) {}

  /** Called when a seat detects a fork and stops. */
  default void onFork(Seat seat, ForkException fork) {}

  /** Called for each trace event of a replica. */
  default void onTrace(Seat seat, TraceEvent event) {}
}

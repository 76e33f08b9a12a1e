package io.hotshot4j.api;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import java.util.Optional;

/**
 * A telemetry event. A slow subscriber misses events, which shows as a gap in the sequence numbers.
 * Use {@code Application.onDecide} for anything that must not be missed.
 */
public sealed interface NodeEvent {
  /** Returns the position in this node's stream, from 1. A gap means that events were dropped. */
  long sequence();

  /**
   * The node entered a view; {@code reason} is a word such as {@code qc}, {@code tc} or {@code
   * join}.
   */
  record ViewEntered(long sequence, View view, PublicKey leader, String reason)
      implements NodeEvent {}

  /** The node timed out in a view. */
  record ViewTimedOut(long sequence, View view) implements NodeEvent {}

  /** A block became final on this node. */
  record BlockDecided(long sequence, BlockHeight height, View view, Hash leaf, int transactions)
      implements NodeEvent {}

  /** A member signed two conflicting statements. */
  record Equivocation(long sequence, PublicKey culprit, View view, String what)
      implements NodeEvent {}

  /** The node detected a fork and is stopping. This is the last event in the stream. */
  record ForkSeen(long sequence, ForkEvidence evidence) implements NodeEvent {}

  /**
   * The node lost or regained its connection to the network, or the cause of the problem changed.
   * {@code connected} and {@code problem} have the same meaning as in {@link NodeStatus}.
   */
  record ConnectionChanged(long sequence, boolean connected, Optional<String> problem)
      implements NodeEvent {}

  /** The application or one of the node's worker threads reported a non-fatal error. */
  record Trouble(long sequence, String what) implements NodeEvent {}
}

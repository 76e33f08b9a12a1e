package io.hotshot4j.api;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import java.util.Optional;

/**
 * A telemetry event. A slow subscriber misses events, which shows as a gap in the sequence numbers.
 * Use {@code Application.onDecide} for anything that must not be missed. Later releases may add
 * kinds of events for new features, so a switch over events needs a default branch.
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

  /** A member signed two conflicting statements. {@link HotShotNode#equivocations} has a proof. */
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

  /**
   * The application has named another committee, or this node's operator allows a higher protocol
   * version. The epoch ends once the members are ready.
   */
  record ChangeDue(long sequence, Committee committee, int protocolVersion) implements NodeEvent {}

  /** The node has entered a new epoch, whose first block will have this height. */
  record EpochBegun(
      long sequence, Epoch epoch, BlockHeight height, Committee committee, int protocolVersion)
      implements NodeEvent {}

  /** The new epoch needs a newer release. Until the upgrade, the node only serves what it has. */
  record VersionUnknown(long sequence, Epoch epoch, int protocolVersion) implements NodeEvent {}

  /** The application or one of the node's worker threads reported a non-fatal error. */
  record Trouble(long sequence, String what) implements NodeEvent {}
}

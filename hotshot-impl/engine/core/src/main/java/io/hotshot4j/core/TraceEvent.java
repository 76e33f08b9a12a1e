package io.hotshot4j.core;

import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.ViewMessage;

/** A report for logs, metrics and subscribers. Dropping it does not change what the node does. */
public sealed interface TraceEvent {
  /** The replica entered a view, which the member with index {@code leader} leads. */
  record ViewEntered(View view, int leader, EntryReason reason) implements TraceEvent {}

  /** This member timed out in a view. */
  record ViewTimedOut(View view) implements TraceEvent {}

  /** This replica formed a quorum certificate from votes. */
  record QcFormed(QuorumCertificate qc) implements TraceEvent {}

  /** This replica formed a DA certificate from DA votes. */
  record DaCertificateFormed(DaCertificate certificate) implements TraceEvent {}

  /** This replica formed a timeout certificate from timeouts. */
  record TcFormed(TimeoutCertificate tc) implements TraceEvent {}

  /** The member with this index signed two conflicting statements. */
  record Equivocation(int member, Message first, Message second) implements TraceEvent {
    /** Returns the view of both statements. */
    public View view() {
      return first instanceof ViewMessage signed ? signed.view() : View.GENESIS;
    }
  }

  /** The replica did not vote for a proposal; {@code why} names the rule that it broke. */
  record NotVoted(View view, Hash leaf, String why) implements TraceEvent {}

  /**
   * This member has lost its safety record and is asking the others for their latest views in order
   * to rejoin.
   */
  record ReportsAwaited(Homecoming progress) implements TraceEvent {}

  /**
   * This member has rejoined, and signs again in views above {@code floor}, the highest in which it
   * may have signed before it lost its safety record.
   */
  record Returned(View floor) implements TraceEvent {}

  /**
   * The replica saw its own signature on a statement that its safety record lacks. Either storage
   * was rolled back or another node signs with the same key, so the node must stop.
   *
   * @param what "vote", "commit vote", "DA vote" or "timeout"
   * @param view the statement's view
   * @param known the view of the last recorded statement of that kind
   */
  record Forgotten(String what, View view, View known) implements TraceEvent {}

  /** The cause of entering a view. */
  enum EntryReason {
    /** A quorum certificate for the preceding view. */
    QC,
    /** A timeout certificate for the preceding view. */
    TC,
    /** Enough members to include an honest one have timed out in this view. */
    JOIN,
    /** The node started or restarted. */
    RESTART
  }
}

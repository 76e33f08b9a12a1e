package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.SafetyRecord.LeafChoice;
import java.util.Optional;

/**
 * The views that a recovery from backups abandons: those after {@code block}, up to {@code floor},
 * above which the members resume signing. A participant ignores their certificates, because it is
 * possible that no member has their blocks (B4).
 *
 * @param block the view of the block from which the chain continues
 */
public record ViewsAbandonedByRecovery(View block, View floor) {
  /**
   * The last three decimal digits of a signing floor (the view up to which a member signs nothing)
   * that a recovery from backups has set. They distinguish it from the floor of a forced rejoin,
   * which ends in 000.
   */
  private static final int RESET_MICROS = 999;

  /**
   * A wall-clock time in 2001. A recovery or forced rejoin jumps to a view equal to the clock in
   * microseconds, and only such a jump takes a chain past the view for this time.
   */
  private static final long YEAR_2001_MILLIS = 1_000_000_000_000L;

  /**
   * Returns the view above which signing resumes after a recovery from backups at this time: the
   * time in microseconds, ending in 999.
   */
  public static View floorAt(long wallMillis) {
    return new View(1000 * wallMillis + RESET_MICROS);
  }

  /**
   * Returns the record's last vote if a recovery from backups has written it, for the block from
   * which the chain continues. No other vote is at or below the record's signing floor.
   */
  public static Optional<LeafChoice> resetVote(SafetyRecord record) {
    return record.lastVote().filter(vote -> !vote.view().isAfter(record.floor()));
  }

  /**
   * Returns the views that a member ignores, from when a recovery from backups replaces its safety
   * record until it decides a new block.
   */
  public static Optional<ViewsAbandonedByRecovery> of(
      SafetyRecord record, Block decided, Optional<RecoveryPlan> plan) {
    // A recovery from backups is recognized by the special vote that it puts in the safety record.
    // Once a new vote has replaced that one, only the recovery plan shows that the chain was reset
    // to this block.
    return record.floor().hasRecoverySince(decided.view())
            && record.lastVote().isPresent()
            && (resetVote(record).isPresent()
                || plan.filter(it -> it.isFromBackups() && it.leaf().equals(decided.commitment()))
                    .isPresent())
        ? Optional.of(new ViewsAbandonedByRecovery(decided.view(), record.floor()))
        : Optional.empty();
  }

  /**
   * Returns whether a recovery from backups has abandoned a final block of this view that the
   * node's chain lacks (B6). A member that resumed signing through a forced rejoin takes such a
   * block as evidence of a second chain instead, because no quorum has agreed to the loss.
   */
  public static boolean isGivenUp(View view, NodeContext node, ReplicaStatus status) {
    View decided = status.decided().view();
    Committee committee = node.epochs().current().membership().committee();
    boolean mayBeForced =
        status.record().floor().value() % 1000 != RESET_MICROS
            && committee.indexOf(node.components().self()).stream()
                .anyMatch(committee::isInEveryQuorum);
    boolean hasJumped = decided.isAfter(floorAt(YEAR_2001_MILLIS));
    return hasJumped && !mayBeForced && decided.hasRecoverySince(view)
        || of(status.record(), status.decided(), node.start().recovery())
            .filter(lost -> lost.contain(view))
            .isPresent();
  }

  public boolean contain(View view) {
    return view.isAfter(block) && !view.isAfter(floor);
  }

  /**
   * Returns whether a message belongs to one of these abandoned views, or carries an undecided
   * block or a quorum certificate of one.
   */
  public boolean appearIn(Message message) {
    return switch (message) {
      case ViewMessage own when contain(own.view()) -> true;
      case Proposal proposal -> appearIn(proposal.justify(), proposal.timeoutCertificate());
      case Timeout timeout ->
          appearIn(timeout.highQc(), timeout.timeoutCertificate())
              || timeout.vote().filter(this::appearIn).isPresent();
      case Certificates pair -> appearIn(pair.highQc(), pair.highTc());
      case Report report -> appearIn(report.highQc(), report.highTc());
      case BlockResponse response ->
          contain(response.block().view()) || contain(response.justify().view());
      case ViewMessage _, PayloadMessage _, RequestMessage _, ResponseMessage _ -> false;
    };
  }

  private boolean appearIn(QuorumCertificate qc, Optional<TimeoutCertificate> tc) {
    return contain(qc.view()) || tc.filter(it -> contain(it.highQc().view())).isPresent();
  }
}

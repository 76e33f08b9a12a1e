package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.SafetyRecord.LeafChoice;
import java.util.Optional;

/**
 * The views that a recovery from backups gives up. A participant ignores their certificates,
 * because nobody may have their blocks (B4).
 *
 * @param block the view of the block from which the chain continues
 */
public record LostViews(View block, View floor) {
  /** Returns the vote of a reset, which is the only one that is not above the floor. */
  public static Optional<LeafChoice> resetVote(SafetyRecord record) {
    return record.lastVote().filter(vote -> !vote.view().isAfter(record.floor()));
  }

  /** Returns the views that a member ignores, from its reset until a new block is certified. */
  public static Optional<LostViews> of(SafetyRecord record, Optional<RecoveryPlan> plan) {
    QuorumCertificate lock = record.highQc();
    if (!record.floor().isAfter(lock.view())) {
      return Optional.empty();
    }
    // The first new vote replaces that of the reset, and only the plan names the block then.
    return resetVote(record)
        .map(LeafChoice::view)
        .or(
            () ->
                plan.filter(
                        it ->
                            it.isFromBackups()
                                && it.leaf().equals(lock.leaf())
                                && record.lastVote().isPresent())
                    .map(it -> lock.view()))
        .map(view -> new LostViews(view, record.floor()));
  }

  public boolean contain(View view) {
    return view.isAfter(block) && !view.isAfter(floor);
  }

  /** Returns whether a message is of such a view, or has a block or certificate of one. */
  public boolean appearIn(Message message) {
    if (message instanceof ViewMessage own && contain(own.view())) {
      return true;
    } else if (message instanceof Proposal proposal) {
      return appearIn(proposal.justify(), proposal.timeoutCertificate());
    } else if (message instanceof Timeout timeout) {
      return appearIn(timeout.highQc(), timeout.timeoutCertificate())
          || timeout.vote().filter(this::appearIn).isPresent();
    } else if (message instanceof Certificates pair) {
      return appearIn(pair.highQc(), pair.highTc());
    } else if (message instanceof Report report) {
      return appearIn(report.highQc(), report.highTc());
    } else if (message instanceof BlockResponse response) {
      return contain(response.block().view()) || contain(response.justify().view());
    }
    return message instanceof RangeResponse range
        && range.proof().filter(proof -> contain(proof.childQc().view())).isPresent();
  }

  private boolean appearIn(QuorumCertificate qc, Optional<TimeoutCertificate> tc) {
    return contain(qc.view()) || tc.filter(it -> contain(it.highQc().view())).isPresent();
  }
}

package io.hotshot4j.runtime.internal.health;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Limits;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.transport.PeerId;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records the view or height that each member first claimed after it connected. The claims are not
 * verified. A claim counts only when this node's own certificates reach as far, so a member that
 * exaggerates only keeps its own stake from being counted, until it votes in a lower view.
 * Thread-safe.
 */
public final class PeerProgressClaims {
  private final PublicKey self;
  private final Map<PeerId, Position> positions = new ConcurrentHashMap<>();
  private volatile Map<PeerId, Long> stakes = Map.of();
  private volatile long needed;
  private volatile boolean isSmall;

  /** The member has left every view below this one, and has decided this height. */
  private record Position(long view, long height) {
    /**
     * Returns whether a member that is now in view {@code current} cannot have been at this
     * position. The height is compared too, because a block's height never exceeds its view.
     */
    boolean isRefutedBy(View current) {
      return Math.max(view, height) - 1 > current.value();
    }
  }

  public PeerProgressClaims(Committee committee, PublicKey self) {
    this.self = self;
    setCommittee(committee);
  }

  /** Counts the members of this committee from now on. */
  void setCommittee(Committee committee) {
    Map<PeerId, Long> others = new HashMap<>();
    committee.members().forEach(member -> others.put(member.key().toPeerId(), member.stake()));
    Long own = others.remove(self.toPeerId());
    needed = Math.min(committee.oneHonest(), committee.quorum() - (own == null ? 0 : own));
    stakes = others;
    isSmall = committee.size() <= Limits.VOTE_TO_EVERYONE_MEMBERS;
    positions.keySet().retainAll(others.keySet());
  }

  public void onMessage(PeerId from, Message message) {
    Position claimed = positions.get(from);
    boolean isOpen =
        claimed == null || message instanceof Vote vote && claimed.isRefutedBy(vote.view());
    if (!isOpen || !stakes.containsKey(from)) {
      return;
    }
    switch (message) {
      case CommitVote vote -> positions.put(from, new Position(vote.view().value() + 1, 0));
      case ViewMessage current -> positions.put(from, new Position(current.view().value(), 0));
      case Certificates certificates -> {
        QuorumCertificate qc = certificates.highQc();
        // In a large committee, ignore the epoch's initial certificate, which has no signers.
        // Members
        // send it in place of their highest one, so it does not show their progress.
        if (isSmall || qc.signers().size() > 0) {
          positions.put(from, new Position(qc.view().value() + 1, 0));
        }
      }
      case Report report ->
          positions.put(from, new Position(report.highQc().view().value() + 1, 0));
      case RangeResponse range -> positions.put(from, new Position(0, range.decided().value()));
      case PayloadMessage _, RequestMessage _, ResponseMessage _ -> {}
    }
  }

  /** Returns false if this node is a quorum by itself. */
  boolean needsOthers() {
    return needed > 0;
  }

  void forget(PeerId absent) {
    positions.remove(absent);
  }

  /**
   * Returns whether this view and certified height reach those claimed by enough other members: a
   * set that must include an honest one, or that forms a quorum with this node.
   */
  boolean areCoveredBy(View view, BlockHeight certified) {
    long stake = 0;
    for (Map.Entry<PeerId, Position> each : positions.entrySet()) {
      if (each.getValue().view() <= view.value() && each.getValue().height() <= certified.value()) {
        stake += stakes.getOrDefault(each.getKey(), 0L);
      }
    }
    return stake >= needed;
  }
}

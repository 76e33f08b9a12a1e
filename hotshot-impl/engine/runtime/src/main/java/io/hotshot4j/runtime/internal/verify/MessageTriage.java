package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Limits;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;
import java.util.Optional;

/** Classifies a message by whether it is worth verifying, given the replica's progress. */
enum MessageTriage {
  /** The message may affect the replica, and must be verified. */
  VERIFY,
  /** The message belongs to a view that is over, and carries no new certificate. */
  STALE,
  /** The message is too far ahead to be kept, and carries no new certificate. */
  TOO_FAR,
  /**
   * The message is a commit vote that arrives too late to count. Unlike a stale message, it does
   * not show that its sender is behind.
   */
  SURPLUS;

  static MessageTriage of(Message message, ReplicaConsensusPosition progress, Committee committee) {
    return switch (message) {
      case Vote vote -> of(vote.view(), vote.view().isAfter(progress.highQc()), false, progress);
      case CommitVote vote -> {
        boolean counts =
            vote.view().isAfter(progress.decided())
                && progress.view().value() - vote.view().value() < Limits.VIEW_MEMORY;
        yield counts ? of(vote.view(), true, false, progress) : SURPLUS;
      }
      case Timeout timeout -> {
        boolean news =
            timeout.highQc().view().isAfter(progress.highQc())
                || bringsNews(timeout.timeoutCertificate(), progress)
                || isForCollector(timeout, progress, committee)
                || timeout.view().isAfter(progress.view())
                    && isFollowed(timeout.signer(), committee);
        yield of(timeout.view(), !progress.view().isAfter(timeout.view()), news, progress);
      }
      case DaVote vote -> of(vote.view(), !progress.view().isAfter(vote.view()), false, progress);
      case DaCertified certified -> {
        View view = certified.certificate().view();
        yield of(view, !progress.view().isAfter(view), false, progress);
      }
      case Proposal proposal -> {
        boolean news =
            proposal.justify().view().isAfter(progress.highQc())
                || bringsNews(proposal.timeoutCertificate(), progress);
        yield of(proposal.view(), proposal.view().isAfter(progress.decided()), news, progress);
      }
      case Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ -> VERIFY;
    };
  }

  private static MessageTriage of(
      View view, boolean current, boolean news, ReplicaConsensusPosition progress) {
    if (news) {
      return VERIFY;
    }
    if (!current) {
      return STALE;
    }
    return view.isAfter(progress.view().plus(Limits.VIEW_WINDOW)) ? TOO_FAR : VERIFY;
  }

  /**
   * Returns whether a timeout for a past view must still be verified. In a large committee a
   * timeout goes to only a few members, so each of them must answer to help its sender catch up. A
   * timeout with a much older certificate is excluded: that certificate is not cached, so anyone
   * could make this node verify it repeatedly.
   */
  private static boolean isForCollector(
      Timeout timeout, ReplicaConsensusPosition progress, Committee committee) {
    return committee.size() > Limits.VOTE_TO_EVERYONE_MEMBERS
        && progress.view().isAfter(timeout.view())
        && progress.highQc().value() - timeout.highQc().view().value() < Limits.VIEW_MEMORY;
  }

  /**
   * Returns whether the signer is a member that is in every quorum. If such a member times out in a
   * later view, however far ahead, the replica moves to that view. The signer's index is not
   * verified yet.
   */
  private static boolean isFollowed(int signer, Committee committee) {
    return signer >= 0 && signer < committee.size() && committee.isInEveryQuorum(signer);
  }

  private static boolean bringsNews(
      Optional<TimeoutCertificate> tc, ReplicaConsensusPosition progress) {
    return tc.isPresent() && !progress.view().isAfter(tc.get().view());
  }
}

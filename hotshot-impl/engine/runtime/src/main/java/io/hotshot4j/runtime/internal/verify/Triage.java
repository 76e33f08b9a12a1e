package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Limits;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;
import java.util.Optional;

/** Classifies a message by whether it is worth verifying, given the replica's progress. */
enum Triage {
  /** It may matter. */
  VERIFY,
  /** It is of a view that is over, and brings nothing new. */
  STALE,
  /** It is too far ahead to be kept, and brings nothing new. */
  TOO_FAR,
  /** It is a commit vote that comes too late, which does not show that its sender is behind. */
  SURPLUS;

  static Triage of(Message message, ReplicaProgress progress, Committee committee) {
    if (message instanceof Vote vote) {
      return of(vote.view(), vote.view().isAfter(progress.highQc()), false, progress);
    }
    if (message instanceof CommitVote vote) {
      boolean counts =
          vote.view().isAfter(progress.decided())
              && progress.view().value() - vote.view().value() < Limits.VIEW_MEMORY;
      return counts ? of(vote.view(), true, false, progress) : SURPLUS;
    }
    if (message instanceof Timeout timeout) {
      boolean news =
          timeout.highQc().view().isAfter(progress.highQc())
              || bringsNews(timeout.timeoutCertificate(), progress)
              || isForCollector(timeout, progress, committee)
              || timeout.view().isAfter(progress.view()) && isFollowed(timeout.signer(), committee);
      return of(timeout.view(), !progress.view().isAfter(timeout.view()), news, progress);
    }
    if (message instanceof DaVote vote) {
      return of(vote.view(), !progress.view().isAfter(vote.view()), false, progress);
    }
    if (message instanceof DaCertified certified) {
      View view = certified.certificate().view();
      return of(view, !progress.view().isAfter(view), false, progress);
    }
    if (message instanceof Proposal proposal) {
      boolean news =
          proposal.justify().view().isAfter(progress.highQc())
              || bringsNews(proposal.timeoutCertificate(), progress);
      return of(proposal.view(), proposal.view().isAfter(progress.decided()), news, progress);
    }
    return VERIFY;
  }

  private static Triage of(View view, boolean current, boolean news, ReplicaProgress progress) {
    if (news) {
      return VERIFY;
    }
    if (!current) {
      return STALE;
    }
    return view.isAfter(progress.view().plus(Limits.VIEW_WINDOW)) ? TOO_FAR : VERIFY;
  }

  /**
   * In a large committee, few members get an old timeout, and each of them must answer it. A much
   * older certificate is not cached, so anyone could make this node verify it again and again.
   */
  private static boolean isForCollector(
      Timeout timeout, ReplicaProgress progress, Committee committee) {
    return committee.size() > Limits.VOTE_TO_EVERYONE_MEMBERS
        && progress.view().isAfter(timeout.view())
        && progress.highQc().value() - timeout.highQc().view().value() < Limits.VIEW_MEMORY;
  }

  /** The replica joins such a member in any later view. The signer is not verified yet. */
  private static boolean isFollowed(int signer, Committee committee) {
    return signer >= 0 && signer < committee.size() && committee.isInEveryQuorum(signer);
  }

  private static boolean bringsNews(Optional<TimeoutCertificate> tc, ReplicaProgress progress) {
    return tc.isPresent() && !progress.view().isAfter(tc.get().view());
  }
}

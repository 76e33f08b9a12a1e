package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.core.Limits;

/**
 * Which votes a member sends to everyone.
 *
 * @param broadcastLimit the largest committee in which it broadcasts its votes
 * @param commitVotes whether it also casts commit votes (a second round of votes that decides a
 *     block sooner) in such a committee, from protocol version 2
 */
public record VoteBroadcastPolicy(int broadcastLimit, boolean commitVotes) {
  /** The settings of a node that is not configured. */
  public static final VoteBroadcastPolicy DEFAULT =
      new VoteBroadcastPolicy(Limits.VOTE_TO_EVERYONE_MEMBERS, true);

  /** Returns the log line that says whether a member casts commit votes, and if not, why. */
  public String describe(Committee committee, int self) {
    String none = "casts no commit votes, because ";
    if (!commitVotes) {
      return none + "they are turned off";
    }
    if (committee.size() > broadcastLimit) {
      return none
          + "%s members exceed its vote broadcast limit of %s"
              .formatted(committee.size(), broadcastLimit);
    }
    if (committee.isInEveryQuorum(self)) {
      return none + "it has a third of the stake or more";
    }
    return "casts commit votes";
  }
}

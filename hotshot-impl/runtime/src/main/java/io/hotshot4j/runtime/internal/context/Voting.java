package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.core.Limits;

/**
 * Which votes a member sends to everyone.
 *
 * @param broadcastLimit the largest committee in which it broadcasts its votes
 * @param commitVotes whether it also casts commit votes there, from protocol version 2
 */
public record Voting(int broadcastLimit, boolean commitVotes) {
  /** The settings of a node that is not configured. */
  public static final Voting DEFAULT = new Voting(Limits.VOTE_TO_EVERYONE_MEMBERS, true);
}

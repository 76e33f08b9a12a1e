package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.rules.LeaderSchedule;

/**
 * To whom transactions were given, on a node that never learns what is in the blocks. It takes one
 * for decided once so many proposers had it that one of them is honest, and their views did not
 * fail: otherwise its pool would never empty.
 */
final class Proposers {
  /** In large committees chance is enough: that so many are all faulty will not happen. */
  private static final int MOST = 32;

  private final LeaderSchedule leaders;
  private final int enough;

  Proposers(Membership membership) {
    this.leaders = LeaderSchedule.of(membership);
    this.enough = Math.min(MOST, anyWithAnHonestOne(membership.committee()));
  }

  /** How many members have an honest one among them, whoever they are. */
  private static int anyWithAnHonestOne(Committee committee) {
    long[] stakes = committee.members().stream().mapToLong(Member::stake).sorted().toArray();
    int count = 0;
    for (long weight = 0; weight < committee.oneHonest(); count++) {
      weight += stakes[count];
    }
    return count;
  }

  /** The proposer of the view it was given for has made its block. */
  void count(Pending given) {
    given.proposers |= bit(new View(given.givenFor));
  }

  boolean isEnough(Pending given) {
    return Long.bitCount(given.proposers) >= enough;
  }

  /** Whether the proposer of a view has had it before. */
  boolean include(View view, Pending given) {
    return (given.proposers & bit(view)) != 0;
  }

  /** Members that share a bit count as one. */
  private long bit(View view) {
    return 1L << leaders.leader(view);
  }
}

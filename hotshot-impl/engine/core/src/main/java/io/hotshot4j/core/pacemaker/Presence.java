package io.hotshot4j.core.pacemaker;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.core.rules.Ruleset;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Tracks which members are online: those that the transport reports as reachable, and those with a
 * fresh message since it reported them unreachable. The latter count as online until a view that
 * they lead times out, so a message that outlives its sender costs one view. A node that sees less
 * than a quorum assumes that it is itself cut off, and does not time out early.
 */
public final class Presence {
  /** How long a leader must be offline before its view times out. */
  public static final long PATIENCE_NANOS = 500_000_000L;

  private static final long PRESENT = Long.MIN_VALUE;
  private static final long UNHEARD = -1;

  private final Committee committee;
  private final OptionalInt self;
  private final Ruleset rules;
  private final long[] absentSince;
  private final long[] heard;

  /** Creates a tracker in which other members are offline until reported or heard from. */
  public Presence(Committee committee, OptionalInt self, Ruleset rules) {
    this.committee = committee;
    this.self = self;
    this.rules = rules;
    this.absentSince = new long[committee.size()];
    this.heard = new long[committee.size()];
    Arrays.fill(heard, UNHEARD);
  }

  /** Sets the time from which absences are measured. */
  public void start(long nowNanos) {
    Arrays.fill(absentSince, nowNanos);
    self.ifPresent(index -> absentSince[index] = PRESENT);
  }

  /** Records the transport's report about a member. */
  public void report(int member, boolean present, long nowNanos) {
    boolean isSelf = self.isPresent() && self.getAsInt() == member;
    if (present || isSelf) {
      absentSince[member] = PRESENT;
    } else if (absentSince[member] == PRESENT) {
      absentSince[member] = nowNanos;
      heard[member] = UNHEARD;
    }
  }

  /**
   * Copies the time at which a member went offline from the previous epoch's tracker, in which its
   * index was {@code before}. Does nothing if either tracker sees it online.
   */
  public void inherit(int member, Presence previous, int before) {
    if (!isPresent(member) && !previous.isPresent(before)) {
      absentSince[member] = previous.absentSince[before];
    }
  }

  /**
   * Counts the signer of a verified consensus message as online, unless the message's view is too
   * old. The peer that delivered the message does not matter.
   */
  public void hear(Message message, LeaderSchedule leaders, View current) {
    switch (message) {
      case Proposal proposal -> hear(leaders.leader(proposal.view()), proposal.view(), current);
      case Vote vote -> hear(vote.signer(), vote.view(), current);
      case Timeout timeout -> hear(timeout.signer(), timeout.view(), current);
      case DaVote vote -> hear(vote.signer(), vote.view(), current);
      case ViewMessage _,
          Certificates _,
          PayloadMessage _,
          RequestMessage _,
          ResponseMessage _ -> {}
    }
  }

  /**
   * Records a member as online if its message for view {@code said} is fresh. A message for a
   * future view counts for the current one, because that view may never come.
   */
  private void hear(int member, View said, View current) {
    if (rules.freshness().isFresh(said, current)) {
      heard[member] = Math.max(heard[member], Math.min(said.value(), current.value()));
    }
  }

  /**
   * Records that this node timed out waiting for a leader. Unless the leader has sent a message in
   * that view, only the transport's report determines from now on whether it is online.
   */
  public void waitedInVain(int leader, View view) {
    if (heard[leader] < view.value()) {
      heard[leader] = UNHEARD;
    }
  }

  /** Returns whether the transport or a fresh message shows that a member is online. */
  public boolean isPresent(int member) {
    return absentSince[member] == PRESENT || heard[member] != UNHEARD;
  }

  /** Returns when to time out a view because this leader is offline, or empty if not applicable. */
  public OptionalLong giveUpNanos(int leader) {
    return isPresent(leader) || !quorumPresent()
        ? OptionalLong.empty()
        : OptionalLong.of(absentSince[leader] + PATIENCE_NANOS);
  }

  private boolean quorumPresent() {
    long weight = 0;
    for (int i = 0; i < absentSince.length; i++) {
      if (isPresent(i)) {
        weight += committee.member(i).stake();
      }
    }
    return weight >= rules.thresholds().quorum();
  }
}

package io.hotshot4j.sim.internal.fairness;

import io.hotshot4j.sim.kit.Dice;
import java.util.EnumSet;
import java.util.List;

/**
 * The actions of the faulty members in a view.
 *
 * @param victims the honest members that they single out
 * @param leading what they do as leaders
 * @param voting what they do with their votes for honest leaders' blocks
 * @param timeouts when they time out in honest leaders' views, and whom they tell
 * @param collecting what they do with the certificates of honest leaders' blocks
 * @param answers how they respond to requests for blocks
 * @param planting who gets transactions that the other honest members never see
 * @param heartbeats who sends certificates to appear to be working
 * @param marginNanos how long before a member's timeout a late message arrives; after it if
 *     negative
 * @param reconnects whether they disconnect and connect again before they lead. In the other views,
 *     the links of the honest leader keep reconnecting
 */
record Tactics(
    Victims victims,
    Leading leading,
    Voting voting,
    Timeouts timeouts,
    Collecting collecting,
    Answers answers,
    Planting planting,
    Heartbeats heartbeats,
    long marginNanos,
    boolean reconnects) {

  /** The victims never have so much stake that the other members are not a quorum. */
  enum Victims {
    ONE,
    NEXT_LEADER,
    /** The same members in every view. */
    MANY,
    /** The honest leaders of the next views. */
    NEXT_LEADERS,
    /** One member that would ask a faulty member first for a missing block. */
    FIRST_TO_ASK,
    /** As many such members as possible. */
    ALL_THAT_ASK
  }

  enum Leading {
    PROMPT,
    SILENT,
    NO_PAYLOAD_FOR_VICTIMS,
    NO_PROPOSAL_FOR_VICTIMS,
    /** Only the victims spend time on a block that is never certified. */
    ONLY_FOR_VICTIMS,
    NO_PAYLOAD,
    LATE_PAYLOAD,
    LATE_PROPOSAL,
    LATE_FOR_VICTIMS,
    /** The victims get nothing, and the others get the block late. */
    LATE_AND_NOT_FOR_VICTIMS
  }

  enum Voting {
    VOTE,
    ABSTAIN,
    NOT_TO_VICTIMS
  }

  enum Timeouts {
    WHEN_DUE,
    NEVER,
    AT_ONCE,
    AT_ONCE_TO_VICTIMS,
    AT_ONCE_TO_OTHERS,
    AT_ONCE_NOT_TO_LEADER
  }

  enum Collecting {
    PROMPT,
    /** Victims get neither certificates nor the votes for faulty leaders' blocks. */
    NOT_TO_VICTIMS,
    /** Nobody sees the certificate, and the next leader builds on a timeout certificate. */
    HOLD_BACK,
    /** The same, but one victim gets the certificate. */
    SHOW_ONE,
    SHOW_ONE_LATE
  }

  enum Answers {
    PROMPT,
    NEVER,
    LATE
  }

  enum Planting {
    NOBODY,
    VICTIMS,
    OTHERS
  }

  enum Heartbeats {
    NOBODY,
    LEADER,
    /** The other faulty members also send one in every view. */
    ALL
  }

  /**
   * Lengthens as many views as possible without making one fail: the faulty leader's own, the one
   * before it by withholding the certificate, and the one after it by withholding the block.
   */
  static Tactics stretching(Delays delays, Dice dice) {
    return new Tactics(
        dice.pick(List.of(Victims.NEXT_LEADER, Victims.NEXT_LEADERS, Victims.MANY)),
        Leading.LATE_AND_NOT_FOR_VICTIMS,
        dice.pick(List.of(Voting.VOTE, Voting.ABSTAIN)),
        Timeouts.NEVER,
        Collecting.HOLD_BACK,
        Answers.NEVER,
        Planting.NOBODY,
        mostly(Heartbeats.NOBODY, 0.5, dice),
        20 * delays.mostNanos(),
        false);
  }

  static Tactics draw(Delays delays, Dice dice) {
    return new Tactics(
        dice.pick(List.of(Victims.values())),
        dice.chance(0.2)
            ? Leading.NO_PAYLOAD_FOR_VICTIMS
            : dice.pick(List.copyOf(EnumSet.range(Leading.PROMPT, Leading.LATE_FOR_VICTIMS))),
        mostly(Voting.ABSTAIN, 0.7, dice),
        mostly(Timeouts.WHEN_DUE, 0.1, dice),
        mostly(Collecting.PROMPT, 0.3, dice),
        mostly(Answers.NEVER, 0.4, dice),
        mostly(Planting.NOBODY, 0.4, dice),
        mostly(Heartbeats.NOBODY, 0.6, dice),
        dice.pick(List.of(-1_000L, 1_000L, delays.mostNanos(), 3 * delays.mostNanos())),
        dice.chance(0.2));
  }

  /** Returns {@code favourite} with this probability, and otherwise any constant of its type. */
  private static <E extends Enum<E>> E mostly(E favourite, double probability, Dice dice) {
    return dice.chance(probability)
        ? favourite
        : dice.pick(List.of(favourite.getDeclaringClass().getEnumConstants()));
  }
}

package io.hotshot4j.core.rules;

import io.hotshot4j.api.types.Committee;
import java.util.List;
import java.util.Optional;

/**
 * The rules that a replica follows. Nodes use {@link #of}; tests use variants to show that each
 * rule is necessary.
 *
 * @param voting the rules that must all allow a vote
 * @param commit the rule that decides blocks
 * @param availability the rule for the payload data required before a vote
 * @param restart the rule for the view in which a node resumes
 * @param thresholds the stake thresholds
 * @param freshness the rule for messages that show a member to be online
 * @param viewWindow the number of future views for which votes and timeouts are kept
 */
public record Ruleset(
    List<VoteRule> voting,
    CommitRule commit,
    AvailabilityRule availability,
    RestartRule restart,
    Thresholds thresholds,
    FreshnessRule freshness,
    long viewWindow) {
  /** The number of views ahead of the current one for which votes and timeouts are kept. */
  public static final int VIEW_WINDOW = 32;

  /** Copies the list. */
  public Ruleset {
    voting = List.copyOf(voting);
  }

  /** Returns HotShot's rules in their HotStuff-2 form. */
  public static Ruleset of(Committee committee) {
    return new Ruleset(
        VoteRule.ALL,
        CommitRule.TWO_CHAIN,
        AvailabilityRule.V6,
        RestartRule.WHERE_THE_OTHERS_ARE,
        Thresholds.of(committee),
        FreshnessRule.CURRENT_OR_LAST_VIEW,
        Ruleset.VIEW_WINDOW);
  }

  /**
   * Returns a copy with which a member casts commit votes in epochs of protocol version 2. A
   * replica counts those of other members in any case.
   */
  public Ruleset withCommitVotes() {
    return new Ruleset(
        voting,
        new CommitVoteRule(commit),
        availability,
        restart,
        thresholds,
        freshness,
        viewWindow);
  }

  /** Returns the first reason not to vote, if any. */
  public Optional<String> objectionToVote(Ballot ballot) {
    for (VoteRule rule : voting) {
      Optional<String> objection = rule.objection(ballot);
      if (objection.isPresent()) {
        return objection;
      }
    }
    return Optional.empty();
  }
}

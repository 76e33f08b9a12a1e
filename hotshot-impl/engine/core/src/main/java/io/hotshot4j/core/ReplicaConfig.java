package io.hotshot4j.core;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.core.rules.Ruleset;

/**
 * The fixed configuration of a replica.
 *
 * @param membership the replica's epoch and its members
 * @param self this node's key
 * @param votes whether it may sign from the start; false for a member that has lost its record
 * @param timing the proposal times and the upper limit of the adaptive view timeout
 * @param rules the protocol's rules, with the thresholds of the replica's epoch
 * @param leaders the leader schedule; that of the replica's epoch, unless a test scripts it
 * @param quorums the scheme that combines signatures into certificates
 * @param tuning the settings of the operator and the application
 */
public record ReplicaConfig(
    Membership membership,
    PublicKey self,
    boolean votes,
    Timing timing,
    Ruleset rules,
    LeaderSchedule leaders,
    QuorumScheme quorums,
    Tuning tuning) {
  /** Returns the standard configuration for an epoch. */
  public static ReplicaConfig of(
      Membership membership, PublicKey self, boolean votes, Timing timing, QuorumScheme quorums) {
    return new ReplicaConfig(
        membership,
        self,
        votes,
        timing,
        Ruleset.of(membership.committee()),
        LeaderSchedule.of(membership),
        quorums,
        Tuning.NONE);
  }

  /** Returns the network's genesis. */
  public Genesis genesis() {
    return membership.genesis();
  }

  /** Returns a copy with other rules. */
  public ReplicaConfig withRules(Ruleset other) {
    return new ReplicaConfig(membership, self, votes, timing, other, leaders, quorums, tuning);
  }

  /** Returns a copy whose rules {@linkplain Ruleset#withCommitVotes cast commit votes}. */
  public ReplicaConfig withCommitVotes() {
    return withRules(rules.withCommitVotes());
  }

  /** Returns a copy with a scripted leader schedule. */
  public ReplicaConfig withLeaders(LeaderSchedule other) {
    return new ReplicaConfig(membership, self, votes, timing, rules, other, quorums, tuning);
  }

  /** Returns a copy with other settings. */
  public ReplicaConfig withTuning(Tuning other) {
    return new ReplicaConfig(membership, self, votes, timing, rules, leaders, quorums, other);
  }
}

package io.hotshot4j.runtimesim.load;

import io.hotshot4j.runtimesim.node.SimProcess;
import io.hotshot4j.sim.kit.Dice;
import java.util.List;

/** The application of a run. Its fields may be set until the network starts. */
final class Workload {
  /** How the application builds and validates its blocks. */
  enum Kind {
    /** The default {@code build}, whose state commitment the leader finds by validation. */
    DEFAULT_BUILD,
    /** The default {@code build} without state, so that only proposals are validated. */
    STATELESS,
    /** A {@code build} that executes the transactions, and fails on the bad ones. */
    CUSTOM_BUILD,
    /** A {@code build} that takes bad transactions, on which only {@code validate} fails. */
    CARELESS_BUILD,
    /** Like {@link #CUSTOM_BUILD}, with a pool that the members gossip. */
    OWN_POOL,
    /** A state machine, on which a bad transaction overflows the stack. */
    STATE_MACHINE
  }

  /** The behavior of a bad transaction. */
  enum Failure {
    THROWS,
    OVERFLOWS,
    ALLOCATES_TOO_MUCH,
    MISSES_A_CLASS,
    ASSERTS,
    /** Makes {@code validate} reject the block, and {@code build} throw. */
    REJECTED,
    /** The stage never completes. */
    HANGS
  }

  Kind kind = Kind.DEFAULT_BUILD;
  Failure failure = Failure.THROWS;
  int members = 4;
  int version = 1;
  long latencyMillis = 2;

  /** The time that each {@code build} or {@code validate} takes besides its transactions. */
  long callMillis;

  /** The time from {@code onDecide} until its stage completes. */
  long commitMillis;

  /** Whether {@code validate} rejects every block without transactions. */
  boolean rejectsEmpty;

  /** Whether the work blocks the application thread, or runs on another one. */
  boolean blocks = true;

  /** The time that each execution of a block spends in the database, and whether it varies. */
  long readMillis;

  boolean jitters;

  /** Whether a commit blocks the application thread. */
  boolean commitBlocks;

  /** Whether blocks without transactions need the database too. */
  boolean emptyBlocksRead;

  /** Whether a custom {@code build} takes bad transactions, which {@code validate} then rejects. */
  boolean buildsRejected;

  /** Whether transactions may have {@link Nonces}. */
  boolean hasNonces;

  /** The most transactions that a custom {@code build} takes. */
  int buildLimit = Integer.MAX_VALUE;

  /** Whether such a {@code build} prefers the newest transactions, as if they paid most. */
  boolean prefersNewest;

  /** How much longer the last member's block period is than the others'. */
  long extraPeriodMillis;

  long spacingMillis;
  long periodMillis;
  long segmentBytes = SimProcess.SEGMENT_BYTES;

  static Workload random(Dice dice) {
    Workload it = new Workload();
    it.kind = dice.pick(List.of(Kind.values()));
    it.failure = dice.pick(List.of(Failure.THROWS, Failure.OVERFLOWS, Failure.REJECTED));
    it.members = dice.chance(0.15) ? 7 : 4;
    it.version = 1 + dice.below(2);
    it.latencyMillis = dice.pick(List.of(2L, 20L, 60L));
    it.callMillis = dice.pick(List.of(0L, 0L, 5L, 50L));
    it.commitMillis = dice.pick(List.of(0L, 0L, 50L, 300L, 1_500L));
    it.blocks = dice.chance(0.5);
    return it;
  }

  @Override
  public String toString() {
    return "%s %s, %d members, version %d, latency %d ms, call %d ms, commit %d ms, blocking: %s"
        .formatted(
            kind, failure, members, version, latencyMillis, callMillis, commitMillis, blocks);
  }
}

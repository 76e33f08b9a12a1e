package io.hotshot4j.core;

import io.hotshot4j.api.Timing;
import io.hotshot4j.core.internal.BlockPacing;
import java.time.Duration;
import java.util.Optional;

/** What goes wrong with one node of a cluster, as a test sets it. */
abstract class Foibles {
  /** Whether payloads have made room by the time their blocks are to be stored. */
  boolean losesPayloads;

  /** Whether it dies on the way back, before its new record is durable. */
  boolean diesReturning;

  /** Whether it stops when it meets a signature of its own that it does not know of. */
  boolean diesForgetful;

  /** The largest committee in which it broadcasts its votes, from its next restart on. */
  int voteBroadcastLimit = Limits.VOTE_TO_EVERYONE_MEMBERS;

  /** How it paces blocks, from its next restart on. */
  BlockPacing pacing = BlockPacing.NONE;

  /** The timing that it has instead of the cluster's, from its next restart on. */
  Optional<Timing> ownTiming = Optional.empty();

  /** The limit of its validation spread, from its next restart on. */
  Optional<Duration> validationSpread = Optional.empty();

  Replica replica(ReplicaConfig config, Recovered recovered) {
    Tuning tuning =
        new Tuning(
            voteBroadcastLimit,
            pacing.spacing(),
            pacing.trailingBlock(),
            validationSpread,
            _ -> false);
    return new Replica(config.withTuning(tuning), recovered);
  }
}

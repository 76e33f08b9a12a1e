package io.hotshot4j.sim.internal.pacing;

import io.hotshot4j.api.Timing;
import io.hotshot4j.sim.kit.Dice;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The block spacing and trailing blocks of a seed. It draws from its own dice, so that it changes
 * nothing else about the seed.
 *
 * @param spacing the spacing of the nodes that have one
 * @param kinds what each node does, repeated for further nodes
 */
public record PacingPlan(Duration spacing, List<Kind> kinds) {
  /** No node paces its blocks. */
  public static final PacingPlan NONE = new PacingPlan(Duration.ZERO, List.of(Kind.PLAIN));

  /** Seeds up to this one stay as they are, because tests count on what happens in them. */
  static final long RESERVED_SEEDS = 200;

  /** With this salt, the regression seeds from before pacing have none either. */
  private static final long SALT = 0x1BF2479DE01D10C5L;

  private static final int KINDS = 5;

  /** The pacing of a node. */
  public enum Kind {
    /** It spaces blocks, and wants a trailing block. */
    SPACED,
    /** It only wants a trailing block. */
    TRAILING,
    /** It waits in each view instead, as an earlier release does. */
    WAITING,
    /** Nothing of this. */
    PLAIN
  }

  /** Returns the plan of a seed. One in four has pacing, and half of those have mixed nodes. */
  public static PacingPlan of(long seed) {
    if (seed <= RESERVED_SEEDS || (seed * SALT) >>> 62 != 0) {
      return NONE;
    }
    Dice dice = Dice.of(seed ^ SALT);
    Duration spacing = Duration.ofMillis(dice.pick(List.of(5L, 55L, 55L, 200L, 1_000L)));
    List<Kind> choices = dice.chance(0.5) ? List.of(Kind.SPACED) : List.of(Kind.values());
    return new PacingPlan(spacing, Stream.generate(() -> dice.pick(choices)).limit(KINDS).toList());
  }

  /** Returns a node's block spacing. */
  public Duration spacing(int node) {
    return kind(node) == Kind.SPACED ? spacing : Duration.ZERO;
  }

  /** Returns whether a node wants a trailing block. */
  public boolean trails(int node) {
    return kind(node) == Kind.SPACED || kind(node) == Kind.TRAILING;
  }

  /** Returns a node's timing, given that of the network. */
  public Timing timing(int node, Timing common) {
    Duration most = common.maxProposeTime();
    Duration wait = Collections.min(List.of(spacing, most, common.viewTimeout().dividedBy(4)));
    return kind(node) == Kind.WAITING ? common.withProposeTimes(wait, most) : common;
  }

  private Kind kind(int node) {
    return kinds.get(node % kinds.size());
  }

  /** Returns an addition to the description of a run, which is empty without pacing. */
  @Override
  public String toString() {
    return spacing.isZero() ? "" : ", spacing " + spacing + " " + kinds;
  }
}

package io.hotshot4j.sim.plan;

import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.mutant.Mutant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The configuration of a simulation.
 *
 * @param seed determines every random choice
 * @param nodes the number of members in the first epoch, 1 to 64
 * @param views the length of the safety phase, at least 1
 * @param mutant the deliberate defect of the replicas
 * @param restriction suppresses some of the seed's faults
 * @param dispersed whether a DA committee stores the payloads
 */
public record SimConfig(
    long seed, int nodes, int views, Mutant mutant, Restriction restriction, boolean dispersed) {
  private static final List<Integer> SIZES =
      List.of(4, 7, 4, 5, 4, 10, 4, 7, 4, 13, 4, 7, 5, 1, 4, 7, 10, 4, 18, 4);

  private static final List<Integer> FOUNDERS = List.of(4, 4, 4, 4, 4, 4, 5, 5, 7, 1);
  private static final int CHANGING_VIEWS = 30;
  private static final int MAX_CHANGES = 32;
  private static final long DISPERSAL_SALT = 0x0DA0DA0DA0DA0DA0L;

  /** The default length of the safety phase, in views. */
  public static final int DEFAULT_VIEWS = 100;

  /** Checks the ranges. */
  public SimConfig {
    if (nodes < 1 || nodes > 64) {
      throw new IllegalArgumentException("nodes is " + nodes + "; it must be 1 to 64");
    }
    if (views < 1) {
      throw new IllegalArgumentException("views is " + views + "; it must be at least 1");
    }
  }

  /**
   * Returns a configuration whose network size (usually small) and dispersal setting are also
   * derived from the seed.
   */
  public static SimConfig swarm(long seed) {
    return of(seed, SIZES.get(Math.floorMod(seed, SIZES.size())))
        .withDispersal(Dice.of(seed ^ DISPERSAL_SALT).chance(0.4));
  }

  /** Returns a small, short configuration in which the members change two to four times. */
  public static SimConfig swarmWithChanges(long seed) {
    Dice dice = Dice.of(seed ^ DISPERSAL_SALT);
    return of(seed, dice.pick(FOUNDERS))
        .withDispersal(dice.chance(0.4))
        .withViews(CHANGING_VIEWS)
        .withChanges(2 + dice.below(3));
  }

  /** Returns a configuration with correct replicas and the default number of views. */
  public static SimConfig of(long seed, int nodes) {
    return new SimConfig(seed, nodes, DEFAULT_VIEWS, Mutant.NONE, Restriction.NONE, false);
  }

  /** Returns a copy with this mutant. */
  public SimConfig with(Mutant broken) {
    return new SimConfig(seed, nodes, views, broken, restriction, dispersed);
  }

  /** Returns a copy with this restriction. */
  public SimConfig with(Restriction fewer) {
    return new SimConfig(seed, nodes, views, mutant, fewer, dispersed);
  }

  /** Returns a copy with this number of members. */
  public SimConfig withNodes(int members) {
    return new SimConfig(seed, members, views, mutant, restriction, dispersed);
  }

  /** Returns a copy with a safety phase of this many views. */
  public SimConfig withViews(int length) {
    return new SimConfig(seed, nodes, length, mutant, restriction, dispersed);
  }

  /** Returns a copy with payload dispersal enabled or disabled. */
  public SimConfig withDispersal(boolean committee) {
    return new SimConfig(seed, nodes, views, mutant, restriction, committee);
  }

  /**
   * Returns a copy in which this many epochs end, each with a random change of members, stakes,
   * order or protocol version. The count is part of the {@link #restriction}, as the occurrences of
   * {@link FaultKind#EPOCH_END}, so set the restriction first.
   *
   * @throws IllegalArgumentException unless the count is 0 to 32
   */
  public SimConfig withChanges(int count) {
    if (count < 0 || count > MAX_CHANGES) {
      throw new IllegalArgumentException(
          "the number of changes is " + count + "; it must be 0 to " + MAX_CHANGES);
    }
    return with(
        restriction.keeping(
            FaultKind.EPOCH_END,
            LongStream.rangeClosed(1, count).boxed().collect(Collectors.toSet())));
  }

  /**
   * Returns a copy whose genesis names this protocol version. The version is part of the {@link
   * #restriction}, as {@link FaultKind#VERSION_2_GENESIS}, so set the restriction first.
   *
   * @throws IllegalArgumentException unless the version is 1 or 2
   */
  public SimConfig withProtocolVersion(int version) {
    if (version != 1 && version != 2) {
      throw new IllegalArgumentException(
          "the protocol version is " + version + "; it must be 1 or 2");
    }
    return version == protocolVersion()
        ? this
        : with(
            restriction.keeping(FaultKind.VERSION_2_GENESIS, version == 2 ? Set.of(1L) : Set.of()));
  }

  /**
   * Returns a copy whose genesis has small limits, which most of its {@linkplain #withChanges
   * changes} raise. This is part of the {@link #restriction}, as {@link FaultKind#SMALL_LIMITS}, so
   * set the restriction first.
   */
  public SimConfig withRaises() {
    return with(restriction.keeping(FaultKind.SMALL_LIMITS, Set.of(1L)));
  }

  /** Returns whether the genesis has small limits, which changes raise. */
  public boolean raises() {
    return restriction.requests(FaultKind.SMALL_LIMITS);
  }

  /**
   * Returns the protocol version of the first epoch. The default is 1. A run that raises the limits
   * starts in the first version that can, or for one seed in five in the version before.
   */
  public int protocolVersion() {
    if (raises()) {
      return SigningDomain.LIMITS_VERSION - (seed % 5 == 0 ? 1 : 0);
    }
    return restriction.requests(FaultKind.VERSION_2_GENESIS) ? 2 : 1;
  }
}

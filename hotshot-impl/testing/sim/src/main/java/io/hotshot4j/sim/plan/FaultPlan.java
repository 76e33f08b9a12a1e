package io.hotshot4j.sim.plan;

import io.hotshot4j.sim.kit.Dice;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The faults that a seed enables, their intensities, and how often each was injected. A restriction
 * suppresses faults without changing the random draws, so the rest of the run stays similar.
 */
public final class FaultPlan {
  private final Map<FaultKind, Double> intensities = new EnumMap<>(FaultKind.class);
  private final Map<FaultKind, Long> injected = new EnumMap<>(FaultKind.class);
  private final Map<FaultKind, Long> struck = new EnumMap<>(FaultKind.class);
  private final Restriction restriction;

  /**
   * Enables each kind with probability 0.5: a few intense faults find other bugs than all do. The
   * attacks on the limits have few occasions, so a run with raises has them all.
   */
  public FaultPlan(Dice dice, Restriction restriction) {
    this.restriction = restriction;
    List<Long> changes = restriction.changes();
    for (FaultKind kind : FaultKind.values()) {
      boolean on = (dice.chance(0.5) || kind.isAboutLimits()) && isDrawn(kind, restriction);
      double unit = dice.unit();
      // A network that loses nearly everything shows little; an adversary may be as busy as it can.
      double intensity = kind.isByzantine() ? 0.3 + 0.7 * unit : 0.1 + 0.9 * unit * unit;
      intensities.put(kind, on && !restriction.off().contains(kind) ? intensity : 0);
      injected.put(kind, 0L);
      struck.put(kind, 0L);
    }
    for (FaultKind kind : List.of(FaultKind.VERSION_2_GENESIS, FaultKind.SMALL_LIMITS)) {
      if (restriction.requests(kind)) {
        intensities.put(kind, 1.0);
        struck.put(kind, 1L);
        count(kind);
      }
    }
    if (!changes.isEmpty()) {
      intensities.put(FaultKind.EPOCH_END, 1.0);
      struck.put(FaultKind.EPOCH_END, changes.getLast());
    }
  }

  private static boolean isDrawn(FaultKind kind, Restriction restriction) {
    if (kind == FaultKind.VERSION_2_GENESIS || kind == FaultKind.COMMIT_DECISION) {
      return false;
    }
    if (kind.isAboutLimits()) {
      return restriction.requests(FaultKind.SMALL_LIMITS);
    }
    return !restriction.changes().isEmpty()
        || (kind.isAboutCommitVotes()
            ? restriction.requests(FaultKind.VERSION_2_GENESIS)
            : !kind.isAboutEpochs());
  }

  /** Returns the intensity of a kind, from 0 (disabled) to 1. */
  public double intensity(FaultKind kind) {
    return intensities.getOrDefault(kind, 0.0);
  }

  public boolean has(FaultKind kind) {
    return intensity(kind) > 0;
  }

  /** Draws whether a fault occurs, with probability at most {@code highest}, and counts it. */
  public boolean strikes(FaultKind kind, double highest, Dice dice) {
    if (!dice.chance(intensity(kind) * highest)) {
      return false;
    }
    long ordinal = struck.merge(kind, 1L, Long::sum);
    if (!restriction.allows(kind, ordinal)) {
      return false;
    }
    count(kind);
    return true;
  }

  /** Counts a fault that was injected without a random draw. */
  public void count(FaultKind kind) {
    injected.merge(kind, 1L, Long::sum);
  }

  /** Returns how often each kind was injected. */
  public Map<FaultKind, Long> injected() {
    return new EnumMap<>(injected);
  }

  /** Returns how often each kind was drawn, including faults that the restriction suppressed. */
  public Map<FaultKind, Long> struck() {
    return new EnumMap<>(struck);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    intensities.forEach((kind, intensity) -> {
      if (intensity > 0) {
        text.append(String.format(" %s=%.2f", kind, intensity));
      }
    });
    return text.toString().strip();
  }
}

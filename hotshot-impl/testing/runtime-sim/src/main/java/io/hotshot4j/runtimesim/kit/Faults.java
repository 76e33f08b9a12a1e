package io.hotshot4j.runtimesim.kit;

import io.hotshot4j.sim.kit.Dice;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Which faults a seed has and how hard, and how often each of them was injected. */
public final class Faults {
  private final Map<Fault, Double> intensities = new EnumMap<>(Fault.class);
  private final Map<Fault, Long> injected = new EnumMap<>(Fault.class);
  private double scale = 1;
  private boolean healed;

  /** A third of the kinds is on: few faults hard find other bugs than all of them at once. */
  public Faults(Dice dice) {
    for (Fault kind : Fault.values()) {
      boolean on = dice.chance(0.33);
      double unit = dice.unit();
      intensities.put(kind, on ? 0.1 + 0.9 * unit * unit : 0);
      injected.put(kind, 0L);
    }
  }

  /** These are on, whatever the seed says. */
  public void asHardAsCanBe(Collection<Fault> kinds) {
    kinds.forEach(kind -> intensities.put(kind, 1.0));
  }

  /** These are on, mildly enough for blocks to be decided meanwhile, and all others are off. */
  public void only(Collection<Fault> kinds, Dice dice) {
    intensities.replaceAll((kind, _) -> kinds.contains(kind) ? 0.1 + 0.4 * dice.unit() : 0);
  }

  /** Multiplies all intensities by this factor, in place of the previous one. */
  public void scale(double factor) {
    scale = factor;
  }

  /** From now on nothing goes wrong. */
  public void heal() {
    healed = true;
  }

  public boolean isHealed() {
    return healed;
  }

  /** Returns whether the faults have ended, or no kind is on. */
  public boolean areOff() {
    return healed || intensities.values().stream().allMatch(intensity -> intensity == 0);
  }

  /** From 0 for a kind that is off to 1. */
  public double intensity(Fault kind) {
    return healed ? 0 : scale * intensities.getOrDefault(kind, 0.0);
  }

  /** Throws the dice for a fault whose highest probability is given, and counts it if it comes. */
  public boolean strikes(Fault kind, double highest, Dice dice) {
    boolean strikes = dice.chance(intensity(kind) * highest);
    if (strikes) {
      count(kind);
    }
    return strikes;
  }

  /** Whether it has ever been injected. */
  public boolean has(Fault kind) {
    return injected.getOrDefault(kind, 0L) > 0;
  }

  public void count(Fault kind) {
    injected.merge(kind, 1L, Long::sum);
  }

  public Map<Fault, Long> injected() {
    return new EnumMap<>(injected);
  }

  @Override
  public String toString() {
    return intensities.entrySet().stream()
        .filter(each -> each.getValue() > 0)
        .map(each -> "%s=%.2f".formatted(each.getKey(), each.getValue()))
        .collect(Collectors.joining(" "));
  }
}

package io.hotshot4j.sim.kit;

import java.util.List;
import java.util.random.RandomGenerator.SplittableGenerator;
import java.util.random.RandomGeneratorFactory;

/**
 * A seeded random number generator. Each component of a simulation has its own, so that an extra
 * draw in the network, for example, does not change what the disks do.
 */
public final class Dice {
  private final SplittableGenerator generator;

  private Dice(SplittableGenerator generator) {
    this.generator = generator;
  }

  public static Dice of(long seed) {
    return new Dice(
        RandomGeneratorFactory.<SplittableGenerator>of("L64X128MixRandom").create(seed));
  }

  public Dice split() {
    return new Dice(generator.split());
  }

  public boolean chance(double probability) {
    return probability > 0 && generator.nextDouble() < probability;
  }

  /** Returns a number from 0 (inclusive) to {@code bound} (exclusive). */
  public int below(int bound) {
    return generator.nextInt(bound);
  }

  /** Returns a number from {@code least} to {@code most}, both inclusive. */
  public long between(long least, long most) {
    return least >= most ? least : generator.nextLong(least, most + 1);
  }

  public double unit() {
    return generator.nextDouble();
  }

  public long number() {
    return generator.nextLong();
  }

  public <T> T pick(List<T> choices) {
    return choices.get(generator.nextInt(choices.size()));
  }
}

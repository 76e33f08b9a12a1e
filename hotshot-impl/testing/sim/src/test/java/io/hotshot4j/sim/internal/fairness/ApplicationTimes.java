package io.hotshot4j.sim.internal.fairness;

import io.hotshot4j.api.Timing;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.Arrays;
import java.util.List;

/** How long the application takes to build and to validate blocks. */
final class ApplicationTimes {
  private static final long MILLI = VirtualTime.MILLI;

  /** The blocks that take long. */
  enum Slow {
    NONE,
    ALL,
    ONE_IN_TEN,
    /** Each block takes a random share of the longest time. */
    VARYING,
    HONEST,
    FAULTY
  }

  private final Slow validation;
  private final Slow building;
  private final long mostValidationNanos;
  private final long mostBuildNanos;

  /** The ratio between the validation times of the slowest and the fastest member. */
  private final int spread;

  private final double[] shares;

  ApplicationTimes(int members, Timing timing, boolean instant, Dice dice) {
    long timeout = timing.viewTimeout().toNanos();
    validation = instant ? Slow.NONE : dice.pick(List.of(Slow.values()));
    building =
        instant
            ? Slow.NONE
            : dice.pick(
                List.of(Slow.NONE, Slow.NONE, Slow.NONE, Slow.ALL, Slow.ONE_IN_TEN, Slow.VARYING));
    mostValidationNanos =
        validation == Slow.NONE
            ? 0
            : logUniform(dice.chance(0.3) ? MILLI : 200 * MILLI, timeout * 9 / 10, dice);
    mostBuildNanos =
        building == Slow.NONE
            ? 0
            : logUniform(MILLI, building == Slow.ALL ? 1_000 * MILLI : timeout / 5, dice);
    spread = dice.pick(List.of(1, 1, 3, 3, 20));
    shares = new double[members];
    Arrays.setAll(shares, _ -> Math.pow(spread, -dice.pick(List.of(0.0, dice.unit(), 1.0))));
  }

  private static long logUniform(long least, long most, Dice dice) {
    return (long) (least * Math.pow((double) most / least, dice.unit()));
  }

  private static long draw(Slow slow, long most, boolean faultyLeader, Dice dice) {
    return switch (slow) {
      case NONE -> 0;
      case ALL -> most;
      case ONE_IN_TEN -> dice.chance(0.1) ? most : 0;
      case VARYING -> logUniform(most / 1_000, most, dice);
      case HONEST -> faultyLeader ? 0 : most;
      case FAULTY -> faultyLeader ? most : 0;
    };
  }

  /** Draws the time that the slowest member needs to validate a new block. */
  long drawValidation(boolean faultyLeader, Dice dice) {
    return draw(validation, mostValidationNanos, faultyLeader, dice);
  }

  /** Draws the time that an honest leader needs to build a block. */
  long drawBuild(Dice dice) {
    return draw(building, mostBuildNanos, false, dice);
  }

  /** Returns a member's time for a block that takes the slowest member {@code nanos}. */
  long validationNanos(int member, long nanos) {
    return (long) (nanos * shares[member]);
  }

  long mostValidationNanos() {
    return mostValidationNanos;
  }

  /** Returns by how much the slowest member's validation can exceed 4 times that of the fastest. */
  long unevenNanos() {
    return Math.max(0, mostValidationNanos - 4 * mostValidationNanos / spread);
  }

  long mostBuildNanos() {
    return mostBuildNanos;
  }

  boolean slowsFaultyBlocks() {
    return validation != Slow.NONE && validation != Slow.HONEST;
  }

  /** Returns whether all members take equally long for a block. */
  boolean areEqual() {
    return spread == 1;
  }

  @Override
  public String toString() {
    return "validation %s up to %d ms, spread %d; building %s up to %d ms"
        .formatted(
            validation, mostValidationNanos / MILLI, spread, building, mostBuildNanos / MILLI);
  }
}

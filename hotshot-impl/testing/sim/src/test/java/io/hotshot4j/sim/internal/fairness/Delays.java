package io.hotshot4j.sim.internal.fairness;

import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.Arrays;
import java.util.List;

/** The one-way delays of a timely network. */
final class Delays {
  private static final long MILLI = VirtualTime.MILLI;
  private static final int REGIONS = 6;

  enum Kind {
    /** Far below a millisecond. */
    QUICK,
    /** Up to a few milliseconds. */
    LOCAL,
    /** Members in regions that are up to 150 ms apart. */
    REGIONS,
    /** A local network with some members behind links of up to 200 ms. */
    UNEVEN
  }

  private final Kind kind;
  private final long[][] longest;
  private final long most;

  Delays(int members, List<Kind> kinds, Dice dice) {
    kind = dice.pick(kinds);
    long local =
        kind == Kind.QUICK ? dice.between(20_000, 300_000) : dice.between(MILLI, 3 * MILLI);
    long[][] between = new long[REGIONS][REGIONS];
    for (int one = 0; one < REGIONS && kind == Kind.REGIONS; one++) {
      for (int other = 0; other < one; other++) {
        between[one][other] = dice.between(10 * MILLI, 150 * MILLI);
        between[other][one] = between[one][other];
      }
    }
    int[] region = new int[members];
    Arrays.setAll(region, _ -> dice.below(REGIONS));
    long[] access = new long[members];
    double far = kind == Kind.UNEVEN ? dice.pick(List.of(0.1, 0.3, 0.6)) : 0;
    Arrays.setAll(access, _ -> dice.chance(far) ? dice.between(20 * MILLI, 200 * MILLI) : 0);
    longest = new long[members][members];
    long highest = 0;
    for (int from = 0; from < members; from++) {
      for (int to = 0; to < members; to++) {
        longest[from][to] = local + between[region[from]][region[to]] + access[from] + access[to];
        highest = Math.max(highest, from == to ? 0 : longest[from][to]);
      }
    }
    most = highest;
  }

  long draw(int from, int to, Dice dice) {
    return dice.between(longest[from][to] * 3 / 4, longest[from][to]);
  }

  /** Returns the longest delay of any message. */
  long mostNanos() {
    return most;
  }

  @Override
  public String toString() {
    return "delays %s up to %d us".formatted(kind, most / 1_000);
  }
}

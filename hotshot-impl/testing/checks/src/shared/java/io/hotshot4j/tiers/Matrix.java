package io.hotshot4j.tiers;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Samples a matrix that is too large for each commit. The slow tier draws from {@code
 * HOTSHOT4J_SEED}, or at random if that is not set. The full tier runs every case.
 */
public final class Matrix {
  private Matrix() {}

  /**
   * Returns the cases to run, in their order.
   *
   * @param name makes this draw independent of others
   * @param count how many cases the slow tier runs
   */
  public static <T> List<T> sample(String name, int count, List<T> cases) {
    if (!TierFilter.tier().equals("slow")) {
      return cases;
    }
    String seed = System.getenv().getOrDefault("HOTSHOT4J_SEED", "" + new Random().nextInt());
    System.out.printf("%s: %s of %s cases, HOTSHOT4J_SEED=%s%n", name, count, cases.size(), seed);
    return draw(seed + name, count, cases);
  }

  static <T> List<T> draw(String seed, int count, List<T> cases) {
    List<Integer> indexes = new ArrayList<>(IntStream.range(0, cases.size()).boxed().toList());
    // Random alone starts with similar numbers for similar seeds.
    Collections.shuffle(indexes, new Random(new SplittableRandom(seed.hashCode()).nextLong()));
    return indexes.stream().limit(count).sorted().map(cases::get).toList();
  }
}

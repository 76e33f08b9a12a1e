package io.hotshot4j.program.internal.cli;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Compares the names of variables, to find what a misspelt one stands for. */
final class Spelling {
  private Spelling() {}

  /** Returns whether two names are equal except for at most one typing error. */
  static boolean isOneErrorApart(String one, String other) {
    return Math.abs(one.length() - other.length()) <= 1 && distance(one, other) <= 1;
  }

  /**
   * Returns the first candidate that is spelt almost like a name, or else the longest whose words
   * the name contains, or else the closest with at most {@code maxErrors} typing errors.
   */
  static Optional<String> nearest(String name, Collection<String> candidates, int maxErrors) {
    Optional<String> closest =
        candidates.stream().min(Comparator.comparingInt(it -> distance(it, name)));
    return closest
        .filter(it -> distance(it, name) <= 2)
        .or(() ->
            candidates.stream()
                .filter(it -> words(name).containsAll(words(it)))
                .max(Comparator.comparingInt(String::length)))
        .or(() -> closest.filter(it -> distance(it, name) <= maxErrors));
  }

  private static List<String> words(String name) {
    return List.of(name.split("_"));
  }

  /** Returns how many insertions, deletions, changes and swaps turn one text into the other. */
  private static int distance(String one, String other) {
    int[][] cost = new int[one.length() + 1][other.length() + 1];
    for (int i = 0; i <= one.length(); i++) {
      for (int j = 0; j <= other.length(); j++) {
        if (i == 0 || j == 0) {
          cost[i][j] = i + j;
          continue;
        }
        int change = cost[i - 1][j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
        cost[i][j] = Math.min(change, Math.min(cost[i - 1][j], cost[i][j - 1]) + 1);
        if (i > 1
            && j > 1
            && one.charAt(i - 1) == other.charAt(j - 2)
            && one.charAt(i - 2) == other.charAt(j - 1)) {
          cost[i][j] = Math.min(cost[i][j], cost[i - 2][j - 2] + 1);
        }
      }
    }
    return cost[one.length()][other.length()];
  }
}

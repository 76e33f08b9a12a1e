package io.hotshot4j.tiers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MatrixTest {
  private static final List<String> CASES = List.of("a", "b", "c", "d");

  @Test
  void drawsRepeatAndReachEverySubset() {
    Set<String> drawn = new TreeSet<>();
    for (int seed = 0; seed < 60; seed++) {
      List<String> cases = Matrix.draw("" + seed, 2, CASES);
      assertEquals(cases, Matrix.draw("" + seed, 2, CASES));
      drawn.add(String.join("", cases));
    }
    assertEquals(Set.of("ab", "ac", "ad", "bc", "bd", "cd"), drawn);
  }

  @Test
  @Tag("each-tier")
  void onlyTheSlowTierSamples() {
    assertEquals(TierFilter.tier().equals("slow") ? 1 : 4, Matrix.sample("test", 1, CASES).size());
  }
}

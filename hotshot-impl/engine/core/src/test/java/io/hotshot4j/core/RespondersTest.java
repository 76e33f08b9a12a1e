package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.core.internal.ResponderSubsetSelector;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RespondersTest {
  private static BitSet responders(int members, long task, int attempt) {
    return IntStream.range(0, members)
        .filter(member -> ResponderSubsetSelector.include(members, member, task, attempt))
        .collect(BitSet::new, BitSet::set, BitSet::or);
  }

  @Test
  void everyMemberOfASmallCommitteeResponds() {
    assertEquals(16, responders(16, 5, 0).cardinality());
  }

  @ParameterizedTest
  @ValueSource(ints = {17, 24, 100, 4096})
  void eachAttemptHasFewAndTheyReachEveryMemberAgainAndAgain(int members) {
    long task = -members;
    assertEquals(3, responders(members, task, 0).cardinality());
    assertEquals(7, responders(members, task, 1).cardinality());
    for (int first : new int[] {2, 1_000}) {
      BitSet reached = new BitSet();
      for (int attempt = first; attempt <= first + members / 8; attempt++) {
        BitSet asked = responders(members, task, attempt);
        assertTrue(asked.cardinality() <= 15, asked::toString);
        reached.or(asked);
      }
      assertEquals(members, reached.cardinality());
    }
  }

  @Test
  void consecutiveTasksGoToMembersThatAreFarApart() {
    BitSet reached = new BitSet();
    IntStream.range(0, 20).forEach(task -> reached.or(responders(1_000, task, 0)));
    assertTrue(reached.cardinality() > 50, reached::toString);
  }
}

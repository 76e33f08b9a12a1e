package io.hotshot4j.explore;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A Byzantine leader tries every {@link LimitCase} on both sides of an end that raises the limits.
 */
class LimitsTest {
  private static Bounds bounds(int version, int next, int replaced) {
    return Bounds.of(2)
        .withVariants(1)
        .withVersion(version)
        .across(Change.of(next, replaced).withRaise());
  }

  @Test
  void membersAgreeWhenOnlyTheLimitsRise() {
    Exploration.completeAndSound(bounds(4, 3, 0));
  }

  /** The end is then valid with and without the raise. */
  @Test
  @Tag("slow")
  void membersAgreeWhenAMemberIsReplacedToo() {
    Exploration.completeAndSound(bounds(4, 3, 1));
  }

  @Test
  void theLimitsStayAtTheEndOfAnEpochOfVersionThree() {
    Exploration.completeAndSound(bounds(3, 3, 0));
  }

  @ParameterizedTest
  @CsvSource({
    "BYTES_UNCHECKED, votes for b1[+byte]",
    "COUNT_UNCHECKED, votes for b1[+tx]",
    "END_NOT_COUNTED, votes for b1[e+full]",
    "RAISED_TOO_EARLY, votes for b1[e+full]",
    "NEVER_RAISED, rejects b1e/2[full]"
  })
  void aWrongCheckOfTheLimitsIsFound(Mutant mutant, String violation) {
    Exploration.search(bounds(4, 2, 0).withMutant(mutant), violation);
  }
}

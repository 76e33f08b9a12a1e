package io.hotshot4j.runtime.internal.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.Effect;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The limit on an offer if a build may take 3 s, and one call therefore 1 s. */
class BuildSizeLimiterTest extends BlockBuilderScenario {
  private static final int ALL = Integer.MAX_VALUE;

  private final BuildSizeLimiter size = builder.drafts.size;

  private int limit() {
    return size.limit(new Effect.Build(view, parent().block(), 3_000_000_000L));
  }

  private int limitAfter(int count, long millis) {
    limit();
    size.validations.add(count, millis * 1_000_000);
    return limit();
  }

  private int limitAfterProposing(int offered, int used, boolean isWholeBacklog) {
    List<Transaction> all =
        IntStream.range(0, offered).mapToObj(i -> Transaction.ofUtf8("n" + i)).toList();
    size.onProposed(all, Payload.of(all.subList(0, used)), isWholeBacklog);
    return limit();
  }

  @Test
  void onlyASlowCallLowersTheLimitAndQuickOnesRaiseItInSteps() {
    assertEquals(ALL, limitAfter(10, 1_000));
    assertEquals(35, limitAfter(100, 2_000));
    assertEquals(70, limitAfter(35, 350));
    assertEquals(88, limitAfter(70, 700), "a full block raises it by a quarter");
    assertEquals(100, limitAfter(88, 880), "but not beyond the time for a call");
    assertEquals(1_600, limitAfter(100, 1));
  }

  @Test
  void aCostThatEveryCallHasCountsOnlyToAnEighthAndUntilACallIsQuick() {
    assertEquals(ALL, limitAfter(0, 16_000));
    assertEquals(ALL, limitAfter(100, 8_000));
    assertEquals(35, limitAfter(100, 16_000));
    assertEquals(17, limitAfter(50, 2_000));
  }

  @Test
  void aSlowFailureLowersTheLimit() {
    limit();
    size.onFailed(100, 1_000_000_000L);
    assertEquals(ALL, limit());
    size.onFailed(100, 4_000_000_000L);
    assertEquals(17, limit());
  }

  @Test
  void anOverrunLeavesTwiceTheLastBlock() {
    limitAfter(500, 100);
    size.onOverrun();
    assertEquals(1_000, limit());
  }

  @Test
  void orWhatTakes700MillisecondsUpTo64() {
    limitAfter(5, 100);
    size.onOverrun();
    assertEquals(35, limit());
  }

  @Test
  void theLimitEndsAfterTwoQuickProposalsOfTheWholeBacklog() {
    limitAfter(100, 2_000);
    limitAfterProposing(1, 1, true);
    assertEquals(35, limitAfterProposing(1, 1, true), "the last call was slow");
    limitAfter(50, 1_000);
    assertEquals(50, limitAfterProposing(1, 1, true));
    assertEquals(ALL, limitAfterProposing(1, 1, true));
  }

  @Test
  void transactionsThatTheBuilderLeavesOutDoNotCount() {
    limitAfter(100, 2_000);
    assertEquals(45, limitAfterProposing(50, 40, false));
    assertEquals(135, limitAfterProposing(50, 0, false));
  }
}

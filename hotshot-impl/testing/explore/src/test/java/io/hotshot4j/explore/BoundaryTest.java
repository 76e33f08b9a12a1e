package io.hotshot4j.explore;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The protocol as it is, across the boundary between two epochs. Every step begins with a restart.
 * Larger bounds are explored from the command line.
 */
class BoundaryTest {
  private static Bounds bounds(int views, Change change) {
    return Bounds.of(views).withVariants(1).across(change);
  }

  @Test
  @Tag("slow")
  void noForkWhenOneMemberIsReplacedInVersionTwo() {
    Exploration.completeAndSound(bounds(2, Change.of(3, 1)).withVersion(2));
  }

  @Test
  void aMemberThatLosesItsRecordNeverSignsTwice() {
    Exploration.completeAndSound(bounds(2, Change.of(2, 0)).withWipes(1));
  }

  @Test
  void theNewCommitteeDecidesAlthoughOneMemberStartsWithoutARecord() {
    assertLive(2, Change.of(2, 1).withFreshMembers(), 20, 20);
  }

  /** Three views let the end be proven late, and the old committee work on after it. */
  @Test
  @Tag("slow")
  void noForkWhenTheVersionRises() {
    Exploration.completeAndSound(bounds(3, Change.of(4, 0)));
  }

  @Test
  @Tag("slow")
  void noForkWhenTwoMembersAreReplacedAndLeadersEquivocate() {
    Exploration.completeAndSound(bounds(2, Change.of(4, 2)).withVariants(2));
  }

  @Test
  @Tag("slow")
  void noForkWhenAMemberIsReplacedAndARecordIsLost() {
    Exploration.completeAndSound(bounds(2, Change.of(3, 1)).withWipes(1));
  }

  /** Nothing is forgotten, and members crash between storing and sending. */
  @Test
  @Tag("slow")
  void noForkWithoutReductions() {
    Exploration.completeAndSound(bounds(2, Change.of(2, 1)).unreduced());
  }

  @Test
  @Tag("slow")
  void theNewCommitteeDecidesFromWhereverItsMembersAre() {
    assertLive(2, Change.of(3, 1), 5, 400);
  }

  private static void assertLive(int views, Change change, int oneIn, int least) {
    Liveness liveness = Exploration.completeAndLive(bounds(views, change.forLiveness()), oneIn);
    assertTrue(liveness.revived() >= least, liveness::summary);
  }
}

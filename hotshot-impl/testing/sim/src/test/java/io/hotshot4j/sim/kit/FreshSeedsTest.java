package io.hotshot4j.sim.kit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FreshSeedsTest {
  @Test
  void aCommitGivesTheSameSeedsAgain() {
    long seed = FreshSeeds.first("disks", "0a12dc2");
    assertEquals(seed, FreshSeeds.first("disks", "0a12dc2"));
    assertNotEquals(seed, FreshSeeds.first("links", "0a12dc2"));
    assertNotEquals(seed, FreshSeeds.first("disks", "941317f"));
  }

  @Test
  @Tag("slow")
  void withoutOneTheyAreNewEachTime() {
    assertNotEquals(FreshSeeds.first("disks", ""), FreshSeeds.first("disks", ""));
  }
}

package io.hotshot4j.runtimesim.committee;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.runtimesim.committee.BlockBytes.Role;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Holds the traffic of 10 members to what the manual says, in copies of the payload. */
@Tag("slow")
class BlockBytesTest {
  private static final int KIB = 256;

  @Test
  void withoutACommitteeEveryMemberPassesOnPieces() {
    BlockBytes run = new BlockBytes(10, 0, KIB);
    assertCopies(1.5, run.mean(Role.LEADER, it -> it.beforeVote().sent));
    assertCopies(1.5, run.mean(Role.ORDINARY, it -> it.beforeVote().received));
    assertCopies(8 / 6.0, run.mean(Role.ORDINARY, it -> it.beforeVote().sent));
    assertCopies(0, run.mean(Role.ORDINARY, it -> it.rest().received));
  }

  @Test
  void withACommitteeAMemberVotesOnAShareAndRetrievesOneCopy() {
    BlockBytes run = new BlockBytes(10, 3, KIB);
    assertCopies(3 + 6 / 4.0, run.mean(Role.LEADER, it -> it.beforeVote().sent));
    assertCopies(1 / 4.0, run.mean(Role.ORDINARY, it -> it.beforeVote().received));
    assertCopies(1, run.mean(Role.ORDINARY, it -> it.rest().received));
    assertCopies(0, run.mean(Role.ORDINARY, it -> it.rest().sent));
    assertCopies(6 / 3.0, run.mean(Role.DA_MEMBER, it -> it.rest().sent));
  }

  private static void assertCopies(double expected, double kibibytes) {
    assertEquals(expected, kibibytes / KIB, 0.1);
  }
}

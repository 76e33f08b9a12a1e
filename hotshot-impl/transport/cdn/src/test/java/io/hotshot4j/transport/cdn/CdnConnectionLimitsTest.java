package io.hotshot4j.transport.cdn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.support.internal.file.FileDescriptorBudget;
import org.junit.jupiter.api.Test;

class CdnConnectionLimitsTest {
  @Test
  void theLimitsGrowWithTheCommittee() {
    assertEquals(
        CdnConnectionLimits.defaults(4096), CdnConnectionLimits.defaults(4).grown(4, 4096));
    CdnConnectionLimits own = new CdnConnectionLimits(100, 50, 8);
    assertEquals(new CdnConnectionLimits(106, 50, 8), own.grown(4, 7));
    assertEquals(own, own.grown(4, 3));
  }

  @Test
  void theLargestNetworkComesInFromOneAddressAndLeavesRoomForOthers() {
    int connections = 2 * Committee.MAX_MEMBERS;
    CdnConnectionLimits limits = CdnConnectionLimits.defaults(Committee.MAX_MEMBERS);
    assertTrue(limits.perAddress() >= connections, limits.toString());
    assertTrue(limits.handshakes() >= connections, limits.toString());
    assertTrue(limits.total() >= limits.perAddress() + connections, limits.toString());
  }

  @Test
  void networksOfUsualSizeKeepTheirBounds() {
    for (int nodes : new int[] {1, 4, 100, 256}) {
      assertEquals(
          new CdnConnectionLimits(2 * nodes + 512 + 4_096, 1_024, 512),
          CdnConnectionLimits.defaults(nodes));
    }
  }

  @Test
  void aLowLimitOnOpenFilesLeavesRoomOnlyForTheMembersBeyondItsShare() {
    var files = new FileDescriptorBudget(1_024);
    assertEquals(345, CdnConnectionLimits.defaults(4).limits(4, files).total());
    assertEquals(76, CdnConnectionLimits.defaults(4).limits(4, files).handshakes());
    assertEquals(401, CdnConnectionLimits.defaults(100).limits(100, files).total());
    assertEquals(
        4_616, CdnConnectionLimits.defaults(4).limits(4, new FileDescriptorBudget(16_384)).total());
  }
}

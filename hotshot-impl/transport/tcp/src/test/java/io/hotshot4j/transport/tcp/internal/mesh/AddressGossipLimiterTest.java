package io.hotshot4j.transport.tcp.internal.mesh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AddressGossipLimiterTest {
  private final AddressGossipLimiter gossip = new AddressGossipLimiter(0);

  @Test
  void skippedRecordsAreRequestedInTheNextPeriod() {
    assertEquals(
        AddressGossipLimiter.MAX_VERIFIED,
        IntStream.range(0, 100).filter(_ -> gossip.mayVerify()).count());
    assertFalse(gossip.tick(AddressGossipLimiter.PERIOD_NANOS - 1));
    assertTrue(gossip.tick(AddressGossipLimiter.PERIOD_NANOS));
    assertTrue(gossip.mayVerify());
    assertFalse(gossip.tick(2 * AddressGossipLimiter.PERIOD_NANOS));
  }

  @Test
  void aSecondRequestWaitsForTheNextPeriod() {
    for (long now : new long[] {1, 2}) {
      gossip.toldRevision = 7;
      gossip.onRequest();
      gossip.tick(now);
      assertEquals(now == 1 ? 0 : 7, gossip.toldRevision);
    }
    gossip.tick(AddressGossipLimiter.PERIOD_NANOS);
    assertEquals(0, gossip.toldRevision);
  }
}

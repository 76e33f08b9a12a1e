package io.hotshot4j.transport.netty.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** without sockets: who is turned away, and for whom. */
class ConnectionLimiterTest {
  private static final class Visitor implements ConnectionLimiter.Connection {
    @Nullable String told;

    @Override
    public void turnAway(CloseConnectionException reason) {
      told = reason.kind() + ": " + reason.getMessage();
    }
  }

  // Of one address 2 handshakes at a time.
  private final ConnectionLimiter connectionLimiter =
      new ConnectionLimiter(new ConnectionLimiter.Limits(40, 10, 16, 2));

  private Visitor arrive(String address) {
    Visitor visitor = new Visitor();
    try {
      connectionLimiter.arrive(visitor, InetAddress.getByName(address));
    } catch (UnknownHostException e) {
      throw new AssertionError(e);
    }
    return visitor;
  }

  private Visitor registered(String address) {
    Visitor visitor = arrive(address);
    connectionLimiter.registered(visitor);
    return visitor;
  }

  private static void turnedAway(Visitor visitor, String why) {
    String told = visitor.told;
    assertTrue(told != null && told.startsWith("BUSY: ") && told.contains(why), "told " + told);
  }

  @Test
  void r08_theEldestHandshakeOfTheAddressMakesRoom() {
    Visitor stranger = arrive("10.0.0.2");
    Visitor eldest = arrive("10.0.0.1");
    Visitor second = arrive("10.0.0.1");
    Visitor third = arrive("10.0.0.1");
    turnedAway(eldest, "was the oldest");
    assertNull(second.told);
    assertNull(third.told);
    assertNull(stranger.told, "another address is not concerned");
    assertEquals(3, connectionLimiter.present());
  }

  @Test
  void r08_theEldestHandshakeOfAllMakesRoom() {
    Visitor eldest = arrive("10.0.0.1");
    Visitor next = arrive("10.0.1.1");
    for (int i = 2; i < 16; i++) {
      arrive("10.0." + i + ".1");
    }
    assertNull(eldest.told);
    assertNull(arrive("10.0.99.1").told);
    turnedAway(eldest, "was the oldest");
    assertNull(next.told);
  }

  @Test
  void r07_whoHasRegisteredIsNotDisplaced() {
    Visitor settled = registered("10.0.0.1");
    for (int i = 0; i < 9; i++) {
      arrive("10.0.0.1");
    }
    assertNull(settled.told);
    assertEquals(3, connectionLimiter.present());
  }

  @Test
  void r07_oneAddressAndOneSmallestNetworkOfVersion6HaveTheirBound() {
    for (int i = 0; i < 10; i++) {
      assertNull(registered("10.0.0.1").told);
      assertNull(registered("2001:db8::" + i).told);
    }
    turnedAway(arrive("10.0.0.1"), "10 connections per address");
    turnedAway(arrive("2001:db8::ffff:1"), "10 connections per address");
    assertNull(arrive("2001:db8:0:1::1").told, "the next network");
    assertNull(arrive("10.0.0.2").told);
  }

  @Test
  void r07_theTotalIsBoundedAndWhoLeavesMakesRoom() {
    Visitor first = registered("10.0.0.1");
    for (int i = 1; i < 40; i++) {
      assertNull(registered("10.0." + i + ".1").told);
    }
    Visitor late = arrive("10.0.99.1");
    turnedAway(late, "40 connections");
    connectionLimiter.leave(late);
    assertEquals(40, connectionLimiter.present());
    connectionLimiter.leave(first);
    connectionLimiter.leave(first);
    assertEquals(39, connectionLimiter.present());
    assertNull(arrive("10.0.0.1").told);
  }

  @Test
  void r07_whoIsRefusedCountsLikeAHandshake() {
    Visitor first = registered("10.0.0.1");
    Visitor second = registered("10.0.0.1");
    Visitor third = registered("10.0.0.1");
    assertTrue(connectionLimiter.refused(first));
    assertTrue(connectionLimiter.refused(second));
    assertFalse(connectionLimiter.refused(third), "two of an address may read why");
    assertEquals(2, connectionLimiter.present());
    assertNull(arrive("10.0.0.1").told);
    turnedAway(first, "was the oldest");
    assertTrue(connectionLimiter.refused(second), "it has its place already");
  }
}

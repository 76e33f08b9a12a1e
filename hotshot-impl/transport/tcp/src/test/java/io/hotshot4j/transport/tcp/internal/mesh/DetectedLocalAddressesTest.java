package io.hotshot4j.transport.tcp.internal.mesh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DetectedLocalAddressesTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final InetAddress FIRST =
      NetUtil.createInetAddressFromIpAddressString("192.0.2.1");
  private static final InetAddress SECOND =
      NetUtil.createInetAddressFromIpAddressString("192.0.2.2");
  private static final List<InetAddress> OWN = List.of(FIRST, SECOND, LOOPBACK);

  private static DetectedLocalAddresses some(InetAddress... local) {
    return new DetectedLocalAddresses(List.of(local), List.of("late.invalid"));
  }

  private static DetectedLocalAddresses all(InetAddress... local) {
    return new DetectedLocalAddresses(List.of(local), List.of());
  }

  @Test
  void startsWhereItListenedBeforeWhileNamesAreMissing() {
    assertEquals(FIRST, some().initial(Optional.of(FIRST)));
    assertEquals(FIRST, some(LOOPBACK).initial(Optional.of(FIRST)));
    assertEquals(SECOND, some(SECOND).initial(Optional.of(FIRST)));
    assertEquals(LOOPBACK, all(LOOPBACK).initial(Optional.of(FIRST)));
    assertEquals(LOOPBACK, some().initial(Optional.empty()));
  }

  @Test
  void leavesLoopbackAsSoonAsOneNameResolves() {
    assertEquals(Optional.empty(), some().insteadOf(LOOPBACK, OWN));
    assertEquals(Optional.empty(), some(LOOPBACK).insteadOf(LOOPBACK, OWN));
    assertEquals(Optional.of(FIRST), some(FIRST, LOOPBACK).insteadOf(LOOPBACK, OWN));
  }

  @Test
  void followsAnInterfaceThatAppearsOrAnAddressThatChanges() {
    assertEquals(Optional.of(SECOND), all(SECOND).insteadOf(FIRST, OWN));
    assertEquals(Optional.of(SECOND), some(SECOND).insteadOf(FIRST, List.of(SECOND, LOOPBACK)));
  }

  @Test
  void staysWhileItsInterfaceIsInUseOrNamesAreMissing() {
    assertEquals(Optional.empty(), all(SECOND, FIRST).insteadOf(FIRST, OWN));
    assertEquals(Optional.empty(), some(LOOPBACK).insteadOf(FIRST, OWN));
    assertEquals(Optional.empty(), some(SECOND).insteadOf(FIRST, OWN));
  }
}

package io.hotshot4j.program.internal.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.support.internal.file.FileDescriptorBudget;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.ByteArrayEndPoint;
import org.eclipse.jetty.io.Connection;
import org.junit.jupiter.api.Test;

class ConnectionBoundsTest {
  private static Connection connection() {
    var socket =
        new ByteArrayEndPoint() {
          @Override
          public SocketAddress getRemoteSocketAddress() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
          }
        };
    return new AbstractConnection(socket, Runnable::run) {
      @Override
      public void onFillable() {}
    };
  }

  @Test
  void aLowLimitOnOpenFilesReducesTheTotalAndEachClientsShare() {
    var wanted = new Quota(4_036, 1_924);
    assertEquals(new Quota(337, 160), HttpBounds.within(new FileDescriptorBudget(1_024), wanted));
    assertEquals(wanted, HttpBounds.within(new FileDescriptorBudget(16_384), wanted));
  }

  @Test
  void requestsLeaveAQuarterOfASmallTotalToProbes() {
    var bounds = new ConnectionBounds(new Quota(8, 8), TrustedProxies.NONE);
    List<Connection> six = Stream.generate(ConnectionBoundsTest::connection).limit(6).toList();
    for (Connection each : six) {
      bounds.onOpened(each);
      assertFalse(bounds.isCrowded());
      bounds.hold(each);
    }
    assertTrue(bounds.isCrowded());
    bounds.release(six.getFirst());
    assertFalse(bounds.isCrowded());
  }
}

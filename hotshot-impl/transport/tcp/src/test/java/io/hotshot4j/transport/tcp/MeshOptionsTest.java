package io.hotshot4j.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.support.internal.file.FileDescriptorBudget;
import io.hotshot4j.support.internal.transport.LocalAddresses;
import io.hotshot4j.transport.TransportException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class MeshOptionsTest {
  private static void rejects(String part, Executable call) {
    String message =
        String.valueOf(assertThrows(IllegalArgumentException.class, call).getMessage());
    assertTrue(message.contains(part), message);
  }

  @Test
  void addressesAreParsedAndPrinted() {
    assertEquals(new PeerAddress("::1", 50_100), PeerAddress.parse(" [::1]:50100 "));
    for (String text : List.of("node-1.example:1", "10.0.0.1:65535", "[fe80::1%eth0]:9")) {
      assertEquals(text, PeerAddress.parse(text).toString());
    }
    for (String text : List.of("", "node", "::1:5", "node:", "tcp://node:5")) {
      rejects("'" + text + "' is not a peer address such as", () -> PeerAddress.parse(text));
    }
    rejects("port 65536 is not between 1 and 65535", () -> PeerAddress.parse("node:65536"));
    rejects("port 0 is not between", () -> PeerAddress.parse("node:0"));
    rejects("the value is not", () -> PeerAddress.parse("tcp://user:secret@node:5"));
  }

  @Test
  void optionsSayWhatIsAllowed() {
    try (Networks network = new Networks(1)) {
      MeshOptions options = network.options(0);
      rejects("between 0 and 65535", () -> options.withPort(-1));
      rejects("0 to 1024, not 1025", () -> options.withObservers(1_025));
      rejects("must not be negative", () -> options.withPiecesFrom(-1));
      rejects("without a scheme", () -> options.withHost("http://node"));
      rejects(
          "at most 8",
          () -> options.withAdvertised(Collections.nCopies(9, new PeerAddress("a", 1))));
      MeshOptions taken = options.withPort(network.open(options).address().port());
      Exception failure = assertThrows(TransportException.class, () -> network.open(taken));
      assertTrue(String.valueOf(failure.getMessage()).contains("Choose another port"));
    }
  }

  @Test
  void observersAndHandshakesFitTheLimitOnOpenFiles() {
    try (Networks network = new Networks(1)) {
      MeshOptions options = network.options(0).withObservers(1_024);
      var few = new FileDescriptorBudget(1_024);
      assertEquals(19, options.settings(few).observers());
      assertEquals(76 - 2 * 19, options.settings(few).handshakes());
      assertEquals(76, options.withObservers(0).settings(few).handshakes());
      assertEquals(403, options.settings(new FileDescriptorBudget(16_384)).observers());
      assertEquals(1_024, options.settings(new FileDescriptorBudget(65_536)).observers());
    }
  }

  /** Opens no connection. */
  @Test
  void announcedLoopbackAddressesAreOnlyForNodesOnLoopback() throws Exception {
    byte[] mapped = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1, 127, 0, 0, 1};
    for (InetAddress local :
        List.of(InetAddress.getLoopbackAddress(), Inet6Address.getByAddress(null, mapped, 0))) {
      assertFalse(LocalAddresses.mayDial(local, false), local.toString());
      assertTrue(LocalAddresses.mayDial(local, true));
    }
  }
}

package io.hotshot4j.transport.tcp.internal.mesh;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PeerDialerTest {
  private static List<Endpoint> at(String... hosts) {
    return Stream.of(hosts).map(host -> new Endpoint(host, 1)).toList();
  }

  @Test
  void loopbackCountsOnlyIfAMemberAnnouncesNothingElse() {
    assertEquals(
        at("192.0.2.1", "a.invalid"),
        PeerDialer.worthDialing(at("192.0.2.1", "::1", "127.0.1.1", "a.invalid")));
    assertEquals(at("127.0.0.1"), PeerDialer.worthDialing(at("127.0.0.1")));
  }
}

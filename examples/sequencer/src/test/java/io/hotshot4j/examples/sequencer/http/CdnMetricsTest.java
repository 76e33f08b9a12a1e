package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.sequencer.metrics.CdnMeters;
import io.hotshot4j.program.internal.cli.Version;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

/** The CDN server's metrics port has the limits of the API. */
class CdnMetricsTest {
  @Test
  void anUnfinishedRequestDelaysNoOther() throws Exception {
    InetAddress local = InetAddress.getByName("127.0.0.1");
    try (CdnServer relay =
            CdnServer.start(CdnServerOptions.of(0, 1).withAddress(local), Ed25519.verifier());
        CdnMeters meters = new CdnMeters(relay, new InetSocketAddress(local, 0));
        RawClient stalled = new RawClient(meters.port());
        RawClient scraper = new RawClient(meters.port())) {
      assertEquals(200, stalled.send("GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n").status());
      stalled.send("GET /metrics HTTP/1.1\r\n");
      String response = scraper.send("GET /metrics HTTP/1.0\r\nHost: localhost\r\n\r\n").rest();
      assertTrue(response.contains("\nhotshot_cdn_members_expected 1.0\n"), response);
      assertTrue(response.contains("\nhotshot_cdn_epoch 0.0\n"), response);
      assertTrue(response.contains("Cache-Control: no-store"), response);
      String labels = "commit=\"%s\",version=\"%s\"".formatted(Version.commit(), Version.number());
      assertTrue(response.contains("\nhotshot_build_info{" + labels + "} 1"), response);
      try (RawClient operator = new RawClient(meters.port())) {
        String answer = operator.send("GET /version HTTP/1.0\r\nHost: localhost\r\n\r\n").rest();
        assertTrue(answer.contains("\"version\":\"" + Version.current() + "\""), answer);
      }
      InetSocketAddress taken = new InetSocketAddress(local, meters.port());
      assertThrows(IOException.class, () -> new CdnMeters(relay, taken));
    }
  }
}

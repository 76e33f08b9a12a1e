package io.hotshot4j.chaos.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class RelayedFramesTest {
  /** Type, sender, receiver or topic, and payload. The filter rejects the payload ff. */
  private static final String DIRECT = "00000007" + "10" + "02aaaa" + "01bb" + "01";

  private static final String REJECTED_DIRECT = "00000007" + "10" + "02aaaa" + "01bb" + "ff";
  private static final String REJECTED_BROADCAST = "00000006" + "11" + "01aa" + "01cc" + "ff";
  private static final String PING = "00000002" + "0a" + "ff";

  @Test
  void onlyRejectedPayloadsAreLeftOut() throws IOException {
    assertEquals(PING + DIRECT, filter(REJECTED_DIRECT + PING + REJECTED_BROADCAST + DIRECT));
  }

  @Test
  void anIncompleteLastFrameIsLeftOut() throws IOException {
    for (int end = 0; end < DIRECT.length(); end += 2) {
      assertEquals(PING, filter(PING + DIRECT.substring(0, end)));
    }
  }

  @Test
  void otherProtocolsEndTheConnection() {
    assertThrows(IOException.class, () -> filter("ffffffff"));
    assertThrows(IOException.class, () -> filter("00000003" + "10" + "02aa"));
  }

  private static String filter(String hex) throws IOException {
    var in = new ByteArrayInputStream(HexFormat.of().parseHex(hex));
    try (var frames = new RelayedFrames(in, payload -> payload.length != 1 || payload[0] != -1)) {
      return HexFormat.of().formatHex(frames.readAllBytes());
    }
  }
}

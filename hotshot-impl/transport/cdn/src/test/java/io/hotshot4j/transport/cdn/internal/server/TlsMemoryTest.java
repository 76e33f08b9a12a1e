package io.hotshot4j.transport.cdn.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.tiers.Loopback;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.RawPeer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A server with a heap of 24 MiB, which ends if that runs out. Clients that leave it with
 * unfinished TLS state keep no full block from going from member to member.
 */
@Tag("slow")
class TlsMemoryTest {
  private static final byte[] TOPIC = "all".getBytes(StandardCharsets.US_ASCII);
  private static final int RECORD_BYTES = 1 << 14;

  private final List<AutoCloseable> open = new ArrayList<>();
  private final ServerProcess server =
      new ServerProcess(
          2, "-Xmx24m", "-XX:MaxDirectMemorySize=64m", "-XX:+ExitOnOutOfMemoryError", "-Dtls=true");

  TlsMemoryTest() throws IOException {
    open.add(server);
  }

  private <T extends AutoCloseable> T closing(T resource) {
    open.addFirst(resource);
    return resource;
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable resource : open) {
      resource.close();
    }
  }

  private RawPeer peer(int seed) throws IOException, DecodeException {
    return closing(RawPeer.overTls(server.port, seed));
  }

  private void membersExchangeBlocks() throws IOException, DecodeException {
    RawPeer sender = peer(1).register();
    RawPeer bulk =
        peer(0).authenticate(CdnTrafficLane.BULK, peer(0).register().subscribe().session);
    sender.relay(CdnWireFormat.BROADCAST, sender.peer(), TOPIC, CdnWireFormat.MAX_PAYLOAD);
    assertTrue(bulk.next(CdnWireFormat.BROADCAST).length() > CdnWireFormat.MAX_PAYLOAD);
    assertEquals(List.of(), server.output().stream().filter(it -> it.contains("Memory")).toList());
  }

  /**
   * Each sends most of a long hello, and most of another record. 900 of them would fill the heap.
   */
  @Test
  void handshakesNeverEnd() throws IOException, DecodeException {
    ByteBuffer hello = ByteBuffer.allocate(2 * RECORD_BYTES - 1_000);
    hello.put(new byte[] {22, 3, 3}).putShort((short) 15_000).putInt(1 << 24 | 32_000);
    hello.position(15_005).put(new byte[] {22, 3, 3}).putShort((short) RECORD_BYTES).clear();
    Loopback.assumeSecondAddress();
    for (int i = 0; i < 900; i++) {
      Socket socket = closing(new Socket());
      // Each of 15 addresses stays within its own limit of 64 handshakes.
      socket.bind(new InetSocketAddress("127.0.0." + (2 + i % 15), 0));
      socket.connect(new InetSocketAddress("127.0.0.1", server.port));
      try {
        socket.getOutputStream().write(hello.array(), 0, 15_005 + RECORD_BYTES);
      } catch (IOException _) {
        // The server has closed the connection, as it may.
      }
    }
    membersExchangeBlocks();
  }

  @Test
  void observersGetOnlyThePlacesThatFitTheHeap() throws IOException, DecodeException {
    int admitted = 0;
    try {
      for (; admitted < 100; admitted++) {
        peer(100 + admitted).register();
      }
    } catch (AssertionError refused) {
      assertTrue(
          String.valueOf(refused.getMessage()).contains("observer limit"), refused.toString());
    }
    assertTrue(
        admitted > 0 && 2L * admitted * ServerTls.CONNECTION_BYTES <= (24 << 20) / 4,
        "" + admitted);
    membersExchangeBlocks();
  }
}

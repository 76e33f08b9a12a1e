package io.hotshot4j.transport.cdn.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.RawPeer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A server in a JVM with 64 MiB of direct memory: whatever strangers do with it, full blocks go
 * from member to member.
 */
@Tag("slow")
@ParameterizedClass(name = "TLS: {0}")
@ValueSource(booleans = {false, true})
class DirectMemoryTest {
  private static final byte[] TOPIC = "all".getBytes(StandardCharsets.US_ASCII);
  private static final int STRANGERS = 80;
  private static final int MEMBERS = 16;

  private final List<AutoCloseable> open = new ArrayList<>();
  private final boolean usesTls;
  private final ServerProcess server;
  private final RawPeer sender;
  private final RawPeer receiver;
  private final RawPeer bulk;

  DirectMemoryTest(boolean usesTls) throws IOException, DecodeException {
    this.usesTls = usesTls;
    server =
        new ServerProcess(MEMBERS, "-Xmx256m", "-XX:MaxDirectMemorySize=64m", "-Dtls=" + usesTls);
    open.add(server);
    sender = peer(1).register();
    receiver = peer(0).register().subscribe();
    bulk = peer(0).authenticate(CdnTrafficLane.BULK, receiver.session);
  }

  private RawPeer peer(int seed) throws IOException, DecodeException {
    RawPeer peer = usesTls ? RawPeer.overTls(server.port, seed) : new RawPeer(server.port, seed);
    open.add(0, peer);
    return peer;
  }

  @BeforeEach
  void blocksArrive() throws IOException {
    for (int i = 0; i < 10; i++) {
      sender.relay(CdnWireFormat.BROADCAST, sender.peer(), TOPIC, CdnWireFormat.MAX_PAYLOAD);
      assertTrue(bulk.next(CdnWireFormat.BROADCAST).length() > CdnWireFormat.MAX_PAYLOAD);
    }
  }

  private void serverIsWell() throws IOException, DecodeException {
    blocksArrive();
    RawPeer newcomer = peer(2).register();
    newcomer.relay(CdnWireFormat.BROADCAST, newcomer.peer(), TOPIC, CdnWireFormat.MAX_PAYLOAD);
    assertTrue(bulk.next(CdnWireFormat.BROADCAST).length() > CdnWireFormat.MAX_PAYLOAD);
    List<String> complaints =
        server.output().stream()
            .filter(line -> line.contains("Memory") || line.contains("unexpected"))
            .toList();
    assertEquals(List.of(), complaints);
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable resource : open) {
      resource.close();
    }
  }

  private static void sendIfPossible(RawPeer peer, byte[] bytes) {
    try {
      peer.sendRaw(bytes);
    } catch (IOException _) {
      // The server has closed the connection, as it should.
    }
  }

  /** More than there is memory for: nobody's is lost, and who reads them is not cut off. */
  @Test
  void membersSendFullBlocksAtTheSameTime() throws Exception {
    List<RawPeer> members = new ArrayList<>();
    for (int i = 3; i < MEMBERS; i++) {
      members.add(peer(i).register());
    }
    ExecutorService lines = Executors.newCachedThreadPool();
    open.add(0, lines::shutdownNow);
    List<Future<?>> sending = new ArrayList<>();
    for (RawPeer member : members) {
      sending.add(
          lines.submit(() -> {
            member.relay(CdnWireFormat.BROADCAST, member.peer(), TOPIC, CdnWireFormat.MAX_PAYLOAD);
            return null;
          }));
    }
    Set<Bytes> senders = new HashSet<>();
    for (int i = 0; i < members.size(); i++) {
      senders.add(bulk.next(CdnWireFormat.BROADCAST).slice(1, 32));
    }
    assertEquals(members.size(), senders.size());
    for (Future<?> line : sending) {
      line.get();
    }
    serverIsWell();
  }

  /** A frame that never ends, from clients that have registered and others that have not. */
  @Test
  void strangersHoldBackTheEndOfTheirFrames() throws IOException, DecodeException {
    byte[] unfinished = new byte[4 + CdnWireFormat.LIMIT_AFTER - 1];
    byte[] length = new CanonicalWriter(4).i32(CdnWireFormat.LIMIT_AFTER).toBytes().toByteArray();
    System.arraycopy(length, 0, unfinished, 0, length.length);
    for (int i = 0; i < STRANGERS; i++) {
      RawPeer stranger = peer(100 + i);
      sendIfPossible(
          i % 2 == 0 ? stranger.authenticate(CdnTrafficLane.CONTROL, 0) : stranger.register(),
          unfinished);
    }
    serverIsWell();
  }

  @Test
  void observersReadNothing() throws IOException, DecodeException {
    for (int i = 0; i < STRANGERS / 3; i++) {
      RawPeer observer = peer(100 + i).register().subscribe();
      peer(100 + i).authenticate(CdnTrafficLane.BULK, observer.session);
      sender.relay(CdnWireFormat.BROADCAST, sender.peer(), TOPIC, CdnWireFormat.MAX_PAYLOAD);
      bulk.next(CdnWireFormat.BROADCAST);
    }
    serverIsWell();
  }
}

package io.hotshot4j.transport.cdn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.RawPeer;
import io.hotshot4j.transport.cdn.internal.server.RelayServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The server takes the limit on frames from the latest epoch that it has verified. */
class RaisedLimitsTest extends CdnTestBase {
  private static final int RAISED = 8 << 20;

  private final Ends ends = new Ends(0, 1);

  private CdnServer configured(int port) {
    return server(port, 2, options -> options.withGenesis(ends.genesis()));
  }

  private Node member(int seed, int port) {
    return closing(Node.connect(seed, port, it -> it.withStoredGenesis(ends.genesis()))).start();
  }

  private static Optional<String> problem(Node node, int blockBytes) {
    return node.client.transport().blockLimitProblem(blockBytes);
  }

  private static SendResult sendBlock(Node from, Node to) {
    return from.client.transport().send(to.peer(), ByteBuffer.allocate(RAISED));
  }

  private static void assertBlockArrives(Node from, Node to) {
    Await.until(
        "a large block",
        () -> sendBlock(from, to) != SendResult.UNREACHABLE && !to.inbox.frames.isEmpty());
    assertEquals(RAISED, to.inbox.next().bytes().remaining());
  }

  @Test
  void largeFramesPassOnlyOnceTheEpochHasEnded() {
    CdnServer server = configured(0);
    Node sender = member(0, server.port());
    Node receiver = member(1, server.port());
    sender.awaitPeers(receiver);
    Await.until(
        "the bulk connection",
        () ->
            sender.client.transport().send(receiver.peer(), ByteBuffer.allocate(100_000))
                == SendResult.SENT);
    sender.client.transport().onBlockLimit(RAISED);
    assertEquals(Optional.empty(), problem(sender, RAISED));
    assertEquals(SendResult.UNREACHABLE, sendBlock(sender, receiver));

    receiver.learn(ends.raise(RAISED).last());
    Await.until("the server's new limit", () -> sendBlock(sender, receiver) == SendResult.SENT);
    assertFalse(sender.heard.stream().anyMatch(it -> it.startsWith("disconnected")));
  }

  @Test
  void aClientThatIsBehindSkipsALargeFrameAndLosesNoOther() {
    CdnServer server = configured(0);
    Node sender = member(0, server.port());
    Node behind = member(1, server.port());
    Transport transport = sender.client.transport();
    Await.until(
        "both bulk connections",
        () ->
            transport.send(behind.peer(), ByteBuffer.allocate(20_000)) == SendResult.SENT
                && !behind.inbox.frames.isEmpty());
    sender.learn(ends.raise(RAISED).last());
    transport.onBlockLimit(RAISED);
    Await.until("the server's new limit", () -> sendBlock(sender, behind) == SendResult.SENT);
    transport.send(behind.peer(), ByteBuffer.allocate(30_000));
    int length;
    do {
      length = behind.inbox.next().bytes().remaining();
    } while (length == 20_000);
    assertEquals(30_000, length);
  }

  @Test
  void theServerRefusesAFrameAboveTheLimitOfTheEpoch() throws IOException, DecodeException {
    CdnServer server = configured(0);
    assertRefuses(server, CdnWireFormat.maxPayload(4 << 20));
    member(0, server.port()).learn(ends.raise(RAISED).last());
    Await.until("epoch 2", () -> server.membership().orElseThrow().epoch().value() == 2);
    assertRefuses(server, CdnWireFormat.maxPayload(RAISED));
  }

  private void assertRefuses(CdnServer server, int maxPayload) throws IOException, DecodeException {
    try (RawPeer control = new RawPeer(server.port(), 1).register();
        RawPeer bulk = new RawPeer(server.port(), 1)) {
      bulk.authenticate(CdnTrafficLane.BULK, control.session);
      int limit = CdnWireFormat.limitAfter(maxPayload);
      bulk.sendRaw(new CanonicalWriter(4).i32(limit + 1).toBytes().toByteArray());
      ControlMessages.Close close = bulk.closeReason();
      assertEquals(CloseReason.PROTOCOL, close.reason());
      assertTrue(close.text().endsWith("1 to " + limit), close.text());
    }
  }

  @Test
  void aRestartedServerLearnsTheLimitFromItsClients() {
    CdnServer server = configured(0);
    List<Node> nodes = List.of(member(0, server.port()), member(1, server.port()));
    ends.raise(RAISED).then(0, 1);
    nodes.forEach(node -> ends.all.forEach(node::learn));
    server.close();
    nodes.forEach(node -> node.awaitHeardPart("disconnected"));
    assertEquals(Optional.empty(), problem(nodes.getFirst(), RAISED), "the limit is not rising");
    assertTrue(problem(nodes.getFirst(), RAISED + 1).orElseThrow().contains("not connected"));
    server(server.port(), 2, options -> options);
    assertBlockArrives(nodes.getFirst(), nodes.getLast());
  }

  @Test
  void aServerWithTooLittleMemoryHoldsUpARaise() {
    // The members' part of 64 MiB of direct memory.
    RelayServer server = closing(TestServer.start(ends.genesis(), 40 << 20));
    Node member = member(0, server.port());
    assertEquals(Optional.empty(), problem(member, RAISED));
    assertEquals(
        Optional.of(
            "its CDN server has too little memory for blocks of 8388609 bytes; restart the server"
                + " with -XX:MaxDirectMemorySize=65m or more"),
        problem(member, RAISED + 1));
  }

  @Test
  void aServerThatCannotVerifyTheNextEndHoldsUpARaise() {
    Node member = member(0, configured(0).port());
    member.learn(ends.then(SigningDomain.NEWEST_VERSION + 1, 1, new int[] {0, 1}).last());
    Await.until("a problem", () -> problem(member, RAISED).orElse("").contains("upgrade"));
  }

  @Test
  void aClientOfVersion3GetsNoFrameThatItDoesNotKnow() throws IOException, DecodeException {
    CdnServer server = configured(0);
    Node member = member(0, server.port());
    try (RawPeer old = new RawPeer(server.port(), 1, 3).register().subscribe()) {
      member.learn(ends.raise(RAISED).last());
      Await.until("epoch 2", () -> server.membership().orElseThrow().epoch().value() == 2);
      server.status(); // Waits until the server has told its clients.
      server.close();
      for (int type = 0; type != CdnWireFormat.CLOSE; type = old.next().type()) {
        assertNotEquals(CdnWireFormat.LIMITS, type);
      }
    }
  }
}

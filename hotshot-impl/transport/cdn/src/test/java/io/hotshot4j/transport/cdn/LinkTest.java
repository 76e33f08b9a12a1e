package io.hotshot4j.transport.cdn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.transport.ReportingTransport;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What happens to connections that die, hang, fill up or are made twice. */
class LinkTest extends CdnTestBase {
  private static final CdnTimeouts LONG_TIMEOUTS =
      new CdnTimeouts(Duration.ofSeconds(5), Duration.ofSeconds(1), Duration.ofMinutes(1));

  @Test
  void n14_theProcessThatRunsKeepsItsKeyAndTheOtherComesAfterIt() {
    CdnServer server = server(2);
    List<Node> nodes = network(server, 2);
    Node running = nodes.get(1);
    Node second = node(1, server);
    second.awaitHeardPart("this key is in use by another process, at 127.0.0.1:");
    running.send(nodes.get(0).peer(), "still here");
    nodes.get(0).inbox.expect(running.peer(), "still here");
    assertFalse(running.heard.stream().anyMatch(item -> item.startsWith("disconnected")));
    running.close();
    second.start().awaitPeers(nodes.get(0));
  }

  @Test
  void n14_theProcessThatWaitsForTheStartKeepsItsKey() {
    CdnServer server = server(2);
    Node first = node(1, server);
    first.awaitHeard("1/2");
    Node second = node(1, server);
    second.awaitHeardPart("this key is in use");
    node(0, server);
    assertTrue(first.network().founding());
    assertFalse(second.client.network().toCompletableFuture().isDone());
  }

  /** A process that hangs, or whose machine is gone: nobody closes its connection. */
  @Test
  @Tag("slow") // Waits for real timeouts.
  void n14_whoDoesNotAnswerLosesTheKeyAndComesBackAfterTheOther() {
    CdnServer server = server(2, options -> options.withTimeouts(LONG_TIMEOUTS));
    StallableProxy proxy = closing(new StallableProxy(server.port()));
    Node near = node(0, server);
    Node hanging =
        closing(
            Node.connect(
                1,
                server.port(),
                options ->
                    CdnClientOptions.of(proxy.address(), options.signer(), 0)
                        .withTimeouts(Node.QUICK)));
    near.start();
    hanging.start().awaitPeers(near);
    AtomicReference<String> problem = new AtomicReference<>("");
    ((ReportingTransport) hanging.client.transport()).reportTo(why -> problem.set(why.orElse("")));
    proxy.stall();
    Node second = node(1, server);
    second.start().awaitPeers(near);
    proxy.recover();
    hanging.awaitHeardPart("this key is in use");
    assertTrue(String.valueOf(problem.get()).contains("this key is in use"), problem::get);
    second.close();
    hanging.awaitPeers(near);
    assertEquals("", problem.get());
  }

  @Test
  @Tag("slow") // Waits for real timeouts.
  void n09_halfOpenConnectionIsFoundByBothEnds() {
    CdnServer server = server(2);
    Node near = node(0, server);
    StallableProxy proxy = closing(new StallableProxy(server.port()));
    Node far =
        closing(
            Node.connect(
                1,
                server.port(),
                options ->
                    CdnClientOptions.of(proxy.address(), options.signer(), 0)
                        .withTimeouts(Node.QUICK)));
    near.start();
    far.start();
    near.awaitPeers(far);
    far.awaitPeers(near);
    proxy.stall();
    Await.until("the server's finding", () -> !near.inbox.present.contains(far.peer()));
    Await.until("the client's finding", () -> !far.inbox.present.contains(near.peer()));
    far.awaitHeardPart("nothing received for 2000 ms");
    proxy.recover();
    near.awaitPeers(far);
    far.awaitPeers(near);
    near.send(far.peer(), "welcome back");
    far.inbox.expect(near.peer(), "welcome back");
  }

  @Test
  void n10_serverThatAcceptsAndSaysNothingIsLeft() throws IOException {
    try (ServerSocket mute = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
      CdnTimeouts shortTimeouts =
          new CdnTimeouts(Duration.ofMillis(200), Duration.ofMillis(100), Duration.ofSeconds(2));
      Node node =
          closing(
              Node.connect(
                  1,
                  mute.getLocalPort(),
                  options ->
                      CdnClientOptions.of(
                              new CdnAddress("127.0.0.1", mute.getLocalPort()), options.signer(), 0)
                          .withTimeouts(shortTimeouts)));
      for (int attempts = 0; attempts < 2; attempts++) {
        try (Socket attempt = mute.accept()) {
          assertTrue(attempt.isConnected());
          node.awaitHeardPart("within 200 ms");
        }
      }
    }
  }

  @Test
  void fullQueuesPushBackAndNeverBlock() {
    CdnServer server = server(2);
    Node near = node(0, server);
    StallableProxy proxy = closing(new StallableProxy(server.port()));
    Node far =
        closing(
            Node.connect(
                1,
                server.port(),
                options ->
                    CdnClientOptions.of(proxy.address(), options.signer(), 0)
                        .withTimeouts(LONG_TIMEOUTS)
                        .withQueues(new CdnQueues(64 << 10, 8 << 20))));
    Transport transport = far.client.transport();
    near.start();
    far.start();
    far.awaitPeers(near);
    ByteBuffer small = ByteBuffer.allocate(8 << 10);
    ByteBuffer large = ByteBuffer.allocate(1 << 20);
    Await.until("the bulk connection", () -> transport.send(near.peer(), large) == SendResult.SENT);
    proxy.stall();
    // Sockets take some megabytes; after that the queue fills.
    Await.until(
        "back pressure", () -> transport.send(near.peer(), small) == SendResult.BACK_PRESSURED);
    Await.until(
        "back pressure", () -> transport.send(near.peer(), large) == SendResult.BACK_PRESSURED);
    far.close();
  }

  @Test
  void unreachableWhileDisconnected() {
    CdnServer server = server(2);
    List<Node> nodes = network(server, 2);
    server.close();
    Await.until("the loss", () -> nodes.get(0).broadcast("anyone?") == SendResult.UNREACHABLE);
    assertEquals(
        SendResult.UNREACHABLE,
        nodes.get(0).client.transport().send(nodes.get(1).peer(), ByteBuffer.allocate(1 << 20)));
  }
}

package io.hotshot4j.transport.nats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.transport.SendResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a transport does when real servers fail, shut down or cut it off. */
@Tag("slow")
class ServersTest {
  @RegisterExtension final Nodes nodes = new Nodes();

  private static NatsServer clustered(String maxPayload, NatsServer... earlier) throws IOException {
    String routes =
        Stream.of(earlier)
            .map(server -> "\"nats://127.0.0.1:" + server.routePort() + "\"")
            .collect(Collectors.joining(", "));
    String cluster =
        Guide.block("network/networking.md", "text")
            .replaceFirst("listen: .*", "listen: \"127.0.0.1:-1\"")
            .replaceFirst("routes: .*", "routes: [" + routes + "]");
    assertFalse(cluster.contains("example"), cluster);
    return NatsServer.start("max_payload: " + maxPayload + "\n" + cluster);
  }

  @Test
  void nodesOutliveALameDuckAndAKilledServerWhateverTheirLimits() throws Exception {
    try (NatsServer small = clustered("4KB");
        NatsServer killed = clustered("1MB", small);
        NatsServer lame = clustered("64KB", small, killed)) {
      // Each node is given one server, and learns the others from it.
      Nodes.Node a = nodes.start(0, small.url());
      Nodes.Node b = nodes.start(1, killed.url());
      Nodes.Node c = nodes.start(2, lame.url());
      Nodes.meet(a, b, c);
      Nodes.meet(b, c);
      b.reaches(a, 600_000);
      a.reaches(c, 600_001);
      c.reaches(a, 20_000);

      Nodes.await("the end of any survey", () -> lame.clients() == 2);
      lame.signal("USR2");
      List<Bytes> sent = new ArrayList<>();
      // The server itself would keep them for ten seconds.
      Nodes.await(
          "the lame duck's clients to leave",
          () -> {
            Bytes frame = Nodes.random(100 + sent.size());
            sent.add(frame);
            assertEquals(SendResult.SENT, a.transport.send(Nodes.peer(2), frame.toFrame()));
            assertEquals(SendResult.SENT, c.transport.send(Nodes.peer(0), frame.toFrame()));
            return lame.clients() == 0;
          });
      for (Nodes.Node node : List.of(a, c)) {
        Nodes.await("every frame", () -> node.frames.containsAll(sent));
        assertEquals(sent.size(), node.frames.stream().filter(sent::contains).count());
      }

      assertTrue(killed.clients() >= 2);
      killed.kill();
      b.reaches(a, 600_002);
      a.reaches(b, 600_003);
      c.reaches(b, 10_000);
      b.reaches(c, 10);
      for (Nodes.Node node : List.of(a, b, c)) {
        assertEquals(List.of(), node.departures);
        assertEquals(Optional.empty(), node.problem);
      }
      assertFalse(small.log().contains("maximum payload"), small.log());
      nodes.close();
    }
  }

  @Test
  void aNodeWaitsForItsServerAndReportsWhy() {
    NatsServer first = NatsServer.start("");
    Nodes.Node a;
    try (first) {
      a = nodes.start(0, first.url());
      Nodes.await("the start", a.started::isDone);
    }
    Nodes.Node b = nodes.start(1, first.url());
    for (Nodes.Node node : List.of(a, b)) {
      Nodes.await("a report", () -> node.problem.orElse("").contains("connect to " + first.url()));
    }
    assertFalse(b.started.isDone());
    try (NatsServer second = NatsServer.start(first.port, "")) {
      Nodes.meet(a, b);
      a.reaches(b, 100_000);
      Nodes.await("the end of the problem", () -> a.problem.isEmpty() && b.problem.isEmpty());
      assertEquals(4, second.clients());
    }
  }

  @Test
  void aSlowConsumerStillGetsSmallFramesAndComesBack() {
    try (NatsServer server =
        NatsServer.start("max_payload: 64KB, max_pending: 1MB, write_deadline: 100ms")) {
      Nodes.Node a = nodes.start(0, server.url());
      Nodes.Node slow = nodes.start(1, server.url());
      Nodes.Node c = nodes.start(2, server.url());
      Nodes.meet(slow, a, c);
      Semaphore gate = new Semaphore(0);
      slow.onFrame =
          () -> {
            slow.onFrame = () -> {};
            gate.acquireUninterruptibly();
          };
      Bytes payload = Nodes.random(1 << 20);
      try {
        Nodes.await(
            "the server to cut the node off",
            () -> {
              a.transport.send(Nodes.peer(1), payload.toFrame());
              return server.log().contains("Slow Consumer");
            });
        c.reaches(slow, 100);
      } finally {
        gate.release();
      }
      a.reaches(slow, 100_000);
      assertEquals(List.of(), a.departures);
    }
  }

  @Test
  void aServerWithATinyPayloadLimitIsRefused() {
    try (NatsServer server = NatsServer.start("max_payload: 1024")) {
      assertTrue(nodes.start(0, server.url()).refusal().contains("max_payload is 1024"));
    }
  }

  @Test
  void theSignerSignsOnceAndTheCommitteeIsFollowed() {
    CryptoSuite crypto = Nodes.crypto(7);
    AtomicInteger calls = new AtomicInteger();
    Signer failingOnce =
        new Signer() {
          @Override
          public PublicKey publicKey() {
            return crypto.signer().publicKey();
          }

          @Override
          public CompletionStage<Signature> sign(Statement statement) {
            return calls.incrementAndGet() == 1
                ? CompletableFuture.failedFuture(new IOException("the HSM is busy"))
                : crypto.signer().sign(statement);
          }
        };
    try (NatsServer server = NatsServer.start("")) {
      Nodes.Node observer = nodes.start(8, server.url());
      Nodes.Node joining =
          nodes.start(
              7,
              NatsOptions.of(
                      Nodes.genesis(0, 1, 2),
                      new CryptoSuite(failingOnce, crypto.verifier(), crypto.quorums()),
                      List.of(server.url()))
                  .withObservers(_ -> true));
      Nodes.await("the start", joining.started::isDone);
      assertEquals(Set.of(), joining.present);
      joining.transport.onEpochEnd(end(7).encoded().toFrame());
      // The observer knows only the founders, who are gone.
      Nodes.meet(joining, observer);
      observer.reaches(joining, 100_000);
      assertEquals(2, calls.get());
      assertThrows(
          IllegalArgumentException.class,
          () -> joining.transport.onEpochEnd(ByteBuffer.allocate(3)));
    }
  }

  /** Returns an end of the first epoch. A transport trusts its node, so no proof is needed. */
  private static EpochEnd end(int... next) {
    Genesis genesis = Nodes.genesis(0, 1, 2);
    Block root = genesis.block();
    BlockHeader header = root.header().ending(NextEpoch.of(1, Nodes.genesis(next).committee()));
    Block ending = Block.extending(root.leaf(), root.view().plus(1), Epoch.FIRST, header);
    return new EpochEnd(ending, List.of(ending.leaf()), genesis.quorumCertificate());
  }
}

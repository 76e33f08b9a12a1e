package io.hotshot4j.transport.tcp;

import static io.hotshot4j.transport.tcp.Networks.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.tiers.Loopback;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.netty.internal.Dialer;
import io.hotshot4j.transport.tcp.internal.address.AddressFile;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How members find each other, and find each other again. */
@Timeout(30)
class MeshAddressesTest {
  private final Networks network = new Networks(5);

  @AfterEach
  void close() {
    network.close();
  }

  private MeshTransport seededBy(MeshTransport seed, MeshOptions options) {
    return network.open(options.withPeers(List.of(seed.address())));
  }

  @Test
  @Tag("slow")
  void oneSeedLeadsToAllAndLargeBroadcastsTakePieces() throws Exception {
    MeshTransport seed = network.open(network.options(0).withPiecesFrom(0));
    List<MeshTransport> meshes = new ArrayList<>(List.of(seed));
    List<Inbox> inboxes = new ArrayList<>(List.of(Inbox.of(seed)));
    for (int i = 1; i < 5; i++) {
      meshes.add(seededBy(seed, network.options(i)));
      inboxes.add(Inbox.of(meshes.get(i)));
    }
    for (int i = 0; i < 5; i++) {
      int self = i;
      inboxes.get(i).awaitPeers(IntStream.range(0, 5).filter(other -> other != self).toArray());
    }
    inboxes.getFirst().await(() -> meshes.stream().allMatch(MeshAddressesTest::reachesAllDirectly));
    ByteBuffer frame = ByteBuffer.allocate(300_000).put(299_999, (byte) 7);
    seed.broadcast(Inbox.TOPIC, frame);
    for (Inbox inbox : inboxes.subList(1, 5)) {
      inbox.awaitFrame(0, frame);
    }
    assertTrue(seed.status().sentBytes() < 2 * 300_000, seed.status().toString());
  }

  private static boolean reachesAllDirectly(MeshTransport mesh) {
    Set<PeerId> connected = mesh.status().connected();
    return connected.size() == 4 && connected.stream().noneMatch(mesh::isRelayed);
  }

  @Test
  @Tag("slow")
  void membersRestartFromTheirFilesAndFollowOneThatHasMoved(@TempDir Path directory)
      throws Exception {
    MeshOptions zero = network.options(0).withAddressFile(directory.resolve("0"));
    MeshOptions one = network.options(1).withAddressFile(directory.resolve("1"));
    MeshTransport first = network.open(zero);
    MeshTransport second = seededBy(first, one);
    Inbox.of(first);
    Inbox.of(second).await(() -> records(directory.resolve("1")).size() == 2);
    first.close();
    second.close();

    // The first has no usable file, and is found at the port that the second has remembered.
    Files.write(
        directory.resolve("0"), Arrays.copyOf(Files.readAllBytes(directory.resolve("0")), 40));
    first = network.open(zero.withPort(first.address().port()));
    Inbox inbox = Inbox.of(first);
    MeshTransport restarted = network.open(one);
    assertEquals(second.address(), restarted.address());
    Inbox.of(restarted).awaitPeers(0);
    restarted.close();
    inbox.awaitPeers();

    try (ServerSocket taken =
        new ServerSocket(second.address().port(), 1, InetAddress.getLoopbackAddress())) {
      MeshTransport moved = network.open(one);
      assertTrue(moved.address().port() != taken.getLocalPort());
      Inbox.of(moved);
      List<Endpoint> now = List.of(moved.address().endpoint());
      inbox.await(() ->
          records(directory.resolve("0")).stream().anyMatch(each -> each.endpoints().equals(now)));
    }
    network.close();
  }

  private static List<AddressRecord> records(Path file) {
    return AddressFile.read(file).map(AddressFile.Content::records).orElse(List.of());
  }

  private MeshTransport resolving(int port, Endpoint seed, Dialer.Resolver resolver) {
    PeerAddress address = new PeerAddress(seed.host(), seed.port());
    MeshOptions options = network.options(1).withHost("127.0.0.1").withPort(port);
    return network.open(options.withPeers(List.of(address)), 0, resolver);
  }

  @Test
  void aNameIsResolvedAgainAfterAFailure() throws Exception {
    MeshTransport seed = network.mesh(0);
    Inbox.of(seed);
    AtomicBoolean isKnown = new AtomicBoolean();
    Dialer.Resolver resolver =
        host -> {
          if (!isKnown.get()) {
            throw new UnknownHostException(host);
          }
          return new InetAddress[] {InetAddress.getLoopbackAddress()};
        };
    try (MeshTransport mesh =
        resolving(0, new Endpoint("seed.invalid", seed.address().port()), resolver)) {
      Inbox inbox = Inbox.of(mesh);
      inbox.awaitProblem("the host name is unknown");
      isKnown.set(true);
      inbox.awaitPeers(0);
    }
  }

  @Test
  void aNameOfSeveralNodesIsTriedAgainIfItLeadsToThisOne() throws Exception {
    Loopback.assumeSecondAddress();
    MeshTransport other = network.open(network.options(0).withHost("127.0.0.2"));
    Inbox.of(other);
    int port = other.address().port();
    InetAddress[] both = {InetAddress.getByName("127.0.0.1"), InetAddress.getByName("127.0.0.2")};
    try (MeshTransport mesh = resolving(port, new Endpoint("all.invalid", port), _ -> both)) {
      Inbox.of(mesh).awaitPeers(0);
    }
  }

  @Test
  @Tag("slow")
  void membersThatMetAtTheCdnServerOutliveIt() throws Exception {
    FallbackTransport first = network.fallback(0);
    FallbackTransport second = network.fallback(1);
    Inbox.of(first);
    Inbox inbox = Inbox.of(second);
    Optional<FallbackTransport.Path> direct = Optional.of(FallbackTransport.Path.FIRST);
    inbox.await(() -> first.path(peer(1)).equals(direct) && second.path(peer(0)).equals(direct));
    network.stopCdn();
    ByteBuffer vote = ByteBuffer.allocate(10);
    ByteBuffer payload = ByteBuffer.allocate(100_000);
    assertEquals(SendResult.SENT, first.send(peer(1), vote));
    assertEquals(SendResult.SENT, first.broadcast(Inbox.TOPIC, payload));
    inbox.awaitFrame(0, vote);
    inbox.awaitFrame(0, payload);
    inbox.awaitPeers(0);
  }
}

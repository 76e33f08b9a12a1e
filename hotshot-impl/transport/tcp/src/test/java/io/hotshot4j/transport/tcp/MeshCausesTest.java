package io.hotshot4j.transport.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Signature;
import io.hotshot4j.support.internal.transport.LocalAddresses;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.tiers.Loopback;
import io.hotshot4j.transport.netty.internal.Dialer;
import io.hotshot4j.transport.tcp.internal.address.AddressRecord;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The mesh reports what is wrong now, and revises what it chose at its start. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MeshCausesTest {
  private static final String OTHER_GENESIS = "different genesis";

  @AutoClose private final Networks network = new Networks(2);
  @AutoClose private final Networks other = new Networks(3);

  @Test
  @Tag("slow")
  void aRefusalReplacesAnEarlierFailureAndEndsWithIt() throws Exception {
    int port = FreePorts.next();
    MeshTransport mesh =
        network.open(network.options(0).withPeers(List.of(new PeerAddress("127.0.0.1", port))));
    Inbox inbox = Inbox.of(mesh);
    inbox.awaitProblem("no connection");
    assertOptions(mesh, "withPeers", "withHost", "withPort", "withAdvertised");
    try (MeshTransport wrong = other.open(other.options(1).withPort(port))) {
      Inbox dialed = Inbox.of(wrong);
      inbox.awaitProblem("it refused this node: the two nodes have " + OTHER_GENESIS);
      dialed.awaitProblem("dialed from 127.0.0.1: the two nodes have " + OTHER_GENESIS);
      assertEquals(1, mesh.failures().size(), mesh.failures().toString());
      for (MeshTransport each : List.of(mesh, wrong)) {
        assertOptions(each);
        assertTrue(each.failures().getFirst().endsWith("compare the genesis on both nodes)"));
      }
    }
    Inbox.of(network.open(network.options(1).withPort(port)));
    inbox.awaitPeers(1);
    assertEquals(List.of(), mesh.failures());
  }

  @Test
  void onlyANonMemberIsToldAboutObservers() throws Exception {
    MeshTransport member = network.open(network.options(0));
    Inbox.of(member);
    MeshTransport outsider = network.open(network.options(5).withPeers(List.of(member.address())));
    Inbox.of(outsider).awaitProblem("only members may connect");
    assertOptions(outsider, "withObservers");
    assertFalse(outsider.failures().toString().matches(".*(genesis|storage).*"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"itself", "another member", "another network"})
  void reachingTheWrongNodeIsNoRefusal(String reached) throws Exception {
    MeshTransport mesh = other.open(other.options(0));
    MeshTransport wrong =
        switch (reached) {
          case "itself" -> mesh;
          case "another member" -> other.open(other.options(2));
          default -> network.open(network.options(0));
        };
    Inbox inbox = Inbox.of(mesh);
    if (!wrong.equals(mesh)) {
      Inbox.of(wrong);
    }
    List<Endpoint> at = List.of(wrong.address().endpoint());
    Signature signature = RawPeer.sign(other.genesis, 1, AddressRecord.subject(1, false, at));
    mesh.directory()
        .learn(
            Networks.peer(1),
            new AddressRecord(Networks.peer(1), 1, false, at, signature).encoded());
    inbox.awaitProblem("cannot connect to the peer");
    String said = mesh.failures().toString() + wrong.failures();
    assertFalse(said.matches(".*(refused|dialed from|genesis|storage).*"), said);
    assertEquals(0, mesh.status().refusedConnections());
  }

  @Test
  void loopbackIsNotAnnouncedBesideOtherAddresses() throws Exception {
    assumeTrue(
        !LocalAddresses.all().getFirst().isLoopbackAddress(),
        "the host does not support an address other than loopback");
    MeshTransport mesh = network.open(network.options(0).withHost("0.0.0.0"));
    Inbox.of(mesh);
    for (Endpoint at : AddressRecord.decode(mesh.directory().announcement()).endpoints()) {
      assertFalse(InetAddress.getByName(at.host()).isLoopbackAddress(), at.toString());
    }
  }

  @Test
  void aNameServerThatDoesNotAnswerDoesNotHoldUpTheStart() throws Exception {
    MeshTransport peer = network.mesh(1);
    Inbox.of(peer);
    CompletableFuture<InetAddress[]> answer = new CompletableFuture<>();
    List<PeerAddress> peers = List.of(new PeerAddress("silent.invalid", 1), peer.address());
    MeshOptions options = network.options(0).withRouteTo("cdn.invalid").withPeers(peers);
    try (MeshTransport mesh = network.open(options, 0, _ -> answer.join())) {
      Inbox.of(mesh).awaitPeers(1);
    } finally {
      answer.complete(new InetAddress[0]);
    }
  }

  @Test
  @Tag("slow")
  void theNameToListenOnMayResolveAfterTheStart() throws Exception {
    Loopback.assumeSecondAddress();
    AtomicBoolean isKnown = new AtomicBoolean();
    Dialer.Resolver resolver =
        host -> {
          if (!isKnown.get()) {
            throw new UnknownHostException(host);
          }
          return InetAddress.getAllByName("127.0.0.2");
        };
    MeshTransport mesh = network.open(network.options(0).withHost("own.invalid"), 0, resolver);
    Inbox inbox = Inbox.of(mesh);
    isKnown.set(true);
    inbox.await(() -> mesh.address().host().equals("127.0.0.2"));
  }

  private static void assertOptions(MeshTransport mesh, String... advised) {
    Stream<String> words = Stream.of(mesh.failures().toString().split("\\W+"));
    assertEquals(List.of(advised), words.filter(word -> word.matches("with[A-Z].*")).toList());
  }

  @Test
  @Tag("slow")
  void movesFromLoopbackWhenTheNamesResolve() throws Exception {
    Optional<InetAddress> own =
        LocalAddresses.all().stream()
            .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
            .findFirst();
    assumeTrue(own.isPresent(), "the host does not support an address other than loopback");
    AtomicBoolean isKnown = new AtomicBoolean();
    Dialer.Resolver resolver =
        host -> {
          if (!isKnown.get()) {
            throw new UnknownHostException(host);
          }
          return new InetAddress[] {own.get()};
        };
    int[] ports = {FreePorts.next(), FreePorts.next()};
    MeshTransport[] meshes = new MeshTransport[2];
    Inbox[] inboxes = new Inbox[2];
    for (int i = 0; i < 2; i++) {
      List<PeerAddress> peers = List.of(new PeerAddress("peer.invalid", ports[1 - i]));
      meshes[i] = network.open(network.options(i).withPort(ports[i]).withPeers(peers), 0, resolver);
      inboxes[i] = Inbox.of(meshes[i]);
      assertEquals("127.0.0.1", meshes[i].address().host());
    }
    isKnown.set(true);
    inboxes[0].awaitPeers(1);
    String host = LocalAddresses.text(own.get());
    assertTrue(meshes[0].address().host().equals(host) || meshes[1].address().host().equals(host));
  }
}

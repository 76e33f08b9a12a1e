package io.hotshot4j.transport.tcp;

import static io.hotshot4j.transport.tcp.Networks.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.tcp.internal.wire.Hello;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who gets into a mesh, and who does not. */
@Timeout(30)
class MeshAdmissionTest {
  private final Networks network = new Networks(3);
  private final Genesis genesis = network.genesis;

  @AfterEach
  void close() {
    network.close();
  }

  private MeshTransport started(MeshOptions options) {
    MeshTransport mesh = network.open(options);
    Inbox.of(mesh);
    return mesh;
  }

  private static String refusal(MeshTransport mesh, Hello hello) throws IOException {
    try (RawPeer raw = RawPeer.connect(mesh.address(), RawPeer.TLS)) {
      return raw.refusalOf(hello);
    }
  }

  private Hello hello(int number) {
    return RawPeer.hello(genesis, number, MeshTrafficLane.CONTROL);
  }

  @Test
  void aKeyMustHaveSignedTheTlsKeyOfItsConnection() throws Exception {
    MeshTransport mesh = started(network.options(0).withObservers(1));
    for (PeerId claimed : List.of(peer(1), peer(0), PeerId.of(new byte[1]))) {
      Hello forged =
          new Hello(
              genesis.hash(),
              claimed,
              hello(2).signature(),
              MeshTrafficLane.CONTROL,
              Optional.empty());
      assertEquals("invalid signature", refusal(mesh, forged));
    }
    try (RawPeer replayer = RawPeer.connect(mesh.address(), RawPeer.newKey())) {
      assertEquals("invalid signature", replayer.refusalOf(hello(1)));
    }
  }

  @Test
  void otherNetworksAndNonMembersAreRefused() throws Exception {
    MeshTransport mesh = started(network.options(0));
    assertEquals(
        "the two nodes have different genesis files",
        refusal(mesh, RawPeer.hello(genesis.withMaxTransactions(7), 1, MeshTrafficLane.CONTROL)));
    assertEquals("only members may connect", refusal(mesh, hello(5)));
    assertEquals(
        "another node than the expected one listens at this address",
        refusal(
            mesh,
            new Hello(
                genesis.hash(),
                peer(1),
                hello(1).signature(),
                MeshTrafficLane.CONTROL,
                Optional.of(peer(2)))));
  }

  @Test
  void version1IsRefused() throws Exception {
    MeshTransport mesh = started(network.options(0));
    Hello own = hello(1);
    Hello old =
        new Hello(1, own.genesis(), own.key(), own.signature(), own.lane(), own.expected(), 0);
    assertTrue(
        refusal(mesh, old).startsWith("version 1 of the mesh protocol is no longer supported"));
  }

  @Test
  void observersAreLimitedAndMembersAreNot() throws Exception {
    MeshTransport mesh = started(network.options(0).withObservers(1));
    try (RawPeer observer = RawPeer.join(mesh.address(), genesis, 5, MeshTrafficLane.CONTROL)) {
      observer.next(MeshWireFormat.TOPICS);
      assertEquals("the limit of 1 observers has been reached", refusal(mesh, hello(6)));
      RawPeer.join(mesh.address(), genesis, 1, MeshTrafficLane.CONTROL).close();
    }
  }

  @Test
  void theFirstProcessWithAKeyKeepsItsPlaceWhileItLives() throws Exception {
    MeshTransport mesh = network.mesh(0);
    Inbox inbox = Inbox.of(mesh);
    MeshTransport first = network.mesh(1);
    Inbox.of(first).awaitPeers(0);
    assertEquals("another process with the same key is connected", refusal(mesh, hello(1)));
    assertEquals("another process uses the same key", refusal(mesh, hello(0)));
    ByteBuffer frame = ByteBuffer.allocate(3);
    first.send(peer(0), frame);
    inbox.awaitFrame(1, frame);
    first.close();
    inbox.awaitPeers();
    Inbox.of(network.mesh(1)).awaitPeers(0);
  }

  @Test
  void admissionFollowsChangesOfMembers() throws Exception {
    MeshTransport mesh = network.mesh(0);
    Inbox inbox = Inbox.of(mesh);
    Inbox.of(network.mesh(1));
    inbox.awaitPeers(1);
    mesh.onMembersNamed(Set.of(Networks.peer(0), Networks.peer(5)));
    Inbox.of(network.open(network.options(5).withPeers(List.of(mesh.address()))));
    inbox.awaitPeers(1, 5);
    mesh.onEpochEnd(endNaming(0, 6));
    RawPeer.join(mesh.address(), genesis, 6, MeshTrafficLane.CONTROL).close();
    assertTrue(mesh.maySubmit(peer(5)), "a key stays named until the set is replaced");
    mesh.onMembersNamed(Set.of()); // As the engine does when the epoch begins.
    // A former member stays until the node says otherwise; a key that was only named does not.
    inbox.awaitPeers(1);
    mesh.onFormerMembers(Set.of(peer(6)));
    inbox.awaitPeers();
    assertEquals("only members may connect", refusal(mesh, hello(1)));
  }

  @Test
  void aLeaverStaysAdmittedHoweverManyEpochsPass() throws Exception {
    MeshTransport mesh = network.mesh(0);
    mesh.onFormerMembers(Set.of(peer(1)));
    mesh.onEpochEnd(endNaming(0, 6));
    mesh.onEpochEnd(endNaming(6, 0));
    mesh.onEpochEnd(endNaming(0, 7));
    Inbox.of(mesh);
    try (RawPeer former = RawPeer.join(mesh.address(), genesis, 1, MeshTrafficLane.CONTROL)) {
      mesh.onFormerMembers(Set.of());
      assertEquals("it is no longer a member", former.next(MeshWireFormat.CLOSE).utf8());
    }
  }

  /** Frames 20 and 21 of the engine: a request for ends from epoch 1 on, and an answer. */
  private static final ByteBuffer ENDS_REQUEST =
      Bytes.ofHex("0114" + "0000000000000001" + "0000000000000000").toFrame();

  private static final ByteBuffer ENDS =
      Bytes.ofHex("0115" + "0000000000000002" + "00000000").toFrame();

  @Test
  void aNodeThatIsBehindAsksAnUnknownKeyForTheEndsAndThenAdmitsIt() throws Exception {
    MeshTransport behind = network.open(network.options(0));
    Inbox behindsInbox = Inbox.of(behind);
    MeshTransport member = network.open(network.options(6).withPeers(List.of(behind.address())));
    member.onEpochEnd(endNaming(0, 6));
    Inbox.of(member).awaitFrame(0, ENDS_REQUEST);
    assertEquals(SendResult.UNREACHABLE, member.send(peer(0), ByteBuffer.allocate(3)));
    assertEquals(SendResult.SENT, member.send(peer(0), ENDS.duplicate()));
    behindsInbox.awaitFrame(6, ENDS);
    assertEquals(Set.of(), behind.status().connected());
    behind.onEpochEnd(endNaming(0, 6));
    behindsInbox.awaitPeers(6);
  }

  @Test
  @Tag("slow")
  void aVisitorCanSendNothingButEndsAndIsRefusedAfterwards() throws Exception {
    MeshTransport mesh = network.open(network.options(0));
    mesh.onEpochEnd(endNaming(0, 6));
    Inbox inbox = Inbox.of(mesh);
    assertEquals("only members may connect", refusal(mesh, hello(5).withEpoch(2)));
    Hello forged =
        new Hello(
                genesis.hash(),
                peer(5),
                hello(4).signature(),
                MeshTrafficLane.CONTROL,
                Optional.empty())
            .withEpoch(1);
    assertEquals("invalid signature", refusal(mesh, forged));
    try (RawPeer visitor = RawPeer.connect(mesh.address(), RawPeer.TLS)) {
      visitor.send(MeshWireFormat.HELLO, hello(5).withEpoch(1).encoded());
      assertEquals(2, Hello.decode(visitor.next(MeshWireFormat.HELLO)).epoch());
      visitor.send(MeshWireFormat.DATA, Bytes.ofHex("0101"));
      visitor.send(MeshWireFormat.DATA, Bytes.wrap(ENDS_REQUEST.duplicate()));
      inbox.awaitFrame(5, ENDS_REQUEST);
      assertEquals(1, inbox.frameCount());
      assertEquals("only members may connect", visitor.next(MeshWireFormat.CLOSE).utf8());
    }
  }

  @Test
  void discoveryTakesAsLongAsAKnownAddressHasNotAnswered() throws Exception {
    MeshTransport other = network.open(network.options(1));
    MeshTransport mesh = network.open(network.options(0).withPeers(List.of(other.address())));
    Inbox inbox = Inbox.of(mesh);
    Inbox.of(network.open(network.options(2).withPeers(List.of(mesh.address()))));
    inbox.awaitPeers(2);
    assertTrue(mesh.discoveryTime().toDays() > 0);
    Inbox.of(other);
    inbox.await(() -> mesh.discoveryTime().isZero());
    assertEquals("only members may connect", refusal(mesh, hello(5)));
    assertTrue(mesh.discoveryTime().toDays() > 0, "a node that states no epoch may be ahead");
  }

  /** The mesh relies on the engine to have verified an end. */
  private ByteBuffer endNaming(int... members) {
    Membership first = Membership.of(genesis);
    BlockHeader header =
        new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 1, Hash.ZERO, Bytes.EMPTY)
            .ending(NextEpoch.of(1, Networks.committee(members)));
    Block last = Block.extending(first.root().leaf(), new View(1), Epoch.FIRST, header);
    Leaf closing =
        Block.extending(last.leaf(), new View(2), Epoch.FIRST, BlockHeader.closing()).leaf();
    QuorumCertificate root = first.rootCertificate();
    QuorumCertificate certificate =
        new QuorumCertificate(
            closing.commitment(), closing.view(), Epoch.FIRST, root.signers(), root.proof());
    return new EpochEnd(last, List.of(closing), certificate).encoded().toFrame();
  }

  @Test
  void aNewcomerConnectsToAConfiguredMemberThatIsNotInTheGenesis() throws Exception {
    MeshTransport member = network.open(network.options(6));
    member.onEpochEnd(endNaming(6, 7));
    Inbox.of(member);
    Inbox.of(network.open(network.options(7).withPeers(List.of(member.address())))).awaitPeers(6);
  }

  @Test
  void aConfiguredAddressAdmitsOneKeyAtATime() throws Exception {
    try (SSLServerSocket server =
        (SSLServerSocket)
            RawPeer.TLS
                .sslContext()
                .getServerSocketFactory()
                .createServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      server.setNeedClientAuth(true);
      server.setSoTimeout(20_000);
      started(
          network
              .options(0)
              .withPeers(List.of(new PeerAddress("127.0.0.1", server.getLocalPort()))));
      RawPeer control = answer(server, 5);
      try (RawPeer bulk = answer(server, 5)) {
        control.close();
        try (RawPeer next = answer(server, 6)) {
          next.next(MeshWireFormat.TOPICS);
          assertEquals("there are too many observers", bulk.next(MeshWireFormat.CLOSE).utf8());
        }
      }
    }
  }

  @Test
  void anAddressAloneLetsAKeyFollowButNotSubmit() throws Exception {
    MeshTransport listed = network.open(network.options(5));
    MeshTransport mesh = network.open(network.options(0).withPeers(List.of(listed.address())));
    Inbox.of(listed);
    Inbox inbox = Inbox.of(mesh);
    inbox.awaitPeers(5);
    assertFalse(mesh.maySubmit(peer(5)));
    assertFalse(mesh.maySubmit(peer(6)), "a frame may outlast its connection");
    mesh.onMembersNamed(Set.of(peer(0), peer(5)));
    inbox.await(() -> mesh.maySubmit(peer(5)));
    mesh.onMembersNamed(Set.of());
    inbox.await(() -> !mesh.maySubmit(peer(5)));
  }

  @Test
  void anObserverKnowsWhetherAnyMemberTakesItsTransactions() throws Exception {
    MeshTransport listed = network.open(network.options(5));
    List<PeerAddress> address = List.of(listed.address());
    Inbox inbox = Inbox.of(listed);
    MeshTransport closed = network.open(network.options(0).withPeers(address));
    Inbox.of(closed);
    inbox.awaitPeers(0);
    assertTrue(listed.submissionProblem().isPresent(), "as soon as the member is present");
    closed.onMembersNamed(Set.of(peer(0), peer(5)));
    inbox.await(() -> listed.submissionProblem().isEmpty());
    closed.onMembersNamed(Set.of());
    inbox.await(() -> listed.submissionProblem().isPresent());

    MeshTransport open = network.open(network.options(1).withObservers(1).withPeers(address));
    Inbox.of(open);
    inbox.awaitPeers(0, 1);
    assertFalse(listed.submissionProblem().isPresent());
    open.close();
    inbox.await(() -> listed.submissionProblem().isPresent());
  }

  @Test
  void anObserverMaySubmitAndAnAddressAddsNoPlace() throws Exception {
    MeshTransport listed = network.open(network.options(5));
    MeshTransport mesh =
        network.open(network.options(0).withObservers(1).withPeers(List.of(listed.address())));
    Inbox inbox = Inbox.of(mesh);
    Inbox.of(network.open(network.options(6).withPeers(List.of(mesh.address()))));
    inbox.awaitPeers(6);
    Inbox.of(listed);
    inbox.awaitPeers(5, 6);
    assertTrue(mesh.maySubmit(peer(6)));
    assertFalse(mesh.maySubmit(peer(5)));
  }

  @Test
  void aDeniedKeyGetsNoConnectionAndNoVisit() throws Exception {
    MeshTransport listed = network.open(network.options(1));
    MeshTransport mesh =
        network.open(network.options(0).withObservers(1).withPeers(List.of(listed.address())));
    mesh.deny(Set.of(peer(1), peer(5)));
    Inbox.of(listed);
    Inbox.of(mesh).awaitProblem("the operator has denied the key " + peer(1));
    for (Hello hello : List.of(hello(1), hello(5), hello(5).withEpoch(9))) {
      assertEquals("the operator has denied the key " + hello.key(), refusal(mesh, hello));
    }
    assertEquals(Set.of(), mesh.status().connected());
  }

  private RawPeer answer(SSLServerSocket server, int number) throws IOException {
    RawPeer raw = new RawPeer(server.accept());
    raw.next(MeshWireFormat.HELLO);
    raw.send(MeshWireFormat.HELLO, hello(number).encoded());
    return raw;
  }
}

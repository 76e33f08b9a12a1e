package io.hotshot4j.transport.cdn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.tiers.Loopback;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import io.hotshot4j.transport.cdn.internal.protocol.RawPeer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server follows the members by the ends that its clients hand over. */
class EpochsTest extends CdnTestBase {
  /** With a genesis of 2 members, there is a place for 1 observer. */
  private static final CdnConnectionLimits ONE_OBSERVER = new CdnConnectionLimits(70, 70, 64);

  private final Ends ends = new Ends(0, 1);

  private CdnServer fixed() {
    return server(2, options -> options.withGenesis(ends.genesis()));
  }

  /** Starts as the engine does: the start signal, the stored ends, the transport. */
  private Node restarted(int seed, CdnServer server, List<EpochEnd> stored) {
    Node node = node(seed, server, options -> options.withStoredGenesis(ends.genesis()));
    assertFalse(node.network().founding());
    stored.forEach(node::learn);
    return node.start();
  }

  private static void awaitEpoch(CdnServer server, Ends chain) {
    Await.until(
        chain.latest().toString(), () -> server.membership().equals(Optional.of(chain.latest())));
  }

  private static void assertCounts(CdnServer server, int connected, int expected, int observers) {
    CdnServerStatus status = server.status();
    assertEquals(
        List.of(connected, expected, observers),
        List.of(status.connected(), status.expected(), status.observers()));
  }

  /** Returns when the server has dealt with the ends that a node announced before. */
  private static void settle(Node node, Node other) {
    node.awaitPeers(other);
    other.awaitPeers(node);
    for (int i = 0; i < 4; i++) {
      node.send(other.peer(), "there");
      other.inbox.expect(node.peer(), "there");
      other.send(node.peer(), "back");
      node.inbox.expect(other.peer(), "back");
    }
  }

  @Test
  void rolesChangeWithoutAReconnectOrALostFrame() {
    CdnServer server = server(2);
    Node leaver = network(server, 2).getFirst();
    Node newcomer = node(2, server).start();
    Node second = node(3, server).start();
    assertEquals(OptionalInt.empty(), newcomer.network().index());
    assertEquals(ends.genesis(), newcomer.network().genesis());
    newcomer.awaitPeers(leaver);
    assertCounts(server, 2, 2, 2);

    ends.then(1, 2, 3, 4);
    for (int i = 0; i < 200; i++) {
      if (i == 100) {
        leaver.learn(ends.last());
        second.learn(ends.last());
      }
      newcomer.broadcast("frame " + i);
    }
    awaitEpoch(server, ends);
    assertCounts(server, 3, 4, 1);
    for (int i = 0; i < 200; i++) {
      leaver.inbox.expect(newcomer.peer(), "frame " + i);
    }
    settle(leaver, newcomer);

    newcomer.learn(ends.last());
    newcomer.learn(ends.then(3).last());
    awaitEpoch(server, ends);
    assertCounts(server, 1, 1, 3);
    for (Node node : List.of(leaver, newcomer, second)) {
      assertEquals(List.of(), node.heard.stream().filter(it -> it.startsWith("disc")).toList());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restartOfEverythingNeedsNoMemberOfTheGenesis(boolean knowsGenesis) {
    // More ends than one answer holds.
    for (int i = 0; i < 35; i++) {
      ends.then(4).then(5);
    }
    ends.then(6, 7, 8);
    CdnServer server = knowsGenesis ? fixed() : server(2);
    Node wiped = node(7, server);
    Node member = restarted(6, server, ends.all);
    awaitEpoch(server, ends);
    assertEquals(ends.genesis(), wiped.network().genesis());
    assertFalse(wiped.network().founding());
    settle(member, wiped.start());
    assertCounts(server, 2, 3, 0);
  }

  @Test
  void aRestartedServerMayBeGivenTheNewNumberOfMembers() {
    CdnServer first = server(2);
    Node member = restarted(4, first, ends.then(4, 5, 6).all);
    awaitEpoch(first, ends);
    first.close();
    CdnServer wrong = server(first.port(), 5, options -> options);
    member.awaitHeardPart("restart the server for 2 nodes");
    assertEquals(Optional.empty(), wrong.membership());
    wrong.close();
    CdnServer again = server(first.port(), 3, options -> options);
    awaitEpoch(again, ends);
    restarted(5, again, List.of());
    assertCounts(again, 2, 3, 0);
  }

  @Test
  void anObserverOfAnotherNetworkDoesNotDecideWhichOneIsServed() {
    CdnServer server = server(2);
    settle(restarted(8, server, ends.then(4, 5).all), restarted(9, server, List.of()));
    assertEquals(Optional.empty(), server.membership());
  }

  @Test
  void aMemberOfALaterEpochGetsInWhenAllPlacesForObserversAreTaken() {
    CdnServer server =
        server(2, options -> options.withGenesis(ends.genesis()).withConnections(ONE_OBSERVER));
    node(9, server).awaitHeard("connected");
    ends.then(4, 5, 6);
    restarted(4, server, ends.all).awaitHeardPart("observer limit of 1");
    restarted(5, server, ends.all);
    restarted(6, server, List.of());
    assertCounts(server, 3, 3, 1);
    Node former = node(0, server);
    former.awaitHeardPart("observer limit of 1");
  }

  @Test
  void aMemberOfTheGenesisThatLeftAndReturnsGetsInAsWell() {
    CdnServer server =
        server(2, options -> options.withGenesis(ends.genesis()).withConnections(ONE_OBSERVER));
    restarted(9, server, ends.then(4, 5).all);
    awaitEpoch(server, ends);
    restarted(0, server, ends.then(0, 5).all);
    assertCounts(server, 1, 2, 1);
  }

  @Test
  void oneAddressCannotKeepAllPlacesForObservers() throws IOException, DecodeException {
    CdnConnectionLimits threeObservers = new CdnConnectionLimits(74, 74, 64);
    CdnServer server =
        server(2, options -> options.withGenesis(ends.genesis()).withConnections(threeObservers));
    Socket socket = closing(new Socket());
    Loopback.assumeSecondAddress();
    socket.bind(new InetSocketAddress("127.0.0.2", 0));
    List<RawPeer> crowd = new ArrayList<>();
    for (int seed = 10; seed < 13; seed++) {
      crowd.add(closing(new RawPeer(server.port(), seed)).register());
    }
    socket.connect(new InetSocketAddress("127.0.0.1", server.port()));
    new RawPeer(socket, 4, CdnWireFormat.VERSION).register();
    assertEquals(CloseReason.BUSY, crowd.get(2).closeReason().reason());
    assertThrows(AssertionError.class, closing(new RawPeer(server.port(), 12))::register);
    assertCounts(server, 0, 2, 3);
  }

  @Test
  void formerMembersStayUntilAMemberNeedsThePlace() {
    CdnServer server =
        server(2, options -> options.withGenesis(ends.genesis()).withConnections(ONE_OBSERVER));
    Node leaver = restarted(0, server, List.of());
    restarted(1, server, List.of());
    node(9, server).start();
    leaver.learn(ends.then(4, 5).last());
    awaitEpoch(server, ends);
    assertCounts(server, 0, 2, 3);
    restarted(4, server, List.of());
    assertCounts(server, 1, 2, 2);
  }

  @Test
  void anEndMayBeLongerThanAMessage() {
    CdnServer server = fixed();
    ends.then(2)
        .then(
            SigningDomain.NEWEST_VERSION,
            2 * EpochMessages.MAX_PIECE_BYTES / Leaf.ENCODED_LENGTH,
            new int[] {3})
        .then(4);
    restarted(4, server, ends.all);
    awaitEpoch(server, ends);
  }

  @Test
  void anEndThatItsCommitteeHasNotSignedChangesNothing() {
    CdnServer server = fixed();
    Node member = restarted(0, server, List.of());
    Node stranger = restarted(8, server, new Ends(8, 9).then(8).all);
    settle(stranger, member);
    assertEquals(Optional.of(ends.latest()), server.membership());
    member.learn(ends.then(0).last());
    awaitEpoch(server, ends);
  }

  @Test
  void aFormerCommitteeCannotDisplaceConnectedMembers() {
    CdnServer server = fixed();
    Node member = restarted(4, server, ends.then(4, 5).all);
    awaitEpoch(server, ends);
    Ends forged = new Ends(0, 1).then(8).then(9).then(8);
    settle(restarted(8, server, forged.all), member);
    assertEquals(Optional.of(ends.latest()), server.membership());

    // If the members were away for a moment, they get their places back.
    member.close();
    awaitEpoch(server, forged);
    restarted(5, server, List.of());
    assertEquals(Optional.of(ends.latest()), server.membership());
  }

  @Test
  void aForgedChainThatCameFirstLastsOnlyWhileItsMembersAreConnected() {
    CdnServer server = fixed();
    Ends forged = new Ends(0, 1).then(8).then(9).then(8);
    Node forger = restarted(8, server, forged.all);
    awaitEpoch(server, forged);
    ends.then(4, 5);
    Node member = restarted(4, server, ends.all);
    settle(member, restarted(5, server, ends.all));
    forger.close();
    awaitEpoch(server, ends);
    member.learn(ends.then(4).last());
    awaitEpoch(server, ends);
  }

  @Test
  void aCheckpointRulesOutAForgedChain() throws IOException {
    Hash checkpoint = ends.then(2).then(4, 5).last().block().commitment();
    CdnServerOptions options = CdnServerOptions.of(0, 2);
    assertThrows(
        IllegalStateException.class,
        () -> CdnServer.builder(options, Ed25519.verifier()).checkpoint(checkpoint));
    CdnServer server =
        closing(
            CdnServer.builder(options.withGenesis(ends.genesis()), Ed25519.verifier())
                .quorumScheme(Ed25519.quorumScheme())
                .checkpoint(checkpoint)
                .admitAnyKey()
                .start());
    Node forger = restarted(8, server, new Ends(0, 1).then(2).then(8).then(8, 9).all);
    settle(forger, restarted(5, server, List.of()));
    assertEquals(Optional.of(Membership.of(ends.genesis())), server.membership());
    restarted(4, server, ends.then(4).all);
    awaitEpoch(server, ends);
  }

  @Test
  void anUnknownProtocolVersionStopsTheVerifyingButNotTheRelaying() {
    CdnServer server = fixed();
    Membership unknown = ends.then(99, 1, new int[] {4, 5}).latest();
    ends.then(5, 6);
    settle(restarted(5, server, ends.all), restarted(6, server, ends.all));
    assertEquals(Optional.of(unknown), server.membership());
    assertCounts(server, 1, 2, 1);
  }

  @Test
  void limitsFollowAGenesisThatTheServerAdopts() {
    Genesis large = ends.genesis().withMaxBlockBytes(Genesis.MOST_BLOCK_BYTES);
    CdnServer server = server(2);
    CdnQueues smallest = new CdnQueues(64 << 10, 8 << 20);
    Node sender = node(0, server, options -> options.withStoredGenesis(large).withQueues(smallest));
    Node receiver = node(1, server);
    assertEquals(large, sender.network().genesis());
    assertEquals(large, receiver.network().genesis());
    settle(sender.start(), receiver.start());
    Transport back = receiver.client.transport();
    Await.until(
        "the receiver's bulk connection",
        () -> back.send(sender.peer(), ByteBuffer.allocate(20_000)) == SendResult.SENT);
    Transport transport = sender.client.transport();
    int longest = CdnWireFormat.maxPayload(Genesis.MOST_BLOCK_BYTES, Committee.MAX_MEMBERS);
    assertEquals(longest, transport.maxFrameLength());
    Await.until(
        "the bulk connection",
        () -> transport.send(receiver.peer(), ByteBuffer.allocate(longest)) == SendResult.SENT);
    receiver.inbox.expect(sender.peer(), "\0".repeat(longest));
  }
}

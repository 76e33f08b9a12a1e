package io.hotshot4j.transport.cdn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import io.hotshot4j.transport.cdn.internal.protocol.RawPeer;
import io.hotshot4j.transport.cdn.internal.protocol.RelayHeader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A server with a genesis admits only the network's keys and the listed ones. */
class AdmissionTest extends CdnTestBase {
  private static final String REFUSAL = "is not admitted";

  private final Ends ends = new Ends(0, 1);
  private final Set<PublicKey> listed = ConcurrentHashMap.newKeySet();

  private CdnServer closed(int port) throws IOException {
    return closed(port, builder -> builder.observers(listed::contains));
  }

  private CdnServer closed(int port, UnaryOperator<CdnServer.Builder> change) throws IOException {
    CdnServerOptions options =
        CdnServerOptions.of(port, 2).withGenesis(ends.genesis()).withStartDelay(Duration.ZERO);
    return closing(change.apply(CdnServer.builder(options, Ed25519.verifier())).start());
  }

  /** Begins as the engine does, with these ends and leavers, but does not wait for admission. */
  private Node restarted(int seed, CdnServer server, Ends chain, int... leavers) {
    Node node = node(seed, server, options -> options.withStoredGenesis(ends.genesis()));
    node.network();
    node.client.transport().onFormerMembers(peers(leavers));
    chain.all.forEach(node::learn);
    var _ = node.client.transport().start(Set.of(Node.TOPIC), node.inbox);
    return node;
  }

  private static Set<PeerId> peers(int... seeds) {
    return IntStream.of(seeds).mapToObj(Node::peer).collect(Collectors.toSet());
  }

  private static void talk(Node node, Node other) {
    node.awaitPeers(other);
    other.awaitPeers(node);
    node.send(other.peer(), "there");
    other.inbox.expect(node.peer(), "there");
    other.send(node.peer(), "back");
    node.inbox.expect(other.peer(), "back");
  }

  private static void awaitRefusal(Node node) {
    Await.until("a refusal", () -> node.client.transport().submissionProblem().isPresent());
  }

  @Test
  void anUnlistedKeyGetsNothingAndLearnsWhomToAsk() throws IOException {
    CdnServer server = closed(0, byDefault -> byDefault);
    Node member = restarted(0, server, ends);
    Node stranger = node(9, server);
    stranger.awaitHeardPart("the key " + Node.key(9) + " " + REFUSAL);
    stranger.awaitHeardPart("Ask the operator of the CDN server to list this key");
    assertFalse(stranger.client.network().toCompletableFuture().isDone());
    talk(member, restarted(1, server, ends));
    assertEquals(peers(1), member.inbox.present);
  }

  @Test
  void framesBehindARefusedRegistrationAreNotRelayed() throws IOException, DecodeException {
    CdnServer server = closed(0);
    Node member = restarted(0, server, ends);
    Node other = restarted(1, server, ends);
    talk(member, other);
    RawPeer stranger =
        closing(new RawPeer(server.port(), 9)).authenticate(CdnTrafficLane.CONTROL, 0);
    Bytes register = new ControlMessages.Register(Hash.ZERO, false, Optional.empty()).encoded();
    ByteBuf both =
        Unpooled.buffer().writeBytes(CdnWireFormat.frame(CdnWireFormat.REGISTER, register));
    RelayHeader.write(
        both, CdnWireFormat.DIRECT, stranger.peer().toByteArray(), member.peer().toByteArray(), 0);
    stranger.sendRaw(ByteBufUtil.getBytes(both));
    assertEquals(CloseReason.NOT_ADMITTED, stranger.closeReason().reason());
    talk(other, member); // The member's next frame is the other member's.
  }

  @Test
  void aClientOfVersion2GetsTheTextWithAReasonThatItKnows() throws IOException, DecodeException {
    RawPeer older =
        closing(new RawPeer(closed(0).port(), 9, 2)).authenticate(CdnTrafficLane.CONTROL, 0);
    older.send(
        CdnWireFormat.REGISTER,
        new ControlMessages.Register(Hash.ZERO, false, Optional.empty()).encoded());
    ControlMessages.Close close = older.closeReason();
    assertEquals(CloseReason.BUSY, close.reason());
    assertTrue(close.text().contains(REFUSAL));
  }

  @Test
  void theListAppliesWhileTheServerRuns() throws IOException {
    CdnServer server = closed(0);
    Node member = restarted(0, server, ends);
    Node observer = restarted(9, server, ends);
    awaitRefusal(observer);
    listed.add(Node.key(9));
    talk(observer, member);
    assertEquals(Optional.empty(), observer.client.transport().submissionProblem());
    listed.clear();
    awaitRefusal(observer);
  }

  @Test
  void aListThatFailsAdmitsNobody() throws IOException {
    CdnServer server =
        closed(
            0,
            builder ->
                builder.observers(_ -> {
                  throw new IllegalStateException("the list is broken");
                }));
    awaitRefusal(node(9, server));
    talk(restarted(0, server, ends), restarted(1, server, ends));
  }

  /** A pending change and a sealed stake table both reach the transport as named keys. */
  @Test
  void aNamedKeyIsAdmittedUntilTheChangeIsWithdrawnAlsoAfterARestart() throws IOException {
    CdnServer first = closed(0);
    Node member = restarted(0, first, ends);
    member.client.transport().onMembersNamed(peers(0, 1, 5));
    Node newcomer = restarted(5, first, ends);
    talk(newcomer, member);
    first.close();
    CdnServer second = closed(first.port());
    Await.until("the newcomer's return", () -> second.status().observers() == 1);
    member.client.transport().onMembersNamed(Set.of());
    Await.until("its eviction", () -> second.status().observers() == 0);
    awaitRefusal(newcomer);
  }

  @Test
  void anObserverCannotNameKeys() throws IOException, DecodeException {
    CdnServer server = closed(0);
    listed.add(Node.key(8));
    RawPeer observer = closing(new RawPeer(server.port(), 8)).register();
    observer.send(
        CdnWireFormat.NAMES, new EpochMessages.Names(Epoch.FIRST, List.of(Node.key(9))).encoded());
    observer.subscribe();
    awaitRefusal(node(9, server));
  }

  @Test
  void aLeaverAndANewcomerKeepTheirConnectionsThroughSeveralChanges() throws IOException {
    CdnServer server = closed(0);
    Node member = restarted(0, server, ends);
    Node leaver = restarted(1, server, ends);
    member.client.transport().onMembersNamed(peers(0, 5));
    Node newcomer = restarted(5, server, ends);
    talk(newcomer, leaver);
    newcomer.heard.clear();
    member.client.transport().onFormerMembers(peers(1));
    member.learn(ends.then(0, 5).last());
    member.client.transport().onMembersNamed(Set.of());
    member.learn(ends.then(0, 5, 6).last());
    Await.until("epoch 3", () -> server.membership().equals(Optional.of(ends.latest())));
    talk(leaver, newcomer);
    assertEquals(2, server.status().connected());
    for (Node node : List.of(leaver, newcomer)) {
      assertEquals(List.of(), node.heard.stream().filter(it -> it.startsWith("disc")).toList());
    }
    member.client.transport().onFormerMembers(Set.of());
    awaitRefusal(leaver);
  }

  @Test
  void aDeniedLeaverIsRefused() throws IOException {
    CdnServer server = closed(0);
    Node member = restarted(0, server, ends.then(0), 1);
    Node leaver = restarted(1, server, ends);
    talk(leaver, member);
    member.client.transport().deny(peers(1));
    awaitRefusal(leaver);
  }

  @Test
  void leaversThatAloneKnowTheEndReachTheirSuccessors() throws IOException {
    CdnServer server = closed(0);
    Node leaver = restarted(0, server, ends.then(4, 5));
    talk(leaver, restarted(4, server, new Ends(0, 1)));
  }

  @Test
  void oneMemberThatAloneKnowsTheEndCannotCutOffALeaver() throws IOException {
    CdnServer server = closed(0);
    Node lagging = restarted(0, server, new Ends(0, 1));
    Node leaver = restarted(1, server, new Ends(0, 1));
    talk(lagging, leaver);
    talk(restarted(5, server, ends.then(0, 5)), lagging);
    // A key that is refused after a later round of checks shows that the leaver has passed one.
    listed.add(Node.key(9));
    Node observer = restarted(9, server, ends);
    talk(observer, lagging);
    listed.clear();
    awaitRefusal(observer);
    assertEquals(Optional.empty(), leaver.client.transport().submissionProblem());
    talk(leaver, lagging);
    lagging.learn(ends.last());
    awaitRefusal(leaver);
  }

  @Test
  void aServerWithACheckpointAdmitsNoFounderBeforeItIsProved() throws IOException {
    Hash checkpoint = ends.then(2, 3).then(4, 5).last().block().commitment();
    CdnServer server = closed(0, builder -> builder.checkpoint(checkpoint));
    Node founder = node(0, server);
    founder.awaitHeardPart("no node has proved the server's checkpoint");
    talk(restarted(4, server, ends), restarted(5, server, ends));
  }

  @Test
  void aRemovedFounderThatConnectsFirstNeverMeetsAMember() throws IOException {
    CdnServer server = closed(0);
    Node removed = restarted(1, server, new Ends(0, 1));
    removed.client.transport().onMembersNamed(peers(9));
    Node stranger = restarted(9, server, new Ends(0, 1));
    talk(removed, stranger);
    Node member = restarted(0, server, ends.then(0, 2).then(0, 3));
    talk(member, restarted(3, server, ends));
    assertFalse(member.inbox.met.contains(removed.peer()));
    assertFalse(member.inbox.met.contains(stranger.peer()));
  }

  @Test
  void aRestartAfterAllFoundersHaveLeftAdmitsOnlyThePresentNetwork() throws IOException {
    ends.then(2, 3).then(4, 5).then(5, 6, 7);
    CdnServer first = closed(0);
    Node wiped = node(7, first);
    awaitRefusal(wiped);
    Node member = restarted(6, first, ends, 2);
    talk(wiped.start(), member);
    wiped.client.transport().onFormerMembers(peers(2));
    ends.all.forEach(wiped::learn);
    Node leaver = restarted(2, first, ends);
    talk(leaver, member);
    first.close();

    CdnServer second = closed(first.port());
    Await.until(
        "all are back", () -> second.status().connected() == 2 && second.status().observers() == 1);
    assertEquals(Optional.of(ends.latest()), second.membership());
    for (int former : List.of(0, 4)) {
      awaitRefusal(restarted(former, second, ends));
    }
  }

  @Test
  void anEpochThatItsCommitteeHasNotSignedAdmitsNobody() throws IOException {
    CdnServer server = closed(0);
    Node stranger = node(8, server, options -> options.withStoredGenesis(ends.genesis()));
    stranger.learn(new Ends(8, 9).then(8).last());
    long refused = server.status().refusedConnections();
    Await.until("two attempts", () -> server.status().refusedConnections() > refused + 1);
    assertFalse(stranger.heard.contains("connected"));
  }

  @Test
  void aFormerCommitteeCannotJoinARunningNetworkWithASecondEnd() throws IOException {
    CdnServer server = closed(0);
    Node member = restarted(4, server, ends.then(4, 5));
    member.awaitHeard("connected");
    Node forger = restarted(8, server, new Ends(0, 1).then(8));
    long refused = server.status().refusedConnections();
    Await.until("two attempts", () -> server.status().refusedConnections() > refused + 1);
    assertFalse(forger.heard.contains("connected"));
    // The server cannot tell which chain is real, so the first one counts only while it is there.
    member.close();
    forger.awaitHeard("connected");
  }

  @Test
  void membersNameThoseThatJoinInAVersionThatTheServerLacks() throws IOException {
    CdnServer server = closed(0);
    ends.then(99, 1, new int[] {4, 5}).then(5, 6);
    talk(restarted(5, server, ends), restarted(6, server, ends));
  }
}

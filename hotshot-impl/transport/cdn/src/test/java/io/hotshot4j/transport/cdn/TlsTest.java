package io.hotshot4j.transport.cdn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.support.internal.transport.LocalAddresses;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.RawPeer;
import io.hotshot4j.transport.cdn.internal.protocol.TlsKeys;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;

/** Where a server listens, and what TLS proves to each end. */
class TlsTest extends CdnTestBase {
  private static final InetAddress ANY = InetAddress.ofLiteral("0.0.0.0");

  private final CdnServerOptions open = CdnServerOptions.of(0, 1).withStartDelay(Duration.ZERO);
  private final CdnServerOptions fixed = open.withGenesis(new Ends(0).genesis());

  private static CdnServer.Builder builder(CdnServerOptions options) {
    return CdnServer.builder(options, Ed25519.verifier());
  }

  private CdnServer withKey() throws IOException {
    return closing(builder(open).key(TestServer.KEY).start());
  }

  /** Returns an address of this machine that is not loopback. */
  private static InetAddress outside() {
    InetAddress first = LocalAddresses.all().getFirst();
    assumeFalse(first.isLoopbackAddress(), "the host does not support other addresses");
    return first;
  }

  @Test
  void aServerListensOnlyOnLoopbackByDefault() throws IOException {
    CdnServer server = closing(CdnServer.start(fixed, Ed25519.verifier()));
    assertEquals("tcp://127.0.0.1:" + server.port(), server.address().toString());
    InetAddress outside = outside();
    assertThrows(ConnectException.class, () -> new Socket(outside, server.port()).close());
  }

  @Test
  void beyondLoopbackAServerNeedsAGenesisAndAKey() {
    var withoutGenesis = builder(open.withAddress(ANY)).key(TestServer.KEY);
    assertTrue(failure(withoutGenesis).contains("needs the network's genesis"));
    assertTrue(failure(builder(fixed.withAddress(ANY))).contains("needs a key"));
    assertThrows(IllegalStateException.class, () -> builder(open).observers(_ -> true));
  }

  private static String failure(CdnServer.Builder builder) {
    return String.valueOf(
        assertThrows(IllegalArgumentException.class, builder::start).getMessage());
  }

  @Test
  void nodesReachAServerOnAllInterfacesByTheUrlThatItGives() throws IOException {
    CdnServerOptions options = fixed;
    KeyPair serverKey = Ed25519.generate();
    Set<PublicKey> listed = Set.of(Node.key(9));
    // snippet:public
    CdnServer server =
        CdnServer.builder(options.withAddress(InetAddress.ofLiteral("0.0.0.0")), Ed25519.verifier())
            .key(Ed25519.signer(serverKey))
            .observers(listed::contains)
            .start();
    String url = server.address().toString();
    // end:public
    closing(server);
    assertTrue(url.startsWith("tls://" + serverKey.publicKey() + "@"), url);
    Node member = closing(Node.connect(0, CdnAddress.parse(url))).start();
    member.awaitPeers(closing(Node.connect(9, CdnAddress.parse(url))).start());
  }

  @Test
  void plainTextFromElsewhereNeedsTheOption() throws IOException {
    InetAddress outside = outside();
    var builder = builder(fixed.withAddress(outside)).key(TestServer.KEY).admitAnyKey();
    CdnAddress strict = closing(builder.start()).address();
    Node refused =
        closing(Node.connect(1, new CdnAddress(strict.host(), strict.port(), Optional.empty())));
    assertTrue(refused.refusal().contains("requires TLS"));

    CdnAddress both = closing(builder.allowPlainText().start()).address();
    Node plain =
        closing(Node.connect(1, new CdnAddress(both.host(), both.port(), Optional.empty())));
    Node encrypted = closing(Node.connect(0, both)).start();
    encrypted.awaitPeers(plain.start());
    encrypted.send(plain.peer(), "across");
    plain.inbox.expect(encrypted.peer(), "across");
  }

  @Test
  void aServerWithAnotherKeyIsRefused() throws IOException {
    CdnServer server = withKey();
    Node node =
        closing(
            Node.connect(0, new CdnAddress("localhost", server.port(), Optional.of(Node.key(7)))));
    node.awaitHeardPart("the server has another key than its URL names");
    assertEquals(0, server.status().connected());
    assertFalse(node.client.network().toCompletableFuture().isDone());
  }

  @Test
  void aClientNeverFallsBackToPlainText() {
    CdnServer plain = server(1);
    var address =
        new CdnAddress("localhost", plain.port(), Optional.of(TestServer.KEY.publicKey()));
    closing(Node.connect(0, address)).awaitHeardPart("the TLS handshake failed");
    assertEquals(0, plain.status().connected());
  }

  @Test
  void aCopyOfTheServersProofIsUselessWithAnotherTlsKey() throws IOException {
    Socket real =
        closing(
            RawPeer.TLS
                .sslContext()
                .getSocketFactory()
                .createSocket("127.0.0.1", withKey().port()));
    RawPeer.Frame identity = RawPeer.next(new DataInputStream(real.getInputStream()));
    assertEquals(CdnWireFormat.IDENTITY, identity.type());
    meetImpostor(identity).awaitHeardPart("has not proved its key");
  }

  @Test
  void anImpostorCannotStopAStartingNode() throws IOException {
    Bytes close = new ControlMessages.Close(CloseReason.GENESIS, "go away").encoded();
    Node node = meetImpostor(new RawPeer.Frame(CdnWireFormat.CLOSE, close));
    node.awaitHeardPart("before the proof of its key");
    assertFalse(node.client.network().toCompletableFuture().isDone());
  }

  /**
   * Returns a node that has got this frame and a challenge from an impostor, and has not answered.
   */
  private Node meetImpostor(RawPeer.Frame first) throws IOException {
    ServerSocket impostor =
        closing(
            RawPeer.TLS
                .sslContext()
                .getServerSocketFactory()
                .createServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1")));
    var address =
        new CdnAddress(
            "127.0.0.1", impostor.getLocalPort(), Optional.of(TestServer.KEY.publicKey()));
    Node node = closing(Node.connect(0, address));
    Socket socket = closing(impostor.accept());
    Bytes challenge = new ControlMessages.Challenge(CdnWireFormat.VERSION, Hash.ZERO).encoded();
    socket
        .getOutputStream()
        .write(
            ByteBufUtil.getBytes(
                Unpooled.wrappedBuffer(
                    CdnWireFormat.frame(first.type(), first.body()),
                    CdnWireFormat.frame(CdnWireFormat.CHALLENGE, challenge))));
    socket.setSoTimeout(20_000);
    assertThrows(
        IOException.class, () -> RawPeer.next(new DataInputStream(socket.getInputStream())));
    return node;
  }

  @Test
  void aClientsProofCountsOnlyOnItsOwnConnection() throws IOException, DecodeException {
    int port = withKey().port();
    TlsKeys right = closing(RawPeer.overTls(port, 0)).register().tls.orElseThrow();
    for (Optional<TlsKeys> signed :
        List.of(
            Optional.<TlsKeys>empty(),
            Optional.of(new TlsKeys(Hash.ZERO, right.client())),
            Optional.of(new TlsKeys(right.server(), Hash.ZERO)))) {
      assertUnauthenticated(closing(RawPeer.overTls(port, 1)), signed);
    }
    Socket plain = closing(new Socket("127.0.0.1", port));
    RawPeer.send(plain, CdnWireFormat.PING, Bytes.EMPTY);
    assertUnauthenticated(new RawPeer(plain, 1, CdnWireFormat.VERSION), Optional.of(right));
  }

  private static void assertUnauthenticated(RawPeer peer, Optional<TlsKeys> signed)
      throws IOException, DecodeException {
    peer.tls = signed;
    peer.send(CdnWireFormat.HELLO, peer.hello(CdnTrafficLane.CONTROL, 0).encoded());
    assertEquals(CloseReason.AUTHENTICATION, peer.closeReason().reason());
  }

  @Test
  void olderVersionsOfTlsAreRefused() throws IOException {
    var socket =
        (SSLSocket)
            closing(
                RawPeer.TLS
                    .sslContext()
                    .getSocketFactory()
                    .createSocket("127.0.0.1", withKey().port()));
    socket.setEnabledProtocols(new String[] {"TLSv1.2"});
    assertThrows(IOException.class, socket::startHandshake);
  }
}

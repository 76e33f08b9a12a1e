package io.hotshot4j.transport.cdn.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.cdn.TestServer;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.RawPeer;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever a peer does, it gets a reason and the others do not notice. */
class HostilePeerTest {
  private static final Duration QUICK = Duration.ofMillis(600);

  private final RelayServer server = TestServer.start(8, Optional.empty(), TestServer.ROOMY);

  @AfterEach
  void serverStillServes() throws IOException, DecodeException {
    try (RawPeer honest = new RawPeer(server.port(), 99)) {
      honest.register().subscribe();
    } finally {
      server.close();
    }
  }

  private static void expect(CloseReason reason, String text, RawPeer peer)
      throws IOException, DecodeException {
    ControlMessages.Close close = peer.closeReason();
    assertEquals(reason, close.reason());
    assertTrue(close.text().contains(text), close.text());
  }

  @Test
  void wrongSignature() throws IOException, DecodeException {
    try (RawPeer peer = new RawPeer(server.port(), 1)) {
      ControlMessages.Hello right = peer.hello(CdnTrafficLane.CONTROL, 0);
      byte[] bytes = right.signature().encoded().toByteArray();
      bytes[5] ^= 1;
      peer.send(
          CdnWireFormat.HELLO,
          new ControlMessages.Hello(
                  CdnWireFormat.VERSION,
                  0,
                  right.key(),
                  CdnTrafficLane.CONTROL,
                  0,
                  right.nonce(),
                  new Signature(Bytes.wrap(bytes)))
              .encoded());
      expect(CloseReason.AUTHENTICATION, peer.pair.publicKey().toString(), peer);
    }
  }

  @Test
  void n15_signatureServesOnlyOnItsConnection() throws IOException, DecodeException {
    try (RawPeer first = new RawPeer(server.port(), 1);
        RawPeer replay = new RawPeer(server.port(), 1)) {
      ControlMessages.Hello captured = first.hello(CdnTrafficLane.CONTROL, 0);
      first.send(CdnWireFormat.HELLO, captured.encoded());
      first.next(CdnWireFormat.ACCEPTED);
      replay.send(CdnWireFormat.HELLO, captured.encoded());
      expect(CloseReason.AUTHENTICATION, "signature", replay);
    }
  }

  @Test
  void malformedKey() throws IOException, DecodeException {
    try (RawPeer peer = new RawPeer(server.port(), 1)) {
      ControlMessages.Hello right = peer.hello(CdnTrafficLane.CONTROL, 0);
      PublicKey zero = new PublicKey(Bytes.copyOf(new byte[32]));
      peer.send(
          CdnWireFormat.HELLO,
          new ControlMessages.Hello(
                  CdnWireFormat.VERSION,
                  0,
                  zero,
                  CdnTrafficLane.CONTROL,
                  0,
                  right.nonce(),
                  right.signature())
              .encoded());
      expect(CloseReason.AUTHENTICATION, "0000", peer);
    }
  }

  @Test
  void n13_clientOfAHigherVersionSpeaksTheServers() throws IOException, DecodeException {
    try (RawPeer newer = new RawPeer(server.port(), 1, 7)) {
      newer.register().subscribe();
      assertEquals(CdnWireFormat.VERSION, newer.spoken);
    }
  }

  @Test
  void n13_versionThatTheServerDoesNotSpeak() throws IOException, DecodeException {
    for (int version : new int[] {0, 1, CdnWireFormat.VERSION + 1, -1}) {
      try (RawPeer peer = new RawPeer(server.port(), 1)) {
        ControlMessages.Hello right = peer.hello(CdnTrafficLane.CONTROL, 0);
        peer.send(
            CdnWireFormat.HELLO,
            new ControlMessages.Hello(
                    version,
                    0,
                    right.key(),
                    CdnTrafficLane.CONTROL,
                    0,
                    right.nonce(),
                    right.signature())
                .encoded());
        expect(
            CloseReason.VERSION,
            "version " + version + " is not supported; this server uses 2 to 4",
            peer);
      }
    }
  }

  @Test
  void r09_lengthIsBoundedBeforeAuthentication() throws IOException, DecodeException {
    for (int length : new int[] {0, -1, CdnWireFormat.LIMIT_BEFORE + 1, 512 << 20}) {
      try (RawPeer peer = new RawPeer(server.port(), 1)) {
        peer.sendRaw(new CanonicalWriter(4).i32(length).toBytes().toByteArray());
        expect(CloseReason.PROTOCOL, Integer.toUnsignedString(length) + " bytes", peer);
      }
    }
  }

  /** Until the network is known, what those present as it who are not in it is kept: 16 MiB. */
  @Test
  @Tag("slow")
  void genesisOfStrangersHasABound() throws IOException, DecodeException {
    Genesis genesis =
        Genesis.of(
                Committee.ofEqualStake(
                    IntStream.range(0, 8)
                        .mapToObj(i -> Ed25519.insecureKeyPair(i).publicKey())
                        .toList()))
            .withApplication(Bytes.wrap(new byte[Genesis.MAX_APPLICATION_BYTES]));
    List<RawPeer> strangers = new ArrayList<>();
    try (RawPeer last = new RawPeer(server.port(), 99);
        RawPeer member = new RawPeer(server.port(), 7)) {
      for (int i = 0; i < 15; i++) {
        strangers.add(new RawPeer(server.port(), 100 + i).register(Optional.of(genesis)));
      }
      last.authenticate(CdnTrafficLane.CONTROL, 0);
      last.send(
          CdnWireFormat.REGISTER,
          new ControlMessages.Register(Hash.ZERO, true, Optional.of(genesis)).encoded());
      expect(CloseReason.BUSY, "genesis data from non-members", last);
      member.register(Optional.of(genesis));
    } finally {
      for (RawPeer stranger : strangers) {
        stranger.close();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 7488000", "3, 7488000"})
  void lengthIsBoundedAfterAuthentication(int version, int longest)
      throws IOException, DecodeException {
    try (RawPeer peer = new RawPeer(server.port(), 1, version)) {
      peer.register();
      int length = CdnWireFormat.limitAfter(longest) + 1;
      peer.sendRaw(new CanonicalWriter(4).i32(length).toBytes().toByteArray());
      expect(CloseReason.PROTOCOL, length + " bytes", peer);
    }
  }

  @Test
  void memberDataIsBounded() throws IOException, DecodeException {
    try (RawPeer peer = new RawPeer(server.port(), 1)) {
      peer.authenticate(CdnTrafficLane.CONTROL, 0);
      peer.send(CdnWireFormat.PING, Bytes.wrap(new byte[CdnWireFormat.MAX_MEMBER_DATA + 1]));
      expect(CloseReason.PROTOCOL, "at most 1024 bytes", peer);
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 7488000", "3, 7488000"})
  void payloadIsBoundedLikeTheTransportsFrames(int version, int longest)
      throws IOException, DecodeException {
    try (RawPeer peer = new RawPeer(server.port(), 1, version)) {
      peer.register();
      peer.relay(CdnWireFormat.DIRECT, peer.peer(), new byte[] {1}, longest + 1);
      expect(CloseReason.PROTOCOL, "payload of", peer);
    }
  }

  @Test
  void typesThatAreUnknownOrOutOfTurn() throws IOException, DecodeException {
    for (int type :
        new int[] {0, 200, CdnWireFormat.DIRECT, CdnWireFormat.REGISTER, CdnWireFormat.CHALLENGE}) {
      try (RawPeer peer = new RawPeer(server.port(), 1)) {
        peer.send(type, Bytes.EMPTY);
        expect(CloseReason.PROTOCOL, "type " + type + " is not expected", peer);
      }
    }
    for (int type :
        new int[] {
          0,
          200,
          CdnWireFormat.HELLO,
          CdnWireFormat.REGISTER,
          CdnWireFormat.START,
          CdnWireFormat.PEERS
        }) {
      try (RawPeer peer = new RawPeer(server.port(), 1)) {
        peer.register();
        peer.send(type, Bytes.EMPTY);
        expect(CloseReason.PROTOCOL, "type " + type + " is not expected", peer);
      }
    }
  }

  @Test
  void garbageAndOtherProtocols() throws IOException, DecodeException {
    // T-11.
    long seed = 1;
    Random random = new Random(seed);
    for (int i = 0; i < 20; i++) {
      byte[] garbage = new byte[1 + random.nextInt(20_000)];
      random.nextBytes(garbage);
      garbage[0] |= 1;
      try (RawPeer peer = new RawPeer(server.port(), 1)) {
        peer.sendRaw(garbage);
        assertEquals(CloseReason.PROTOCOL, peer.closeReason().reason(), "seed " + seed);
      }
    }
    try (RawPeer browser = new RawPeer(server.port(), 1)) {
      browser.sendRaw("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      expect(CloseReason.PROTOCOL, "bytes; the allowed range is 1 to 4096", browser);
    }
  }

  @Test
  void malformedBodies() throws IOException, DecodeException {
    try (RawPeer peer = new RawPeer(server.port(), 1)) {
      peer.send(CdnWireFormat.HELLO, Bytes.ofHex("00"));
      expect(CloseReason.PROTOCOL, "expected", peer);
    }
    try (RawPeer peer = new RawPeer(server.port(), 1)) {
      peer.authenticate(CdnTrafficLane.CONTROL, 0);
      peer.send(CdnWireFormat.REGISTER, Bytes.ofHex("00"));
      expect(CloseReason.PROTOCOL, "expected", peer);
    }
    try (RawPeer peer = new RawPeer(server.port(), 1)) {
      peer.register();
      peer.send(CdnWireFormat.SUBSCRIBE, Bytes.ofHex("0000000100000003414243"));
      expect(CloseReason.PROTOCOL, "topic", peer);
    }
    try (RawPeer peer = new RawPeer(server.port(), 1)) {
      peer.register();
      peer.send(CdnWireFormat.DIRECT, Bytes.ofHex("ff01"));
      expect(CloseReason.PROTOCOL, "malformed header", peer);
    }
  }

  /** Whoever asks again and again, and reads nothing, would fill the memory with the answers. */
  @Test
  void aSubscriptionIsAnsweredOnce() throws IOException, DecodeException {
    try (RawPeer peer = new RawPeer(server.port(), 1);
        RawPeer other = new RawPeer(server.port(), 2)) {
      peer.register().subscribe();
      for (String topic : new String[] {"all", "other", "all"}) {
        peer.send(
            CdnWireFormat.SUBSCRIBE,
            new ControlMessages.Subscribe(List.of(new Topic(topic))).encoded());
      }
      other.register().subscribe();
      other.relay(CdnWireFormat.DIRECT, other.peer(), peer.peer().toByteArray(), 10);
      for (RawPeer.Frame frame = peer.next();
          frame.type() != CdnWireFormat.DIRECT;
          frame = peer.next()) {
        assertNotEquals(CdnWireFormat.PEERS, frame.type());
      }
    }
  }

  @Test
  void nobodySpeaksForAnother() throws IOException, DecodeException {
    // DB-13.
    try (RawPeer victim = new RawPeer(server.port(), 2);
        RawPeer peer = new RawPeer(server.port(), 1)) {
      victim.register().subscribe();
      peer.register();
      peer.relay(CdnWireFormat.DIRECT, victim.peer(), victim.peer().toByteArray(), 10);
      expect(CloseReason.PROTOCOL, "claims to be from another peer", peer);
    }
  }

  @Test
  void bulkConnectionNeedsItsControlConnection() throws IOException, DecodeException {
    try (RawPeer control = new RawPeer(server.port(), 1);
        RawPeer stranger = new RawPeer(server.port(), 2);
        RawPeer wrongSession = new RawPeer(server.port(), 1);
        RawPeer right = new RawPeer(server.port(), 1)) {
      control.register();
      stranger.send(
          CdnWireFormat.HELLO, stranger.hello(CdnTrafficLane.BULK, control.session).encoded());
      expect(CloseReason.PROTOCOL, "no control connection", stranger);
      wrongSession.send(
          CdnWireFormat.HELLO,
          wrongSession.hello(CdnTrafficLane.BULK, control.session + 1).encoded());
      expect(CloseReason.PROTOCOL, "no control connection", wrongSession);
      right.authenticate(CdnTrafficLane.BULK, control.session);
      control.socket.close();
      assertThrows(EOFException.class, right::next);
    }
  }

  @Test
  void r08_handshakeByDribblesEnds() throws IOException, DecodeException, InterruptedException {
    RelayServer strict = TestServer.start(QUICK, Duration.ofSeconds(5));
    try (RawPeer peer = new RawPeer(strict.port(), 1)) {
      Thread dribble =
          new Thread(() -> {
            try {
              peer.sendRaw(new byte[] {0, 0, 1, 0});
              while (!peer.socket.isOutputShutdown()) {
                peer.sendRaw(new byte[] {0});
                Thread.onSpinWait();
                java.util.concurrent.locks.LockSupport.parkNanos(20_000_000);
              }
            } catch (IOException _) {
              // The server has closed.
            }
          });
      dribble.start();
      expect(CloseReason.TIMEOUT, "handshake did not complete within 600 ms", peer);
      peer.socket.close();
      dribble.join();
    } finally {
      strict.close();
    }
  }

  @Test
  void silenceEnds() throws IOException, DecodeException {
    RelayServer strict = TestServer.start(Duration.ofSeconds(5), QUICK);
    try (RawPeer peer = new RawPeer(strict.port(), 1)) {
      peer.register();
      expect(CloseReason.TIMEOUT, "nothing received for 600 ms", peer);
    } finally {
      strict.close();
    }
  }

  @Test
  void r06_slowReceiverIsCutOffAndOthersFlow() throws IOException, DecodeException {
    // DA-9.
    try (RawPeer slow = new RawPeer(server.port(), 1);
        RawPeer brisk = new RawPeer(server.port(), 2);
        RawPeer sender = new RawPeer(server.port(), 3)) {
      slow.register().subscribe();
      brisk.register().subscribe();
      sender.register();
      byte[] topic = "all".getBytes(StandardCharsets.US_ASCII);
      long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
      int sent = 0;
      while (server.status().slowClients() == 0) {
        assertTrue(System.nanoTime() < deadline, "the slow receiver was never cut off");
        sender.relay(CdnWireFormat.BROADCAST, sender.peer(), topic, 16 << 10);
        sent++;
        assertEquals((16 << 10), payloadOf(brisk.next(CdnWireFormat.BROADCAST), sender, topic));
      }
      assertTrue(sent > 64, "cut off after " + sent + " frames");
      sender.relay(CdnWireFormat.BROADCAST, sender.peer(), topic, 1);
      assertEquals(1, payloadOf(brisk.next(CdnWireFormat.BROADCAST), sender, topic));
    }
  }

  private static int payloadOf(Bytes body, RawPeer sender, byte[] topic) {
    return body.length() - 2 - sender.peer().toByteArray().length - topic.length;
  }

  @Test
  void n08_bulkThatIsNotReadHoldsUpNoVote() throws IOException, DecodeException {
    try (RawPeer receiver = new RawPeer(server.port(), 1);
        RawPeer bulk = new RawPeer(server.port(), 1);
        RawPeer sender = new RawPeer(server.port(), 3)) {
      receiver.register().subscribe();
      bulk.authenticate(CdnTrafficLane.BULK, receiver.session);
      sender.register();
      byte[] target = receiver.peer().toByteArray();
      for (int i = 0; i < 6; i++) {
        sender.relay(CdnWireFormat.DIRECT, sender.peer(), target, 1 << 20);
      }
      sender.relay(CdnWireFormat.DIRECT, sender.peer(), target, 100);
      assertEquals(100, payloadOf(receiver.next(CdnWireFormat.DIRECT), sender, target));
      for (int i = 0; i < 6; i++) {
        assertEquals(1 << 20, payloadOf(bulk.next(CdnWireFormat.DIRECT), sender, target));
      }
    }
  }
}

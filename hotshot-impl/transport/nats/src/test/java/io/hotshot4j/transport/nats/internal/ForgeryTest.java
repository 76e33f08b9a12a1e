package io.hotshot4j.transport.nats.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.transport.nats.Nodes;
import io.hotshot4j.transport.nats.internal.Broker.Delivery;
import io.hotshot4j.transport.nats.internal.Broker.Message;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A publisher reads everything, and may hold a member's key. The engine bans the sender that a
 * frame is delivered for, so no forged or replayed frame may be delivered.
 */
class ForgeryTest {
  private static final Bytes SMALL = Nodes.random(100);
  private static final Bytes LARGE = Nodes.random(20_000);

  private final Broker broker = new Broker();
  private final Broker.Process a = broker.start(0);
  private final Broker.Process b = broker.start(1);
  private final Broker.Process c = broker.start(2);

  private void talk(Broker.Process from, Broker.Process to) {
    for (Bytes frame : List.of(Bytes.EMPTY, SMALL, LARGE)) {
      from.protocol.send(to.id, frame);
      from.protocol.broadcast(Nodes.TOPIC, frame);
      broker.settle();
      assertEquals(Collections.nCopies(2, new Delivery(from.id, frame)), to.take());
    }
    to.peers.changes();
  }

  private static void undisturbed(Broker.Process process) {
    assertEquals(List.of(), process.take());
    assertEquals(List.of(), process.peers.changes());
  }

  @Test
  void replaysAreDropped() {
    talk(a, b);
    broker.replayAll();
    undisturbed(b);
    talk(a, b);
  }

  @Test
  void messagesOfAnEarlierProcessOfTheSenderAreDropped() {
    talk(a, b);
    a.protocol.send(b.id, SMALL);
    a.protocol.goodbye();
    broker.hold();
    broker.running.remove(a);
    Broker.Process again = broker.start(0);
    b.peers.changes();
    broker.replayAll();
    undisturbed(b);
    talk(again, b);
  }

  @Test
  void messagesToAnEarlierProcessOfTheReceiverAreDroppedEvenIfSigned() {
    IntStream.rangeClosed(10, 10 + PeerSessionTable.MAX_TAGGED_OBSERVERS).forEach(broker::start);
    Broker.Process observer = broker.start(7);
    broker.history.clear();
    talk(a, observer);
    broker.running.retainAll(List.of(a));
    Broker.Process again = broker.start(7);
    again.peers.changes();
    broker.replayAll();
    undisturbed(again);
    talk(a, again);
  }

  @Test
  void replaysNeitherKeepNorMakeADeadProcessPresent() {
    talk(a, b);
    broker.tick(1);
    broker.running.remove(a);
    for (int tick = 1; tick <= PeerSessionTable.FRESH_TICKS + 3; tick++) {
      broker.tick(1);
      broker.replayAll();
      assertEquals(tick <= PeerSessionTable.SILENT_TICKS, b.sees(a), "tick " + tick);
      assertEquals(List.of(), b.take());
      b.peers.changes();
    }
  }

  @Test
  void aDelayedAnswerOfADeadProcessDoesNotDisplaceItsSuccessors() {
    broker.running.retainAll(List.of(b));
    Broker.Process dead = broker.create(0);
    dead.protocol.heartbeat();
    for (int step = 0; step < 2; step++) {
      broker.hold().forEach(broker::publish);
      broker.running.forEach(Broker.Process::verifyAll);
    }
    List<Message> answer = broker.hold();
    broker.running.remove(dead);
    Broker.Process live = broker.start(0);
    answer.forEach(broker::publish);
    talk(live, b);
  }

  @Test
  void noAlteredMessageIsAcceptedOrSpoilsTheOriginal() {
    b.peers.changes();
    a.protocol.send(b.id, SMALL);
    a.protocol.send(b.id, LARGE);
    List<Message> originals = broker.hold();
    for (Message original : originals) {
      int length = original.bytes().length;
      for (int at = 0; at < length; at += at < 64 || at > length - 200 ? 1 : 97) {
        for (int bit : new int[] {1, 2, 128}) {
          byte[] altered = original.bytes().clone();
          altered[at] ^= (byte) bit;
          b.receive(new Message(original.subject(), altered));
        }
        b.receive(new Message(original.subject(), Arrays.copyOf(original.bytes(), at)));
      }
      for (String subject : broker.subjects.wantedBy(b.id, true, Set.of(Nodes.TOPIC)).keySet()) {
        if (!subject.equals(original.subject())) {
          b.receive(new Message(subject, original.bytes()));
        }
      }
    }
    undisturbed(b);
    originals.forEach(b::receive);
    assertEquals(List.of(new Delivery(a.id, SMALL), new Delivery(a.id, LARGE)), b.take());
  }

  @Test
  void aMemberCannotPoseAsAnotherWithItsOwnKeys() {
    Broker.Process observer = broker.start(7);
    for (Broker.Process victim : List.of(b, observer)) {
      victim.peers.changes();
      for (NatsEnvelope.Kind kind : List.of(NatsEnvelope.Kind.FRAME, NatsEnvelope.Kind.GOODBYE)) {
        String subject =
            broker.subjects.name(true, NatsTrafficLane.CONTROL, Subjects.of(Nodes.TOPIC));
        NatsEnvelope forged =
            NatsEnvelope.of(
                new NatsEnvelope.Header(kind, 2, true, a.identity.session(), 1L << 60, 0, 100, 0),
                SMALL);
        byte[] digest = forged.digest(subject);
        forged.putTag(0, Objects.requireNonNull(c.peers.session(victim.id)).contact.tag(digest));
        forged.putTag(1, Objects.requireNonNull(victim.peers.session(a.id)).contact.tag(digest));
        c.identity.sign(forged, digest);
        victim.receive(new Message(subject, forged.message()));
      }
      undisturbed(victim);
    }
    talk(a, b);
  }

  @Test
  void aProcessWhoseCertificateTheMemberDidNotSignGetsNoSession() {
    Signer impostor =
        new Signer() {
          @Override
          public PublicKey publicKey() {
            return a.identity.certificate().key();
          }

          @Override
          public CompletionStage<Signature> sign(Statement statement) {
            return Nodes.crypto(2).signer().sign(statement);
          }
        };
    SessionCertificate certificate =
        LocalSessionKeys.create(impostor, broker.genesis.domain())
            .toCompletableFuture()
            .join()
            .certificate();
    b.receive(heartbeat(certificate, true));
    b.verifyAll();
    assertEquals(List.of(), broker.hold());
  }

  @Test
  void aFloodOfCertificatesIsRationedAndLetsAnotherMemberJoin() {
    b.verified = 0;
    Signature none = new Signature(Bytes.EMPTY);
    Bytes key = Nodes.random(SessionCertificate.KEY_LENGTH);
    for (int i = 1; i <= 1_000; i++) {
      Bytes varied =
          Nodes.random(SessionCertificate.KEY_LENGTH + i).slice(0, SessionCertificate.KEY_LENGTH);
      b.receive(heartbeat(new SessionCertificate(new PublicKey(varied), key, key, none), true));
      b.receive(
          heartbeat(
              new SessionCertificate(c.identity.certificate().key(), varied, key, none), true));
      b.receive(
          heartbeat(
              new SessionCertificate(a.identity.certificate().key(), varied, key, none), false));
    }
    broker.running.remove(a);
    talk(broker.start(0), b);
    assertEquals(
        1 + Handshakes.MAX_WAITING_PER_MEMBER + Handshakes.OBSERVER_CERTIFICATES_PER_TICK,
        b.verified);
    talk(c, b);
  }

  @Test
  void anObserversSignedBroadcastsAreRationedAndMembersAreNot() {
    Broker.Process observer = broker.start(7);
    String subject = broker.subjects.name(false, NatsTrafficLane.CONTROL, Subjects.of(Nodes.TOPIC));
    for (int i = 0; i < AuthenticatingReceiver.SIGNATURES_PER_TICK + 5; i++) {
      NatsEnvelope signed =
          NatsEnvelope.of(
              new NatsEnvelope.Header(
                  NatsEnvelope.Kind.FRAME,
                  0,
                  true,
                  observer.identity.session(),
                  100 + i,
                  0,
                  100,
                  0),
              SMALL);
      observer.identity.sign(signed, signed.digest(subject));
      b.receive(new Message(subject, signed.message()));
    }
    assertEquals(AuthenticatingReceiver.SIGNATURES_PER_TICK, b.take().size());
    talk(a, b);
  }

  private Message heartbeat(SessionCertificate certificate, boolean asMember) {
    Bytes payload = new HandshakePayload(certificate, 0, 0, 0, 0).encoded();
    NatsEnvelope.Header header =
        new NatsEnvelope.Header(
            NatsEnvelope.Kind.HEARTBEAT,
            0,
            false,
            certificate.session(),
            0,
            0,
            payload.length(),
            0);
    return new Message(
        broker.subjects.name(asMember, NatsTrafficLane.CONTROL, Subjects.ALL),
        NatsEnvelope.of(header, payload).message());
  }
}

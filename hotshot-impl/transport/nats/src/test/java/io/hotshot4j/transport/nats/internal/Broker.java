package io.hotshot4j.transport.nats.internal;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.nats.Nodes;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;

/** A broker in memory, with processes that run the real protocol. It records every message. */
final class Broker {
  static final int MAX_FRAME = 64 << 10;

  record Message(String subject, byte[] bytes) {
    NatsEnvelope envelope() {
      try {
        return NatsEnvelope.decode(bytes, MAX_FRAME);
      } catch (DecodeException e) {
        throw new AssertionError(e);
      }
    }
  }

  record Delivery(PeerId from, Bytes frame) {}

  /** One process of a node. */
  final class Process implements NatsSessionProtocol.Host {
    final PeerId id;
    final LocalSessionKeys identity;
    final PeerAdmission admission;
    final PeerSessionTable peers;
    final NatsSessionProtocol protocol;
    final List<Delivery> delivered = new ArrayList<>();
    Admission answer = Admission.ACCEPTED;
    int maxPayload = NatsEnvelope.MIN_MAX_PAYLOAD;
    int verified;
    boolean isBulkDown;

    Process(int number) {
      CryptoSuite crypto = Nodes.crypto(number);
      id = crypto.signer().publicKey().toPeerId();
      identity =
          LocalSessionKeys.create(crypto.signer(), genesis.domain()).toCompletableFuture().join();
      admission = new PeerAdmission(id, key -> isListed.test(key.toPeerId()));
      peers = new PeerSessionTable(() -> MAX_FRAME, maxObservers, admission, () -> {});
      peers.follow(genesis.committee());
      Predicate<SessionCertificate> isGenuine =
          certificate -> {
            verified++;
            return crypto
                .verifier()
                .verify(
                    certificate.key(),
                    certificate.statement(genesis.domain()),
                    certificate.signature());
          };
      protocol =
          new NatsSessionProtocol(identity, isGenuine, subjects, peers, () -> MAX_FRAME, this);
    }

    @Override
    public SendResult queue(OutgoingItem item) {
      if (isBulkDown && item.lane() == NatsTrafficLane.BULK) {
        return SendResult.UNREACHABLE;
      }
      while (!item.isDone()) {
        AuthenticatingFragmenter.Sealed sealed = protocol.seal(item, maxPayload);
        assertTrue(sealed.envelope().message().length <= maxPayload);
        pending.add(new Message(sealed.subject(), sealed.envelope().message()));
      }
      return SendResult.SENT;
    }

    @Override
    public Admission deliver(PeerId from, ByteBuffer frame) {
      delivered.add(new Delivery(from, Bytes.wrap(frame)));
      return answer;
    }

    @Override
    public void wake() {}

    @Override
    public long nanos() {
      return nanos;
    }

    void receive(Message message) {
      Subjects.Route route =
          subjects.wantedBy(id, peers.isMember(id), Set.of(Nodes.TOPIC)).get(message.subject());
      if (route != null) {
        receptions++;
        protocol.receive(message.subject(), route, message.bytes().clone());
      }
    }

    void verifyAll() {
      while (protocol.verifyNext()) {
        // Each call verifies one certificate.
      }
    }

    boolean sees(Process other) {
      return peers.session(other.identity.session()) != null;
    }

    /** Returns the frames delivered since the last call. */
    List<Delivery> take() {
      List<Delivery> taken = List.copyOf(delivered);
      delivered.clear();
      return taken;
    }
  }

  final Genesis genesis = Nodes.genesis(0, 1, 2);
  final Subjects subjects = new Subjects("test", genesis.hash());
  final List<Process> running = new ArrayList<>();
  final Queue<Message> pending = new ArrayDeque<>();
  final List<Message> history = new ArrayList<>();
  int maxObservers = PeerSessionTable.MAX_OBSERVERS;
  Predicate<PeerId> isListed = _ -> true;
  long receptions;
  long nanos;

  /** Makes a process that has sent nothing. */
  Process create(int number) {
    Process process = new Process(number);
    running.add(process);
    return process;
  }

  Process start(int number) {
    Process process = create(number);
    process.protocol.heartbeat();
    settle();
    return process;
  }

  void publish(Message message) {
    running.forEach(process -> process.receive(message));
  }

  /** Delivers messages until there are none. */
  void settle() {
    do {
      hold().forEach(this::publish);
      running.forEach(Process::verifyAll);
    } while (!pending.isEmpty());
  }

  /** Returns the pending messages without delivering them. */
  List<Message> hold() {
    List<Message> held = List.copyOf(pending);
    pending.clear();
    history.addAll(held);
    return held;
  }

  void replayAll() {
    List.copyOf(history).forEach(this::publish);
    settle();
  }

  void tick(int times) {
    for (int i = 0; i < times; i++) {
      running.forEach(process -> process.protocol.tick());
      running.forEach(process -> process.protocol.heartbeat());
      settle();
    }
  }
}

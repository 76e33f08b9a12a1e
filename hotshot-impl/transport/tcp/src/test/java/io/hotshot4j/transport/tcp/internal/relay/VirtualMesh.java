package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Members in virtual time. Members 0 and 1 have no connection, and all others are relays. */
public final class VirtualMesh {
  public static final Topic TOPIC = new Topic("test");

  /** An envelope as it leaves a relay. */
  record Passed(int origin, int relay, int target, Bytes envelope) {
    boolean is(RelayEnvelope.Kind kind) {
      return envelope.get(0) == RelayEnvelope.code(kind);
    }
  }

  final List<Passed> passed = new ArrayList<>();
  final Set<Integer> missing = new HashSet<>(Set.of(0, 1));
  Predicate<Passed> drops = _ -> false;

  private final List<Node> nodes = new ArrayList<>();
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private final Random random;

  public VirtualMesh(int members, long seed) {
    System.out.println("seed " + seed);
    this.random = new Random(seed);
    IntStream.range(0, members).forEach(number -> nodes.add(new Node(number)));
  }

  public static PeerId id(int number) {
    return PeerId.of(new byte[] {(byte) number});
  }

  static int number(PeerId id) {
    return id.toByteArray()[0];
  }

  /** Stands in for a signature. */
  static Signature sign(int signer, Hash subject) {
    return new Signature(new CanonicalWriter(40).u8(signer).hash(subject).toBytes());
  }

  static Bytes join(Bytes first, ByteBuffer second) {
    ByteBuffer both = ByteBuffer.allocate(first.length() + second.remaining());
    return Bytes.wrap(both.put(first.asReadOnlyBuffer()).put(second).array());
  }

  Node node(int number) {
    return nodes.get(number);
  }

  public Map<PeerId, RelayedPeerSession> pathsOf(int number) {
    return node(number).paths;
  }

  public List<Bytes> framesAt(int number) {
    return node(number).delivered.stream().map(Map.Entry::getValue).toList();
  }

  void restart(int number) {
    nodes.set(number, new Node(number));
  }

  public void run(int ticks) {
    for (int i = 0; i < ticks; i++) {
      for (Node node : nodes) {
        node.queues.tick();
        node.relayPaths.tick();
      }
      settle();
    }
  }

  private void settle() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  /** Delivers an envelope, whatever its relay really got. */
  void inject(Passed frame) {
    node(frame.target())
        .relayPaths
        .onEnvelope(id(frame.relay()), id(frame.origin()), frame.envelope());
    settle();
  }

  final class Node implements RelayPathMeshAccess, RelayQueues.Links {
    final List<Map.Entry<Integer, Bytes>> delivered = new ArrayList<>();
    final DiffieHellmanCertificate certificate;
    Map<PeerId, RelayedPeerSession> paths = Map.of();
    boolean knowsOtherProcess;
    int verified;

    private final int self;
    private final RelayQueues queues;
    private final RelayPathManager relayPaths;

    Node(int self) {
      this.self = self;
      DiffieHellmanKey key;
      try {
        key = DiffieHellmanKey.generate();
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException(e);
      }
      Hash process = Sha256.hash(key.encoded());
      Signature signature = sign(self, DiffieHellmanCertificate.subject(process, key.encoded()));
      this.certificate = new DiffieHellmanCertificate(process, key.encoded(), signature);
      this.queues = new RelayQueues(id(self), this, tasks::add, () -> 1 << 20);
      this.relayPaths = new RelayPathManager(id(self), key, certificate, this, queues, random);
    }

    /** Returns the path to the member that this one has no connection with. */
    RelayedPeerSession path() {
      return Objects.requireNonNull(paths.get(id(1 - self)), "no path");
    }

    void send(Bytes frame) {
      path().send(frame, Sha256.hash(frame), MeshTrafficLane.of(frame.length()));
      settle();
    }

    @Override
    public Collection<PeerId> missing() {
      return missing.contains(self) ? List.of(id(1 - self)) : List.of();
    }

    @Override
    public boolean isMember(PeerId peer) {
      return number(peer) != self && number(peer) < nodes.size();
    }

    @Override
    public boolean isRelay(PeerId peer) {
      return isMember(peer) && number(peer) + self != 1;
    }

    @Override
    public List<PeerId> relays() {
      return IntStream.range(0, nodes.size()).mapToObj(i -> id(i)).filter(this::isRelay).toList();
    }

    @Override
    public boolean hasOtherProcess(PeerId member, Hash process) {
      return knowsOtherProcess;
    }

    @Override
    public boolean isSigned(PeerId member, DiffieHellmanCertificate claimed) {
      verified++;
      return claimed.signature().equals(sign(number(member), claimed.subject()));
    }

    @Override
    public Set<Topic> topics() {
      return Set.of(TOPIC);
    }

    @Override
    public void deliver(PeerId origin, Bytes frame) {
      delivered.add(Map.entry(number(origin), frame));
    }

    @Override
    public void onPaths(Map<PeerId, RelayedPeerSession> now) {
      paths = now;
    }

    @Override
    public boolean write(PeerId to, MeshTrafficLane lane, OutgoingFrame frame, Runnable then) {
      try {
        RelayFrameBody body = RelayFrameBody.decode(join(frame.prefix(), frame.payload()));
        if (frame.type() == MeshWireFormat.RELAY) {
          node(number(to)).queues.pass(id(self), body.peer(), lane, body.envelope());
        } else {
          Passed leaving = new Passed(number(body.peer()), self, number(to), body.envelope());
          passed.add(leaving);
          if (!drops.test(leaving)) {
            tasks.add(() ->
                node(number(to)).relayPaths.onEnvelope(id(self), body.peer(), body.envelope()));
          }
        }
      } catch (DecodeException e) {
        throw new AssertionError(e);
      }
      tasks.add(then);
      return true;
    }

    @Override
    public void onDropped() {}
  }
}

package io.hotshot4j.transport.nats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.TransportException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Keys, networks and started transports for tests. It closes the transports after each test. */
public final class Nodes implements AfterEachCallback {
  public static final Topic TOPIC = new Topic("test..topic");

  /** A transport, and what it has delivered and reported. */
  static final class Node implements InboundHandler {
    final int number;
    final NatsTransport transport;
    final CompletableFuture<Void> started;
    final List<Bytes> frames = new CopyOnWriteArrayList<>();
    final Set<PeerId> present = ConcurrentHashMap.newKeySet();
    final List<PeerId> departures = new CopyOnWriteArrayList<>();
    volatile Optional<String> problem = Optional.empty();
    volatile Runnable onFrame = () -> {};

    Node(int number, NatsOptions options) {
      this.number = number;
      transport = NatsTransport.open(options);
      transport.reportTo(text -> problem = text);
      started = transport.start(Set.of(TOPIC), this).toCompletableFuture();
    }

    @Override
    public Admission onFrame(PeerId from, ByteBuffer frame) {
      onFrame.run();
      frames.add(Bytes.wrap(frame));
      return Admission.ACCEPTED;
    }

    @Override
    public void onPeer(PeerId peer, boolean isPresent) {
      if (isPresent) {
        present.add(peer);
      } else {
        present.remove(peer);
        departures.add(peer);
      }
    }

    /** Returns why the transport did not start. */
    String refusal() {
      Throwable cause =
          assertThrows(ExecutionException.class, () -> started.get(20, TimeUnit.SECONDS))
              .getCause();
      transport.close();
      return String.valueOf(assertInstanceOf(TransportException.class, cause).getMessage());
    }

    /** Sends a frame of random bytes until it arrives. */
    void reaches(Node other, int length) {
      Bytes frame = random(length);
      long[] next = {System.nanoTime()};
      long[] pause = {100_000_000};
      await(
          "a frame from " + number + " at " + other.number,
          () -> {
            if (System.nanoTime() - next[0] >= 0) {
              next[0] = System.nanoTime() + pause[0];
              pause[0] = Math.min(2 * pause[0], 1_000_000_000);
              transport.send(peer(other.number), frame.toFrame());
            }
            return other.frames.contains(frame);
          });
    }
  }

  private final List<Node> made = new ArrayList<>();

  public static CryptoSuite crypto(int number) {
    return Ed25519.suite(Ed25519.insecureKeyPair(number));
  }

  public static PeerId peer(int number) {
    return Ed25519.signer(Ed25519.insecureKeyPair(number)).publicKey().toPeerId();
  }

  public static Genesis genesis(int... members) {
    return Genesis.of(
        Committee.ofEqualStake(
            Ed25519.publicKeys(IntStream.of(members).mapToObj(Ed25519::insecureKeyPair).toList())));
  }

  /** Returns bytes that depend only on their length. */
  public static Bytes random(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return Bytes.wrap(bytes);
  }

  /** Returns the options of a node in a network whose members are 0, 1 and 2. */
  static NatsOptions options(int number, String... urls) {
    return NatsOptions.of(genesis(0, 1, 2), crypto(number), List.of(urls)).withObservers(_ -> true);
  }

  Node start(int number, String url) {
    return start(number, options(number, url));
  }

  Node start(int number, NatsOptions options) {
    Node node = new Node(number, options);
    made.add(node);
    return node;
  }

  static void meet(Node one, Node... others) {
    for (Node other : others) {
      PeerId first = peer(one.number);
      PeerId second = peer(other.number);
      await(
          one.number + " and " + other.number + " to meet",
          () -> one.present.contains(second) && other.present.contains(first));
    }
  }

  static void await(String what, BooleanSupplier condition) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (!condition.getAsBoolean()) {
      assertTrue(deadline - System.nanoTime() > 0, () -> "gave up waiting for " + what);
      LockSupport.parkNanos(2_000_000);
    }
  }

  /** Closes all transports, while their servers still run. */
  void close() {
    made.forEach(node -> node.transport.close());
    made.clear();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    close();
    assertEquals(
        List.of(),
        Thread.getAllStackTraces().keySet().stream()
            .map(Thread::getName)
            .filter(name -> name.contains("nats"))
            .toList());
  }
}

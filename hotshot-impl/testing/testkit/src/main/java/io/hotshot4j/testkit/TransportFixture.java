package io.hotshot4j.testkit;

import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** The base class of the transport kits, which provides a network and its peers. */
public abstract class TransportFixture {
  static final Topic TOPIC = new Topic("tck");
  static final Charset ASCII = StandardCharsets.ISO_8859_1;

  private final List<Transport> made = new ArrayList<>();

  /** For the kits of this package. */
  TransportFixture() {}

  /**
   * Returns a peer's unstarted transport, on a network that is new for each test. A number is
   * requested again only after its previous transport has been closed.
   *
   * @param number 0 to 9
   * @throws Exception to fail the test
   */
  protected abstract Transport endpoint(int number) throws Exception;

  /** Returns the identity of the peer with this number. */
  protected PeerId peer(int number) {
    return PeerId.of(("peer-" + number).getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns whether {@code SENT} frames between two peers always arrive, and in order. */
  protected boolean keepsOrder() {
    return false;
  }

  /** Returns whether the transport implements {@link Transport#subscribe}, which is optional. */
  protected boolean changesTopics() {
    return false;
  }

  /**
   * Returns whether the transport carries blocks of up to 16 MiB after {@link
   * Transport#onBlockLimit}, which is optional.
   */
  protected boolean followsBlockLimit() {
    return false;
  }

  /**
   * Raises the limit on blocks at one transport; that of peer 0 is first. Override this if a server
   * must learn of the limit too.
   */
  protected void raiseBlockLimit(Transport transport, int maxBlockBytes) {
    transport.onBlockLimit(maxBlockBytes);
  }

  /** Returns a size greater than the total that all queues can hold for one receiver, in bytes. */
  protected long maxQueuedBytes() {
    return 256L << 20;
  }

  /** Returns the time limit for one operation. */
  protected Duration patience() {
    return Duration.ofSeconds(20);
  }

  /**
   * Called at the end of each test, after all its transports are closed.
   *
   * @throws Exception to fail the test
   */
  protected void closeNetwork() throws Exception {}

  /** A started transport with its handler. */
  record Endpoint(PeerId peer, Transport transport, Receiver inbox) {
    int maxFrameLength() {
      return transport.maxFrameLength();
    }
  }

  @AfterEach
  void closeAll() throws Exception {
    made.forEach(Transport::close);
    closeNetwork();
  }

  Waiting waiting() {
    return new Waiting(patience());
  }

  Transport made(int number) {
    try {
      Transport transport = endpoint(number);
      made.add(transport);
      return transport;
    } catch (Exception e) {
      // Whatever an implementation throws, there is no transport to test.
      throw new AssertionError("cannot create endpoint " + number, e);
    }
  }

  Endpoint started(int number) {
    return started(number, TOPIC);
  }

  Endpoint started(int number, Topic topic) {
    Transport transport = made(number);
    Receiver inbox = new Receiver();
    waiting().result("start", transport.start(Set.of(topic), inbox));
    return new Endpoint(peer(number), transport, inbox);
  }

  /** Waits until each knows of each other. */
  void meet(Endpoint... endpoints) {
    for (Endpoint one : endpoints) {
      for (Endpoint other : endpoints) {
        if (!one.equals(other)) {
          waiting().until("a presence notification", () -> one.inbox().isPresent(other.peer()));
        }
      }
    }
  }

  /** Sends until it arrives. */
  void deliver(Endpoint from, Endpoint to, byte[] bytes) {
    String text = Receiver.text(bytes);
    waiting()
        .until(
            "delivery of '" + text + "'",
            () -> {
              from.transport().send(to.peer(), ByteBuffer.wrap(bytes));
              return new Waiting(Duration.ofMillis(20 + bytes.length / 10_000))
                  .happens(() -> to.inbox().has(from.peer(), text));
            });
  }

  /** Broadcasts until it has arrived at all these receivers. */
  void announce(String what, Endpoint from, Topic topic, String text, Endpoint... receivers) {
    BooleanSupplier arrived =
        () -> {
          from.transport().broadcast(topic, frame(text));
          return Stream.of(receivers).allMatch(to -> to.inbox().has(from.peer(), text));
        };
    waiting().until(what, arrived);
  }

  static ByteBuffer frame(String text) {
    return ByteBuffer.wrap(text.getBytes(ASCII));
  }
}

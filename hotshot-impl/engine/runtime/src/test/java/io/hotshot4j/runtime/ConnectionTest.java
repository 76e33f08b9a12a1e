package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.Transport;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A node says whether it reaches a quorum, and why not. */
class ConnectionTest {
  private static final String WHY = "this key is in use by another process";

  @Test
  void statusAndEventsTellOfAQuorumThatIsLostAndBack() {
    try (TestNetwork network = TestNetwork.of(4)) {
      HotShotNode node = network.start(0);
      Changes changes = new Changes();
      node.events().subscribe(changes);
      assertFalse(node.status().connected());
      network.start(1);
      network.start(4); // An observer weighs nothing.
      assertFalse(node.status().connected());
      network.start(2);
      Await.until("a quorum", () -> node.status().connected());
      network.stop(1);
      Await.until("the loss", () -> !node.status().connected());
      network.start(3);
      Await.until("a quorum again", () -> node.status().connected());
      Await.until("three events", () -> changes.seen.size() == 3);
      assertEquals(
          List.of(true, false, true),
          changes.seen.stream().map(NodeEvent.ConnectionChanged::connected).toList());
    }
  }

  @Test
  void statusAndEventsTellWhatTheTransportSays() {
    try (TestNetwork network = TestNetwork.of(1)) {
      Knowing transport =
          new Knowing(network.network.endpoint(network.keys.getFirst().publicKey().toPeerId()));
      try (HotShotNode node =
          network
              .builder(0)
              .transport(transport)
              .storage(MemoryStorage.create())
              .application(new Ledger())
              .start()) {
        assertTrue(node.status().connected(), "alone it is a quorum");
        assertEquals(Optional.of("not yet"), node.status().connectionProblem());
        Changes changes = new Changes();
        node.events().subscribe(changes);
        transport.listener.accept(Optional.of(WHY));
        transport.listener.accept(Optional.of(WHY));
        assertEquals(Optional.of(WHY), node.status().connectionProblem());
        transport.listener.accept(Optional.empty());
        Await.until("two events", () -> changes.seen.size() == 2);
        assertEquals(
            List.of(Optional.of(WHY), Optional.empty()),
            changes.seen.stream().map(NodeEvent.ConnectionChanged::problem).toList());
      }
    }
  }

  private static final class Changes implements Flow.Subscriber<NodeEvent> {
    final List<NodeEvent.ConnectionChanged> seen = new CopyOnWriteArrayList<>();

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(NodeEvent event) {
      if (event instanceof NodeEvent.ConnectionChanged change) {
        seen.add(change);
      }
    }

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onComplete() {}
  }

  /** A transport that has something to say. */
  private static final class Knowing extends ForwardingTransport {
    Consumer<Optional<String>> listener = _ -> {};

    Knowing(Transport frames) {
      super(frames);
    }

    @Override
    public void reportTo(Consumer<Optional<String>> other) {
      listener = other;
      other.accept(Optional.of("not yet"));
    }
  }
}

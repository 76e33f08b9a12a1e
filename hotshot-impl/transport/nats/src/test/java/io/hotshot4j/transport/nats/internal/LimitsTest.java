package io.hotshot4j.transport.nats.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.transport.nats.Nodes;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Messages fit the peers' servers too, since a leaf connection enforces {@code max_payload}. */
class LimitsTest {
  private static final int LARGE = 48 << 10;

  private final Broker broker = new Broker();
  private final Broker.Process sender = start(0, LARGE);

  private Broker.Process start(int number, int maxPayload) {
    Broker.Process process = broker.create(number);
    process.maxPayload = maxPayload;
    process.protocol.heartbeat();
    broker.settle();
    return process;
  }

  private int largestMessage() {
    sender.protocol.broadcast(Nodes.TOPIC, Nodes.random(Broker.MAX_FRAME));
    int largest = broker.pending.element().bytes().length;
    broker.settle();
    return largest;
  }

  @Test
  void aMembersLimitHoldsFromItsHandshakeUntilItMovesOrLeaves() {
    start(1, 1 << 20);
    assertEquals(LARGE, largestMessage());
    Broker.Process small = start(2, 5_000);
    assertEquals(5_000, largestMessage());
    assertEquals(1, small.take().size());
    small.maxPayload = 9_000;
    broker.tick(2);
    assertEquals(9_000, largestMessage());
    broker.running.remove(small);
    broker.tick(PeerSessionTable.SILENT_TICKS + 1);
    assertEquals(LARGE, largestMessage());
  }

  @Test
  void anObserverCannotMakeMessagesTiny() {
    start(7, NatsEnvelope.MIN_MAX_PAYLOAD);
    assertEquals(PeerSessionTable.OBSERVERS_MIN_MESSAGE, largestMessage());
  }

  @Test
  void anAbsurdLimitIsRaised() {
    PeerSession session = sender.peers.session(start(1, LARGE).id);
    for (long[] pair :
        new long[][] {
          {0, NatsEnvelope.MIN_MAX_PAYLOAD},
          {-1, NatsEnvelope.MIN_MAX_PAYLOAD},
          {1, NatsEnvelope.MIN_MAX_PAYLOAD}
        }) {
      sender.peers.limit(Objects.requireNonNull(session), pair[0]);
      assertEquals(pair[1], largestMessage());
    }
  }
}

package io.hotshot4j.transport.nats.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.transport.ControlLaneDataBudget;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.nats.Nodes;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The choice between the two connections. */
class LanesTest {
  private static final int FORWARDS = 40;
  private static final Bytes FORWARD = frame(10, 10_000);
  private static final Bytes VOTE = frame(3, 150);

  private final Broker broker = new Broker();
  private final Broker.Process sender = broker.start(0);
  private final Broker.Process receiver = broker.start(1);

  private static Bytes frame(int kind, int length) {
    return Bytes.wrap(ByteBuffer.allocate(length).put((byte) 1).put((byte) kind).array());
  }

  private void sendForwardsAndAVote() {
    for (int i = 0; i < FORWARDS / 2; i++) {
      assertEquals(SendResult.SENT, sender.protocol.send(receiver.id, FORWARD));
      assertEquals(SendResult.SENT, sender.protocol.broadcast(Nodes.TOPIC, FORWARD));
    }
    sender.protocol.broadcast(Nodes.TOPIC, VOTE);
  }

  private static boolean isControl(Broker.Message message) {
    return message.subject().contains("." + NatsTrafficLane.CONTROL + ".");
  }

  @Test
  void aVotePassesABurstOfSmallForwardsAndNoneIsLost() {
    sendForwardsAndAVote();
    List<Broker.Message> sent = broker.hold();

    sent.stream().filter(LanesTest::isControl).forEach(broker::publish);
    List<Broker.Delivery> first = receiver.take();
    assertEquals(ControlLaneDataBudget.BURST_BYTES / FORWARD.length() + 1, first.size());
    assertEquals(VOTE, first.getLast().frame());

    sent.stream().filter(message -> !isControl(message)).forEach(broker::publish);
    assertEquals(FORWARDS + 1, first.size() + receiver.take().size());
  }

  @Test
  void smallForwardsStillArriveWhileTheBulkConnectionIsDown() {
    sender.isBulkDown = true;
    sendForwardsAndAVote();
    assertTrue(broker.pending.stream().allMatch(LanesTest::isControl));
    broker.settle();
    assertEquals(FORWARDS + 1, receiver.take().size());
  }
}

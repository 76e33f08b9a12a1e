package io.hotshot4j.settlement.internal.signing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerMessageQueueTest {
  @Test
  void oneNonMemberCannotKeepAnotherOut() {
    PeerMessageQueue inbox = new PeerMessageQueue();
    for (int i = 0; i <= 100; i++) {
      inbox.offer(
          PeerId.of(new byte[] {(byte) (i / 100)}),
          new Message.Sign(Epoch.FIRST, i).encoded().toFrame());
    }
    assertEquals(2, inbox.drain().stream().map(PeerMessageQueue.Received::from).distinct().count());
  }

  @Test
  void aFloodFromNonMembersIsBoundedAndKeepsNoMemberOut() {
    PeerId member = SampleChain.KEYS.getFirst().publicKey().toPeerId();
    PeerMessageQueue inbox = new PeerMessageQueue();
    inbox.admit(new SampleChain().genesis().committee());
    for (int i = 0; i < 1000; i++) {
      inbox.offer(
          PeerId.of(new byte[] {(byte) i}), new Message.Fetch(Epoch.FIRST).encoded().toFrame());
    }
    inbox.offer(member, new Message.Poll(Epoch.FIRST).encoded().toFrame());
    List<PeerMessageQueue.Received> received = inbox.drain();
    assertEquals(17, received.size());
    assertEquals(
        new PeerMessageQueue.Received(member, true, new Message.Poll(Epoch.FIRST)),
        received.get(16));
  }
}

package io.hotshot4j.l1;

import io.hotshot4j.support.internal.transport.SideChannel;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;

/** Carries signatures of batches over the engine's transport, and hides them from the engine. */
final class SignatureChannel extends SideChannel {
  /** Nodes that do not follow L1 do not subscribe to it. */
  private static final Topic TOPIC = new Topic("l1-signatures");

  final Mailbox mailbox = new Mailbox();

  SignatureChannel(Transport transport) {
    super(transport, TOPIC, BatchSignature.MARK);
  }

  /** A lost frame is sent again in the next poll. */
  void publish(ByteBuffer frame) {
    broadcast(TOPIC, frame);
  }

  @Override
  protected void receive(PeerId from, ByteBuffer frame) {
    mailbox.offer(from, frame);
  }
}

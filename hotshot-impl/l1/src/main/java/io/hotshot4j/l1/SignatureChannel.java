package io.hotshot4j.l1;

import io.hotshot4j.support.internal.transport.SideChannels;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;

/** Carries signatures of batches over the engine's transport, and hides them from the engine. */
final class SignatureChannel {
  /** Nodes that do not follow L1 do not subscribe to it. */
  private static final Topic TOPIC = new Topic("l1-signatures");

  final Mailbox mailbox = new Mailbox();
  private final SideChannels router;

  SignatureChannel(Transport transport) {
    router = SideChannels.register(transport, TOPIC, BatchSignature.MARK, mailbox::offer);
  }

  Transport transport() {
    return router;
  }

  /** A lost frame is sent again in the next poll. */
  void publish(ByteBuffer frame) {
    router.broadcast(TOPIC, frame);
  }
}

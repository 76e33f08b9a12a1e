package io.hotshot4j.runtime.internal.net;

import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Hides denied peers from the engine, whether or not the transport can refuse them itself. */
public final class DenyListTransport extends ForwardingTransport {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(DenyListTransport.class);

  private final Set<PeerId> denied;

  /** Wraps a transport that has not been started. */
  public DenyListTransport(Transport transport, Set<PeerId> denied) {
    super(transport);
    this.denied = Set.copyOf(denied);
  }

  @Override
  public CompletionStage<Void> start(Set<Topic> topics, InboundHandler engine) {
    LOG.get().info("ignoring the denied keys {}", denied);
    deny(denied);
    return super.start(
        topics,
        new InboundHandler() {
          @Override
          public Admission onFrame(PeerId from, ByteBuffer frame) {
            return denied.contains(from) ? Admission.BANNED : engine.onFrame(from, frame);
          }

          @Override
          public void onPeer(PeerId peer, boolean present) {
            if (!denied.contains(peer)) {
              engine.onPeer(peer, present);
            }
          }
        });
  }

  @Override
  public SendResult send(PeerId to, ByteBuffer frame) {
    return denied.contains(to) ? SendResult.UNREACHABLE : super.send(to, frame);
  }
}

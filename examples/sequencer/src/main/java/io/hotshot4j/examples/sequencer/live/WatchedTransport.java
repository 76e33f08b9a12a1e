package io.hotshot4j.examples.sequencer.live;

import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** Wraps a transport and tells a listener when a peer becomes reachable or unreachable. */
public final class WatchedTransport extends ForwardingTransport {
  private final BiConsumer<PeerId, Boolean> watcher;

  /**
   * Wraps a transport. The watcher is called with each change in a peer's reachability, and must
   * not block.
   */
  public WatchedTransport(Transport transport, BiConsumer<PeerId, Boolean> watcher) {
    super(transport);
    this.watcher = watcher;
  }

  @Override
  public CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
    return super.start(
        topics,
        new InboundHandler() {
          @Override
          public Admission onFrame(PeerId from, ByteBuffer frame) {
            return handler.onFrame(from, frame);
          }

          @Override
          public void onPeer(PeerId peer, boolean present) {
            watcher.accept(peer, present);
            handler.onPeer(peer, present);
          }
        });
  }
}

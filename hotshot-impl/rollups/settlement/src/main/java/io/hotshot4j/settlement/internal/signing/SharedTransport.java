package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.support.internal.transport.SideChannels;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.function.BiConsumer;

/** Carries {@link Message}s over the engine's transport, and hides them from the engine. */
public final class SharedTransport implements Peers {
  /**
   * The broadcast topic for {@link Message}s. Nodes that do not know them do not subscribe to it.
   */
  static final Topic TOPIC = new Topic("sequencer-ends");

  private final PeerMessageQueue inbox = new PeerMessageQueue();
  private final SideChannels router;
  private volatile BiConsumer<PeerId, ByteBuffer> listener = (_, _) -> {};

  /** Creates a channel for {@link Message}s that shares a transport with the consensus engine. */
  public SharedTransport(Transport transport) {
    router = SideChannels.register(transport, TOPIC, Message.MARK, this::onFrame);
  }

  private void onFrame(PeerId from, ByteBuffer frame) {
    listener.accept(from, frame.duplicate());
    inbox.offer(from, frame);
  }

  /** Also passes each frame directly to a receiver, even before the engine has started. */
  void copyTo(BiConsumer<PeerId, ByteBuffer> receiver) {
    listener = receiver;
  }

  /** Returns the wrapped transport for the consensus engine, which hides the {@link Message}s. */
  public Transport transport() {
    return router;
  }

  /** Keeps these former members admitted, because their signatures are needed. */
  void keep(Set<PeerId> signers) {
    router.keep(signers);
  }

  PeerMessageQueue inbox() {
    return inbox;
  }

  @Override
  public void send(PeerId to, Message message) {
    router.send(to, message.encoded().toFrame());
  }

  @Override
  public void broadcast(Message message) {
    router.broadcast(TOPIC, message.encoded().toFrame());
  }
}

package io.hotshot4j.runtime.internal.channel;

import io.hotshot4j.api.MessageChannel;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.support.internal.transport.SideChannels;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * Multiplexes the application's message channels over one non-consensus channel of the transport.
 * The second byte of a frame selects the channel. Any thread.
 */
public final class ApplicationChannels {
  static final Topic TOPIC = new Topic("hotshot-app");

  static final int HEADER_BYTES = 2;

  private final Map<Integer, ApplicationChannel> open = new ConcurrentHashMap<>();

  // Guarded by this.
  private List<PeerId> members = List.of();
  private boolean closed;

  /**
   * Registers the application's side channel on a transport, and returns the transport that the
   * engine should use.
   */
  public Transport wrap(Transport transport) {
    return SideChannels.register(transport, TOPIC, SideChannels.APPLICATION, this::onFrame);
  }

  private void onFrame(PeerId from, ByteBuffer frame) {
    int length = frame.remaining() - HEADER_BYTES;
    if (length >= 0 && length <= MessageChannel.MAX_MESSAGE_BYTES) {
      ApplicationChannel channel = open.get(Byte.toUnsignedInt(frame.get(frame.position() + 1)));
      if (channel != null) {
        channel.onMessage(from, Bytes.wrap(frame).slice(HEADER_BYTES, length));
      }
    }
  }

  public synchronized void setMembers(List<PeerId> peers) {
    members = peers;
    open.values().forEach(channel -> channel.setMembers(peers));
  }

  /** Opens a channel. On a node that has stopped, it carries nothing. */
  public synchronized MessageChannel open(
      NodeContext node, int number, int bytesPerSecond, BiConsumer<PublicKey, Bytes> receiver) {
    if (number < 0 || number > 255) {
      throw new IllegalArgumentException("a channel's number must be 0 to 255, not " + number);
    }
    if (bytesPerSecond < 1 << 10 || bytesPerSecond > 1 << 30) {
      throw new IllegalArgumentException(
          "a channel's rate must be 1 KiB to 1 GiB a second, not " + bytesPerSecond + " bytes");
    }
    if (open.containsKey(number)) {
      throw new IllegalStateException("channel " + number + " is open already");
    }
    ApplicationChannel channel =
        new ApplicationChannel(
            node, number, bytesPerSecond, Objects.requireNonNull(receiver, "receiver"));
    if (!closed) {
      channel.setMembers(members);
      channel.loop.start();
      open.put(number, channel);
    }
    return channel;
  }

  public void close() {
    synchronized (this) {
      closed = true;
    }
    open.values().forEach(channel -> channel.loop.close());
  }
}

package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.transport.cdn.internal.protocol.RelayHeader;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Relays the frames of one connection to their receivers, without copying them. Writes are flushed
 * when the connection has nothing more to read, or after {@link #FLUSH_BYTES}.
 */
final class FrameRelay {
  private static final int FLUSH_BYTES = 256 << 10;

  private final SharedServerState hub;
  private final List<ClientSendQueue> toFlush = new ArrayList<>();
  private int unflushedBytes;

  FrameRelay(SharedServerState hub) {
    this.hub = hub;
  }

  void direct(ClientSession sender, ByteBuf frame) throws DecodeException {
    RelayHeader header = checked(sender, frame);
    ClientSession receiver = hub.routes().peer(header.target(frame));
    if (receiver != null && receiver != sender) {
      pass(frame, header, sender, receiver);
    }
    count(frame);
  }

  void broadcast(ClientSession sender, ByteBuf frame) throws DecodeException {
    RelayHeader header = checked(sender, frame);
    String topic =
        frame.toString(header.targetAt(), header.targetLength(), StandardCharsets.US_ASCII);
    for (ClientSession receiver : hub.routes().topic(topic)) {
      if (receiver != sender) {
        pass(frame, header, sender, receiver);
      }
    }
    count(frame);
  }

  private RelayHeader checked(ClientSession sender, ByteBuf frame) throws DecodeException {
    RelayHeader header = RelayHeader.of(frame, hub.maxPayload());
    if (!header.isFrom(sender.key(), frame)) {
      throw new DecodeException("a frame claims to be from another peer, " + header.sender(frame));
    }
    return header;
  }

  private void pass(
      ByteBuf frame, RelayHeader header, ClientSession sender, ClientSession receiver) {
    @Nullable AcceptedClientConnection connection = receiver.connectionFor(frame, header, sender);
    if (connection == null || sender.isObserver() && !connection.outlet().hasRoomForObservers()) {

      hub.counters().droppedFrames.increment();
      return;
    }
    ClientSendQueue outlet = connection.outlet();
    if (outlet.write(frame, sender, hub.members())) {
      toFlush.add(outlet);
    } else if (outlet.isStuck(hub.blockBytes())) {
      connection.cutOff("the client is not reading, and its queue is full");
    }
  }

  private void count(ByteBuf frame) {
    hub.counters().relayedFrames.increment();
    hub.counters().relayedBytes.add(frame.readableBytes());
    unflushedBytes += frame.readableBytes();
    if (unflushedBytes >= FLUSH_BYTES) {
      flush();
    }
  }

  void flush() {
    unflushedBytes = 0;
    toFlush.forEach(ClientSendQueue::flush);
    toFlush.clear();
  }
}

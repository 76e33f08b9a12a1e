package io.hotshot4j.transport.cdn.internal.server;

import io.netty.buffer.ByteBuf;
import java.util.Collection;
import java.util.List;

/**
 * Sends the same frames to many clients, using one shared buffer for the members and one for the
 * non-members.
 */
final class SharedFrameBroadcast {
  private SharedFrameBroadcast() {}

  /** Sends the frames to each client, after whatever was posted to it before, and releases them. */
  static void send(Collection<ClientSession> clients, ByteBuf frames) {
    send(clients.stream().filter(ClientSession::isMember).toList(), frames.duplicate());
    send(clients.stream().filter(client -> !client.isMember()).toList(), frames.duplicate());
    frames.release();
  }

  private static void send(List<ClientSession> group, ByteBuf frames) {
    if (!group.isEmpty()) {
      ByteBuf shared = group.getFirst().control().copy(frames, group.getFirst().isMember());
      group.forEach(client -> client.control().post(shared.retainedDuplicate()));
      shared.release();
    }
  }
}

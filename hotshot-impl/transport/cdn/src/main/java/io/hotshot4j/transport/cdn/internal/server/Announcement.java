package io.hotshot4j.transport.cdn.internal.server;

import io.netty.buffer.ByteBuf;
import java.util.Collection;
import java.util.List;

/** The same frames for many clients, in one buffer for all members and one for all the others. */
final class Announcement {
  private Announcement() {}

  /** Sends them, after whatever was posted before. */
  static void send(Collection<Session> clients, ByteBuf frames) {
    send(clients.stream().filter(Session::isMember).toList(), frames.duplicate());
    send(clients.stream().filter(client -> !client.isMember()).toList(), frames.duplicate());
    frames.release();
  }

  private static void send(List<Session> group, ByteBuf frames) {
    if (!group.isEmpty()) {
      ByteBuf shared = group.get(0).control().copy(frames);
      group.forEach(client -> client.control().post(shared.retainedDuplicate()));
      shared.release();
    }
  }
}

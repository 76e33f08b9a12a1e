package io.hotshot4j.transport.cdn.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandshakeQueueTest {
  private final List<Runnable> thread = new ArrayList<>();
  private final List<String> served = new ArrayList<>();
  private final HandshakeQueue queue = new HandshakeQueue(thread::add);

  /** The first letter of a connection's name is its address. */
  private static ByteBuffer address(String connection) {
    return ByteBuffer.wrap(new byte[] {(byte) connection.charAt(0)});
  }

  private void add(String... connections) {
    for (String connection : connections) {
      queue.add(address(connection), connection, () -> served.add(connection));
    }
  }

  @Test
  void aFloodDelaysAnotherAddressByOneStep() {
    add("a1", "a2", "a3", "b1");
    thread.removeFirst().run();
    assertEquals(List.of("a1", "b1", "a2", "a3"), served);
    assertEquals(List.of(), thread);
  }

  @Test
  void aClosedConnectionLosesItsStepAndLaterOnesStillRun() {
    add("a1");
    queue.remove(address("a1"), "a1");
    thread.removeFirst().run();
    add("a2");
    thread.removeFirst().run();
    assertEquals(List.of("a2"), served);
  }
}

package io.hotshot4j.transport.cdn.internal.server;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs the arithmetic of TLS handshakes for one address after another. A flood of handshakes
 * therefore delays a client at another address by only one step for each of its addresses.
 * Thread-safe.
 */
final class HandshakeQueue {
  private final Executor thread;

  /** The waiting step of each connection, by address. The next address to serve is the first. */
  private final SequencedMap<ByteBuffer, SequencedMap<Object, Runnable>> waiting =
      new LinkedHashMap<>();

  private boolean isRunning;

  HandshakeQueue(Executor thread) {
    this.thread = thread;
  }

  /** Queues the next step of a connection, which has at most one at a time. */
  synchronized void add(ByteBuffer address, Object connection, Runnable step) {
    waiting.computeIfAbsent(address, _ -> new LinkedHashMap<>()).put(connection, step);
    if (!isRunning) {
      isRunning = true;
      thread.execute(this::runAll);
    }
  }

  /** Drops the step of a closed connection, so that the limits on connections bound the queue. */
  synchronized void remove(ByteBuffer address, Object connection) {
    waiting.computeIfPresent(
        address,
        (_, steps) -> {
          steps.remove(connection);
          return steps.isEmpty() ? null : steps;
        });
  }

  private void runAll() {
    for (Runnable step = next(); step != null; step = next()) {
      step.run();
    }
  }

  private synchronized @Nullable Runnable next() {
    Map.Entry<ByteBuffer, SequencedMap<Object, Runnable>> turn = waiting.pollFirstEntry();
    if (turn == null) {
      isRunning = false;
      return null;
    }
    Runnable step = turn.getValue().pollFirstEntry().getValue();
    if (!turn.getValue().isEmpty()) {
      waiting.putLast(turn.getKey(), turn.getValue());
    }
    return step;
  }
}

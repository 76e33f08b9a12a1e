package io.hotshot4j.rollup;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.fuzz.Laws;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** The events that a node streams to a client. */
public final class EventStreamFuzz {
  private static final NodeRotation NODES =
      new NodeRotation(List.of(), Duration.ZERO, Duration.ZERO, Scheduler.SYSTEM);

  private EventStreamFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    AtomicLong last = new AtomicLong(1);
    var stream =
        new EventStream(
            NODES,
            new BlockHeight(2),
            (height, _) -> {
              Laws.require(last.getAndSet(height.value()) < height.value(), "heights must rise");
              return true;
            });
    try {
      stream.read(new ByteArrayInputStream(data));
    } catch (IOException e) {
      Laws.requireReason(e);
    }
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    String data = "\ndata: {\"events\":[{\"type\":\"t\",\"data\":\"0x01\"}]}\n\n";
    return Map.of("stream", Bytes.ofUtf8("id: 2" + data + "id: 3\n\nid: 2" + data).toByteArray());
  }
}

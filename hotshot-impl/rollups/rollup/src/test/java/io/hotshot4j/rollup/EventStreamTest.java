package io.hotshot4j.rollup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EventStreamTest {
  private final List<Integer> counts = new ArrayList<>();
  private final EventStream stream =
      new EventStream(
          new NodeRotation(List.of(), Duration.ZERO, Duration.ZERO, Scheduler.SYSTEM),
          new BlockHeight(1),
          (_, events) -> counts.add(events.size()));

  private static String data(int events) {
    String event = "{\"type\":\"t\",\"data\":\"0x" + "00".repeat(12) + "\"} ";
    return "data: {\"height\":\"1\",\"events\":[%s],\"l1_messages\":[{}]}\n\n"
        .formatted(String.join(",", Collections.nCopies(events, event)));
  }

  private void requireEnd(String text, String reason) {
    var in = new ByteArrayInputStream(text.getBytes(UTF_8));
    IOException end = assertThrows(IOException.class, () -> stream.read(in));
    assertTrue(end.toString().contains(reason), end::toString);
  }

  /** The first message exceeds the bytes and the JSON values that a response may have. */
  @Test
  @Tag("slow")
  void aBlockMayHaveAnyNumberOfEvents() {
    stream.maxBlockBytes = Long.MAX_VALUE;
    requireEnd("id: 1\n" + data(350_000) + "id: 2\n" + data(1), "the stream has ended");
    assertEquals(List.of(350_000, 1), counts);
  }

  @Test
  void aMessageThatCannotBeDeliveredWholeFailsTheStream() {
    requireEnd("id: 1\n" + data(3).substring(0, 100), "the stream has ended");
    requireEnd(data(1), "has no id");
    requireEnd("id: 1\ndata: {}\n\n", "has no events");
    requireEnd("id: 1\ndata: {\"events\":[]}]\n\n", "JSON");
    stream.maxBlockBytes = 1_000;
    requireEnd("id: 1\n" + data(10), "raise -Xmx");
    assertEquals(List.of(), counts);
  }
}

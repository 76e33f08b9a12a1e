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
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7, 5_000})
  void takesAllBytesThatHaveArrivedAtOnceHoweverTheyAreCut(int piece) {
    byte[] text = ("id: 1\n" + data(500) + "id: 2\n\nid: 3\n" + data(1)).getBytes(UTF_8);
    AtomicInteger reads = new AtomicInteger();
    var in =
        new ByteArrayInputStream(text) {
          @Override
          public synchronized int read(byte[] into, int offset, int max) {
            reads.incrementAndGet();
            return super.read(into, offset, Math.min(max, piece));
          }
        };

    assertThrows(IOException.class, () -> stream.read(in));

    assertEquals(List.of(500, 1), counts);
    assertEquals(Math.ceilDiv(text.length, piece) + 1, reads.get());
  }

  @Test
  void anEndlessLineFailsTheStream() {
    requireEnd("x".repeat(NodeRotation.MAX_RESPONSE_BYTES + 1), "exceeds 16 MiB");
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

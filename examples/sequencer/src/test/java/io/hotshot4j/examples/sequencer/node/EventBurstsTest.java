package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.types.View;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventBurstsTest {
  private final List<String> steps = new ArrayList<>();
  private long millis;

  @Test
  void everyCounterGetsEachEventAndOnlyTheFirstOfABurstIsFollowedByAPause() {
    EventBursts bursts =
        new EventBursts(
            List.of(event -> steps.add("a" + event.sequence()), _ -> steps.add("b")),
            () -> millis * 1_000_000,
            () -> {
              steps.add("pause");
              millis += 25;
            });
    long sequence = 0;
    for (int after : List.of(100, 1, 1, 10)) {
      millis += after;
      bursts.onNext(new NodeEvent.ViewTimedOut(++sequence, View.GENESIS));
    }
    assertEquals("a1 b pause a2 b a3 b a4 b pause", String.join(" ", steps));
  }
}

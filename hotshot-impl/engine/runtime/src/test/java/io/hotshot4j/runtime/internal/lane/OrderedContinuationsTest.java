package io.hotshot4j.runtime.internal.lane;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OrderedContinuationsTest {
  private final List<Runnable> queued = new ArrayList<>();
  private final List<Object> events = new ArrayList<>();
  private final OrderedContinuations order = new OrderedContinuations(queued::add, events::add);

  @Test
  void aCompleteStageDoesNotOvertakeOneThatWaitsForTheExecutor() {
    CompletableFuture<Void> first = new CompletableFuture<>();
    order.then(first, () -> events.add("first"));
    first.complete(null);
    order.then(completedStage(null), () -> events.add("second"));
    queued.forEach(Runnable::run);
    assertEquals(List.of("first", "second"), events);
  }

  @Test
  void aContinuationEndsBeforeOneThatItAdds() {
    order.then(
        completedStage(null),
        () -> {
          order.then(completedStage(null), () -> events.add("second"));
          events.add("first");
        });
    assertEquals(List.of("first", "second"), events);
  }

  @Test
  void nothingContinuesAfterAFailure() {
    IOException full = new IOException("the disk is full");
    order.then(CompletableFuture.failedStage(full), () -> events.add("first"));
    order.then(completedStage(null), () -> events.add("second"));
    assertEquals(List.of(full), events);
  }
}

package io.hotshot4j.runtime.internal.context;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReverseOrderCloserTest {
  /** A node that fails during its start is closed by the starting thread and by its own. */
  @Test
  void aSecondCallWaitsThroughTheSchedulerUntilTheFirstHasClosedEverything() {
    List<String> events = new ArrayList<>();
    CompletableFuture<Void> secondWaits = new CompletableFuture<>();
    ReverseOrderCloser closers =
        new ReverseOrderCloser(
            first -> {
              if (!first.isDone()) {
                secondWaits.complete(null);
              }
              first.join();
            },
            Runnable::run);
    CompletableFuture<Void> second = new CompletableFuture<>();
    closers.add(() -> events.add("storage"));
    closers.add(() -> {
      new Thread(
              () -> {
                closers.closeAll();
                events.add("second call returns");
                second.complete(null);
              })
          .start();
      CompletableFuture.anyOf(secondWaits, second).join();
      events.add("transport");
    });
    closers.closeAll();
    second.join();
    assertEquals(List.of("transport", "storage", "second call returns"), events);
  }
}

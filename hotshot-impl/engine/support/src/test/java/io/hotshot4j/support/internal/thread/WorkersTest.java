package io.hotshot4j.support.internal.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class WorkersTest {
  private final Queue<Runnable> first = new ArrayDeque<>();
  private final Queue<Runnable> second = new ArrayDeque<>();
  private boolean isClosed;
  private final Workers pool = Workers.of(List.of(first::add, second::add), () -> isClosed);
  private final List<Integer> done = new ArrayList<>();

  private void add(int... tasks) {
    for (int each : tasks) {
      pool.executor().execute(() -> done.add(each));
    }
  }

  private static void drain(Queue<Runnable> lane) {
    while (!lane.isEmpty()) {
      lane.remove().run();
    }
  }

  @Test
  void aBlockedTaskDelaysNoOtherAndNothingQueuesBehindIt() {
    pool.executor()
        .execute(() -> {
          add(1, 2, 3);
          drain(second);
          add(4);
          drain(second);
          assertEquals(List.of(), List.copyOf(first));
          done.add(0);
        });
    drain(first);
    assertEquals(List.of(1, 2, 3, 4, 0), done);
  }

  @Test
  void aClosedPoolDropsWaitingAndNewTasks() {
    pool.executor().execute(() -> isClosed = true);
    add(1, 2);
    drain(first);
    add(3);
    drain(first);
    drain(second);
    assertEquals(List.of(), done);
  }

  @Test
  void aLaneWhoseTaskAnotherHasTakenIsUsedAgain() {
    add(1, 2);
    drain(first);
    drain(second);
    add(3, 4);
    assertEquals(List.of(1, 1), List.of(first.size(), second.size()));
    drain(second);
    assertEquals(List.of(1, 2, 3, 4), done);
  }
}

package io.hotshot4j.runtime.internal.lane;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {
  private final List<ManualLoop> loops = new ArrayList<>();
  private final List<Integer> done = new ArrayList<>();
  private long nanos;
  private final WorkerPool pool = new WorkerPool(new Manual(), "test", 3, any -> {});

  private final class ManualLoop implements Loop {
    final Turn turn;
    boolean isDue = true;

    ManualLoop(Turn turn) {
      this.turn = turn;
    }

    @Override
    public void start() {
      loops.add(this);
    }

    @Override
    public void wake() {
      isDue = true;
    }

    @Override
    public void close() {
      loops.remove(this);
    }
  }

  private final class Manual implements Scheduling {
    @Override
    public long nanoTime() {
      return nanos;
    }

    @Override
    public long wallMillis() {
      return 0;
    }

    @Override
    public Loop loop(String name, Turn turn, Consumer<Throwable> onFailure) {
      return new ManualLoop(turn);
    }

    @Override
    public void detach(String name, Runnable task) {
      throw new AssertionError();
    }

    @Override
    public <T> T await(CompletableFuture<T> future) {
      throw new AssertionError();
    }

    @Override
    public boolean isOwnThread() {
      return true;
    }
  }

  private void run() {
    for (ManualLoop each : List.copyOf(loops)) {
      while (each.isDue && loops.contains(each)) {
        each.isDue = each.turn.run() == 0;
      }
    }
  }

  private void add(int... tasks) {
    for (int each : tasks) {
      pool.execute(() -> done.add(each));
    }
  }

  @Test
  void itGrowsOnlyUnderLoadAndShrinksWhenIdle() {
    run();
    add(0);
    run();
    assertEquals(1, loops.size());

    add(1, 2, 3, 4, 5);
    assertEquals(3, loops.size());
    run();
    assertEquals(3, loops.size());

    nanos += WorkerPool.IDLE_NANOS;
    loops.forEach(Loop::wake);
    run();
    assertEquals(1, loops.size());
    add(6);
    run();
    assertEquals(List.of(0, 1, 2, 3, 4, 5, 6), done);
  }

  @Test
  void closingEndsAllLoopsAndStartsNoMore() {
    add(1, 2);
    pool.close();
    add(3, 4, 5);
    assertEquals(List.of(), loops);
  }
}

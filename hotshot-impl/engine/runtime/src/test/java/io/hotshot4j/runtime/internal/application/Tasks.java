package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.runtime.internal.lane.Lane;
import java.util.ArrayDeque;

/** A lane that runs when told to. */
final class Tasks implements Lane {
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

  @Override
  public void execute(Runnable task) {
    waiting.add(task);
  }

  @Override
  public int size() {
    return waiting.size();
  }

  @Override
  public void close() {
    waiting.clear();
  }

  void run() {
    while (size() > 0) {
      runOne();
    }
  }

  void runOne() {
    waiting.remove().run();
  }
}

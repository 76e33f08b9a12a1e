package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.Eventually;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Threads that run beside a scenario. One thread starts and ends them. */
public class Workers implements AutoCloseable {
  private final Consumer<String> failures;
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private volatile boolean isFinishing;
  private volatile boolean closed;

  /** Creates workers that report an exception to {@code failures}. It ends their thread. */
  public Workers(Consumer<String> failures) {
    this.failures = failures;
  }

  /** Repeats a round until {@link #finish} has been called and the round has no work left. */
  public void repeat(String name, long pauseMillis, BooleanSupplier roundHasWorkLeft) {
    Runnable loop =
        () -> {
          try {
            // Read first: a round that began before the call may have missed work.
            for (boolean isLast = false; !closed; isLast = isFinishing) {
              if (!roundHasWorkLeft.getAsBoolean() && isLast) {
                return;
              }
              Eventually.pause(pauseMillis);
            }
          } catch (RuntimeException e) {
            // A defect of a client must not look like a network without contradictions.
            if (!closed) {
              failures.accept(name + " failed: " + e);
            }
          }
        };
    Thread thread = Thread.ofPlatform().name("chaos-" + name).daemon().unstarted(loop);
    threads.add(thread);
    thread.start();
  }

  /** Returns whether rounds must begin no new work. */
  public boolean isFinishing() {
    return isFinishing;
  }

  /** Waits until all threads have finished their work. New ones may be started afterwards. */
  public void finish() {
    isFinishing = true;
    threads.forEach(
        thread -> Eventually.until(thread.getName() + " finishes", () -> !thread.isAlive()));
    threads.clear();
    isFinishing = false;
  }

  /** Interrupts the threads and returns at once. */
  @Override
  public void close() {
    closed = true;
    threads.forEach(Thread::interrupt);
  }
}

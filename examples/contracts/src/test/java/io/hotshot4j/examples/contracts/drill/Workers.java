package io.hotshot4j.examples.contracts.drill;

import io.hotshot4j.harness.Eventually;
import java.io.PrintWriter;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;

/** Threads that repeat steps. A step may fail during a fault, which is only logged. */
final class Workers implements AutoCloseable {
  /** One turn of a thread. */
  interface Step {
    void run(Random random) throws Exception;
  }

  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final Random seeds;
  private final PrintWriter log;
  private volatile boolean isStopped;

  Workers(long seed, PrintWriter log) {
    seeds = new Random(seed);
    this.log = log;
  }

  void repeat(String name, long pauseMillis, Step step) {
    Random random = new Random(seeds.nextLong());
    Thread thread = new Thread(() -> loop(name, pauseMillis, step, random), name);
    thread.setDaemon(true);
    threads.add(thread);
    thread.start();
  }

  private void loop(String name, long pauseMillis, Step step, Random random) {
    while (!isStopped) {
      try {
        Thread.sleep(pauseMillis);
        if (!isStopped) {
          step.run(random);
        }
      } catch (Exception e) {
        // Failure policy: the audit decides whether anything was lost.
        log.println(LocalTime.now(ZoneId.systemDefault()) + " " + name + ": " + e);
      }
    }
  }

  /** Lets each thread finish its step. */
  void finish() {
    isStopped = true;
    Eventually.until(
        "the load ends",
        () -> threads.stream().noneMatch(Thread::isAlive),
        () -> threads.stream().filter(Thread::isAlive).toList());
  }

  @Override
  public void close() {
    isStopped = true;
    threads.forEach(Thread::interrupt);
  }
}

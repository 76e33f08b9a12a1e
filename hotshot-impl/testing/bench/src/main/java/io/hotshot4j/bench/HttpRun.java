package io.hotshot4j.bench;

import io.hotshot4j.bench.http.HttpLoad;
import io.hotshot4j.bench.http.Sequencers;
import io.hotshot4j.bench.http.Template;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Sequencers under a load that keeps a fixed number of transactions submitted but not served. */
final class HttpRun implements AutoCloseable {
  private static final long POLL_MILLIS = 100;
  private static final long STALL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Sequencers network;
  private final String name;
  private final int window;
  private final long before;
  private final AtomicLong allowed = new AtomicLong();
  private final HttpLoad load;

  /** What was measured in a stretch of time. */
  record Rate(double perSecond, double cpuSecondsPer10k) {
    static Rate of(long count, long nanos, double cpuSeconds) {
      return new Rate(count * 1e9 / nanos, cpuSeconds * 10_000 / count);
    }
  }

  HttpRun(Sequencers network, String name, Template template, int connections, int window)
      throws IOException {
    this.network = network;
    this.name = name;
    this.window = window;
    // An earlier load may have waited for only some of the members.
    this.before = network.servedByAny();
    this.load = new HttpLoad(network.ports(), connections, template, allowed::get, true);
  }

  /** Lets the load run, and counts the transactions that all members have come to serve. */
  Rate pass(int seconds) throws IOException, InterruptedException {
    long first = network.served();
    double cpu = network.cpuSeconds();
    long start = System.nanoTime();
    long reported = first;
    for (int second = 1; second <= seconds; second++) {
      long served;
      do {
        served = network.served(0);
        allowed.set(served - before + window);
        Thread.sleep(POLL_MILLIS);
      } while (System.nanoTime() - start < TimeUnit.SECONDS.toNanos(second));
      Measurement.progress(
          "%s %s/%s: %s transactions/s; %s accepted, %s refused"
              .formatted(
                  name, second, seconds, served - reported, load.accepted(), load.refused()));
      reported = served;
    }
    return Rate.of(network.served() - first, System.nanoTime() - start, network.cpuSeconds() - cpu);
  }

  /** Warms up, measures and closes. */
  Rate measure(int warmup, int seconds) throws IOException, InterruptedException {
    try (this) {
      pass(warmup);
      return pass(seconds);
    }
  }

  /** Waits until every member serves exactly so many transactions. */
  static void awaitServed(Sequencers network, long expected)
      throws IOException, InterruptedException {
    long changed = System.nanoTime();
    for (long served = network.served(); served != expected; ) {
      if (served > expected || System.nanoTime() - changed > STALL_NANOS) {
        throw new IOException(
            expected + " transactions were accepted, but " + served + " are served");
      }
      Thread.sleep(POLL_MILLIS);
      long now = network.served();
      changed = now == served ? changed : System.nanoTime();
      served = now;
    }
  }

  /** Ends the load, and fails unless all accepted transactions come to be served. */
  @Override
  public void close() throws IOException {
    load.close();
    try {
      awaitServed(network, before + load.accepted());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}

package io.hotshot4j.bench;

import io.hotshot4j.bench.http.Sequencers;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/** Measures the nanoseconds from a submission at one member until another member serves it. */
final class Trips {
  /** The sequencer's default block spacing. */
  private static final long SPACING_NANOS = 55_000_000;

  private static final long BUCKET_BLOCKS = TimeUnit.MINUTES.toNanos(1) / SPACING_NANOS + 1;

  /** The error in a count of blocks, from those that are proposed but not yet served. */
  private static final int BLOCKS_IN_FLIGHT = 3;

  private Trips() {}

  /** A short time of load. */
  interface Pass {
    /** Runs the load, and returns how many more blocks it made than one per interval. */
    long extraBlocks() throws IOException, InterruptedException;
  }

  /** Submits one transaction, and returns when it is served. The number selects the members. */
  interface Trip {
    void make(int number) throws IOException, InterruptedException;
  }

  /** Keeps at most one transaction in flight, and pauses before each. */
  static Histogram oneAtATime(Trip trip, int seconds, int pauseMillis)
      throws IOException, InterruptedException {
    Histogram latencies = new Histogram(3);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    for (int i = 0; System.nanoTime() - end < 0; i++) {
      Thread.sleep(pauseMillis);
      long start = System.nanoTime();
      trip.make(i);
      latencies.recordValue(System.nanoTime() - start);
    }
    return latencies;
  }

  /**
   * Submits at most at this rate, with few in flight. Cold nodes may not sustain the rate, and
   * their backlog would take the CPU from the JIT compilers.
   */
  static void warmUp(Trip trip, int seconds, int perSecond)
      throws IOException, InterruptedException {
    Semaphore room = new Semaphore(Math.max(1, perSecond / 8));
    Trip ifThereIsRoom =
        number -> {
          if (room.tryAcquire()) {
            try {
              trip.make(number);
            } finally {
              room.release();
            }
          }
        };
    steady(ifThereIsRoom, seconds, perSecond);
  }

  /**
   * Uses up the blocks that the default spacing lets pass without a wait, so that a steady load is
   * not measured as a burst.
   */
  static void emptyBucket(Trip trip, Sequencers network) throws IOException, InterruptedException {
    emptyBucket(() -> {
      long before = network.blocks();
      long start = System.nanoTime();
      warmUp(trip, 2, HttpParts.STEADY_RATE);
      return network.blocks() - before - (System.nanoTime() - start) / SPACING_NANOS;
    });
  }

  /**
   * Repeats a load until it makes no more blocks than the spacing allows. A network without spacing
   * never does, so this also ends when a whole bucket is used up.
   */
  static void emptyBucket(Pass pass) throws IOException, InterruptedException {
    for (long left = BUCKET_BLOCKS; left > 0; ) {
      long extra = pass.extraBlocks();
      left = extra > BLOCKS_IN_FLIGHT ? left - extra : 0;
    }
  }

  /** Submits at even intervals, on as many threads as that takes. Times count from the schedule. */
  static Histogram steady(Trip trip, int seconds, int perSecond)
      throws IOException, InterruptedException {
    ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("bench-trip"));
    try {
      List<Future<Long>> trips = new ArrayList<>();
      long start = System.nanoTime();
      for (int i = 0; i < (long) seconds * perSecond; i++) {
        int number = i;
        long due = start + TimeUnit.SECONDS.toNanos(i) / perSecond;
        while (System.nanoTime() - due < 0) {
          LockSupport.parkNanos(due - System.nanoTime());
        }
        trips.add(
            threads.submit(() -> {
              trip.make(number);
              return System.nanoTime() - due;
            }));
      }
      Histogram latencies = new Histogram(3);
      for (Future<Long> each : trips) {
        latencies.recordValue(each.get());
      }
      return latencies;
    } catch (ExecutionException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      threads.shutdownNow();
    }
  }
}

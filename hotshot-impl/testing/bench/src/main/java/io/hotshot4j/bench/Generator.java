package io.hotshot4j.bench;

import io.hotshot4j.bench.load.LoadTransaction;
import io.hotshot4j.bench.load.Outcomes;
import io.hotshot4j.bench.load.Target;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SingleWriterRecorder;

/**
 * Makes load on every target and measures from submission to decision. A closed loop replaces each
 * decided transaction, and never one that failed; an open loop submits on a schedule, and latency
 * counts from the planned moment. One loop at a time; a new one ends the old, whose transactions
 * still count as they come.
 */
final class Generator implements AutoCloseable {
  private static final int RING = 1 << 20;
  private static final long TICK_NANOS = 1_000_000L;
  private static final long DRAIN_NANOS = 10_000_000_000L;

  private final LongAdder submitted = new LongAdder();
  private final LongAdder decided = new LongAdder();
  private final LongAdder full = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private final long tickNanos;
  private final List<Lane> lanes;
  private final Thread pacer = new Thread(this::keepPace, "bench-pacer");
  private volatile Timetable timetable = new Timetable(0, false);
  private volatile boolean closedLoop;
  private volatile boolean running = true;

  /** When transactions are due: at a fixed rate per second, from its creation on. */
  static final class Timetable {
    final double perNano;
    final boolean forgetsWhatIsLate;
    final long start = System.nanoTime();
    long done;

    Timetable(int rate, boolean forgetsWhatIsLate) {
      this.perNano = rate / 1e9;
      this.forgetsWhatIsLate = forgetsWhatIsLate;
    }

    /** Returns how many transactions are due by this time. */
    long dueBy(long nanos) {
      return (long) ((nanos - start) * perNano);
    }

    /** Returns when the next transaction becomes due. */
    long nextNanos() {
      return start + (long) ((done + 1) / perNano);
    }
  }

  Generator(List<Target> targets) {
    this(targets, Duration.ofNanos(TICK_NANOS));
  }

  /**
   * Creates a generator that replaces refused transactions, and keeps its schedule, at this
   * interval.
   */
  Generator(List<Target> targets, Duration tick) {
    tickNanos = tick.toNanos();
    lanes =
        IntStream.range(0, targets.size())
            .mapToObj(index -> new Lane(index, targets.get(index)))
            .toList();
    lanes.forEach(lane -> lane.target.listen(lane));
    pacer.setDaemon(true);
    pacer.start();
  }

  /** Keeps so many in flight altogether from now on, on as many targets as that is enough for. */
  void closedLoop(int window) {
    timetable = new Timetable(0, false);
    closedLoop = true;
    lanes.forEach(lane -> lane.unreplaced.set(0));
    int busy = Math.min(lanes.size(), window);
    for (int i = 0; i < busy; i++) {
      int share = window / busy + (i < window % busy ? 1 : 0);
      lanes.get(i).submit(share, System.nanoTime());
    }
  }

  /** Submits so many a second from now on; what is late is submitted late and counts as late. */
  void openLoop(int rate) {
    closedLoop = false;
    timetable = new Timetable(rate, false);
  }

  /**
   * Submits up to so many a second from now on, more than can be decided. What the replicas do not
   * even take from the wire is not offered later, so latency is that of what they took.
   */
  void overload(int rate) {
    closedLoop = false;
    timetable = new Timetable(rate, true);
  }

  /**
   * Lets a closed loop replace the transactions that have failed since the last call, and returns
   * their number.
   */
  int replaceFailed() {
    int all = 0;
    for (Lane lane : lanes) {
      int count = lane.unreplaced.getAndSet(0);
      lane.replace(count);
      all += count;
    }
    return all;
  }

  /** Submits one transaction to a target. */
  void submitOne(int target) {
    lanes.get(target).submit(1, System.nanoTime());
  }

  /** Whether decided transactions are replaced. */
  boolean isClosed() {
    return closedLoop;
  }

  /**
   * Submits nothing more and waits for what is in flight, within reason.
   *
   * @return how many are still missing
   */
  long drain() throws InterruptedException {
    closedLoop = false;
    timetable = new Timetable(0, false);
    long deadline = System.nanoTime() + DRAIN_NANOS;
    while (inFlight() > 0 && System.nanoTime() < deadline) {
      Thread.sleep(1);
    }
    return inFlight();
  }

  private long inFlight() {
    return submittedCount() - decided.sum() - full.sum() - failed.sum();
  }

  private void keepPace() {
    while (running) {
      catchUpWith(timetable);
      lanes.forEach(Lane::replaceRefused);
      LockSupport.parkNanos(tickNanos);
    }
  }

  private void catchUpWith(Timetable schedule) {
    long now = System.nanoTime();
    long due = schedule.dueBy(now);
    if (schedule.forgetsWhatIsLate) {
      schedule.done = Math.max(schedule.done, due - (long) (2 * tickNanos * schedule.perNano));
    }
    long done = schedule.done;
    if (due > done) {
      long planned = schedule.forgetsWhatIsLate ? now : schedule.nextNanos();
      for (int i = 0; i < lanes.size(); i++) {
        long share = (due + i) / lanes.size() - (done + i) / lanes.size();
        lanes.get(i).submit((int) share, planned);
      }
      schedule.done = due;
    }
  }

  /** Submitted since the start. */
  long submittedCount() {
    return submitted.sum();
  }

  /** Decided since the start. */
  long decidedCount() {
    return decided.sum();
  }

  /** Refused since the start because a pool was full. */
  long fullCount() {
    return full.sum();
  }

  /** Refused for other reasons, or lost. */
  long failedCount() {
    return failed.sum();
  }

  /**
   * Latencies in nanoseconds since the last call. What is still in flight and has waited for longer
   * than half of the others counts with that, or a cluster that stands still would look fast.
   */
  Histogram takeLatencies() {
    Histogram sum = new Histogram(3);
    sum.setAutoResize(true);
    lanes.forEach(lane -> sum.add(lane.latencies.getIntervalHistogram()));
    long median = sum.getValueAtPercentile(50);
    long now = System.nanoTime();
    lanes.forEach(lane -> lane.addWaiting(sum, now, median));
    return sum;
  }

  @Override
  public void close() {
    running = false;
    closedLoop = false;
    try {
      pacer.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** One target's share. */
  private final class Lane implements Outcomes {
    final int node;
    final Target target;
    final SingleWriterRecorder latencies = new SingleWriterRecorder(3);
    final InFlight waiting = new InFlight(RING);
    final AtomicInteger refused = new AtomicInteger();
    final AtomicInteger unreplaced = new AtomicInteger();

    Lane(int node, Target target) {
      this.node = node;
      this.target = target;
    }

    void submit(int count, long planned) {
      if (count <= 0) {
        return;
      }
      long[] ids = new long[count];
      long first = waiting.add(count, planned);
      for (int i = 0; i < count; i++) {
        ids[i] = LoadTransaction.id(node, first + i);
      }
      submitted.add(count);
      target.submit(ids);
    }

    void addWaiting(Histogram sum, long now, long atLeast) {
      waiting.forEach(planned -> {
        if (now - planned > atLeast) {
          sum.recordValue(now - planned);
        }
      });
    }

    @Override
    public void decided(long[] ids) {
      long now = System.nanoTime();
      int fresh = 0;
      for (long id : ids) {
        long planned = waiting.remove(LoadTransaction.sequence(id));
        if (planned != InFlight.NONE) {
          latencies.recordValue(Math.max(0, now - planned));
          fresh++;
        }
      }
      decided.add(fresh);
      replace(fresh);
    }

    @Override
    public void full(long[] ids) {
      full.add(ids.length);
      for (long id : ids) {
        forget(id);
      }
      refused.addAndGet(ids.length);
    }

    @Override
    public void failed(long id) {
      failed.increment();
      unreplaced.incrementAndGet();
      forget(id);
    }

    private void forget(long id) {
      waiting.remove(LoadTransaction.sequence(id));
    }

    /** At the pace of ticks: a pool that is full is not asked as fast as it can answer. */
    void replaceRefused() {
      replace(refused.getAndSet(0));
    }

    private void replace(int count) {
      if (closedLoop) {
        submit(count, System.nanoTime());
      }
    }
  }
}

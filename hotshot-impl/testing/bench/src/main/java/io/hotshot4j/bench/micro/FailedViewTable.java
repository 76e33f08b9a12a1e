package io.hotshot4j.bench.micro;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;

/**
 * {@code hotshot-impl/testing/bench/launch micro.FailedViewTable}: what a member does with the
 * timeouts of all others when a view fails after another one. Prints a Markdown table.
 */
final class FailedViewTable {
  private static final int[] SIZES = {4, 31, 100, 300};
  private static final int RUNS = 11;

  /** Spent on each size before anything is measured, so that the compiler is done. */
  private static final long WARM_NANOS = 5_000_000_000L;

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private FailedViewTable() {}

  /** Takes no arguments. */
  public static void main(String[] arguments) {
    System.out.println("| n | timeout, B | CPU, ms | allocated, MB |\n|--:|--:|--:|--:|");
    for (int size : SIZES) {
      System.out.println(row(new FailedViews(size), size));
    }
  }

  /** Medians; each member takes the timeouts once. */
  private static String row(FailedViews views, int size) {
    for (long begun = cpuNanos(); cpuNanos() - begun < WARM_NANOS; ) {
      views.member().takeSecond();
    }
    double[] millis = new double[RUNS];
    double[] megabytes = new double[RUNS];
    for (int run = 0; run < RUNS; run++) {
      FailedViews.Member member = views.member();
      long allocated = THREADS.getCurrentThreadAllocatedBytes();
      long begun = cpuNanos();
      member.takeSecond();
      millis[run] = (cpuNanos() - begun) / 1e6;
      megabytes[run] = (THREADS.getCurrentThreadAllocatedBytes() - allocated) / 1e6;
    }
    Arrays.sort(millis);
    Arrays.sort(megabytes);
    return "| %,d | %,d | %.2f | %.2f |"
        .formatted(size, views.frameBytes(), millis[RUNS / 2], megabytes[RUNS / 2]);
  }

  private static long cpuNanos() {
    return THREADS.getCurrentThreadCpuTime();
  }
}

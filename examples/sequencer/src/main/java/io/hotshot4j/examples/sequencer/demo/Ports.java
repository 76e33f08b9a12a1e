package io.hotshot4j.examples.sequencer.demo;

import io.hotshot4j.program.internal.http.PortFault;

/** Finds consecutive free ports below the ephemeral port range of Linux. */
final class Ports {
  private static final int FIRST = 20_000;
  private static final int STEP = 100;
  private static final int LAST = 30_000;
  private static final int HIGHEST = 65_535;

  private Ports() {}

  /** Returns the first of 20000, 20100, ... at which {@code count} consecutive ports are free. */
  static int firstOfFree(int count) {
    for (int base = FIRST; base < LAST; base += STEP) {
      if (PortFault.inRange(base, count).isEmpty()) {
        return base;
      }
    }
    throw new DemoException(
        "cannot find %s consecutive free ports at %s, %s, ... %s"
            .formatted(count, FIRST, FIRST + STEP, LAST));
  }

  /** Returns {@code base}, or fails unless {@code count} consecutive ports are free from there. */
  static int requireFree(int base, int count) {
    if (base + count - 1 > HIGHEST) {
      throw new DemoException(
          "--port " + base + " is too high: the demo needs " + count + " consecutive ports");
    }
    PortFault.inRange(base, count)
        .ifPresent(fault -> {
          throw new DemoException(fault + ": choose another with --port, or omit the option");
        });
    return base;
  }
}

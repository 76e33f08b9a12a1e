package io.hotshot4j.examples.sequencer.demo;

import io.hotshot4j.server.internal.http.PortFault;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.Optional;

/** Finds consecutive free ports below the ephemeral port range of Linux. */
final class Ports {
  private static final int FIRST = 20_000;
  private static final int STEP = 100;
  private static final int LAST = 30_000;
  private static final int HIGHEST = 65_535;

  private Ports() {}

  /** The first of 20000, 20100, ... from which so many ports are free. */
  static int firstOfFree(int count) {
    for (int base = FIRST; base < LAST; base += STEP) {
      if (fault(base, count).isEmpty()) {
        return base;
      }
    }
    throw new DemoException(
        "cannot find %s consecutive free ports at %s, %s, ... %s"
            .formatted(count, FIRST, FIRST + STEP, LAST));
  }

  /** The port that was asked for, if so many from it on are free. */
  static int requireFree(int base, int count) {
    if (base + count - 1 > HIGHEST) {
      throw new DemoException(
          "--port " + base + " is too high: the demo needs " + count + " consecutive ports");
    }
    fault(base, count)
        .ifPresent(
            fault -> {
              throw new DemoException(fault + ": choose another with --port, or omit the option");
            });
    return base;
  }

  /** What is wrong with one of them. */
  private static Optional<String> fault(int base, int count) {
    for (int port = base; port < base + count; port++) {
      try (ServerSocket socket = new ServerSocket(port)) {
        socket.setReuseAddress(true);
      } catch (IOException e) {
        return Optional.of(PortFault.describe(port, e));
      }
    }
    return Optional.empty();
  }
}

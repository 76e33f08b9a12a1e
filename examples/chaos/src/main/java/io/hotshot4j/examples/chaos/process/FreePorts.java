package io.hotshot4j.examples.chaos.process;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Ports below those that the operating system gives to outgoing connections, or those of the system
 * property {@code chaos.ports=FIRST-LAST}. A port is handed out again only after all the others,
 * because a node that is not running does not hold its port.
 */
final class FreePorts {
  private static final String RANGE = System.getProperty("chaos.ports", "20000-31999");
  private static final AtomicInteger NEXT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(1 << 16));
  private static final int TRIES = 1_000;

  private FreePorts() {}

  static int next() {
    Matcher range = Pattern.compile("(\\d{1,5})-(\\d{1,5})").matcher(RANGE);
    int first = range.matches() ? Integer.parseInt(range.group(1)) : 0;
    int last = range.matches() ? Integer.parseInt(range.group(2)) : 0;
    if (first < 1 || last < first || last > 65_535) {
      throw new IllegalArgumentException(
          "chaos.ports is '" + RANGE + "'; must be a range of ports such as 20000-20099");
    }
    for (int i = 0; i < TRIES; i++) {
      int port = first + NEXT.getAndIncrement() % (last - first + 1);
      try (ServerSocket socket = new ServerSocket(port)) {
        return socket.getLocalPort();
      } catch (IOException e) {
        // Taken; another one is tried.
      }
    }
    throw new ScenarioException("no free port found in " + RANGE);
  }
}

package io.hotshot4j.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds ports for servers that a test starts later or restarts. They are below the operating
 * system's ephemeral range, so no outgoing connection can take one in the meantime.
 */
public final class FreePorts {
  private static final int FIRST = 20_000;
  private static final int END = 32_000;
  private static final int TRIES = 1_000;

  private FreePorts() {}

  /**
   * Returns a TCP port that is currently free.
   *
   * @throws UncheckedIOException if no port can be bound
   */
  public static int next() {
    for (int tries = 1; ; tries++) {
      try (ServerSocket socket =
          new ServerSocket(ThreadLocalRandom.current().nextInt(FIRST, END))) {
        return socket.getLocalPort();
      } catch (IOException e) {
        if (!(e instanceof BindException) || tries == TRIES) {
          throw new UncheckedIOException("no free port from " + FIRST + " to " + END, e);
        }
      }
    }
  }
}

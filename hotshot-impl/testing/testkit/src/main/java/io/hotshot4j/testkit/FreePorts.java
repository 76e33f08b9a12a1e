package io.hotshot4j.testkit;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds ports for servers that a test starts later or restarts. Such a server does not hold its
 * port all the time, so a port is returned again only after the whole range has been used.
 *
 * <p>This holds across all JVMs of a user, which share a counter in {@code java.io.tmpdir}. If that
 * file cannot be written, ports are chosen at random and may repeat. Thread-safe.
 */
public final class FreePorts {
  private static final int TRIES = 1_000;

  /** A JVM cannot wait for its own file lock. All class loaders share a string literal. */
  private static final Object LOCK = "io.hotshot4j.testkit.FreePorts.LOCK";

  private FreePorts() {}

  /**
   * Returns a free TCP port from 20000 to 31999. These are below the operating system's ephemeral
   * range, so no outgoing connection can take one in the meantime.
   *
   * @throws UncheckedIOException if no port can be bound
   */
  public static int next() {
    return next(20_000, 31_999);
  }

  /**
   * Returns a free TCP port from {@code first} to {@code last}. Each range has its own counter.
   *
   * @throws IllegalArgumentException if the range is empty or not within 1 to 65535
   * @throws UncheckedIOException if no port can be bound
   */
  public static int next(int first, int last) {
    if (first < 1 || last < first || last > 65_535) {
      throw new IllegalArgumentException(
          "the range is " + first + " to " + last + "; must ascend within 1 to 65535");
    }
    String name =
        "hotshot4j-ports-%x-%s-%s"
            .formatted(System.getProperty("user.name", "").hashCode(), first, last);
    return next(Path.of(System.getProperty("java.io.tmpdir"), name), first, last);
  }

  static int next(Path counter, int first, int last) {
    for (int tries = 1; ; tries++) {
      int port = first + Math.floorMod(increment(counter), last - first + 1);
      try (ServerSocket socket = new ServerSocket(port)) {
        return socket.getLocalPort();
      } catch (IOException e) {
        if (!(e instanceof BindException) || tries == TRIES) {
          throw new UncheckedIOException("no free port from " + first + " to " + last, e);
        }
      }
    }
  }

  /** A new counter starts at random, in case another user's tests run at the same time. */
  private static long increment(Path counter) {
    long random = ThreadLocalRandom.current().nextInt();
    synchronized (LOCK) {
      try (FileChannel file = FileChannel.open(counter, CREATE, READ, WRITE, NOFOLLOW_LINKS)) {
        file.lock();
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES);
        long value = file.read(bytes, 0) == Long.BYTES ? bytes.getLong(0) + 1 : random;
        file.write(bytes.clear().putLong(0, value), 0);
        return value;
      } catch (IOException _) {
        return random;
      }
    }
  }
}

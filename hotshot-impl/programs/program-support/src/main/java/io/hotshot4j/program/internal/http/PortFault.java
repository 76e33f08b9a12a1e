package io.hotshot4j.program.internal.http;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains why a port cannot be bound, and what holds it if the operating system reveals that. */
public final class PortFault {
  /** Linux's lists of TCP sockets. Columns: number, local and remote address:port in hex, state. */
  private static final List<Path> SOCKETS =
      List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));

  private static final Path OUTGOING = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
  private static final String LISTENS = "0A";

  private PortFault() {}

  /** Returns why one of {@code count} consecutive loopback ports is not free, if one is not. */
  public static Optional<String> inRange(int base, int count) {
    for (int port = base; port < base + count; port++) {
      try {
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
      } catch (IOException e) {
        return Optional.of(describe(port, e));
      }
    }
    return Optional.empty();
  }

  /**
   * Explains to the operator why a port cannot be used.
   *
   * @param failure why it could not be bound
   */
  public static String describe(int port, Throwable failure) {
    String said = String.valueOf(Throwables.getRootCause(failure).getMessage());
    if (said.contains("in use")) {
      Stream<String> sockets = SOCKETS.stream().flatMap(PortFault::lines);
      return "port " + port + " is in use by " + holder(sockets, port);
    }
    return "port "
        + port
        + " cannot be used: "
        + said
        + (said.contains("denied") ? " (ports below 1024 usually require privileges)" : "");
  }

  static String holder(Stream<String> sockets, int port) {
    String end = String.format(":%04X", port);
    List<String> states =
        sockets
            .map(line -> line.trim().split("\\s+"))
            .filter(words -> words.length > 3 && words[1].endsWith(end))
            .map(words -> words[3])
            .toList();
    if (states.contains(LISTENS)) {
      return "another program that is listening on it";
    }
    return states.isEmpty()
        ? "another program, or by an outgoing connection from this machine"
        : "an outgoing connection from this machine; its ephemeral ports are " + outgoing();
  }

  private static String outgoing() {
    return lines(OUTGOING)
        .findFirst()
        .map(range -> range.trim().replaceAll("\\s+", " to "))
        .orElse("in the same range");
  }

  /** Returns the lines of a file, or none if it cannot be read. */
  private static Stream<String> lines(Path file) {
    try {
      return Files.readAllLines(file).stream();
    } catch (IOException _) {
      return Stream.empty();
    }
  }
}

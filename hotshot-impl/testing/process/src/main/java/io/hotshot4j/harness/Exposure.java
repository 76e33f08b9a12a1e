package io.hotshot4j.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what a program opens to other machines and to other users. */
public final class Exposure {
  private static final Path SOCKETS = Path.of("/proc/net/tcp");
  private static final String LISTENS = "0A";

  private Exposure() {}

  /** Returns whether this host shows the sockets of its processes, as Linux does. */
  public static boolean isKnown() {
    return Files.exists(SOCKETS);
  }

  /** Fails if a running program, or a process that it has started, listens beyond loopback. */
  public static void requireLoopback(Program program) {
    List<InetSocketAddress> open =
        listeners(program.pid().orElse(-1)).stream()
            .filter(address -> !address.getAddress().isLoopbackAddress())
            .toList();
    if (!open.isEmpty()) {
      throw new ScenarioException(program.name() + " listens beyond loopback: " + open);
    }
  }

  /** Returns the TCP addresses on which a process and its descendants listen, if that is known. */
  public static List<InetSocketAddress> listeners(long pid) {
    Set<String> own = new HashSet<>();
    ProcessHandle.of(pid).stream()
        .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
        .forEach(process -> own.addAll(descriptors(process)));
    List<InetSocketAddress> found = new ArrayList<>();
    try {
      for (Path table : List.of(SOCKETS, SOCKETS.resolveSibling("tcp6"))) {
        for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
          String[] columns = line.strip().split("\\s+");
          if (columns[3].equals(LISTENS) && own.contains("socket:[" + columns[9] + "]")) {
            found.add(address(columns[1]));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found;
  }

  private static List<String> descriptors(ProcessHandle process) {
    List<String> targets = new ArrayList<>();
    try (Stream<Path> links = Files.list(Path.of("/proc/" + process.pid() + "/fd"))) {
      for (Path link : links.toList()) {
        try {
          targets.add(Files.readSymbolicLink(link).toString());
        } catch (NoSuchFileException _) {
          // The descriptor has been closed meanwhile.
        }
      }
    } catch (IOException | UncheckedIOException _) {
      // The process has ended meanwhile.
    }
    return targets;
  }

  /** Parses ADDRESS:PORT in hex. The address has 32-bit words in the machine's byte order. */
  private static InetSocketAddress address(String text) throws IOException {
    int end = text.indexOf(':');
    ByteBuffer bytes = ByteBuffer.allocate(end / 2).order(ByteOrder.nativeOrder());
    for (int at = 0; at < end; at += 8) {
      bytes.putInt(Integer.parseUnsignedInt(text, at, at + 8, 16));
    }
    return new InetSocketAddress(
        InetAddress.getByAddress(bytes.array()), Integer.parseInt(text.substring(end + 1), 16));
  }

  /** Returns the mode and name of everything in a tree that others than its owner may use. */
  public static List<String> openFiles(Path root) throws IOException {
    List<String> open = new ArrayList<>();
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path path : tree.toList()) {
        String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
        if (!mode.endsWith("------")) {
          open.add(mode + " " + path);
        }
      }
    }
    return open;
  }

  /** Lets everybody read a tree, as a umask of 022 does. */
  public static void openToAll(Path root) throws IOException {
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path path : tree.toList()) {
        String mode = Files.isDirectory(path) ? "rwxr-xr-x" : "rw-r--r--";
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
      }
    }
  }
}

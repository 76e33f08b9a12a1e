package io.hotshot4j.bench.peer;

import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one replica has to know.
 *
 * @param index which replica it is
 * @param payload bytes of a transaction behind its id
 * @param synced whether what is acknowledged has to be synced
 * @param directory where it keeps its log
 * @param shared a folder in memory, the same for all
 * @param ports {@link #PORTS} for each replica, behind each other
 */
public record PeerSetup(
    int index, int payload, boolean synced, Path directory, Path shared, List<Integer> ports) {
  /** How many ports a replica has. */
  public static final int PORTS = 5;

  /** How many replicas there are. */
  public int nodes() {
    return ports.size() / PORTS;
  }

  /** One of a replica's ports. */
  public int port(int replica, int which) {
    return ports.get(replica * PORTS + which);
  }

  PeerSetup forReplica(int other, Path itsDirectory) {
    return new PeerSetup(other, payload, synced, itsDirectory, shared, ports);
  }

  List<String> toArguments() {
    String allPorts = ports.stream().map(String::valueOf).collect(Collectors.joining(","));
    return Stream.of(index, payload, synced, directory, shared, allPorts)
        .map(String::valueOf)
        .toList();
  }

  /** The reverse of what the launcher does. */
  static PeerSetup fromArguments(String... arguments) {
    return new PeerSetup(
        Integer.parseInt(arguments[0]),
        Integer.parseInt(arguments[1]),
        Boolean.parseBoolean(arguments[2]),
        Path.of(arguments[3]),
        Path.of(arguments[4]),
        Arrays.stream(arguments[5].split(",", -1)).map(Integer::valueOf).toList());
  }

  /** Ports that nobody holds now, neither TCP nor UDP. */
  static List<Integer> freePorts(int count) {
    return Stream.generate(FreePorts::next).filter(PeerSetup::isFreeForUdp).limit(count).toList();
  }

  private static boolean isFreeForUdp(int port) {
    try {
      new DatagramSocket(port, InetAddress.getLoopbackAddress()).close();
      return true;
    } catch (BindException _) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

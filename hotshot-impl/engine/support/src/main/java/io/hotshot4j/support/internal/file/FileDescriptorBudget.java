package io.hotshot4j.support.internal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Divides the process's limit on open files among its listening ports, so that clients cannot take
 * the descriptors that the storage needs.
 *
 * @param limit the most files and sockets that the process may have open
 */
public record FileDescriptorBudget(int limit) {
  /** The descriptors that no port gets: for jars, the storage and connections to members. */
  private static final int RESERVED = 256;

  /** The limit that the JVM sets for itself on macOS, which has no {@code /proc}. */
  private static final int ASSUMED = 10_240;

  private static final int MIN_SHARE = 16;
  private static final Pattern LINE = Pattern.compile("Max open files +([0-9]{1,9}) ");

  /** Returns the limit of this process. */
  public static FileDescriptorBudget ofProcess() {
    try {
      Matcher line = LINE.matcher(Files.readString(Path.of("/proc/self/limits")));
      return new FileDescriptorBudget(
          line.find() ? Integer.parseInt(line.group(1)) : Integer.MAX_VALUE);
    } catch (IOException _) {
      return new FileDescriptorBudget(ASSUMED);
    }
  }

  /**
   * Returns the maximum number of connections of one HTTP or CDN server. A program has at most two
   * such servers.
   */
  public int forServer() {
    return share(45);
  }

  /**
   * Returns the maximum number of connections that have not finished their handshake. The mesh
   * transport also counts the connections of non-voting nodes against this limit.
   */
  public int forHandshakes() {
    return share(10);
  }

  private int share(int percent) {
    return (int) Math.max(MIN_SHARE, (limit - RESERVED) * (long) percent / 100);
  }
}

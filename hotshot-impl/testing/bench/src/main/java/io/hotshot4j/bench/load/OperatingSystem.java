package io.hotshot4j.bench.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The operating system's own accounting, from {@code /proc}. */
public final class OperatingSystem {
  private static final double TICKS_PER_SECOND = 100;

  private OperatingSystem() {}

  /** User and system time of a process. */
  public static double cpuSeconds(long pid) {
    return processSeconds(pid, List.of(11, 12));
  }

  /** User and system time of a process, and of its descendants, living or ended. */
  public static double treeCpuSeconds(ProcessHandle root) {
    long living =
        root.descendants()
            .mapToLong(each -> each.info().totalCpuDuration().orElse(Duration.ZERO).toMillis())
            .sum();
    return living / 1e3 + processSeconds(root.pid(), List.of(11, 12, 13, 14));
  }

  /** Returns the CPU time of each JIT compiler thread of a JVM, by thread id. */
  public static Map<Long, Double> compilerSeconds(long pid) {
    Map<Long, Double> seconds = new HashMap<>();
    Path threads = Path.of("/proc", Long.toString(pid), "task");
    for (String id : Objects.requireNonNullElse(threads.toFile().list(), new String[0])) {
      String stat = readUnlessEnded(threads.resolve(id).resolve("stat"));
      if (stat.contains(" CompilerThre")) {
        seconds.put(Long.valueOf(id), seconds(stat, List.of(11, 12)));
      }
    }
    return seconds;
  }

  /** Returns the bytes of the file pages that a process and its descendants have dirtied. */
  public static long treeWrittenBytes(ProcessHandle root) {
    return Stream.concat(Stream.of(root), root.descendants())
        .flatMap(each -> readUnlessEnded(Path.of("/proc", Long.toString(each.pid()), "io")).lines())
        .filter(line -> line.startsWith("write_bytes:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
        .sum();
  }

  private static String readUnlessEnded(Path path) {
    try {
      return Files.readString(path);
    } catch (IOException _) {
      return "";
    }
  }

  private static double processSeconds(long pid, List<Integer> columns) {
    return seconds(read(Path.of("/proc", Long.toString(pid), "stat")), columns);
  }

  private static double seconds(String stat, List<Integer> columns) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return columns.stream().mapToLong(i -> Long.parseLong(fields[i])).sum() / TICKS_PER_SECOND;
  }

  /** Time all processors spent working. */
  public static double machineCpuSeconds() {
    return machineSeconds(List.of(1, 2, 3, 6, 7));
  }

  /** Time the processors of a virtual machine had work, and its host ran something else. */
  public static double stolenCpuSeconds() {
    return machineSeconds(List.of(8));
  }

  private static double machineSeconds(List<Integer> columns) {
    String[] fields = read(Path.of("/proc/stat")).lines().findFirst().orElse("").split(" +", -1);
    return columns.stream().mapToLong(i -> Long.parseLong(fields[i])).sum() / TICKS_PER_SECOND;
  }

  /** Resident memory of a process, in millions of bytes. */
  public static double rssMegabytes(long pid) {
    return read(Path.of("/proc", Long.toString(pid), "status"))
        .lines()
        .filter(line -> line.startsWith("VmRSS:"))
        .mapToDouble(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024 / 1e6)
        .findFirst()
        .orElse(0);
  }

  /** The JVM flag for transparent huge pages, if the kernel offers them. */
  static List<String> hugePageOptions() {
    Path mode = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
    return Files.exists(mode) && !read(mode).contains("[never]")
        ? List.of("-XX:+UseTransparentHugePages")
        : List.of();
  }

  private static String read(Path path) {
    try {
      return Files.readString(path);
    } catch (IOException e) {
      throw new UncheckedIOException("the benchmark needs Linux's /proc: " + path, e);
    }
  }
}

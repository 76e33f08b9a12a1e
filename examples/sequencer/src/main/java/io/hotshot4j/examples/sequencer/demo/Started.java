package io.hotshot4j.examples.sequencer.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * A process that the demo started. The start time distinguishes it from a later process with the
 * same ID.
 *
 * @param startMillis the start time that the operating system reports; 0 if unknown
 * @param startTicks the start time since boot, which clock changes do not affect; 0 if unknown
 */
record Started(String name, long pid, long startMillis, int port, long startTicks) {
  private static final long TOLERANCE_MILLIS = 1_000;

  /**
   * The index of a process's start time among the fields after the name in {@code /proc/PID/stat}.
   */
  private static final int TICKS = 19;

  static Started of(String name, Process process, int port) {
    ProcessHandle handle = process.toHandle();
    return new Started(name, process.pid(), startOf(handle), port, ticksOf(process.pid()));
  }

  /** Returns a handle to the process, or empty if it has exited. */
  Optional<ProcessHandle> handle() {
    return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).filter(this::isSame);
  }

  private boolean isSame(ProcessHandle handle) {
    long ticks = ticksOf(pid);
    return startTicks > 0 && ticks > 0
        ? ticks == startTicks
        : Math.abs(startOf(handle) - startMillis) <= TOLERANCE_MILLIS;
  }

  String toLine() {
    return name + " " + pid + " " + startMillis + " " + port + " " + startTicks;
  }

  /** Parses a line in the format of {@link #toLine}. */
  static Started parse(String line) {
    String[] words = line.trim().split(" ");
    try {
      return new Started(
          words[0],
          Long.parseLong(words[1]),
          Long.parseLong(words[2]),
          Integer.parseInt(words[3]),
          Long.parseLong(words[4]));
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
      throw new DemoException("'" + line + "' is not a valid line of the demo's process list", e);
    }
  }

  private static long startOf(ProcessHandle handle) {
    return handle.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
  }

  /**
   * Returns a process's start time in kernel clock ticks since boot, or 0 if unknown. The fields of
   * {@code /proc/PID/stat} are counted from the last parenthesis, because the process name may
   * contain spaces and parentheses.
   */
  private static long ticksOf(long pid) {
    try {
      String stat = Files.readString(Path.of("/proc", "" + pid, "stat"));
      return Long.parseLong(stat.substring(stat.lastIndexOf(')') + 1).trim().split(" ")[TICKS]);
    } catch (IOException | NumberFormatException | ArrayIndexOutOfBoundsException _) {
      return 0;
    }
  }
}

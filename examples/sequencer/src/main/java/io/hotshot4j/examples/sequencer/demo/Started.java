package io.hotshot4j.examples.sequencer.demo;

import com.google.common.primitives.Longs;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A process that the demo started. The start time distinguishes it from a later process with the
 * same ID.
 *
 * @param startMillis the start time that the operating system reports; 0 if unknown
 * @param startTicks the start time since boot, which clock changes do not affect; 0 if unknown
 */
record Started(String name, long pid, long startMillis, int port, long startTicks) {
  private static final long TOLERANCE_MILLIS = 1_000;

  private static final Duration STOP_LIMIT = Duration.ofSeconds(10);
  private static final Duration STOP_POLL = Duration.ofMillis(20);

  // Indexes among the fields after the name in /proc/PID/stat.
  private static final int STATE = 0;
  private static final int THREADS = 17;
  private static final int TICKS = 19;

  static Started of(String name, Process process, int port) {
    ProcessHandle handle = process.toHandle();
    return new Started(name, process.pid(), startOf(handle), port, ticksOf(process.pid()));
  }

  /** Returns a handle to the process, or empty if it has exited. */
  Optional<ProcessHandle> handle() {
    return ProcessHandle.of(pid).filter(it -> it.isAlive() && isSame(it) && !isZombie());
  }

  boolean isRunning() {
    return handle().isPresent();
  }

  /** Returns whether the process is a consensus node. */
  boolean isMember() {
    return name.startsWith("sequencer") || name.startsWith("member");
  }

  String url() {
    return (name.equals("cdn-server") ? "tcp" : "http") + "://localhost:" + port;
  }

  /**
   * Asks processes to stop, kills those that have not after 10 seconds, and returns how many were
   * running.
   */
  static int stop(List<Started> processes) {
    List<Started> running = processes.stream().filter(Started::isRunning).toList();
    signalAndWait(running, ProcessHandle::destroy);
    signalAndWait(running, ProcessHandle::destroyForcibly);
    return running.size();
  }

  private static void signalAndWait(List<Started> processes, Consumer<ProcessHandle> signal) {
    processes.forEach(process -> process.handle().ifPresent(signal));
    long end = System.nanoTime() + STOP_LIMIT.toNanos();
    while (processes.stream().anyMatch(Started::isRunning) && System.nanoTime() - end < 0) {
      Uninterruptibles.sleepUninterruptibly(STOP_POLL);
    }
  }

  /** An exited process stays listed until it is reaped, which in a container may be never. */
  private boolean isZombie() {
    return stat(pid, STATE).equals("Z") && stat(pid, THREADS).equals("1");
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

  /** Returns a process's start time in kernel clock ticks since boot, or 0 if unknown. */
  private static long ticksOf(long pid) {
    return Objects.requireNonNullElse(Longs.tryParse(stat(pid, TICKS)), 0L);
  }

  /**
   * Returns a field of {@code /proc/PID/stat}, or "" if unknown. The fields are counted from the
   * last parenthesis, because the process name may contain spaces and parentheses.
   */
  private static String stat(long pid, int field) {
    try {
      String stat = Files.readString(Path.of("/proc", "" + pid, "stat"));
      return stat.substring(stat.lastIndexOf(')') + 1).trim().split(" ")[field];
    } catch (IOException | ArrayIndexOutOfBoundsException _) {
      return "";
    }
  }
}

package io.hotshot4j.examples.chaos.process;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Delays what a running process syncs to its disk, by strace. */
final class SlowDisk implements AutoCloseable {
  private static final String CALLS = "fsync,fdatasync";

  private final Program strace;

  private SlowDisk(Program strace) {
    this.strace = strace;
  }

  static Optional<String> obstacle() {
    return Program.isInstalled("strace")
        ? Optional.empty()
        : Optional.of("strace is not installed (package strace)");
  }

  /**
   * From now until {@link #close} each sync takes so much longer.
   *
   * @throws ScenarioException if strace may not watch the process
   */
  static SlowDisk begin(Program process, Duration delay, Path log) {
    return begin(process, delay, log, List.of());
  }

  /** The same for the syncs of one file, which need not exist yet. */
  static SlowDisk ofFile(Program process, Path file, Duration delay, Path log) {
    return begin(process, delay, log, List.of("-P", file.toAbsolutePath().toString()));
  }

  private static SlowDisk begin(Program process, Duration delay, Path log, List<String> only) {
    long pid = process.pid().orElseThrow(() -> new ScenarioException("the process has exited"));
    Program strace =
        new Program(
            "strace",
            log,
            Stream.concat(
                    Stream.of(
                        "strace",
                        "-f",
                        "-p",
                        "" + pid,
                        "-o",
                        log + ".calls",
                        "-e",
                        "trace=" + CALLS,
                        "-e",
                        "inject=" + CALLS + ":delay_enter=" + delay.toMillis() * 1000),
                    only.stream())
                .toList());
    strace.start();
    Eventually.until(
        "strace attaches to " + process.name() + ": " + strace.log(),
        () -> {
          if (!strace.isAlive()) {
            throw new ScenarioException("strace cannot attach: " + strace.log());
          }
          return strace.log().contains("attached");
        });
    return new SlowDisk(strace);
  }

  /** Kills strace, which may ignore SIGTERM after the process was killed in a delayed call. */
  void abandon() {
    strace.kill();
  }

  /** The disk is as fast as before. */
  @Override
  public void close() {
    strace.stop();
  }
}

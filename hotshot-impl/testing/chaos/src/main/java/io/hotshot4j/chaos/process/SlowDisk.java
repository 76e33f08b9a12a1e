package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ScenarioException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Delays what a running process syncs to its disk, by strace. */
final class SlowDisk implements AutoCloseable {
  private static final String CALLS = "fsync,fdatasync";

  private final Program strace;

  static Optional<String> obstacle() {
    return Program.isInstalled("strace")
        ? Optional.empty()
        : Optional.of("strace is not installed (package strace)");
  }

  /**
   * Delays each sync until {@link #close}.
   *
   * @param only the files to which this is limited, if any; they need not exist yet
   * @throws ScenarioException if strace may not attach to the process
   */
  SlowDisk(Program process, Duration delay, Path log, Path... only) {
    long pid = process.pid().orElseThrow(() -> new ScenarioException("the process has exited"));
    List<String> command = new ArrayList<>(List.of("strace", "-f", "-p", "" + pid));
    command.addAll(List.of("-o", log + ".calls", "-e", "trace=" + CALLS));
    command.addAll(List.of("-e", "inject=" + CALLS + ":delay_enter=" + delay.toMillis() * 1000));
    Stream.of(only).forEach(file -> command.addAll(List.of("-P", "" + file.toAbsolutePath())));
    strace = new Program("strace of " + process.name(), log, command);
    strace.start();
    strace.awaitLog("attached");
  }

  /** Kills strace, which may ignore SIGTERM after the process was killed in a delayed call. */
  void abandon() {
    strace.kill();
  }

  /** The disk is as fast as before. */
  @Override
  public void close() {
    strace.stop(Eventually.LIMIT);
  }
}

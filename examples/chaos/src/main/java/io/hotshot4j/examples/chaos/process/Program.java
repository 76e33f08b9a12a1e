package io.hotshot4j.examples.chaos.process;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A program that is started, killed, paused and started again; its log lasts. */
final class Program {
  /** The processes are short-lived, so compiling early or well costs more than it saves. */
  static final String JAVA_OPTIONS =
      "-XX:TieredStopAtLevel=1 -Xms32m -XX:Tier0InvokeNotifyFreqLog=7 -XX:Tier3InvocationThreshold=400"
          + " -XX:Tier3MinInvocationThreshold=200";

  private final String name;
  private final Path log;
  private final Optional<Path> output;
  private final List<String> command;
  private volatile Optional<Process> process = Optional.empty();
  private volatile boolean paused;
  private volatile long startNanos;

  Program(String name, Path log, List<String> command) {
    this(name, log, Optional.empty(), command);
  }

  /** With {@code output}, the standard output goes to that file instead of the log. */
  Program(String name, Path log, Optional<Path> output, List<String> command) {
    this.output = output;
    this.name = name;
    this.log = log;
    this.command = List.copyOf(command);
  }

  /** Whether a command can be found by its name. */
  static boolean isInstalled(String command) {
    return find(command).isPresent();
  }

  /** Looks for a command on the PATH, and then in these directories. */
  static Optional<Path> find(String command, String... directories) {
    String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
    return Stream.concat(Stream.of(path.split(File.pathSeparator)), Stream.of(directories))
        .map(place -> Path.of(place, command))
        .filter(Files::isExecutable)
        .findFirst();
  }

  String name() {
    return name;
  }

  boolean isAlive() {
    return process.filter(Process::isAlive).isPresent();
  }

  boolean isRunning() {
    return isAlive() && !paused;
  }

  /** When it was last started, by {@link System#nanoTime}. */
  long startNanos() {
    return startNanos;
  }

  /** Its number, if it runs. */
  OptionalLong pid() {
    return process.filter(Process::isAlive).stream().mapToLong(Process::pid).findFirst();
  }

  void start() {
    start(Map.of());
  }

  /** With these environment variables beside those of this process. */
  void start(Map<String, String> environment) {
    if (isAlive()) {
      throw new ScenarioException(name + " is already running");
    }
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(output.isEmpty())
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.orElse(log).toFile()));
    builder.environment().put("HOTSHOT4J_JAVA_OPTS", JAVA_OPTIONS);
    builder.environment().putAll(environment);
    try {
      startNanos = System.nanoTime();
      process = Optional.of(builder.start());
      paused = false;
    } catch (IOException e) {
      throw new ScenarioException("cannot start " + name + ": " + e.getMessage(), e);
    }
  }

  /** Kill -9; returns at once. */
  void signalKill() {
    process.ifPresent(Process::destroyForcibly);
  }

  /** Kill -9; returns when it is gone. */
  void kill() {
    signalKill();
    awaitEnd();
  }

  /** Kill -9 if it runs. */
  void stopIfAlive() {
    if (isAlive()) {
      kill();
    }
  }

  /** SIGTERM; returns when it is gone. */
  void stop() {
    process.ifPresent(Process::destroy);
    awaitEnd();
  }

  /** SIGSTOP: it does nothing and does not know. */
  void pause() {
    signal("STOP");
    paused = true;
  }

  /** SIGCONT. */
  void resume() {
    signal("CONT");
    paused = false;
  }

  int awaitEnd() {
    Process started = process.orElseThrow(() -> new ScenarioException(name + " was not started"));
    try {
      if (!started.waitFor(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS)) {
        throw new ScenarioException(name + " did not exit");
      }
      return started.exitValue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ScenarioException("interrupted", e);
    }
  }

  /** How many files and sockets it has open; 0 where the system does not tell. */
  long openFiles() {
    Path files = Path.of("/proc", "" + process.map(Process::pid).orElse(0L), "fd");
    if (!Files.isDirectory(files)) {
      return 0;
    }
    try (Stream<Path> all = Files.list(files)) {
      return all.count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Its resident set size; 0 where the system does not tell. */
  long residentBytes() {
    Path status = Path.of("/proc", "" + pid().orElse(0), "status");
    try {
      return (Files.exists(status) ? Files.readAllLines(status) : List.<String>of())
          .stream()
              .filter(line -> line.startsWith("VmRSS:"))
              .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
              .sum();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String log() {
    try {
      return Files.exists(log) ? Files.readString(log) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void signal(String which) {
    Process started = process.orElseThrow(() -> new ScenarioException(name + " was not started"));
    try {
      int code =
          new ProcessBuilder("kill", "-" + which, "" + started.pid())
              .redirectErrorStream(true)
              .start()
              .waitFor();
      if (code != 0) {
        throw new ScenarioException("kill -" + which + " of " + name + " exited with " + code);
      }
    } catch (IOException e) {
      throw new ScenarioException("cannot run kill: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ScenarioException("interrupted", e);
    }
  }
}

package io.hotshot4j.harness;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A process that can be killed, paused and started again. Each run appends to one log. */
public final class Program implements AutoCloseable {
  /** For the launchers. The processes are short-lived, so optimizing costs more than it saves. */
  public static final String JAVA_OPTIONS =
      "-XX:TieredStopAtLevel=1 -Xms32m -XX:Tier0InvokeNotifyFreqLog=7 -XX:Tier3InvocationThreshold=400"
          + " -XX:Tier3MinInvocationThreshold=200 -Dhotshot4j.test.l1PollMillis=1000";

  private static final int TAIL_LINES = 15;

  private final String name;
  private final Path log;
  private final Path output;
  private final Supplier<List<String>> command;
  private volatile Optional<Process> process = Optional.empty();
  private volatile boolean paused;
  private volatile long startNanos;

  /** Creates a program without starting it. */
  public Program(String name, Path log, List<String> command) {
    this(name, log, log, () -> command);
  }

  /** Creates a program that gets its command at each start, and prints to {@code output}. */
  public Program(String name, Path log, Path output, Supplier<List<String>> command) {
    this.name = name;
    this.log = log;
    this.output = output;
    this.command = command;
  }

  /**
   * Returns {@code examples/bin}: that of the running launcher, or of the enclosing source tree.
   */
  public static Path launchers() {
    String given = System.getProperty("hotshot4j.bin");
    if (given != null) {
      return Path.of(given);
    }
    return Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
        .map(root -> root.resolve("examples/bin"))
        .filter(Files::isDirectory)
        .findFirst()
        .orElse(Path.of("examples/bin"));
  }

  /** Returns the directory in which the tests of all modules install anvil. */
  public static Path tools() {
    return launchers().resolve("../../target/tools").normalize();
  }

  /** Returns the command for a small, short-lived JVM of the running JDK. */
  public static List<String> java(String... arguments) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        new ArrayList<>(List.of(java, "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of(arguments));
    return command;
  }

  /** Returns whether a command is on the PATH. */
  public static boolean isInstalled(String command) {
    return find(command).isPresent();
  }

  /** Looks for a command on the PATH, and then in these directories. */
  public static Optional<Path> find(String command, String... directories) {
    String path = System.getenv().getOrDefault("PATH", "");
    return Stream.concat(Stream.of(path.split(File.pathSeparator)), Stream.of(directories))
        .map(place -> Path.of(place, command))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Runs a command without input, requires exit status 0, and returns its output and errors. */
  public static String run(ProcessBuilder command) {
    try {
      Path log = Files.createTempFile("command", ".log");
      try (Program program = new Program(String.join(" ", command.command()), log, List.of())) {
        program.start(command).getOutputStream().close();
        return program.awaitSuccess().log();
      } finally {
        Files.delete(log);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public String name() {
    return name;
  }

  public boolean isAlive() {
    return pid().isPresent();
  }

  /** Returns whether it is alive and not paused. */
  public boolean isRunning() {
    return isAlive() && !paused;
  }

  /** Returns the {@link System#nanoTime} of its last start. */
  public long startNanos() {
    return startNanos;
  }

  /** Returns its process ID, if it is alive. */
  public OptionalLong pid() {
    return process.filter(Process::isAlive).stream().mapToLong(Process::pid).findFirst();
  }

  /** Starts the process and returns at once. */
  public void start() {
    start(Map.of());
  }

  /** Starts the process with additional environment variables. */
  public void start(Map<String, String> environment) {
    ProcessBuilder builder = new ProcessBuilder(command.get());
    builder.environment().put("HOTSHOT4J_JAVA_OPTS", JAVA_OPTIONS);
    builder.environment().put("ESPRESSO_SEQUENCER_WARM_UP", "false");
    builder.environment().putAll(environment);
    start(builder);
  }

  private Process start(ProcessBuilder builder) {
    if (isAlive()) {
      throw new ScenarioException(name + " is already running");
    }
    builder
        .redirectErrorStream(output.equals(log))
        .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
        .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    try {
      startNanos = System.nanoTime();
      process = Optional.of(builder.start());
      paused = false;
      return started();
    } catch (IOException e) {
      throw new ScenarioException("cannot start " + name + ": " + e.getMessage(), e);
    }
  }

  /** Sends SIGKILL and returns at once. */
  public void signalKill() {
    process.ifPresent(Process::destroyForcibly);
  }

  /** Sends SIGKILL and waits for the exit. */
  public void kill() {
    signalKill();
    awaitEnd();
  }

  /** Sends SIGTERM, requires an exit within a time, and returns the exit status. */
  public int stop(Duration limit) {
    started().destroy();
    return awaitEnd(limit);
  }

  /** Sends SIGSTOP. */
  public void pause() {
    signal("STOP");
    paused = true;
  }

  /** Sends SIGCONT. */
  public void resume() {
    signal("CONT");
    paused = false;
  }

  /** Sends a signal, such as {@code HUP}. */
  public void signal(String which) {
    run(new ProcessBuilder("kill", "-" + which, "" + started().pid()));
  }

  /** Waits for a condition. Fails with the end of the log, at once if the process exits. */
  public void await(String what, BooleanSupplier condition) {
    awaitValue(what, () -> Optional.of(condition.getAsBoolean()).filter(isMet -> isMet));
  }

  /** The same for a value. */
  public <T> T awaitValue(String what, Supplier<Optional<T>> source) {
    try {
      return Eventually.value(
          what,
          () -> {
            if (!isAlive()) {
              throw new ScenarioException(name + " has exited:");
            }
            return source.get();
          });
    } catch (ScenarioException e) {
      throw new ScenarioException(e.getMessage() + "\n" + tail(), e);
    }
  }

  /** Waits until the log contains a text, while the process is alive. */
  public void awaitLog(String text) {
    await(name + " logs '" + text + "'", () -> log().contains(text));
  }

  /** Waits for the exit, and returns its status. */
  public int awaitEnd() {
    return awaitEnd(Eventually.LIMIT);
  }

  private int awaitEnd(Duration limit) {
    try {
      if (!started().waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
        throw new ScenarioException(name + " did not exit");
      }
      return started().exitValue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ScenarioException("interrupted", e);
    }
  }

  /** Waits for the exit, and fails with all that it has printed unless the status is 0. */
  public Program awaitSuccess() {
    int code = awaitEnd();
    if (code != 0) {
      throw new ScenarioException(
          name + " exited with " + code + ":\n" + (output.equals(log) ? "" : output()) + log());
    }
    return this;
  }

  /** Returns the number of its open files and sockets, or 0 without {@code /proc}. */
  public long openFiles() {
    String[] files = new File("/proc/" + pid().orElse(0) + "/fd").list();
    return files == null ? 0 : files.length;
  }

  /** Returns its resident set size, or 0 without {@code /proc}. */
  public long residentBytes() {
    return read(Path.of("/proc", "" + pid().orElse(0), "status"))
        .lines()
        .filter(line -> line.startsWith("VmRSS:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
        .sum();
  }

  /** Returns the standard output of all its runs. */
  public String output() {
    return read(output);
  }

  /** Returns the file of its standard output. */
  public Path outputFile() {
    return output;
  }

  /** Returns the log of all its runs. */
  public String log() {
    return read(log);
  }

  /** Returns the last lines of the log. */
  public String tail() {
    List<String> lines = log().lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
  }

  /** Kills the process if it is alive. */
  @Override
  public void close() {
    if (isAlive()) {
      started()
          .destroyForcibly()
          .onExit()
          .orTimeout(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS)
          .join();
    }
  }

  private Process started() {
    return process.orElseThrow(() -> new ScenarioException(name + " was not started"));
  }

  /** Tolerates a character that is only partly written. */
  private static String read(Path file) {
    try {
      return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

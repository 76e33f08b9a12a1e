package io.hotshot4j.bench.load;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A process that this JVM started and ends. */
public final class Child implements AutoCloseable {
  private static final long END_SECONDS = 5;

  private final Process process;
  private final BufferedReader output;
  private final String name;
  private final Runnable cleanup;

  private Child(String name, Process process) {
    this.name = name;
    this.process = process;
    this.cleanup = this::end;
    Cleanup.add(cleanup);
    this.output =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
  }

  /**
   * Starts a JVM. It shares this one's standard error, unless {@code bench.errors} names a file.
   *
   * @param jvmOptions its flags
   * @param jarsFirst what stands before this JVM's class path
   */
  public static Child start(
      String name,
      String main,
      List<String> arguments,
      List<String> jvmOptions,
      List<String> jarsFirst)
      throws IOException {
    return start(name, java(main, arguments, jvmOptions, jarsFirst));
  }

  /** Returns the command that starts a JVM like this one. */
  public static List<String> java(
      String main, List<String> arguments, List<String> jvmOptions, List<String> jarsFirst) {
    List<String> classPath = new ArrayList<>(jarsFirst);
    classPath.add(System.getProperty("java.class.path"));
    List<String> command = new ArrayList<>();
    command.add(
        ProcessHandle.current()
            .info()
            .command()
            .orElse(System.getProperty("java.home") + "/bin/java"));
    command.addAll(jvmOptions);
    command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), main));
    command.addAll(arguments);
    return command;
  }

  /** Starts any program. */
  public static Child start(String name, List<String> command) throws IOException {
    return new Child(name, new ProcessBuilder(command).redirectError(errors()).start());
  }

  /** Starts a program whose output nobody reads. */
  public static Child startWithoutAnswers(String name, List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectOutput(Redirect.DISCARD);
    return new Child(name, builder.redirectError(errors()).start());
  }

  private static Redirect errors() {
    String log = System.getProperty("bench.errors");
    return log == null ? Redirect.INHERIT : Redirect.appendTo(new File(log));
  }

  /**
   * Flags of a child's JVM: those of an environment variable or, if it is not set, others. Every
   * system gets huge pages, unless the variable is {@code none}.
   */
  public static List<String> jvmOptions(String variable, String otherwise) {
    String chosen = System.getenv(variable);
    if ("none".equals(chosen)) {
      return List.of();
    }
    List<String> options = new ArrayList<>(OperatingSystem.hugePageOptions());
    options.addAll(
        List.of((chosen == null || chosen.isBlank() ? otherwise : chosen).trim().split("\\s+")));
    return options;
  }

  /** Runs a program in a directory, and returns what it prints. Fails unless it exits with 0. */
  public static String output(Path directory, String... command)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    try (Child child = new Child(command[0], builder.redirectError(errors()).start())) {
      String printed = child.output.lines().collect(Collectors.joining("\n"));
      if (child.process.waitFor() != 0) {
        throw new IOException((String.join(" ", command) + " failed\n" + printed).strip());
      }
      return printed;
    }
  }

  /** Ends it if it still runs after this time. */
  public void endAfter(long seconds) {
    CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS).execute(this::end);
  }

  /** Returns its handle. */
  public ProcessHandle handle() {
    return process.toHandle();
  }

  /** The next line it prints. */
  public String readLine() throws IOException {
    String line = output.readLine();
    if (line == null) {
      throw new IOException(name + " exited unexpectedly; see its error output above");
    }
    return line;
  }

  /** The port it prints once it is ready. */
  public int readPort() throws IOException {
    return Integer.parseInt(readLine().trim());
  }

  /** Returns the CPU time that it has used. */
  public double cpuSeconds() {
    return OperatingSystem.cpuSeconds(process.pid());
  }

  /** Returns its resident memory. */
  public double rssMegabytes() {
    return OperatingSystem.rssMegabytes(process.pid());
  }

  /** Sends SIGKILL and returns at once. */
  public void signalKill() {
    process.toHandle().destroyForcibly();
  }

  /** Ends it at once, as a power cut would. */
  public void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** Lets it clean up after itself, if it does so soon. */
  public void end() {
    process.destroy();
    try {
      if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor(END_SECONDS, TimeUnit.SECONDS);
      }
    } catch (InterruptedException _) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until it ends by itself. */
  public void await() throws InterruptedException {
    process.waitFor();
  }

  @Override
  public void close() {
    Cleanup.remove(cleanup);
    try {
      process.getOutputStream().close();
      if (process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
        return;
      }
    } catch (IOException _) {
      // It has ended, or is about to.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    end();
  }
}

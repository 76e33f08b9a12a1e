package io.hotshot4j.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs {@code examples/demo} with the packaged jars. It uses a copy of the scripts, which has its
 * own state and never starts a build. The calling test must have a timeout. Not thread-safe.
 */
public final class DemoLauncher implements AutoCloseable {
  private final Machine machine;
  private final List<Program> runs = new ArrayList<>();

  /** Installs the scripts in an empty directory. */
  public DemoLauncher(Path directory) throws IOException {
    machine = new Site(directory).machine("demo");
    Path examples = Program.launchers().resolve("..").toRealPath();
    for (String module : List.of("evm-node", "hello-consensus", "l2-adaptor")) {
      link("examples/" + module, examples.resolve(module));
    }
    Files.createDirectory(machine.path(".state"));
    link(".state/tools", Program.tools().toAbsolutePath());
    link(".state/evm-tools", examples.resolve("evm-node/target/evm-tools"));
  }

  private void link(String path, Path directory) throws IOException {
    Files.createSymbolicLink(machine.path(path), Files.createDirectories(directory));
  }

  /** Returns the copy of {@code examples/demo}. */
  public Path script() {
    return machine.path("examples/demo");
  }

  /** Writes a file, relative to the root of the copy. */
  public void write(String path, String text) {
    machine.write(path, text);
  }

  /** Starts the script with arguments that are separated by spaces, and returns at once. */
  public Program start(String arguments) {
    List<String> command = new ArrayList<>(List.of(arguments.split(" ")));
    command.add(0, script().toString());
    Program run = new Program("demo " + arguments, machine.path(runs.size() + ".log"), command);
    runs.add(run);
    run.start();
    return run;
  }

  /**
   * Starts the script, and waits until it has printed a text. Fails if it exits first, or if one of
   * its processes listens beyond loopback.
   */
  public Program startUntil(String arguments, String text) {
    Program run = start(arguments);
    while (run.isAlive() && !run.log().contains(text)) {
      Eventually.pause(200);
    }
    if (!run.log().contains(text)) {
      throw new ScenarioException(run.name() + " has exited:\n" + run.log());
    }
    Exposure.requireLoopback(run);
    return run;
  }

  /** Runs a short command such as {@code status}, which must succeed, and returns its output. */
  public String run(String arguments) {
    return start(arguments).awaitSuccess().log();
  }

  /** Stops all processes of the demo, and prints the output of each run. */
  @Override
  public void close() {
    runs.forEach(run -> System.out.print(run.log()));
    runs.stream().filter(Program::isAlive).forEach(run -> run.stop(Eventually.LIMIT));
    if (Files.exists(machine.path(".state/demo/processes"))) {
      run("down");
    }
  }
}

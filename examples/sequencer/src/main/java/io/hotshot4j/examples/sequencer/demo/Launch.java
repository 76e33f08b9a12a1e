package io.hotshot4j.examples.sequencer.demo;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The command of one of the demo's processes. It is stored, so that another run of the demo's
 * program can start the process again.
 *
 * @param directory the working directory
 * @param environment the variables to add to the inherited ones
 */
record Launch(
    String name,
    int port,
    String directory,
    List<String> command,
    Map<String, String> environment) {
  static Launch of(
      String name,
      int port,
      Path program,
      List<String> arguments,
      Map<String, String> environment) {
    List<String> command =
        Stream.concat(Stream.of(program.toString()), arguments.stream()).toList();
    return new Launch(name, port, Path.of("").toAbsolutePath().toString(), command, environment);
  }

  /** Starts the process, with both output streams going to {@code log}. */
  Process start(Redirect log) {
    // Start it in its own session, so that Ctrl-C reaches only the demo, which then stops the
    // processes in an orderly way.
    Stream<String> setsid = onPath("setsid").map(Path::toString).stream();
    ProcessBuilder builder = new ProcessBuilder(Stream.concat(setsid, command.stream()).toList());
    // Skip the warm-up: many nodes share this machine, and run only for a short time.
    builder.environment().putIfAbsent("ESPRESSO_SEQUENCER_WARM_UP", "false");
    builder.environment().putAll(environment);
    try {
      return builder
          .directory(new File(directory))
          .redirectInput(Redirect.from(new File("/dev/null")))
          .redirectErrorStream(true)
          .redirectOutput(log)
          .start();
    } catch (IOException e) {
      throw new DemoException("cannot start " + command.getFirst() + ": " + e.getMessage(), e);
    }
  }

  private static Optional<Path> onPath(String program) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, program))
        .filter(Files::isExecutable)
        .findFirst();
  }
}

package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ScenarioException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs the operator's commands through their launchers, with their output in numbered files. */
final class Commands implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path directory;
  private final List<Program> started = new CopyOnWriteArrayList<>();

  Commands(Path directory) {
    this.directory = directory;
  }

  /** Waits for a command to succeed, and returns the JSON that it has printed. */
  static JsonNode json(Program command) {

    try {
      return JSON.readTree(command.awaitSuccess().output());
    } catch (JacksonException e) {
      throw new ScenarioException(command.name() + " printed no JSON: " + e.getMessage(), e);
    }
  }

  Program start(String launcher, Object... arguments) {
    return start(launcher, Stream.of(arguments).map(Object::toString).toList());
  }

  /** Starts a launcher, or the program at an absolute path. */
  Program start(String launcher, List<String> arguments) {
    Path file = directory.resolve("command-" + (started.size() + 1));
    List<String> command = new ArrayList<>(arguments);
    command.add(0, Program.launchers().resolve(launcher).toString());
    String name = launcher + " " + String.join(" ", arguments);
    Program program =
        new Program(name, Path.of(file + ".log"), Path.of(file + ".out"), () -> command);
    started.add(program);
    program.start();
    return program;
  }

  /** Writes a file for a command to read. */
  Path write(String name, String content) {
    try {
      return Files.writeString(directory.resolve(name), content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    started.forEach(Program::close);
  }
}

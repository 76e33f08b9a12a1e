package io.hotshot4j.examples.chaos.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Runs the operator's commands through their launchers, with their output in numbered files. */
final class Commands implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path bin;
  private final Path directory;
  private final List<Program> started = new CopyOnWriteArrayList<>();

  Commands(Path bin, Path directory) {
    this.bin = bin;
    this.directory = directory;
  }

  /** A command that has been started, and the file with its standard output. */
  record Run(Program program, Path output) {
    /** Waits for the command to succeed, and returns the file. */
    Path await() {
      int code = program.awaitEnd();
      if (code != 0) {
        throw new ScenarioException(
            program.name() + " exited with " + code + ":\n" + text() + program.log());
      }
      return output;
    }

    JsonNode json() {
      try {
        return JSON.readTree(await().toFile());
      } catch (IOException e) {
        throw new ScenarioException(program.name() + " printed no JSON: " + e.getMessage(), e);
      }
    }

    String text() {
      try {
        return Files.readString(output);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  Run start(String launcher, Object... arguments) {
    return start(launcher, Stream.of(arguments).map(Object::toString).toList());
  }

  /** Starts a launcher, or the program at an absolute path. */
  Run start(String launcher, List<String> arguments) {
    String name = "command-" + (started.size() + 1);
    Path output = directory.resolve(name + ".out");
    List<String> command = new ArrayList<>(List.of(bin.resolve(launcher).toString()));
    command.addAll(arguments);
    Program program =
        new Program(
            launcher + " " + String.join(" ", arguments),
            directory.resolve(name + ".log"),
            Optional.of(output),
            command);
    started.add(program);
    program.start();
    return new Run(program, output);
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
    started.forEach(Program::stopIfAlive);
  }
}

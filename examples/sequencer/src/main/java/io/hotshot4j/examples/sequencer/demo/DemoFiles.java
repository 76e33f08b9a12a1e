package io.hotshot4j.examples.sequencer.demo;

import io.hotshot4j.support.internal.file.PrivateFiles;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** The demo's files: the list of its processes, their logs and their state. */
record DemoFiles(Path state) {
  /** Returns a sequencer's data directory, which is kept between runs of the named demo. */
  Path sequencer(String demo, int number) {
    return state.resolve(demo + "-sequencer-" + number);
  }

  /** Returns the log file of the named process. */
  Path log(String name) {
    return directory().resolve(name + ".log");
  }

  List<Started> started() {
    try {
      return Files.readAllLines(list()).stream().map(Started::parse).toList();
    } catch (NoSuchFileException _) {
      return List.of();
    } catch (IOException e) {
      throw new DemoException("cannot read " + list() + ": " + FailureText.describe(e), e);
    }
  }

  void add(Started process) {
    try {
      Files.writeString(
          list(), process.toLine() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new DemoException("cannot write " + list() + ": " + FailureText.describe(e), e);
    }
  }

  void remove(String name) {
    List<String> others =
        started().stream().filter(each -> !each.name().equals(name)).map(Started::toLine).toList();
    try {
      Files.write(list(), others);
    } catch (IOException e) {
      throw new DemoException("cannot write " + list() + ": " + FailureText.describe(e), e);
    }
  }

  void clear() {
    try {
      Files.createDirectories(directory());
      PrivateFiles.restrictDirectory(directory());
      Files.deleteIfExists(list());
    } catch (IOException e) {
      throw new DemoException("cannot use " + directory() + ": " + FailureText.describe(e), e);
    }
  }

  /** Returns the last lines of the named process's log. */
  String tail(String name, int lines) {
    try {
      List<String> all = Files.readAllLines(log(name));
      return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
    } catch (IOException e) {
      return "(no log: " + e.getMessage() + ")";
    }
  }

  private Path directory() {
    return state.resolve("demo");
  }

  private Path list() {
    return directory().resolve("processes");
  }
}

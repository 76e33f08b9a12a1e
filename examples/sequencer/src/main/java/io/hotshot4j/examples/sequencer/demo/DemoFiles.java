package io.hotshot4j.examples.sequencer.demo;

import com.google.common.util.concurrent.Uninterruptibles;
import io.hotshot4j.support.internal.file.DirectoryLock;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.PrivateFiles;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/** The demo's files: the list of its processes, and their commands, logs and state. */
record DemoFiles(Path state) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration LOCK_POLL = Duration.ofMillis(20);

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

  /** Adds a process to the list, in the place of an earlier one with its name. */
  void put(Started process) {
    Map<String, String> lines = new LinkedHashMap<>();
    started().forEach(each -> lines.put(each.name(), each.toLine() + "\n"));
    lines.put(process.name(), process.toLine() + "\n");
    try {
      DurableFiles.write(list(), String.join("", lines.values()).getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new DemoException("cannot write " + list() + ": " + FailureText.describe(e), e);
    }
  }

  /** Stores the command that starts the named process again, or that there is none. */
  void store(String name, Optional<Launch> launch) {
    Path file = launchFile(name);
    try {
      if (launch.isPresent()) {
        DurableFiles.write(file, JSON.writeValueAsBytes(launch.get()));
      } else {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new DemoException("cannot write " + file + ": " + FailureText.describe(e), e);
    }
  }

  /** Returns the command that starts the named process again, if it can be. */
  Optional<Launch> launch(String name) {
    Path file = launchFile(name);
    try {
      return Optional.of(JSON.readValue(Files.readAllBytes(file), Launch.class));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException | JacksonException e) {
      throw new DemoException("cannot read " + file + ": " + FailureText.describe(e), e);
    }
  }

  /**
   * Runs an action while no other command of the demo starts or stops processes. Not reentrant. An
   * interrupted thread can use it too, because it must still stop the processes.
   */
  <T> T locked(Supplier<T> action) {
    try (var _ = awaitLock()) {
      return action.get();
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  private DirectoryLock awaitLock() throws IOException {
    Path directory = prepared();
    for (long tries = Polling.LIMIT.dividedBy(LOCK_POLL); tries > 0; tries--) {
      Optional<DirectoryLock> lock = DirectoryLock.tryLock(directory, "lock");
      if (lock.isPresent()) {
        return lock.get();
      }
      Uninterruptibles.sleepUninterruptibly(LOCK_POLL);
    }
    throw new DemoException("another command of the demo does not finish; end it, and try again");
  }

  void clear() {
    try {
      prepared();
      Files.deleteIfExists(list());
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  /** Throws if a process has exited, quoting the last lines of its log. */
  void requireRunning(Started process) {
    if (!process.isRunning()) {
      throw new DemoException(
          process.name() + " has exited; its log ends with:\n" + tail(process.name(), 10));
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

  private Path prepared() throws IOException {
    Files.createDirectories(directory());
    PrivateFiles.restrictDirectory(directory());
    return directory();
  }

  private DemoException unusable(IOException cause) {
    return new DemoException(
        "cannot use " + directory() + ": " + FailureText.describe(cause), cause);
  }

  private Path launchFile(String name) {
    return directory().resolve(name + ".json");
  }

  private Path directory() {
    return state.resolve("demo");
  }

  private Path list() {
    return directory().resolve("processes");
  }
}

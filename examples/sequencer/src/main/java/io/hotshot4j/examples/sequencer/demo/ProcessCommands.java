package io.hotshot4j.examples.sequencer.demo;

import io.hotshot4j.program.internal.http.PortFault;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The commands that list, stop and start single processes of a running demo. */
public final class ProcessCommands {
  private final DemoFiles files;
  private final Consumer<String> out;

  ProcessCommands(DemoFiles files, Consumer<String> out) {
    this.files = files;
    this.out = out;
  }

  /** Prints the status of each process. */
  public void status() {
    List<Started> processes = files.started();
    if (processes.stream().noneMatch(Started::isRunning)) {
      out.accept("the demo is not running");
      return;
    }
    for (Started process : processes) {
      String state =
          process.isRunning()
              ? "pid " + process.pid() + progress(process)
              : "stopped; " + remedy(process.name());
      out.accept(process.name() + "  " + process.url() + "  " + state);
    }
  }

  private static String progress(Started process) {
    if (!process.isMember()) {
      return "";
    }
    return new NodeClient(process.port())
        .height()
        .map(height -> ", block height " + height)
        .orElse(", not responding");
  }

  /** Stops the named processes, and leaves the others running. */
  public void stop(List<String> names) {
    files.locked(() -> {
      List<Started> named = find(names, "stop");
      names.forEach(this::launchOf);
      Started.stop(named);
      named.forEach(process -> out.accept(stopped(process.name())));
      return named;
    });
  }

  /** Starts the named processes with their earlier commands, and waits until they listen. */
  public void start(List<String> names) {
    List<Started> started =
        files.locked(() -> find(names, "start").stream().map(this::startAgain).toList());
    for (Started process : started) {
      Polling.until(
          "response from " + process.name(),
          () -> Optional.of(process).filter(ProcessCommands::listens),
          () -> files.requireRunning(process));
      out.accept(process.name() + " is running at " + process.url());
    }
  }

  private Started startAgain(Started earlier) {
    if (earlier.isRunning()) {
      return earlier;
    }
    String name = earlier.name();
    Launch launch = launchOf(name);
    PortFault.inRange(launch.port(), 1)
        .ifPresent(fault -> {
          throw new DemoException("cannot start " + name + ": " + fault + "; free that port");
        });
    out.accept("starting " + name + " ...");
    Process process = launch.start(Redirect.appendTo(files.log(name).toFile()));
    Started started = Started.of(name, process, launch.port());
    files.put(started);
    return started;
  }

  /** Returns the message that a process has stopped, and how to bring it back. */
  String stopped(String name) {
    return name + " has stopped; " + remedy(name);
  }

  private String remedy(String name) {
    return files.launch(name).isPresent()
        ? "start it again with: examples/demo start " + name
        : "its state was in memory, so run 'examples/demo down' and start the demo again";
  }

  private Launch launchOf(String name) {
    return files
        .launch(name)
        .orElseThrow(() ->
            new DemoException(
                name
                    + " keeps its state in memory, so it stops and starts only with the whole"
                    + " demo; stop that with: examples/demo down"));
  }

  private List<Started> find(List<String> names, String verb) {
    List<Started> processes = files.started();
    if (processes.isEmpty()) {
      throw new DemoException("the demo is not running; start it with: examples/demo");
    }
    List<String> known = processes.stream().map(Started::name).toList();
    String choices = String.join(", ", known);
    if (names.isEmpty()) {
      throw new DemoException(
          "name a process to %s: %s. To stop the whole demo, run: examples/demo down"
              .formatted(verb, choices));
    }
    for (String name : names) {
      if (!known.contains(name)) {
        throw new DemoException("the demo has no process '%s'; it has %s".formatted(name, choices));
      }
    }
    return processes.stream().filter(process -> names.contains(process.name())).toList();
  }

  private static boolean listens(Started process) {
    try (var _ = new Socket(InetAddress.getLoopbackAddress(), process.port())) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}

package io.hotshot4j.examples.evmnode.demo;

import io.hotshot4j.examples.sequencer.demo.Demo;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A process that can be killed and started again. */
public final class Service {
  private final Demo demo;
  private final String name;
  private final int port;
  private final Path program;
  private final List<String> arguments;
  private @Nullable Process process;

  Service(Demo demo, String name, int port, Path program, List<String> arguments) {
    this.demo = demo;
    this.name = name;
    this.port = port;
    this.program = program;
    this.arguments = new ArrayList<>(arguments);
  }

  /** Adds arguments for all later starts. */
  void add(List<String> more) {
    arguments.addAll(more);
  }

  /** Starts the process without waiting for it. */
  public void start() {
    process = demo.start(name, port, program, arguments, Map.of());
  }

  /** Sends SIGKILL to all processes, and then waits for their end. */
  public static void kill(List<Service> services) {
    services.forEach(service -> Objects.requireNonNull(service.process).destroyForcibly());
    for (Service service : services) {
      Objects.requireNonNull(service.process).onExit().join();
      service.demo.killed(service.name);
    }
  }

  @Override
  public String toString() {
    return name.replace('-', ' ');
  }
}

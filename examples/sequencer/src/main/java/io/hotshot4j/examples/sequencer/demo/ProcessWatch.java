package io.hotshot4j.examples.sequencer.demo;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Reports each process that stops or starts again while the demo runs in the foreground. */
final class ProcessWatch {
  private final DemoFiles files;
  private final Consumer<String> out;

  /** The processes that were running at the last poll, by name. */
  private final Map<String, Started> running = new HashMap<>();

  private boolean isFirst = true;

  ProcessWatch(DemoFiles files, Consumer<String> out) {
    this.files = files;
    this.out = out;
  }

  /**
   * Prints the changes since the last call. Returns false once {@code down} has stopped the demo.
   * It holds the lock, so that it does not report each process that {@code down} is stopping.
   */
  boolean poll() {
    return files.locked(() -> {
      List<Started> processes = files.started();
      processes.forEach(this::report);
      isFirst = false;
      return !processes.isEmpty();
    });
  }

  /** Returns clients for the members that were running at the last poll. */
  List<NodeClient> members() {
    return running.values().stream()
        .filter(Started::isMember)
        .map(process -> new NodeClient(process.port()))
        .toList();
  }

  private void report(Started process) {
    String name = process.name();
    if (process.isRunning()) {
      if (!process.equals(running.put(name, process)) && !isFirst) {
        out.accept(name + " has started again");
      }
    } else if (running.remove(name) != null || isFirst) {
      out.accept(new ProcessCommands(files, out).stopped(name));
      out.accept("the demo goes on; the log of " + name + " is " + files.log(name));
    }
  }
}

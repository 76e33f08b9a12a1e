package io.hotshot4j.examples.sequencer.demo;

import io.hotshot4j.program.internal.file.FileFaults;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A network of one CDN server and five sequencers on this machine. */
public final class Demo {
  private static final int NODES = 5;

  /** The number of ports: one for the CDN server, one per sequencer, and a spare for a rollup. */
  private static final int PORTS = NODES + 2;

  private static final int TICKS_A_SECOND = 5;
  private static final int REPORT_SECONDS = 30;
  private static final Duration START_LIMIT = Duration.ofMinutes(2);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(10);

  private final Path bin;
  private final DemoFiles files;
  private final PrintWriter out;
  private final Set<String> logged = ConcurrentHashMap.newKeySet();
  private volatile boolean stopping;

  /**
   * Whether this run of the demo may stop the processes in the process list file. While false, they
   * belong to another run.
   */
  private volatile boolean ownsProcesses;

  /**
   * Creates a demo.
   *
   * @param bin the directory of the launch scripts
   * @param state the directory for the demo's state and logs
   * @param out the destination of progress messages
   */
  public Demo(Path bin, Path state, PrintWriter out) {
    this.bin = bin;
    this.files = new DemoFiles(state);
    this.out = out;
  }

  /**
   * Starts the network and returns once sample transactions are decided.
   *
   * @param port the CDN server's port, followed by the sequencers' ports; empty to find free ones
   */
  public void up(Optional<Integer> port) {
    whole(() -> {
      network("demo", port, 0);
      showTransactions(sequencers());
    });
  }

  /** A step that uses files or processes. */
  public interface Step<T> {
    /** Runs the step and returns its result. */
    T run() throws IOException, InterruptedException;
  }

  /** Runs a step, and turns an I/O failure or interrupt into a {@code DemoException}. */
  public static <T> T attempt(Step<T> step) {
    try {
      return step.run();
    } catch (IOException e) {
      throw new DemoException(FileFaults.explain(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DemoException("interrupted", e);
    }
  }

  /** Runs a step, and stops all processes if it fails. */
  public void whole(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      stop();
      throw e;
    }
  }

  /**
   * Starts the CDN server and the sequencers, and returns once they are ready.
   *
   * @param name the network's name; starting the same name again resumes that network
   * @param port the CDN server's port, followed by the sequencers' ports; empty to find free ones
   * @param more the number of further consecutive ports that the caller needs
   * @return the first of those further ports
   */
  public int network(String name, Optional<Integer> port, int more) {
    int base = begin(port, NODES + 1 + more);
    start(
        "cdn-server",
        base,
        bin.resolve("cdn-server"),
        List.of("--port", "" + base, "--num-nodes", "" + NODES, "--start-delay", "1s"),
        Map.of());
    for (int number = 1; number <= NODES; number++) {
      startSequencer(number, base, files.sequencer(name, number));
    }
    List<NodeClient> nodes = sequencers();
    awaitReady(nodes);
    printUrls(nodes);
    return base + NODES + 1;
  }

  /**
   * Checks that no demo is running, and returns the first of {@code count} consecutive free ports.
   *
   * @param port the first port; empty to find free ones
   */
  public int begin(Optional<Integer> port, int count) {
    if (files.started().stream().anyMatch(process -> process.handle().isPresent())) {
      throw new DemoException("the demo is already running; stop it with: examples/demo down");
    }
    files.clear();
    ownsProcesses = true;
    return port.map(first -> Ports.requireFree(first, count))
        .orElseGet(() -> Ports.firstOfFree(Math.max(PORTS, count)));
  }

  /** Returns clients for the sequencers that were started. */
  public List<NodeClient> sequencers() {
    return clients(files.started());
  }

  /** Submits a transaction every second and reports progress until the network stops. */
  public void follow() {
    List<Started> processes = files.started();
    List<NodeClient> nodes = clients(processes);
    say("submitting one sample transaction per second; press Ctrl-C to stop the demo");
    long submitted = 0;
    long reported = height(nodes.getFirst());
    for (int tick = 1; !stopping; tick++) {
      if (tick % TICKS_A_SECOND == 0) {
        int which = (int) (submitted % nodes.size());
        nodes.get(which).submit(which + 1, "sample " + ++submitted + ", " + System.nanoTime());
      }
      if (tick % (REPORT_SECONDS * TICKS_A_SECOND) == 0) {
        long height = height(nodes.getFirst());
        say("height %s, %s blocks in %s s".formatted(height, height - reported, REPORT_SECONDS));
        reported = height;
      }
      requireAlive(processes);
      pause();
    }
  }

  /** Waits until the demo is stopped, and fails if one of its processes exits first. */
  public void watch() {
    List<Started> processes = files.started();
    say("press Ctrl-C to stop the demo");
    while (!stopping) {
      requireAlive(processes);
      pause();
    }
  }

  /** Prints the status of each process. */
  public void status() {
    List<Started> processes = files.started();
    if (processes.stream().noneMatch(process -> process.handle().isPresent())) {
      say("the demo is not running");
      return;
    }
    for (Started process : processes) {
      String where = process.handle().isPresent() ? "pid " + process.pid() : "exited";
      String doing =
          isSequencer(process) || process.name().startsWith("member")
              ? new NodeClient(process.port())
                  .get("/v0/status/block-height")
                  .map(answer -> ", block height " + answer.body())
                  .orElse(", not responding")
              : "";
      String url = process.name().equals("cdn-server") ? "tcp" : "http";
      say(process.name() + "  " + url + "://localhost:" + process.port() + "  " + where + doing);
    }
  }

  /**
   * Stops the processes that this or any other run of the demo has started, and prints the result.
   */
  public void down() {
    ownsProcesses = true;
    int stopped = stop();
    say(stopped == 0 ? "the demo is not running" : "stopped " + stopped + " processes");
  }

  /** Stops only the processes that this run has started, and returns their number. */
  public synchronized int stop() {
    stopping = true;
    if (!ownsProcesses) {
      return 0;
    }
    List<ProcessHandle> running =
        files.started().stream().flatMap(process -> process.handle().stream()).toList();
    running.forEach(ProcessHandle::destroy);
    CompletableFuture<?>[] ends =
        running.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new);
    CompletableFuture.allOf(ends)
        .completeOnTimeout(null, STOP_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    running.stream().filter(ProcessHandle::isAlive).forEach(ProcessHandle::destroyForcibly);
    files.clear();
    return running.size();
  }

  private void startSequencer(int number, int base, Path storage) {
    List<String> arguments =
        List.of(
            "--port",
            "" + (base + number),
            "--host",
            "localhost",
            "--cdn-url",
            "tcp://localhost:" + base,
            "--storage",
            storage.toString());
    start("sequencer-" + number, base + number, bin.resolve("sequencer"), arguments, Map.of());
  }

  /** Starts an additional process, which is logged and stopped like the others. */
  public synchronized Process start(
      String name,
      int port,
      Path program,
      List<String> arguments,
      Map<String, String> environment) {
    if (stopping) {
      throw new DemoException("the demo was stopped");
    }
    List<String> command = new ArrayList<>();
    // Start it in its own session, so that Ctrl-C reaches only the demo, which then stops the
    // processes in an orderly way.
    onPath("setsid").ifPresent(setsid -> command.add(setsid.toString()));
    command.add(program.toString());
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    // Skip the warm-up: many nodes share this machine, and run only for a short time.
    builder.environment().putIfAbsent("ESPRESSO_SEQUENCER_WARM_UP", "false");
    builder.environment().putAll(environment);
    File log = files.log(name).toFile();
    try {
      Process process =
          builder
              .redirectInput(Redirect.from(Path.of("/dev/null").toFile()))
              .redirectErrorStream(true)
              .redirectOutput(logged.add(name) ? Redirect.to(log) : Redirect.appendTo(log))
              .start();
      files.add(Started.of(name, process, port));
      return process;
    } catch (IOException e) {
      throw new DemoException("cannot start " + program + ": " + e.getMessage(), e);
    }
  }

  /**
   * Removes a process that has exited from the demo's process list, so that it can be started
   * again.
   */
  public synchronized void remove(String name) {
    files.remove(name);
  }

  /** Returns the log of a process. A restarted process appends to it. */
  public Path log(String name) {
    return files.log(name);
  }

  /** Throws if a demo process has exited, quoting the last lines of that process's log. */
  public void requireAlive() {
    requireAlive(files.started());
  }

  private void awaitReady(List<NodeClient> nodes) {
    say("starting a CDN server and " + NODES + " sequencers ...");
    List<Started> processes = files.started();
    String told = "";
    long end = System.nanoTime() + START_LIMIT.toNanos();
    while (true) {
      long ready = nodes.stream().filter(Demo::isReady).count();
      if (ready == nodes.size()) {
        say("all " + NODES + " sequencers are ready");
        return;
      }
      String now =
          ready
              + "/"
              + nodes.size()
              + " sequencers are ready"
              + nodes.getFirst().get("/readyz").map(a -> waiting(a)).orElse("");
      if (!now.equals(told)) {
        say(now);
        told = now;
      }
      requireAlive(processes);
      if (System.nanoTime() > end) {
        throw new DemoException(
            "the network did not start within "
                + START_LIMIT.toSeconds()
                + " seconds; the log of"
                + " the first sequencer ends with:\n"
                + files.tail("sequencer-1", 10));
      }
      pause();
    }
  }

  private void printUrls(List<NodeClient> nodes) {
    say("watch the network at " + nodes.getFirst().base() + "/");
    for (int i = 0; i < nodes.size(); i++) {
      say("sequencer " + (i + 1) + "  " + nodes.get(i).base() + "/");
    }
  }

  private void showTransactions(List<NodeClient> nodes) {
    List<String> hashes =
        IntStream.range(0, 3)
            .mapToObj(i -> nodes.get(i).submit(i + 1, "hello from the demo, " + System.nanoTime()))
            .toList();
    NodeClient reader = nodes.getLast();
    for (String hash : hashes) {
      String path = "/v0/availability/transaction/hash/" + hash;
      NodeClient.Answer answer = await(reader, path);
      long height = answer.body().path("block_height").longValue(0);
      long view =
          await(reader, "/v0/availability/header/" + height).body().path("view").longValue(0);
      say(
          "transaction decided in block %s, view %s  %s%s"
              .formatted(height, view, reader.base(), path));
    }
  }

  private NodeClient.Answer await(NodeClient node, String path) {
    return await(
        "response from " + node.base() + path,
        () -> node.get(path).filter(answer -> answer.status() == 200));
  }

  /** Polls until a value is available. Fails if a process exits or 2 minutes pass. */
  public <T> T await(String what, Supplier<Optional<T>> source) {
    List<Started> processes = files.started();
    long end = System.nanoTime() + START_LIMIT.toNanos();
    while (true) {
      Optional<T> found = source.get();
      if (found.isPresent()) {
        return found.get();
      }
      requireAlive(processes);
      if (System.nanoTime() > end) {
        throw new DemoException("no " + what + " within " + START_LIMIT.toSeconds() + " seconds");
      }
      pause();
    }
  }

  private void requireAlive(List<Started> processes) {
    for (Started process : processes) {
      if (process.handle().isEmpty() && !stopping) {
        throw new DemoException(
            process.name() + " has exited; its log ends with:\n" + files.tail(process.name(), 10));
      }
    }
  }

  private static boolean isReady(NodeClient node) {
    return node.get("/readyz").filter(answer -> answer.status() == 200).isPresent();
  }

  /**
   * Extracts from a {@code /readyz} response why the node is not ready. Omits the advice to
   * operators after the semicolon, because the demo starts every process itself.
   */
  private static String waiting(NodeClient.Answer answer) {
    String cause = answer.body().path("message").asString("").split(";", 2)[0];
    return answer.status() == 200 ? "" : " (" + cause + ")";
  }

  private static long height(NodeClient node) {
    return node.get("/v0/status/block-height").map(a -> a.body().longValue()).orElse(0L);
  }

  private static List<NodeClient> clients(List<Started> processes) {
    return processes.stream()
        .filter(Demo::isSequencer)
        .map(process -> new NodeClient(process.port()))
        .toList();
  }

  private static boolean isSequencer(Started process) {
    return process.name().startsWith("sequencer");
  }

  private static Optional<Path> onPath(String program) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, program))
        .filter(Files::isExecutable)
        .findFirst();
  }

  private static void pause() {
    try {
      Thread.sleep(200);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DemoException("interrupted", e);
    }
  }

  /** Prints a progress message. */
  public void say(String text) {
    out.println(text);
    out.flush();
  }
}

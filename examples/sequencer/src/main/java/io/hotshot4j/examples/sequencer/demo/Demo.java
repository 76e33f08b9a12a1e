package io.hotshot4j.examples.sequencer.demo;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.examples.sequencer.live.MemberNames;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.file.FileFaults;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A network of one CDN server and five sequencers on this machine. */
public final class Demo {
  private static final int NODES = 5;

  /** The number of ports: one for the CDN server, one per sequencer, and a spare for a rollup. */
  private static final int PORTS = NODES + 2;

  private final Path bin;
  private final DemoFiles files;
  private final PrintWriter out;
  private final Set<String> logged = ConcurrentHashMap.newKeySet();

  /** The processes that a step of the demo has killed, and that are not expected to run. */
  private final Set<Started> killed = ConcurrentHashMap.newKeySet();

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
    Map<PublicKey, String> names = new LinkedHashMap<>();
    for (int number = 1; number <= NODES; number++) {
      names.put(keyIn(files.sequencer(name, number)), "sequencer-" + number);
    }
    for (int number = 1; number <= NODES; number++) {
      startSequencer(number, base, files.sequencer(name, number), new MemberNames(names));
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
    if (files.started().stream().anyMatch(Started::isRunning)) {
      throw new DemoException("the demo is already running; stop it with: examples/demo down");
    }
    files.clear();
    ownsProcesses = true;
    return port.map(first -> Ports.requireFree(first, count))
        .orElseGet(() -> Ports.firstOfFree(Math.max(PORTS, count)));
  }

  /** Returns clients for the sequencers that were started. */
  public List<NodeClient> sequencers() {
    return files.started().stream()
        .filter(Started::isMember)
        .map(process -> new NodeClient(process.port()))
        .toList();
  }

  /** Like {@link #watch}, and also submits a transaction every second and reports progress. */
  public void follow() {
    SampleLoad load = new SampleLoad(sequencers(), this::say);
    say("submitting one sample transaction per second");
    watch(load::tick);
  }

  /** Waits until the demo is stopped, and reports each process that stops or starts meanwhile. */
  public void watch() {
    watch(_ -> {});
  }

  private void watch(Consumer<List<NodeClient>> withRunningMembers) {
    ProcessWatch watch = new ProcessWatch(files, this::say);
    say("press Ctrl-C to stop the demo, or stop one process with: examples/demo stop NAME");
    while (!stopping && watch.poll()) {
      withRunningMembers.accept(watch.members());
      Polling.pause();
    }
    if (!stopping) {
      ownsProcesses = false;
      say("the demo was stopped");
    }
  }

  /** Returns the commands for single processes, whichever run of the demo has started them. */
  public ProcessCommands processes() {
    return new ProcessCommands(files, this::say);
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
    return files.locked(() -> {
      int stopped = Started.stop(files.started());
      files.clear();
      return stopped;
    });
  }

  /** Returns the public key in a sequencer's directory, and creates the key if there is none. */
  private static PublicKey keyIn(Path storage) {
    try (NodeHome home = NodeHome.of(storage)) {
      return home.key().publicKey();
    }
  }

  private void startSequencer(int number, int base, Path storage, MemberNames names) {
    List<String> arguments =
        List.of(
            "--port",
            "" + (base + number),
            "--host",
            "localhost",
            "--cdn-url",
            "tcp://localhost:" + base,
            "--storage",
            storage.toString(),
            "--member-names",
            names.toString());
    start("sequencer-" + number, base + number, bin.resolve("sequencer"), arguments, Map.of());
  }

  /** Starts an additional process, which is logged, stopped and started again like the others. */
  public Process start(
      String name,
      int port,
      Path program,
      List<String> arguments,
      Map<String, String> environment) {
    return start(Launch.of(name, port, program, arguments, environment), true);
  }

  /** Starts a process that keeps its state only in memory, so that users cannot restart it. */
  public Process startInMemory(
      String name,
      int port,
      Path program,
      List<String> arguments,
      Map<String, String> environment) {
    return start(Launch.of(name, port, program, arguments, environment), false);
  }

  private synchronized Process start(Launch launch, boolean isRestartable) {
    if (stopping) {
      throw new DemoException("the demo was stopped");
    }
    String name = launch.name();
    File log = files.log(name).toFile();
    return files.locked(() -> {
      files.store(name, isRestartable ? Optional.of(launch) : Optional.empty());
      Process process = launch.start(logged.add(name) ? Redirect.to(log) : Redirect.appendTo(log));
      files.put(Started.of(name, process, launch.port()));
      return process;
    });
  }

  /** Records that a step has killed a process, so that later steps do not require it to run. */
  public void killed(String name) {
    files.started().stream().filter(process -> process.name().equals(name)).forEach(killed::add);
  }

  /** Returns the log of a process. A restarted process appends to it. */
  public Path log(String name) {
    return files.log(name);
  }

  /** Throws if a demo process has exited, quoting the last lines of that process's log. */
  public void requireAlive() {
    List<Started> processes = files.started();
    if (processes.isEmpty() && !logged.isEmpty() && !stopping) {
      // Another command has run `down`, so any later list belongs to another run.
      ownsProcesses = false;
      throw new DemoException("the demo was stopped");
    }
    for (Started process : processes) {
      if (!killed.contains(process) && !stopping) {
        files.requireRunning(process);
      }
    }
  }

  private void awaitReady(List<NodeClient> nodes) {
    say("starting a CDN server and " + NODES + " sequencers ...");
    String told = "";
    long end = System.nanoTime() + Polling.LIMIT.toNanos();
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
      requireAlive();
      if (System.nanoTime() > end) {
        throw new DemoException(
            "the network did not start within "
                + Polling.LIMIT.toSeconds()
                + " seconds; the log of"
                + " the first sequencer ends with:\n"
                + files.tail("sequencer-1", 10));
      }
      Polling.pause();
    }
  }

  private void printUrls(List<NodeClient> nodes) {
    say("watch the network at " + nodes.getFirst().base() + "/");
    for (int i = 0; i < nodes.size(); i++) {
      say("sequencer-" + (i + 1) + "  " + nodes.get(i).base() + "/");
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
    return Polling.until(what, source, this::requireAlive);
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

  /** Prints a progress message. */
  public void say(String text) {
    out.println(text);
    out.flush();
  }
}

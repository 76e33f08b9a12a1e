package io.hotshot4j.bench;

import io.hotshot4j.bench.http.Etcd;
import io.hotshot4j.bench.http.Sequencers;
import io.hotshot4j.bench.load.Workspace;
import io.hotshot4j.bench.rollup.AnvilTransfers;
import io.hotshot4j.bench.rollup.RollupSettings;
import io.hotshot4j.support.internal.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hotshot-impl/testing/bench/headline}: all published headline figures in one run. */
@Command(
    name = "headline",
    description = {
      "Measures the engine, a rollup program and the sequencers beside Aeron Cluster, SOFAJRaft"
          + " and etcd, in interleaved rounds. Then rewrites the figures in README.md and"
          + " doc/reference/performance.md. Needs etcd and anvil on the PATH.",
      "Each sample is saved at once. If a start fails, the other figures are still written, and"
          + " the exit code is 1."
    })
final class Headline extends Series {
  private static final int BYTES = 1024;
  private static final String PEER_FLAGS = "HOTSHOT_BENCH_PEER_JVM_OPTIONS";

  @Option(
      names = "--http-warmup",
      paramLabel = "S",
      description =
          "Warm-up of the sequencers under each load, whose window is at least twice --seconds."
              + " --warmup is for the engine and its peers.")
  int httpWarmup = 40;

  @Option(
      names = "--state-warmup",
      paramLabel = "S",
      description = "Warm-up of the rollup program, whose window is 8 times --seconds.")
  int stateWarmup = 120;

  @Option(
      names = "--quiet",
      paramLabel = "S",
      description =
          "Longest wait for the nodes' own warm-up. Light loads then run for 4 times --seconds.")
  int quiet = LatencyRun.QUIET_SECONDS;

  @Option(
      names = "--starts",
      paramLabel = "NAME",
      split = ",",
      description = "What to start in each round. The documents then have only these.")
  List<Start> starts = List.of(Start.values());

  @Option(
      names = "--minutes",
      paramLabel = "M",
      description = "Time limit. A start that would end later is skipped, and counts as failed.")
  int minutes = 120;

  @Option(
      names = "--render",
      paramLabel = "FILE",
      description = "Measure nothing, and write the documents from the samples of an earlier run.")
  @Nullable Path render;

  @Option(
      names = "--resume",
      paramLabel = "FILE",
      description =
          "Continue the run with these samples: repeat the starts that are missing, or that other"
              + " load has disturbed. Needs the same commit, machine and options.")
  @Nullable Path resume;

  @Option(
      names = "--homes",
      paramLabel = "DIR",
      description = "Keep the rollup program's filled homes here, or use those that are here.")
  @Nullable Path keptHomes;

  private Samples samples = new Samples();
  private final long begin = System.nanoTime();

  /** How long each start took the last time. */
  private final Map<Start, Duration> durations = new EnumMap<>(Start.class);

  private Path file = Path.of("");
  private int round;

  Headline() {
    repeat = 3;
    warmup = 22;
    seconds = 4;
    graceSeconds = 45;
  }

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Headline().run(arguments);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    checkTiming();
    requireAtLeast("--http-warmup", httpWarmup, 0);
    requireAtLeast("--state-warmup", stateWarmup, CallRun.COLD_SECONDS);
    requireAtLeast("--quiet", quiet, 5);
    requireAtLeast("--minutes", minutes, 1);
    require(render == null || resume == null, "use either --render or --resume");
    Path earlier = render == null ? resume : render;
    HeadlineReport report;
    try {
      samples = earlier == null ? samples : Samples.parse(Files.readString(earlier));
      report = new HeadlineReport(samples);
      report.documents(root); // A missing marker must not show only at the end.
    } catch (IOException | IllegalArgumentException e) {
      require(false, "cannot write the documents: " + e);
      throw e;
    }
    if (render == null) {
      try (Workspace workspace = new Workspace()) {
        measureAll(workspace);
      }
    }
    require(!report.samples().numbers(HeadlineReport.ROUNDS).isEmpty(), render + " has no samples");
    for (Map.Entry<Path, String> document : report.documents(root).entrySet()) {
      Files.writeString(document.getKey(), document.getValue());
    }
    System.out.print(report.results());
    report();
    return report.missing().isEmpty() ? 0 : 1;
  }

  private void measureAll(Workspace workspace) throws IOException, InterruptedException {
    if (resume == null) {
      Path directory = root.resolve("target/headline");
      DurableFiles.createDirectories(directory);
      file = directory.resolve(Instant.now().toString().replace(":", "") + ".tsv");
      save(HeadlineReport.ROUNDS, repeat);
      save(
          HeadlineReport.STARTS, starts.stream().map(Start::name).collect(Collectors.joining(",")));
      save("Date", LocalDate.now(ZoneOffset.UTC));
    } else {
      file = resume;
      DurableFiles.write(
          file, Samples.wholeLines(Files.readString(file)).getBytes(StandardCharsets.UTF_8));
    }
    condition("Commit", new Checkout(root).describe());
    condition("Machine", Environment.machine());
    condition(
        "Command",
        "`headline --repeat %s --warmup %s --http-warmup %s --state-warmup %s --quiet %s --seconds %s --windows %s`"
            .formatted(repeat, warmup, httpWarmup, stateWarmup, quiet, seconds, windows));
    Measurement.progress("saving the samples to " + file);
    if (starts.contains(Start.etcd)) {
      try {
        save(Start.etcd.key(HeadlineReport.PROGRAM), Environment.etcd());
      } catch (IOException e) {
        require(false, "etcd must be on the PATH: " + e.getMessage());
      }
    }
    List<Start> left = new ArrayList<>();
    IntStream.rangeClosed(1, repeat).forEach(each -> left.addAll(dueIn(each)));
    for (round = 1; round <= repeat; round++) {
      for (Start start : dueIn(round)) {
        Measurement.progress(
            "%s min elapsed, about %s min left"
                .formatted(elapsed().toMinutes(), expected(left).plusSeconds(59).toMinutes()));
        left.remove(start);
        attempt(start.name(), round, () -> measure(start, workspace))
            .ifPresent(load -> save(start.key(HeadlineReport.OTHER_LOAD), load));
      }
    }
    Measurement.progress("the samples are in " + file);
  }

  /** Saves what all starts of a run must share, or checks it if the run is resumed. */
  private void condition(String name, String value) {
    if (resume == null) {
      save(name, value);
    }
    require(
        samples.text(name).equals(Samples.textOf(value)),
        "cannot resume %s: its %s is %s, but now it is %s. Restore that, or omit --resume"
            .formatted(file, name.toLowerCase(Locale.ROOT), samples.text(name), value));
  }

  /** Returns the starts without an undisturbed result. The figures play no part in this choice. */
  private List<Start> dueIn(int number) {
    return starts.stream()
        .filter(start ->
            samples
                .number(number, start.key(HeadlineReport.OTHER_LOAD))
                .filter(load -> load <= TOLERATED_OTHER_LOAD)
                .isEmpty())
        .toList();
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  Duration expected(List<Start> some) {
    return some.stream()
        .map(start -> durations.getOrDefault(start, Duration.ofSeconds(guessSeconds(start))))
        .reduce(Duration.ZERO, Duration::plus);
  }

  private long guessSeconds(Start start) {
    return switch (start) {
      case etcd -> 10L * seconds + 8;
      case defaults -> quiet / 2 + 3L * httpWarmup + 12L * seconds + 20;
      case embedded -> quiet / 2 + 8L * seconds + 100;
      case state -> stateWarmup + 10L * seconds + 30;
      default -> warmup + (long) windows * seconds + 9;
    };
  }

  private void measure(Start start, Workspace workspace) throws IOException, InterruptedException {
    Duration before = elapsed();
    if (before.plus(expected(List.of(start))).toSeconds() >= 60L * minutes) {
      throw new IOException("skipped, as it would exceed --minutes " + minutes);
    }
    if (resume != null) {
      save(start.key(HeadlineReport.RESUMED), 1);
    }
    HttpParts http =
        new HttpParts(
            BYTES, HttpParts.WINDOW, new Recorder((name, value) -> save(start.key(name), value)));
    switch (start) {
      case etcd -> etcd(http);
      case defaults -> sequencers(start, http);
      case state ->
          rollup(keptHomes == null ? workspace.directory(0) : keptHomes.toAbsolutePath(), http);
      case embedded -> lightLoads(http).engine(List.of(), List.of(), LatencyRun.MORE);
      default -> engine(start);
    }
    durations.put(start, elapsed().minus(before));
    save(start.key(HeadlineReport.DURATION), elapsed().minus(before).toMillis() / 1e3);
  }

  private void engine(Start start) throws IOException, InterruptedException {
    List<String> run = new ArrayList<>(new Checkout(root).run());
    if (start == Start.noFlags) {
      run.addAll(0, List.of("env", "HOTSHOT_BENCH_JVM_OPTIONS=none"));
    } else if (start.options.contains("aeron") && System.getenv(PEER_FLAGS) == null) {
      run.addAll(0, List.of("env", PEER_FLAGS + "=" + heapOf(ProcessCluster.jvmOptions())));
    }
    Figures figures = saturate(run, start.options);
    HeadlineReport.ENGINE_COLUMNS.forEach(
        column -> save(start.key(column.getKey()), figures.number(column.getValue())));
    List<String> flags = List.of(figures.shown("jvmOptions").split(" ", -1));
    save(start.key(HeadlineReport.PROGRAM), Environment.jvm(figures.shown("jdk"), flags));
  }

  private LatencyRun lightLoads(HttpParts http) {
    return new LatencyRun(quiet, 4 * seconds, http.figures());
  }

  /** The network has the defaults of {@link Calls}. Its first start fills the homes. */
  private void rollup(Path homes, HttpParts http) throws IOException, InterruptedException {
    RollupSettings settings = new RollupSettings();
    CallRun.prepare(homes, settings, List.of());
    try (Workspace workspace = new Workspace();
        CallRun run = CallRun.onCopy(homes, workspace.directory(0), settings, List.of())) {
      run.measure(stateWarmup, 8 * seconds, CallRun.READS_PER_SECOND, http.figures());
    }
    http.figures().record(CallRun.ANVIL, AnvilTransfers.cpuMicros(settings));
  }

  /** Returns the flags that set the size of the whole heap. */
  private static String heapOf(List<String> flags) {
    return flags.stream()
        .filter(flag -> flag.matches("-Xm[sx].*"))
        .collect(Collectors.joining(" "));
  }

  /** Lone transactions come first, while no earlier load is being worked off. */
  private void etcd(HttpParts http) throws IOException, InterruptedException {
    try (Etcd etcd = new Etcd()) {
      Trips.Trip trip = number -> etcd.trip(number, BYTES);
      Trips.oneAtATime(trip, 1, 0);
      http.figures().record("lone", Trips.oneAtATime(trip, 4 * seconds, HttpParts.PAUSE_MILLIS));
      http.figures().record("100 a second", Trips.steady(trip, 4 * seconds, HttpParts.STEADY_RATE));
      http.puts(etcd, "single", Math.min(httpWarmup, 2), 2 * seconds);
    }
  }

  private void sequencers(Start start, HttpParts http) throws IOException, InterruptedException {
    LatencyRun light = lightLoads(http);
    try (var network = new Sequencers(root.resolve("examples/bin"), null)) {
      save(start.key(HeadlineReport.PROGRAM), Environment.jvm(network.jvm()));
      light.sequencers(network, httpWarmup);
      throughput("batches", http.batches(network), http.figures());
      throughput("single", http.singles(network), http.figures());
    }
  }

  private void throughput(String name, HttpRun run, Recorder figures)
      throws IOException, InterruptedException {
    try (run) {
      run.pass(httpWarmup);
      CompilerShare compilers = new CompilerShare();
      figures.record(name, run.pass(2 * seconds));
      figures.record(name + ", " + CompilerShare.FIGURE, compilers.percent());
    }
  }

  private void save(String name, Object value) {
    try {
      String line = samples.add(round, name, value);
      Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.hotshot4j.bench;

import static io.hotshot4j.bench.MarkdownTable.number;

import io.hotshot4j.bench.HttpRun.Rate;
import io.hotshot4j.bench.http.Etcd;
import io.hotshot4j.bench.http.HttpLoad;
import io.hotshot4j.bench.http.Sequencers;
import io.hotshot4j.bench.http.Template;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hotshot-impl/testing/bench/http}: the sequencer as its clients see it. */
@Command(
    name = "http",
    description = {
      "Measures four durable sequencers from HTTP submission until every node serves the"
          + " transaction, and prints a Markdown table. Each round starts every part anew. Fails"
          + " if an accepted transaction is not served. The part etcd needs etcd on the PATH.",
      "Parts: engine (its own benchmark, durable), etcd (three members), single (one transaction"
          + " per request), batch, latency (one in flight), growth (batches before and after --stored"
          + " transactions) and overload (three times the rate of batches, then kill -9)."
    })
final class Http extends Series {
  private static final int CONNECTIONS = 256;
  private static final int BATCH = 512;
  private static final int BATCH_CONNECTIONS = 8;
  private static final int COLD_SECONDS = 30;
  private static final int LOOK_UPS = 200;

  enum Part {
    engine,
    etcd,
    single,
    latency,
    batch,
    growth,
    overload
  }

  @Option(names = "--parts", paramLabel = "PART", split = ",", description = "What to measure.")
  List<Part> parts = List.of(Part.engine, Part.etcd, Part.single, Part.batch, Part.latency);

  @Option(names = "--bytes", paramLabel = "N", description = "Length of a transaction.")
  int bytes = 1024;

  @Option(
      names = "--window",
      paramLabel = "W",
      description = "Most transactions that are submitted but not served yet.")
  int window = 16_384;

  @Option(
      names = "--min-propose-time",
      paramLabel = "TIME",
      description = "The network's setting. The sequencer's own default is 1s.")
  String minProposeTime = "0s";

  @Option(names = "--stored", paramLabel = "N", description = "Small transactions for growth.")
  long stored = 20_000_000;

  @Option(names = "--bin", paramLabel = "DIR", description = "The directory of the launchers.")
  Path bin = Path.of(System.getProperty("bench.bin", "examples/bin"));

  private final Map<String, List<Double>> figures = new LinkedHashMap<>();

  Http() {
    repeat = 3;
  }

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Http().run(arguments);
  }

  @Override
  public Integer call() throws InterruptedException {
    requireRange("--bytes", bytes, Template.SHORTEST_TRANSACTION, 8_000);
    requireAtLeast("--window", window, 1);
    requireAtLeast("--repeat", repeat, 1);
    requireAtLeast("--seconds", seconds, 1);
    requireAtLeast("--warmup", warmup, 0);
    for (int round = 1; round <= repeat; round++) {
      for (Part part : parts) {
        attempt(part.name(), round, () -> measure(part));
      }
    }
    if (!figures.isEmpty()) {
      MarkdownTable table = new MarkdownTable();
      figures.forEach(
          (name, values) ->
              table.row().cell("figure", name).cell("result", MarkdownTable.spread(values)));
      System.out.print(table);
    }
    return report();
  }

  private void measure(Part part) throws IOException, InterruptedException {
    switch (part) {
      case engine -> engine();
      case etcd -> etcd();
      case single -> withNetwork(this::single);
      case latency -> withNetwork(this::latency);
      case batch -> withNetwork(network -> record("batches", batches(network)));
      case growth -> withNetwork(this::growth);
      case overload -> withNetwork(this::overload);
    }
  }

  private interface Use {
    void accept(Sequencers network) throws IOException, InterruptedException;
  }

  private void withNetwork(Use use) throws IOException, InterruptedException {
    try (Sequencers network = new Sequencers(bin, minProposeTime)) {
      use.accept(network);
    }
  }

  private void engine() throws IOException, InterruptedException {
    for (Figures each : measure("--processes --storage durable --window 8192 --payload " + bytes)) {
      record("engine", new Rate(each.number("txPerSecond"), each.number("cpuSecondsPer10k")));
    }
  }

  /** etcd is compiled ahead of time, so a short warm-up is enough. */
  private void etcd() throws IOException, InterruptedException {
    try (Etcd etcd = new Etcd();
        HttpLoad load =
            new HttpLoad(
                etcd.ports(), CONNECTIONS, Template.etcdPut(bytes), () -> Long.MAX_VALUE, true)) {
      TimeUnit.SECONDS.sleep(Math.min(warmup, 5));
      long first = load.accepted();
      double cpu = etcd.cpuSeconds();
      long start = System.nanoTime();
      TimeUnit.SECONDS.sleep(seconds);
      record(
          "etcd",
          Rate.of(load.accepted() - first, System.nanoTime() - start, etcd.cpuSeconds() - cpu));
    }
  }

  private void single(Sequencers network) throws IOException, InterruptedException {
    try (HttpRun run =
        new HttpRun(network, "single", Template.single(bytes), CONNECTIONS, window)) {
      if (warmup >= COLD_SECONDS) {
        run.pass(COLD_SECONDS - 5);
        record("single, in seconds 26 to 30, tx/s", run.pass(5).perSecond());
      }
      run.pass(warmup >= COLD_SECONDS ? warmup - COLD_SECONDS : warmup);
      record("single", run.pass(seconds));
    }
  }

  private void latency(Sequencers network) throws IOException, InterruptedException {
    trips(network, warmup);
    Histogram latencies = trips(network, seconds);
    record("one in flight, p50 ms", latencies.getValueAtPercentile(50) / 1e6);
    record("one in flight, p99 ms", latencies.getValueAtPercentile(99) / 1e6);
  }

  private Histogram trips(Sequencers network, int duration)
      throws IOException, InterruptedException {
    Measurement.progress("one transaction in flight for " + duration + " s");
    Histogram latencies = new Histogram(3);
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(duration);
    for (int i = 0; System.nanoTime() - end < 0; i++) {
      latencies.recordValue(network.trip(i, bytes).nanos());
    }
    return latencies;
  }

  private Rate batches(Sequencers network) throws IOException, InterruptedException {
    try (HttpRun run = batchRun(network, "batches", bytes, BATCH)) {
      run.pass(warmup);
      return run.pass(seconds);
    }
  }

  private HttpRun batchRun(Sequencers network, String name, int length, int count)
      throws IOException {
    return new HttpRun(
        network, name, Template.batch(length, count), BATCH_CONNECTIONS, window * (count / BATCH));
  }

  /** The same transactions are looked up both times, so that their blocks have the same size. */
  private void growth(Sequencers network) throws IOException, InterruptedException {
    List<String> hashes = new ArrayList<>();
    while (hashes.size() < LOOK_UPS) {
      hashes.add(network.trip(hashes.size(), bytes).hash());
    }
    record("look-up, empty store, p50 ms", lookUpMillis(network, hashes));
    record("batches, empty store", batches(network));
    try (HttpRun run = batchRun(network, "filling", Template.SHORTEST_TRANSACTION, 4 * BATCH)) {
      while (network.served() < stored) {
        run.pass(1);
      }
    }
    record("transactions stored", network.served());
    record("look-up, full store, p50 ms", lookUpMillis(network, hashes));
    try (HttpRun run = batchRun(network, "batches", bytes, BATCH)) {
      run.pass(warmup / 4);
      record("batches, full store", run.pass(seconds));
    }
  }

  /** Only the last of many passes counts, because the others compile the code. */
  private static double lookUpMillis(Sequencers network, List<String> hashes) throws IOException {
    double[] millis = new double[hashes.size()];
    for (int i = 0; i < 30 * millis.length; i++) {
      millis[i % millis.length] = network.lookUp(hashes.get(i % millis.length)) / 1e6;
    }
    return Spread.of(millis).median();
  }

  private void overload(Sequencers network) throws IOException, InterruptedException {
    Rate sustainable = batches(network);
    record("batches before the overload", sustainable);
    long before = network.served();
    long start = System.nanoTime();
    double perNano = 3 * sustainable.perSecond() / 1e9;
    HttpLoad load =
        new HttpLoad(
            network.ports(),
            4 * BATCH_CONNECTIONS,
            Template.batch(bytes, BATCH),
            () -> (long) ((System.nanoTime() - start) * perNano),
            false);
    try (load) {
      for (int third = 1; third <= 3; third++) {
        TimeUnit.SECONDS.sleep(seconds);
        record("overload, RSS MB after " + third * seconds + " s", network.rssMegabytes());
      }
      double elapsed = (System.nanoTime() - start) / 1e9;
      record("overload, accepted tx/s", load.accepted() / elapsed);
      record("overload, refused tx/s", load.refused() / elapsed);
      record(
          "overload, accepted but not served at kill -9",
          (double) before + load.accepted() - network.served());
      network.killAndRestart();
    }
    network.awaitReady();
    HttpRun.awaitServed(network, before + load.accepted());
    record("overload, accepted and served after kill -9", load.accepted());
  }

  private void record(String name, Rate rate) {
    record(name + ", tx/s", rate.perSecond());
    record(name + ", CPU s/10k", rate.cpuSecondsPer10k());
  }

  private void record(String name, double value) {
    Measurement.progress(name + ": " + number(value));
    figures.computeIfAbsent(name, any -> new ArrayList<>()).add(value);
  }
}

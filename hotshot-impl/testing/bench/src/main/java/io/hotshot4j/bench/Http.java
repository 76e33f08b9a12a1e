package io.hotshot4j.bench;

import static io.hotshot4j.bench.HttpParts.BATCH;
import static io.hotshot4j.bench.HttpParts.BATCH_CONNECTIONS;

import io.hotshot4j.bench.HttpRun.Rate;
import io.hotshot4j.bench.http.Etcd;
import io.hotshot4j.bench.http.HttpLoad;
import io.hotshot4j.bench.http.Sequencers;
import io.hotshot4j.bench.http.Template;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code hotshot-impl/testing/bench/http}: the sequencer as its clients see it.
 *
 * <p>Files grow in steps, so run the part {@code steady} for a minute or more. The part {@code
 * growth} favours the full store, because the JVMs are warmer by then.
 *
 * <p>While {@code steady} and {@code idle} warm up, at most 12 transactions are in flight. On a
 * slow host, cold nodes do not sustain 100 per second, and a backlog would take the CPU from the
 * JIT compilers for minutes.
 */
@Command(
    name = "http",
    description = {
      "Measures four durable sequencers from HTTP submission until every node serves the"
          + " transaction, and prints a Markdown table. Each round starts every part anew. Fails"
          + " if an accepted transaction is not served. The part etcd needs etcd on the PATH.",
      "Parts: engine (its own benchmark, durable), etcd (three members), single (one transaction"
          + " per request), batch, latency (one in flight, without a pause), idle (one in flight,"
          + " after a --pause), steady (latency, blocks and disk growth at a --rate), growth (batches"
          + " before and after --stored transactions) and overload (three times the rate of"
          + " batches, then kill -9). The warm-up of idle is the load of steady."
    })
final class Http extends Series {
  private static final int LOOK_UPS = 200;

  enum Part {
    engine,
    etcd,
    single,
    latency,
    idle,
    steady,
    batch,
    growth,
    overload
  }

  @Option(names = "--parts", paramLabel = "PART", split = ",", description = "What to measure.")
  List<Part> parts = List.of(Part.engine, Part.etcd, Part.single, Part.batch, Part.idle);

  @Option(names = "--bytes", paramLabel = "N", description = "Length of a transaction.")
  int bytes = 1024;

  @Option(
      names = "--window",
      paramLabel = "W",
      description = "Most transactions that are submitted but not served yet.")
  int window = HttpParts.WINDOW;

  @Option(
      names = "--min-propose-time",
      paramLabel = "TIME",
      description = "The network's setting. By default the option is not passed.")
  @Nullable String minProposeTime;

  @Option(names = "--pause", paramLabel = "MS", description = "Time between transactions for idle.")
  int pause = HttpParts.PAUSE_MILLIS;

  @Option(names = "--rate", paramLabel = "R", description = "Transactions per second for steady.")
  int rate = HttpParts.STEADY_RATE;

  @Option(
      names = "--one-start",
      description = "Measure all parts of a round on the same sequencers, each after its warm-up.")
  boolean oneStart;

  @Option(names = "--stored", paramLabel = "N", description = "Small transactions for growth.")
  long stored = 20_000_000;

  @Option(names = "--bin", paramLabel = "DIR", description = "The directory of the launchers.")
  Path bin = root.resolve("examples/bin");

  @Mixin private final Comparison comparison = new Comparison();

  private Comparison.Side side = comparison.sides(1).getFirst();
  private @Nullable Sequencers running;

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
    checkTiming();
    requireAtLeast("--pause", pause, 0);
    requireRange("--rate", rate, 1, 1_000);
    comparison.check(this);
    for (int round = 1; round <= repeat; round++) {
      for (Comparison.Side next : comparison.sides(round)) {
        side = next;
        measureParts(round);
      }
    }
    System.out.print(comparison.table());
    return report();
  }

  /** Of another checkout, only the sequencers are measured. */
  private void measureParts(int round) throws InterruptedException {
    for (Part part : parts) {
      if (side.other().isEmpty()) {
        attempt(part.name(), round, () -> measure(part));
      } else if (part != Part.engine && part != Part.etcd) {
        attempt(part + " of the base", round, () -> measure(part));
      }
      if (!oneStart) {
        stop();
      }
    }
    stop();
  }

  private void measure(Part part) throws IOException, InterruptedException {
    Recorder figures = side.figures();
    switch (part) {
      case engine -> engine();
      case etcd -> etcd();
      case single -> figures.record("single", loads().singles(network()).measure(warmup, seconds));
      case latency -> latency(network());
      case idle -> idle(network());
      case steady -> steady(network());
      case batch -> figures.record("batches", batches(network()));
      case growth -> growth(network());
      case overload -> overload(network());
    }
  }

  private Sequencers network() throws IOException, InterruptedException {
    if (running == null) {
      Path launchers = side.other().map(other -> other.root().resolve("examples/bin")).orElse(bin);
      running = new Sequencers(launchers, minProposeTime);
    }
    return running;
  }

  private void stop() {
    if (running != null) {
      running.close();
      running = null;
    }
  }

  private HttpParts loads() {
    return new HttpParts(bytes, window, side.figures());
  }

  private void engine() throws IOException, InterruptedException {
    Figures medians =
        Figures.medians(measure("--processes --storage durable --window 8192 --payload " + bytes));
    side.figures()
        .record(
            "engine", new Rate(medians.number("txPerSecond"), medians.number("cpuSecondsPer10k")));
  }

  /** etcd is compiled ahead of time, so a short warm-up is enough. */
  private void etcd() throws IOException, InterruptedException {
    try (Etcd etcd = new Etcd()) {
      if (parts.contains(Part.idle)) {
        Trips.Trip trip = number -> etcd.trip(number, bytes);
        Trips.oneAtATime(trip, 1, 0);
        side.figures().record("etcd, idle", Trips.oneAtATime(trip, seconds, pause));
      }
      loads().puts(etcd, "etcd", Math.min(warmup, 5), seconds);
    }
  }

  private void latency(Sequencers network) throws IOException, InterruptedException {
    Trips.Trip trip = loads().trip(network);
    Trips.oneAtATime(trip, warmup, 0);
    Trips.emptyBucket(trip, network);
    side.figures().record("one in flight", Trips.oneAtATime(trip, seconds, 0));
  }

  private void idle(Sequencers network) throws IOException, InterruptedException {
    Trips.warmUp(loads().trip(network), warmup, rate);
    side.figures().record("idle", Trips.oneAtATime(loads().trip(network), seconds, pause));
  }

  /** Files grow in steps, so the disk's figure needs a long window. */
  private void steady(Sequencers network) throws IOException, InterruptedException {
    Trips.warmUp(loads().trip(network), warmup, rate);
    Trips.emptyBucket(loads().trip(network), network);
    long before = network.diskBytes();
    long blocks = network.blocks();
    long start = System.nanoTime();
    side.figures().record("steady", Trips.steady(loads().trip(network), seconds, rate));
    double minutes = (System.nanoTime() - start) / 60e9;
    side.figures().record("steady, blocks per minute", (network.blocks() - blocks) / minutes);
    double perSecond = (double) (network.diskBytes() - before) / seconds;
    side.figures()
        .record("steady, disk GB per day and member", perSecond * TimeUnit.DAYS.toSeconds(1) / 1e9);
  }

  private Rate batches(Sequencers network) throws IOException, InterruptedException {
    return loads().batches(network).measure(warmup, seconds);
  }

  /** The same transactions are looked up both times, so that their blocks have the same size. */
  private void growth(Sequencers network) throws IOException, InterruptedException {
    List<String> hashes = new ArrayList<>();
    while (hashes.size() < LOOK_UPS) {
      hashes.add(network.trip(hashes.size(), bytes));
    }
    side.figures().record("look-up, empty store, p50 ms", lookUpMillis(network, hashes));
    side.figures().record("batches, empty store", batches(network));
    Template small = Template.batch(Template.SHORTEST_TRANSACTION, 4 * BATCH);
    try (HttpRun run = new HttpRun(network, "filling", small, BATCH_CONNECTIONS, 4 * window)) {
      while (network.served() < stored) {
        run.pass(1);
      }
    }
    side.figures().record("transactions stored", network.served());
    side.figures().record("look-up, full store, p50 ms", lookUpMillis(network, hashes));
    side.figures()
        .record("batches, full store", loads().batches(network).measure(warmup / 4, seconds));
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
    side.figures().record("batches before the overload", sustainable);
    long before = network.servedByAny();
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
        side.figures()
            .record("overload, RSS MB after " + third * seconds + " s", network.rssMegabytes());
      }
      double elapsed = (System.nanoTime() - start) / 1e9;
      side.figures().record("overload, accepted tx/s", load.accepted() / elapsed);
      side.figures().record("overload, refused tx/s", load.refused() / elapsed);
      side.figures()
          .record(
              "overload, accepted but not served at kill -9",
              (double) before + load.accepted() - network.served());
      network.killAndRestart();
    }
    network.awaitReady();
    HttpRun.awaitServed(network, before + load.accepted());
    side.figures().record("overload, accepted and served after kill -9", load.accepted());
  }
}

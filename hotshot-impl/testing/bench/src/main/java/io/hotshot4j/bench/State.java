package io.hotshot4j.bench;

import io.hotshot4j.bench.load.Workspace;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what the replicated state machine adds to the engine. */
@Command(
    name = "state",
    description =
        "Compares a replicated counter with the bare engine on four nodes in one JVM."
            + " Rounds are interleaved. Prints a Markdown table.")
public final class State extends Program {
  @Option(names = "--repeat", paramLabel = "K", description = "Number of rounds.")
  private int repeat = 5;

  @Option(
      names = "--payload",
      split = ",",
      paramLabel = "BYTES",
      description = "Bytes per transaction, excluding its 8-byte id.")
  private List<Integer> payloads = List.of(8, 1024);

  @Option(names = "--window", paramLabel = "W", description = "Total transactions in flight.")
  private int window = 1024;

  @Option(names = "--seconds", paramLabel = "S", description = "Length of each measurement.")
  private int seconds = 3;

  @Option(
      names = "--warmup",
      paramLabel = "S",
      description = "Warm-up of each side, for each payload.")
  private int warmup = 15;

  @Option(
      names = "--storage",
      paramLabel = "KIND",
      description =
          "The consensus storage, memory or durable. With memory, both sides retain 16 blocks and take no snapshots.")
  private Settings.StorageKind storage = Settings.StorageKind.memory;

  /** Runs the program. */
  public static void main(String[] arguments) {
    new State().run(arguments);
  }

  @Override
  public Integer call() throws Exception {
    payloads.forEach(payload -> settings(payload).check(this));
    MarkdownTable table = new MarkdownTable();
    for (int payload : payloads) {
      compare(settings(payload), table);
    }
    System.out.print(table);
    return 0;
  }

  private Settings settings(int payload) {
    Settings settings = new Settings();
    settings.payload = payload;
    settings.window = window;
    settings.seconds = seconds;
    settings.warmup = warmup;
    settings.repeat = repeat;
    settings.storage = storage;
    return settings;
  }

  /** One network, which idles while the other is measured. */
  private final class Side implements AutoCloseable {
    private final Workspace workspace = new Workspace();
    private final List<Figures> rounds = new ArrayList<>();
    private final String name;
    private final LocalCluster cluster;
    private final Measurement measurement;

    Side(String name, Settings settings, LocalCluster.Factory replicas) throws Exception {
      this.name = name;
      cluster = new LocalCluster(settings, workspace, replicas);
      measurement = new Measurement(settings, cluster);
    }

    Figures load(String phase, int length) throws InterruptedException {
      Generator generator = measurement.generator();
      generator.closedLoop(window);
      Figures figures = measurement.window(name + ", " + phase, length);
      long lost = generator.drain() + generator.failedCount();
      if (lost > 0) {
        throw new IllegalStateException(
            name + ": " + lost + " transactions have failed or timed out; try a smaller --window");
      }
      cluster.verify(generator.decidedCount());
      return figures;
    }

    double rate(int round) {
      return rounds.get(round).number("txPerSecond");
    }

    @Override
    public void close() {
      measurement.close();
      workspace.close();
    }
  }

  private void compare(Settings settings, MarkdownTable table) throws Exception {
    try (Side engine = new Side("engine", settings, ReplicaUnderTest::new);
        Side counter = new Side("counter", settings, CounterReplica::new)) {
      engine.load("warm-up", warmup);
      counter.load("warm-up", warmup);
      List<Double> ratios = new ArrayList<>();
      for (int round = 0; round < repeat; round++) {
        for (Side side : round % 2 == 0 ? List.of(engine, counter) : List.of(counter, engine)) {
          side.rounds.add(side.load("round " + (round + 1), seconds));
        }
        ratios.add(counter.rate(round) / engine.rate(round));
      }
      table
          .row()
          .cell("Payload", settings.payload)
          .cell("Engine tx/s", MarkdownTable.spread(engine.rounds, "txPerSecond"))
          .cell("Counter tx/s", MarkdownTable.spread(counter.rounds, "txPerSecond"))
          .cell("Ratio", MarkdownTable.spread(ratios))
          .cell("Engine p50 ms", MarkdownTable.median(engine.rounds, "latencyP50Millis"))
          .cell("Counter p50 ms", MarkdownTable.median(counter.rounds, "latencyP50Millis"))
          .cell("Verified count", counter.measurement.generator().decidedCount());
    }
  }
}

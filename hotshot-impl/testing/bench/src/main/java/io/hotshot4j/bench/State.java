package io.hotshot4j.bench;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.bench.load.Workspace;
import io.hotshot4j.state.Backend;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what the replicated state machine adds to the engine. */
@Command(
    name = "state",
    description =
        "Compares a replicated counter with the bare engine on four nodes in one JVM, and measures"
            + " the cost of a block as the state grows and that of a wallet-signed call."
            + " Rounds are interleaved. Prints Markdown tables.")
public final class State extends Program {
  enum Part {
    counter,
    blocks,
    wallets
  }

  enum BackendKind {
    memory,
    sqlite
  }

  @Option(
      names = "--parts",
      split = ",",
      paramLabel = "PART",
      description = "What to measure: ${COMPLETION-CANDIDATES}.")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--repeat", paramLabel = "K", description = "Number of rounds.")
  private int repeat = 5;

  @Option(
      names = "--payload",
      split = ",",
      paramLabel = "BYTES",
      description = "Counter: bytes per transaction, excluding its 8-byte id.")
  private List<Integer> payloads = List.of(8, 1024);

  @Option(
      names = "--window",
      paramLabel = "W",
      description = "Counter and wallets: total transactions in flight.")
  private int window = 1024;

  @Option(
      names = "--seconds",
      paramLabel = "S",
      description = "Counter: length of each measurement.")
  private int seconds = 3;

  @Option(
      names = "--warmup",
      paramLabel = "S",
      description = "Counter: warm-up of each side, for each payload.")
  private int warmup = 15;

  @Option(
      names = "--storage",
      paramLabel = "KIND",
      description =
          "Counter: the consensus storage, memory or durable. With memory, both sides retain 16 blocks and take no snapshots.")
  private Settings.StorageKind storage = Settings.StorageKind.memory;

  @Option(
      names = "--keys",
      split = ",",
      paramLabel = "N",
      description = "Blocks: sizes of the state, in keys of 8 bytes with values of 32.")
  private List<Integer> keys = List.of(10_000, 100_000, 1_000_000);

  @Option(
      names = "--writes",
      paramLabel = "N",
      description = "Blocks: random writes in each block.")
  private int writes = 500;

  @Option(names = "--blocks", paramLabel = "N", description = "Blocks: blocks in each round.")
  private int blocks = 100;

  @Option(
      names = "--backend",
      paramLabel = "KIND",
      description = "Blocks: memory, or sqlite in WAL mode.")
  private BackendKind backend = BackendKind.memory;

  @Option(
      names = "--wallets",
      split = ",",
      paramLabel = "N",
      description =
          "Wallets: numbers of keys that sign in rotation; 0 for a new key in each request.")
  private List<Integer> wallets = List.of(10_000, 0);

  @Option(names = "--requests", paramLabel = "N", description = "Wallets: requests in each round.")
  private int requests = 10_000;

  /** Runs the program. */
  public static void main(String[] arguments) {
    new State().run(arguments);
  }

  @Override
  public Integer call() throws Exception {
    payloads.forEach(payload -> settings(payload).check(this));
    keys.forEach(count -> requireRange("--keys", count, 1, 1_000_000_000));
    requireRange("--writes", writes, 1, 10_000);
    requireAtLeast("--blocks", blocks, 1);
    wallets.forEach(count -> requireRange("--wallets", count, 0, 1_000_000));
    requireRange("--requests", requests, 1, 50_000);
    if (parts.contains(Part.counter)) {
      MarkdownTable table = new MarkdownTable();
      for (int payload : payloads) {
        compare(settings(payload), table);
      }
      System.out.println(table);
    }
    if (parts.contains(Part.blocks)) {
      try (Workspace workspace = new Workspace()) {
        System.out.println(blockCosts(workspace));
      }
    }
    if (parts.contains(Part.wallets)) {
      System.out.println(walletCosts());
    }
    return 0;
  }

  private MarkdownTable walletCosts() throws IOException, InterruptedException {
    MarkdownTable table = new MarkdownTable();
    for (int count : wallets) {
      try (WalletCost cost = new WalletCost(count)) {
        // The first half is the warm-up.
        for (int round = 1; round <= 2 * repeat; round++) {
          cost.round(requests, window, round > repeat);
        }
        cost.addRow(table);
      }
    }
    return table;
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

  private MarkdownTable blockCosts(Workspace workspace) throws IOException {
    List<BlockCost> sizes = new ArrayList<>();
    try {
      for (int count : keys) {
        Measurement.progress("adding " + count + " keys");
        BlockCost size = new BlockCost(count, writes, open(workspace, sizes.size()));
        sizes.add(size);
        size.prepare(2 * blocks);
      }
      for (int round = 1; round <= repeat; round++) {
        Measurement.progress("blocks, round " + round);
        sizes.forEach(size -> size.measure(blocks));
      }
      MarkdownTable table = new MarkdownTable();
      sizes.forEach(size -> size.addRow(table));
      return table;
    } finally {
      sizes.forEach(BlockCost::close);
    }
  }

  private StateBackend open(Workspace workspace, int index) throws IOException {
    return backend == BackendKind.memory
        ? Backend.memory()
        : Backend.jdbc(
            "jdbc:sqlite:"
                + workspace.directory(index)
                + ".db?journal_mode=WAL&synchronous=NORMAL");
  }
}

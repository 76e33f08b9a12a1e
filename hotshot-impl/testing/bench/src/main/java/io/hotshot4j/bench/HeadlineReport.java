package io.hotshot4j.bench;

import static io.hotshot4j.bench.MarkdownTable.number;
import static io.hotshot4j.bench.Start.aeronDurable;
import static io.hotshot4j.bench.Start.aeronMemory;
import static io.hotshot4j.bench.Start.defaults;
import static io.hotshot4j.bench.Start.durable;
import static io.hotshot4j.bench.Start.embedded;
import static io.hotshot4j.bench.Start.etcd;
import static io.hotshot4j.bench.Start.jraft;
import static io.hotshot4j.bench.Start.jraftAlone;
import static io.hotshot4j.bench.Start.memory;
import static io.hotshot4j.bench.Start.mesh;
import static io.hotshot4j.bench.Start.noFlags;
import static io.hotshot4j.bench.Start.state;
import static io.hotshot4j.bench.Start.tls;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The documents that {@code headline} writes from its samples. */
record HeadlineReport(Samples samples) {
  static final String ROUNDS = "Rounds";
  static final String STARTS = "Starts";
  static final String PROGRAM = "program";
  static final String OTHER_LOAD = "other load, %";
  static final String RESUMED = "resumed";

  /** Saved after its figures, and only if the start has succeeded. */
  static final String DURATION = "duration, s";

  static final String BEGIN = "<!-- begin: written by hotshot-impl/testing/bench/headline -->\n";
  static final String END = "<!-- end -->\n";

  private static final String RATE = "tx/s";
  private static final String BATCHES = "batches, tx/s";
  private static final String SINGLE = "single, tx/s";
  private static final String STEADY = "100 a second, p50 ms";
  private static final String LONE = "lone, p50 ms";
  private static final String ALONE = "one in flight, p50 ms";

  /** JVMs count as warm up to this median {@link CompilerShare}. */
  private static final int WARM_PERCENT = 10;

  /** Headings, and the names of their figures in the output of {@code run}. */
  static final List<Map.Entry<String, String>> ENGINE_COLUMNS =
      List.of(
          Map.entry(RATE, "txPerSecond"),
          Map.entry("CPU s/10k", "cpuSecondsPer10k"),
          Map.entry("CDN CPU s/10k", "cdnCpuSecondsPer10k"),
          Map.entry("p50 ms", "latencyP50Millis"),
          Map.entry("p99 ms", "latencyP99Millis"),
          Map.entry("GC ms", "gcMillis"),
          Map.entry("RSS MB", "rssMegabytes"),
          Map.entry(CompilerShare.FIGURE, "jitPercent"));

  /** The loads that follow each other in one start, with the figures of each. */
  private static final List<Map.Entry<String, String>> LOAD_ROWS =
      List.of(
          Map.entry("Until ready, s", "until ready, s"),
          Map.entry("Quiet time, s", "quiet time, s"),
          Map.entry("A lone transaction, p50 ms", LONE),
          Map.entry("100 tx/s, p50 ms", STEADY),
          Map.entry("– p99 ms", "100 a second, p99 ms"),
          Map.entry("One in flight, p50 ms", ALONE),
          Map.entry("– CPU ms for each member", "one in flight, CPU ms per transaction and member"),
          Map.entry("Batches, tx/s", BATCHES),
          Map.entry("– CPU s/10k", "batches, CPU s/10k"),
          Map.entry("Single requests, tx/s", SINGLE),
          Map.entry("– CPU s/10k", "single, CPU s/10k"));

  /** Returns the new content of each file. */
  Map<Path, String> documents(Path root) throws IOException {
    Path readme = root.resolve("README.md");
    Path results = root.resolve("doc/reference/performance.md");
    return Map.of(readme, replaced(readme, summary()), results, replaced(results, results()));
  }

  private static String replaced(Path page, String region) throws IOException {
    String text = Files.readString(page).replace("\r\n", "\n");
    int begin = text.indexOf(BEGIN);
    int end = text.indexOf(END, begin);
    if (begin < 0 || end < 0) {
      throw new IOException(page + " must have the lines\n" + BEGIN + END);
    }
    return text.substring(0, begin) + BEGIN + "\n" + region + "\n" + text.substring(end);
  }

  /** Returns those of some starts that the run was asked for. */
  private List<Start> chosen(Start... some) {
    List<String> names = List.of(samples.text(STARTS).split(",", -1));
    return Stream.of(some).filter(start -> names.contains(start.name())).toList();
  }

  /** Returns the starts that have not succeeded in every round. */
  List<String> missing() {
    double rounds = samples.spread(ROUNDS).median();
    List<String> missing = new ArrayList<>();
    for (Start start : chosen(Start.values())) {
      int count = samples.numbers(start.key(DURATION)).size();
      if (count != rounds) {
        missing.add("%s (%s of %s)".formatted(start.title, count, samples.text(ROUNDS)));
      }
    }
    return missing;
  }

  /**
   * Returns the README's table, which has no rate of cold JVMs and no figure of a disturbed start.
   * Latencies are always given: on idle processors, even a little compiling is a large share.
   */
  private String summary() {
    MarkdownTable table = new MarkdownTable();
    summary(table, "Rollup, wallet calls over HTTP", state, CallRun.RATE, "–");
    summary(
        table,
        "– CPU time per call and member",
        state,
        CallRun.CPU,
        rounded(state, CallRun.ANVIL) + " (anvil, one node)");
    summary(table, "Engine, in memory", memory, RATE, aeronMemory);
    summary(table, "Engine, synced to disk", durable, RATE, aeronDurable);
    summary(table, "Sequencer, one transaction per request", defaults, SINGLE, etcd);
    summary(table, "Sequencer, latency when idle", defaults, LONE, etcd);
    summary(table, "Sequencer, latency at 100 tx/s", defaults, STEADY, etcd);
    if (table.isEmpty()) {
      return "The JVMs were not warm, or other programs disturbed them. Repeat the run.\n";
    }
    boolean hasAll =
        missing().isEmpty()
            && ofAllStarts(OTHER_LOAD).stream()
                .allMatch(load -> load <= Series.TOLERATED_OTHER_LOAD);
    return "%s\nMedians of undisturbed, interleaved starts (%s each), after a warm-up, on %s.\n"
        .formatted(table, (hasAll ? "" : "up to ") + samples.text(ROUNDS), samples.text("Machine"));
  }

  private void summary(MarkdownTable table, String title, Start own, String figure, Start peer) {
    String other = rounded(peer, figure);
    if (wasCold(peer.key(figure))) {
      other = "Not warm";
    } else if (undisturbed(peer, figure).isEmpty()
        && !samples.numbers(peer.key(figure)).isEmpty()) {
      other = "No undisturbed start";
    }
    summary(table, title, own, figure, other + (peer == etcd ? " (etcd)" : " (Aeron Cluster)"));
  }

  private void summary(MarkdownTable table, String title, Start own, String figure, String other) {
    boolean isLatency = figure.equals(LONE) || figure.equals(STEADY);
    if ((isLatency || !wasCold(own.key(figure))) && !undisturbed(own, figure).isEmpty()) {
      table
          .row()
          .cell("Load", title)
          .cell("hotshot4j", rounded(own, figure))
          .cell("For comparison", other);
    }
  }

  private List<Double> undisturbed(Start start, String figure) {
    return samples.numbers(
        start.key(figure),
        round ->
            samples.number(round, start.key(OTHER_LOAD)).orElse(0.0)
                <= Series.TOLERATED_OTHER_LOAD);
  }

  /**
   * Returns a median with two significant digits and its unit, or a dash if it is missing. It
   * rounds the number as the full results show it, so that the two pages agree.
   */
  private String rounded(Start start, String figure) {
    double median = Spread.of(undisturbed(start, figure)).median();
    if (!Double.isFinite(median)) {
      return number(median);
    }
    BigDecimal value = new BigDecimal(number(median).replace(",", "")).round(new MathContext(2));
    String key = start.key(figure);
    String unit = key.substring(key.lastIndexOf(' '));
    return String.format(Locale.ROOT, "%,." + Math.max(0, value.scale()) + "f", value) + unit;
  }

  /** Returns whether the JVMs are known not to have been warm in a figure's window. */
  private boolean wasCold(String key) {
    return samples.spread(compilersDuring(key)).median() > WARM_PERCENT;
  }

  /** Returns the name of the {@link CompilerShare} of a figure's window. */
  private static String compilersDuring(String figure) {
    return figure.replaceFirst("[^:,]+$", " " + CompilerShare.FIGURE);
  }

  String results() {
    StringBuilder text = new StringBuilder();
    if (!missing().isEmpty()) {
      text.append("**Starts are missing:** ").append(String.join("; ", missing())).append(".\n\n");
    }
    for (Start start : Start.values()) {
      double max = samples.spread(start.key(OTHER_LOAD)).max();
      if (max > Series.TOLERATED_OTHER_LOAD) {
        text.append(
            "**Other load reached %s %% of the machine:** %s.\n\n"
                .formatted(number(max), start.title));
      }
    }
    return text
        + Stream.of(ratios(), state(), engine(), loads(), conditions())
            .filter(table -> !table.isEmpty())
            .collect(Collectors.joining("\n"));
  }

  private List<Double> ofAllStarts(String name) {
    return Stream.of(Start.values())
        .flatMap(start -> samples.numbers(start.key(name)).stream())
        .toList();
  }

  private String ratios() {
    MarkdownTable table = new MarkdownTable();
    String aeron = "Aeron Cluster";
    ratio(table, "A wallet's call, CPU time", state, CallRun.CPU, "anvil", state, CallRun.ANVIL);
    ratio(table, "Engine in memory, tx/s", memory, RATE, aeron, aeronMemory, RATE);
    ratio(table, "Engine durable, tx/s", durable, RATE, aeron, aeronDurable, RATE);
    ratio(table, "Engine over the encrypted CDN, tx/s", tls, RATE, "The plain CDN", memory, RATE);
    ratio(table, "Engine over the TLS mesh, tx/s", mesh, RATE, "The plain CDN", memory, RATE);
    ratio(table, "Engine, no JVM flags, tx/s", noFlags, RATE, "Tuned flags", durable, RATE);
    ratio(table, "Batches, tx/s", defaults, BATCHES, "The durable engine", durable, RATE);
    ratio(table, "Single requests, tx/s", defaults, SINGLE, "etcd", etcd, SINGLE);
    ratio(table, "A lone transaction, ms", defaults, LONE, "etcd", etcd, LONE);
    ratio(table, "Engine durable, tx/s", durable, RATE, "SOFAJRaft", jraft, RATE);
    ratio(table, "One in flight, ms", embedded, ALONE, "SOFAJRaft", jraftAlone, "p50 ms");
    return table.toString();
  }

  /** Adds a row. A base whose JVMs were not warm gets no ratio, which would flatter the figure. */
  private void ratio(
      MarkdownTable table,
      String title,
      Start own,
      String figure,
      String baseTitle,
      Start base,
      String baseFigure) {
    if (chosen(own, base).size() == 2) {
      String baseKey = base.key(baseFigure);
      Object ratio =
          base != own && wasCold(baseKey)
              ? "None: it was not warm"
              : samples.ratio(own.key(figure), baseKey);
      table.row().cell("Figure", title).cell("Relative to", baseTitle).cell("Ratio", ratio);
    }
  }

  private String engine() {
    MarkdownTable table = new MarkdownTable();
    for (Start start :
        chosen(memory, tls, mesh, aeronMemory, durable, noFlags, aeronDurable, jraft, jraftAlone)) {
      table.row().cell("With a fixed number in flight", start.title);
      ENGINE_COLUMNS.forEach(column -> table.cell(column.getKey(), spread(start, column.getKey())));
    }
    return table.toString();
  }

  private String state() {
    MarkdownTable table = new MarkdownTable();
    for (String figure : chosen(state).isEmpty() ? List.<String>of() : CallRun.HEADLINE) {
      table
          .row()
          .cell("Wallet calls, with costs per call and member", figure)
          .cell(state.title, spread(state, figure));
    }
    return table.toString();
  }

  private String loads() {
    MarkdownTable table = new MarkdownTable();
    for (Map.Entry<String, String> row : LOAD_ROWS) {
      load(table, row.getKey(), row.getValue());
      if (List.of(LONE, STEADY, ALONE, BATCHES, SINGLE).contains(row.getValue())) {
        load(table, "– " + CompilerShare.FIGURE, compilersDuring(row.getValue()));
      }
    }
    return table.toString();
  }

  private void load(MarkdownTable table, String title, String figure) {
    List<Start> starts = chosen(defaults, embedded, etcd);
    if (starts.stream().anyMatch(start -> !samples.numbers(start.key(figure)).isEmpty())) {
      table.row().cell("After a start", title);
      starts.forEach(start -> table.cell(start.title, spread(start, figure)));
    }
  }

  private String spread(Start start, String figure) {
    return MarkdownTable.spread(samples.numbers(start.key(figure)));
  }

  private String conditions() {
    Map<String, String> facts = new LinkedHashMap<>();
    Stream.of("Command", STARTS, "Date", "Commit", "Machine")
        .forEach(name -> facts.put(name, samples.text(name)));
    facts.put(
        "Other load during a start, % of the machine",
        MarkdownTable.spread(ofAllStarts(OTHER_LOAD)));
    facts.put("Starts repeated with `--resume`", "" + ofAllStarts(RESUMED).size());
    facts.put("Engine", samples.text(durable.key(PROGRAM)));
    facts.put("Aeron Cluster", samples.text(aeronDurable.key(PROGRAM)));
    facts.put("Sequencers", samples.text(defaults.key(PROGRAM)));
    facts.put("etcd", samples.text(etcd.key(PROGRAM)));
    MarkdownTable table = new MarkdownTable();
    facts.forEach((name, fact) -> table.row().cell("Condition", name).cell("Value", fact));
    return table.toString();
  }
}

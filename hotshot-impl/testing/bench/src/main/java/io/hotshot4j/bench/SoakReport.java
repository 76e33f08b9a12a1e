package io.hotshot4j.bench;

import static io.hotshot4j.bench.MarkdownTable.number;

import java.util.List;

/**
 * What a soak found. Verdicts compare medians, so that one disturbed sample does not decide.
 *
 * @param steadyRate transactions a second offered in the long phase and after the overload
 */
record SoakReport(
    int steadyRate,
    Figures saturation,
    List<Figures> steady,
    List<Figures> overload,
    List<Figures> recovery) {
  private static final double FLAT_MEMORY = 1.10;
  private static final double FLAT_LATENCY = 1.50;
  private static final double DECIDED = 0.98;
  private static final double HELD_THROUGHPUT = 0.90;
  private static final double BOUNDED_LATENCY = 2.0;
  private static final String RATE = "txPerSecond";
  private static final String P50 = "latencyP50Millis";
  private static final String P99 = "latencyP99Millis";
  private static final String RSS = "rssMegabytes";

  /** What was asked for, what came of it, and whether that will do. */
  record Verdict(String asked, String found, boolean holds) {}

  List<Verdict> verdicts() {
    return List.of(
        grows("memory is stable", RSS, " MB", FLAT_MEMORY),
        grows("latency is stable (p50)", P50, " ms", FLAT_LATENCY),
        grows("latency is stable (p99)", P99, " ms", FLAT_LATENCY),
        all(steady, "offered load is decided"),
        none(steady, "no errors or rejections at 80% load", true),
        atLeast(
            "overload: throughput stays within 10%",
            MarkdownTable.of(overload, RATE).median(), HELD_THROUGHPUT * saturation.number(RATE)),
        full(),
        none(overload, "overload: no other errors", false),
        boundedLatency(),
        recovered(),
        all(recovery, "recovery: offered load is decided"),
        none(recovery, "recovery: no errors", false));
  }

  /** The last quarter of the long phase against the second: the first one still warms up. */
  private Verdict grows(String asked, String name, String unit, double limit) {
    int quarter = Math.max(1, steady.size() / 4);
    double early =
        median(steady.subList(Math.min(quarter, steady.size() - 1), steady.size()), quarter, name);
    double late = median(steady.subList(steady.size() - quarter, steady.size()), quarter, name);
    return new Verdict(
        asked, number(early) + " then " + number(late) + unit, late <= limit * early);
  }

  private static double median(List<Figures> figures, int count, String name) {
    return MarkdownTable.of(figures.subList(0, Math.min(count, figures.size())), name).median();
  }

  /** On the whole: what one sample lacks another one may have too much. */
  private Verdict all(List<Figures> phase, String asked) {
    return atLeast(asked, sum(phase, RATE) / phase.size(), DECIDED * steadyRate);
  }

  private static Verdict atLeast(String asked, double rate, double min) {
    return new Verdict(asked, number(rate) + "/s, minimum " + number(min), rate >= min);
  }

  private static Verdict none(List<Figures> phase, String asked, boolean fullToo) {
    double errors = sum(phase, "errors");
    double full = sum(phase, "full");
    return new Verdict(
        asked,
        number(errors) + " errors, " + number(full) + " rejected",
        errors == 0 && (!fullToo || full == 0));
  }

  private Verdict full() {
    double full = sum(overload, "full");
    double offered = MarkdownTable.of(overload, "offeredPerSecond").median();
    return new Verdict(
        "overload: a full pool rejects submissions",
        number(full) + " rejected, " + number(offered) + "/s offered",
        full > 0);
  }

  /** It may wait in a full pool, but not longer and longer. */
  private Verdict boundedLatency() {
    double early = overload.get(Math.min(1, overload.size() - 1)).number(P99);
    double late = overload.getLast().number(P99);
    return new Verdict(
        "overload: latency of accepted transactions is bounded (p99)",
        number(early) + " then " + number(late) + " ms",
        late <= BOUNDED_LATENCY * early);
  }

  /** The second sample, and those from there on. */
  private Verdict recovered() {
    List<Figures> later = recovery.subList(Math.min(1, recovery.size() - 1), recovery.size());
    double before = MarkdownTable.of(steady, P99).median();
    double after = Math.max(later.getFirst().number(P99), MarkdownTable.of(later, P99).median());
    return new Verdict(
        "recovery: latency is back to normal from the second sample (p99)",
        number(after) + " ms, steady phase " + number(before) + " ms",
        after <= BOUNDED_LATENCY * before);
  }

  private static double sum(List<Figures> phase, String name) {
    return phase.stream().mapToDouble(figures -> figures.number(name)).sum();
  }

  /** The phases over time. */
  SoakChart chart() {
    SoakChart chart = new SoakChart("Soak test: throughput, latency and memory");
    chart.add("saturation", List.of(saturation));
    chart.add("80%", steady);
    chart.add("3x offered", overload);
    chart.add("80% again", recovery);
    return chart;
  }

  String markdown() {
    MarkdownTable samples = new MarkdownTable();
    rows(samples, "saturation", List.of(saturation));
    rows(samples, "80%", steady);
    rows(samples, "3x", overload);
    rows(samples, "80% again", recovery);
    MarkdownTable verdicts = new MarkdownTable();
    for (Verdict verdict : verdicts()) {
      verdicts.row().cell("check", verdict.asked()).cell("result", verdict.found());
      verdicts.cell("passed", verdict.holds() ? "yes" : "no");
    }
    return samples + "\n" + verdicts;
  }

  private static void rows(MarkdownTable table, String phase, List<Figures> figures) {
    for (Figures sample : figures) {
      table
          .row()
          .cell("phase", phase)
          .cell("s", number(sample.number("seconds")))
          .cell("offered/s", number(sample.number("offeredPerSecond")))
          .cell("decided/s", number(sample.number(RATE)))
          .cell("p50 ms", number(sample.number(P50)))
          .cell("p99 ms", number(sample.number(P99)))
          .cell("p99.9 ms", number(sample.number("latencyP999Millis")))
          .cell("RSS MB", number(sample.number(RSS)))
          .cell("GC ms", number(sample.number("gcMillis")))
          .cell("full", number(sample.number("full")))
          .cell("errors", number(sample.number("errors")))
          .cell("other CPU s", number(sample.number("otherCpuSeconds")));
    }
  }
}

package io.hotshot4j.runtimesim;

import io.hotshot4j.runtimesim.kit.Fault;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Sums up the reports of runs. Thread-safe. */
final class Tally {
  private final Map<String, Long> totals = new LinkedHashMap<>();
  private final Map<String, Long> notes = new TreeMap<>();
  private final Map<Fault, Long> faults = new EnumMap<>(Fault.class);

  synchronized void add(ChangingRun run) {
    add(run.report());
    add("epochs ended", run.epochs());
    run.notes().forEach((what, count) -> notes.merge(what, count, Long::sum));
  }

  synchronized void add(RunReport report) {
    add("seeds", 1);
    add("violations", report.violation().isPresent() ? 1 : 0);
    add("events", report.events());
    add("virtual seconds", report.virtualNanos() / 1_000_000_000);
    add("starts of nodes", report.starts());
    add("blocks", report.blocks());
    add("transactions", report.transactions());
    add("transactions seen twice", report.repeats());
    add("statements found on the disk", report.statements());
    report.faults().forEach((kind, count) -> faults.merge(kind, count, Long::sum));
  }

  synchronized void addRun(String kind, boolean hasViolation) {
    add("violations", hasViolation ? 1 : 0);
    add("runs with " + kind, 1);
  }

  private void add(String what, long count) {
    totals.merge(what, count, Long::sum);
  }

  synchronized Map<Fault, Long> faults() {
    return new EnumMap<>(faults);
  }

  /** Returns the totals in one line. */
  synchronized String totals() {
    return totals.entrySet().stream()
        .map(total -> total.getValue() + " " + total.getKey())
        .collect(Collectors.joining(", "));
  }

  @Override
  public synchronized String toString() {
    StringBuilder text = new StringBuilder(totals()).append('\n');
    notes.forEach((what, count) -> text.append("  %-56s %9d%n".formatted(what, count)));
    text.append("faults injected:\n");
    faults.forEach((kind, count) -> text.append("  %-20s %9d%n".formatted(kind, count)));
    return text.toString();
  }
}

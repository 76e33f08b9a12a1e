package io.hotshot4j.bench;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** A table in Markdown; numbers with as many digits as they are worth. */
final class MarkdownTable {
  private final List<Map<String, String>> rows = new ArrayList<>();

  /** Starts a row. All rows must have the same headings. */
  MarkdownTable row() {
    rows.add(new LinkedHashMap<>());
    return this;
  }

  /** Appends a cell to the current row. */
  MarkdownTable cell(String heading, Object text) {
    rows.getLast().put(heading, text.toString());
    return this;
  }

  boolean isEmpty() {
    return rows.isEmpty();
  }

  /** Median, and least and most if they were measured more than once. */
  static String spread(List<Figures> measured, String name) {
    return spread(measured.stream().map(figures -> figures.number(name)).toList());
  }

  static String spread(List<Double> measured) {
    Spread spread = Spread.of(measured);
    return measured.size() < 2 || Double.isNaN(spread.median())
        ? number(spread.median())
        : number(spread.median()) + " (" + number(spread.min()) + "–" + number(spread.max()) + ")";
  }

  static String median(List<Figures> measured, String name) {
    return number(of(measured, name).median());
  }

  static Spread of(List<Figures> measured, String name) {
    return Spread.of(measured.stream().mapToDouble(figures -> figures.number(name)).toArray());
  }

  /** Three significant digits below a thousand, none after the point above; a dash for nothing. */
  static String number(double value) {
    if (Double.isNaN(value) || Double.isInfinite(value)) {
      return "–";
    }
    double size = Math.abs(value);
    if (size >= 1_000) {
      return String.format(Locale.ROOT, "%,d", Math.round(value));
    }
    int digits = size >= 100 ? 0 : size >= 10 ? 1 : size >= 1 || value == 0 ? 2 : 3;
    return String.format(Locale.ROOT, "%." + digits + "f", value);
  }

  @Override
  public String toString() {
    if (isEmpty()) {
      return "";
    }
    Set<String> headings = rows.getFirst().keySet();
    StringBuilder text = new StringBuilder(line(headings));
    text.append("|---".repeat(headings.size())).append("|\n");
    rows.forEach(row -> text.append(line(row.values())));
    return text.toString();
  }

  private static String line(Collection<String> cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }
}

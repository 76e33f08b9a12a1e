package io.hotshot4j.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Horizontal bars in groups, as an SVG picture; the first group stands out. */
final class BarChart {
  private static final int WIDTH = 760;
  private static final int LEFT = 200;
  private static final int LONGEST = 420;
  private static final int TOP = 40;
  private static final int BAR = 17;
  private static final int STEP = BAR + 2;
  private static final int GAP = 14;
  private static final List<String> FIRST_COLOURS = List.of("#e8a33d", "#b36f12");
  private static final List<String> OTHER_COLOURS = List.of("#9db4c8", "#5f7d96");

  private record Bar(String label, double value) {}

  private final String title;
  private final String footnote;
  private final Map<String, List<Bar>> groups = new LinkedHashMap<>();

  BarChart(String title, String footnote) {
    this.title = title;
    this.footnote = footnote;
  }

  /** Adds a bar to a group, which is made if it is new; what is not a number is left out. */
  void add(String group, String label, double value) {
    List<Bar> bars = groups.computeIfAbsent(group, name -> new ArrayList<>());
    if (!Double.isNaN(value)) {
      bars.add(new Bar(label, value));
    }
  }

  String svg() {
    double most =
        groups.values().stream().flatMap(List::stream).mapToDouble(Bar::value).max().orElse(1);
    Svg svg = new Svg();
    svg.add("<text x=\"10\" y=\"20\" font-size=\"14\">%s</text>", Svg.escaped(title));
    int y = TOP;
    for (Map.Entry<String, List<Bar>> group : groups.entrySet()) {
      List<Bar> bars = group.getValue();
      boolean first = y == TOP;
      svg.add(
          "<text x=\"%d\" y=\"%d\" text-anchor=\"end\"%s>%s</text>",
          LEFT - 8,
          y + Math.max(1, bars.size()) * STEP / 2 + 4,
          first ? " font-weight=\"bold\"" : "",
          Svg.escaped(group.getKey()));
      for (int i = 0; i < bars.size(); i++) {
        Bar bar = bars.get(i);
        List<String> colours = first ? FIRST_COLOURS : OTHER_COLOURS;
        double length = LONGEST * bar.value / most;
        svg.add(
            "<rect x=\"%d\" y=\"%d\" width=\"%.1f\" height=\"%d\" fill=\"%s\"/>",
            LEFT, y, length, BAR, colours.get(i % colours.size()));
        svg.add(
            "<text x=\"%.1f\" y=\"%d\" font-size=\"11\">%s %s</text>",
            LEFT + length + 5, y + 13, MarkdownTable.number(bar.value), Svg.escaped(bar.label));
        y += STEP;
      }
      y += bars.isEmpty() ? STEP + GAP : GAP;
    }
    svg.add(
        "<text x=\"10\" y=\"%d\" font-size=\"11\" fill=\"#555\">%s</text>",
        y + 10, Svg.escaped(footnote));
    return svg.picture(WIDTH, y + 24, title);
  }
}

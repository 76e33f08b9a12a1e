package io.hotshot4j.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Horizontal bars in groups, as an SVG picture; groups that begin like the first stand out. */
final class BarChart {
  private static final int WIDTH = 760;
  private static final int LEFT = 190;
  private static final int LONGEST = 400;
  private static final int TOP = 40;
  private static final int BAR = 17;
  private static final int STEP = BAR + 2;
  private static final int GAP = 14;
  private static final List<String> FIRST_COLOURS = List.of("#e8a33d", "#b36f12");
  private static final List<String> OTHER_COLOURS = List.of("#9db4c8", "#5f7d96");

  private record Bar(String label, Spread value) {}

  private final String title;
  private final String footnote;
  private final Map<String, List<Bar>> groups = new LinkedHashMap<>();

  BarChart(String title, String footnote) {
    this.title = title;
    this.footnote = footnote;
  }

  /** Adds a bar to a group, which is made if it is new; what is not a number is left out. */
  void add(String group, String label, Spread value) {
    List<Bar> bars = groups.computeIfAbsent(group, _ -> new ArrayList<>());
    if (!Double.isNaN(value.median())) {
      bars.add(new Bar(label, value));
    }
  }

  String svg() {
    double most =
        groups.values().stream()
            .flatMap(List::stream)
            .mapToDouble(bar -> bar.value.max())
            .reduce(1, Math::max);
    String firstWord = groups.keySet().stream().findFirst().orElse("").split("\\W", -1)[0];
    Svg svg = new Svg();
    svg.add("<text x=\"10\" y=\"20\" font-size=\"14\">%s</text>", Svg.escaped(title));
    int y = TOP;
    for (Map.Entry<String, List<Bar>> group : groups.entrySet()) {
      List<Bar> bars = group.getValue();
      boolean first = group.getKey().startsWith(firstWord);
      svg.add(
          "<text x=\"%d\" y=\"%d\" text-anchor=\"end\"%s>%s</text>",
          LEFT - 8,
          y + Math.max(1, bars.size()) * STEP / 2 + 4,
          first ? " font-weight=\"bold\"" : "",
          Svg.escaped(group.getKey()));
      for (int i = 0; i < bars.size(); i++) {
        Bar bar = bars.get(i);
        List<String> colours = first ? FIRST_COLOURS : OTHER_COLOURS;
        double scale = LONGEST / most;
        double end = LEFT + scale * bar.value.max();
        svg.add(
            "<rect x=\"%d\" y=\"%d\" width=\"%.1f\" height=\"%d\" fill=\"%s\"/>",
            LEFT, y, scale * bar.value.median(), BAR, colours.get(i % colours.size()));
        svg.add(
            "<path d=\"M%.1f %dv6m0 -3H%.1fm0 -3v6\" stroke=\"#222\" fill=\"none\"/>",
            LEFT + scale * bar.value.min(), y + BAR / 2 - 3, end);
        svg.add(
            "<text x=\"%.1f\" y=\"%d\" font-size=\"11\">%s %s</text>",
            end + 5, y + 13, MarkdownTable.number(bar.value.median()), Svg.escaped(bar.label));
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

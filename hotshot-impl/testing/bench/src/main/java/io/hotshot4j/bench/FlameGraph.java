package io.hotshot4j.bench;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sampled stacks, merged from the thread down; each is as wide as its share of all samples. */
final class FlameGraph {
  private static final int WIDTH = 1200;
  private static final int ROW = 15;
  private static final int TOP = 28;
  private static final double LETTER = 5.8;

  /** What is narrower is left out, with all above it. */
  private static final double LEAST_WIDTH = 1.5;

  private static final Pattern STACK = Pattern.compile("(\\S.*) (\\d+)");

  /** Which node's and which one of its kind a thread is, and how a method was compiled. */
  private static final Pattern NOISE =
      Pattern.compile("(?:-[0-9a-f]{8})?(?:-\\d+)*(?:#\\d+)? tid=\\d+|_\\[\\w]$");

  private static final Pattern PACKAGE =
      Pattern.compile("^(?:[\\w$]+[/.])+(?=[\\w$]+\\.[\\w$<>]+$)");

  private final Frame all = new Frame();

  private static final class Frame {
    final Map<String, Frame> called = new TreeMap<>();
    long samples;
  }

  /** Adds a line of collapsed stacks; false if it is none. */
  boolean add(String line) {
    Matcher stack = STACK.matcher(line);
    if (!stack.matches()) {
      return false;
    }
    long samples = Long.parseLong(stack.group(2));
    Frame frame = all;
    frame.samples += samples;
    for (String name : stack.group(1).split(";")) {
      if (name.contains("$$Lambda")) {
        continue; // The class has another name in each process; what it calls says enough.
      }
      frame = frame.called.computeIfAbsent(shortened(name), any -> new Frame());
      frame.samples += samples;
    }
    return true;
  }

  private static String shortened(String frame) {
    return PACKAGE.matcher(NOISE.matcher(frame).replaceAll("")).replaceFirst("");
  }

  String svg(String title) {
    Svg svg = new Svg();
    svg.add("<text x=\"6\" y=\"18\" font-size=\"13\">%s</text>", Svg.escaped(title));
    svg.add("<g font-size=\"10\">");
    int depth = draw(svg, all, 0, 0);
    svg.add("</g>");
    return svg.picture(WIDTH, TOP + ROW * depth + 6, title);
  }

  /** Draws what a frame called from an x on; returns how many rows that took. */
  private int draw(Svg svg, Frame caller, double left, int row) {
    int rows = row;
    double x = left;
    for (Map.Entry<String, Frame> each : caller.called.entrySet()) {
      double share = (double) each.getValue().samples / all.samples;
      double width = share * WIDTH;
      if (width >= LEAST_WIDTH) {
        draw(svg, each.getKey(), share, x, row);
        rows = Math.max(rows, draw(svg, each.getValue(), x, row + 1));
      }
      x += width;
    }
    return rows;
  }

  private static void draw(Svg svg, String name, double share, double x, int row) {
    double width = share * WIDTH;
    int y = TOP + ROW * row;
    svg.add(
        "<g><title>%s: %.1f %%</title><rect x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"%d\" fill=\"%s\"/>",
        Svg.escaped(name), 100 * share, x, y, width - 0.5, ROW - 1, colour(name));
    int letters = (int) ((width - 4) / LETTER);
    if (letters >= 4) {
      String text = name.length() <= letters ? name : name.substring(0, letters - 1) + "…";
      svg.add("<text x=\"%.1f\" y=\"%d\">%s</text>", x + 2, y + 11, Svg.escaped(text));
    }
    svg.add("</g>");
  }

  /** Shades tell neighbours apart, and the same name has the same. */
  private static String colour(String name) {
    int shade = Math.floorMod(name.hashCode(), 32);
    return "#%02x%02x%02x".formatted(212 + shade, 143 + shade, 60 + shade / 2);
  }
}

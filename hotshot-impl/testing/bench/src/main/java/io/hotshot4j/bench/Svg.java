package io.hotshot4j.bench;

import java.util.Locale;

/** An SVG picture in the making. */
final class Svg {
  private final StringBuilder body = new StringBuilder();

  /** Adds an element; numbers have a point, wherever this runs. */
  void add(String format, Object... values) {
    body.append(String.format(Locale.ROOT, format, values)).append('\n');
  }

  /** All of it on white, with a title for whoever cannot see it. */
  String picture(int width, int height, String title) {
    Svg whole = new Svg();
    whole.add(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\""
            + " font-family=\"Verdana,sans-serif\" font-size=\"12\">",
        width, height);
    whole.add("<title>%s</title>", escaped(title));
    whole.add("<rect width=\"100%%\" height=\"100%%\" fill=\"#fff\"/>");
    whole.body.append(body);
    whole.add("</svg>");
    return whole.body.toString();
  }

  static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}

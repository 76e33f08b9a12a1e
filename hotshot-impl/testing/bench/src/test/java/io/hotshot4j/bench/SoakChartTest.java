package io.hotshot4j.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

class SoakChartTest {
  private static Figures sample(int decided, int p99) {
    return Figures.parse(
        """
        {"txPerSecond": %d, "offeredPerSecond": 1000, "latencyP50Millis": 20,
         "latencyP99Millis": %d, "rssMegabytes": 300}\
        """
            .formatted(decided, p99));
  }

  private static double number(Document picture, String element, int index, String attribute) {
    Element found = (Element) picture.getElementsByTagName(element).item(index);
    return Double.parseDouble(found.getAttribute(attribute));
  }

  /** The heights of a line at each sample. */
  private static double[] heights(Document picture, int line) {
    String points =
        ((Element) picture.getElementsByTagName("polyline").item(line)).getAttribute("points");
    return Arrays.stream(points.trim().split("\\s+"))
        .mapToDouble(point -> Double.parseDouble(point.split(",")[1]))
        .toArray();
  }

  @Test
  void samplesAreWhereTheirFiguresSay() throws Exception {
    SoakChart chart = new SoakChart("a soak");
    chart.add("80 %", List.of(sample(1000, 100), sample(500, 1000)));
    chart.add("3x <asked>", List.of(sample(250, 10)));
    Document picture =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new ByteArrayInputStream(chart.svg().getBytes(StandardCharsets.UTF_8)));
    assertEquals(4, picture.getElementsByTagName("rect").getLength(), "background and samples");
    double highest = number(picture, "rect", 1, "height");
    assertEquals(highest / 2, number(picture, "rect", 2, "height"), 0.1);
    assertEquals(highest / 4, number(picture, "rect", 3, "height"), 0.1);
    assertTrue(picture.getDocumentElement().getTextContent().contains("3x <asked>"));

    double[] p99 = heights(picture, 2);
    assertEquals(highest / 2, p99[0] - p99[1], 0.2, "ten times as long is half of 10 to 1,000 ms");
    assertEquals(highest / 2, p99[2] - p99[0], 0.2);
  }
}

package io.hotshot4j.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class FlameGraphTest {
  /** Where each frame is drawn, by its title. */
  private static Map<String, String> frames(FlameGraph graph) throws Exception {
    Document picture =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(
                new ByteArrayInputStream(graph.svg("a <load>").getBytes(StandardCharsets.UTF_8)));
    Map<String, String> frames = new TreeMap<>();
    NodeList groups = picture.getElementsByTagName("g");
    for (int i = 1; i < groups.getLength(); i++) {
      Element frame = (Element) groups.item(i);
      Element box = (Element) frame.getElementsByTagName("rect").item(0);
      frames.put(
          frame.getElementsByTagName("title").item(0).getTextContent(),
          "%s,%s %s"
              .formatted(box.getAttribute("x"), box.getAttribute("y"), box.getAttribute("width")));
    }
    return frames;
  }

  @Test
  void theSameFramesOfAllThreadsOfAKindAreOne() throws Exception {
    FlameGraph graph = new FlameGraph();
    assertTrue(
        graph.add(
            "[replica-6571eac0 tid=17];io/hotshot4j/core/Replica.step_[j];io/Any$$Lambda$7.0x0f3.run;java.util.Map.get 3"));
    assertTrue(graph.add("[replica-a192601b tid=18];io/hotshot4j/core/Replica.step_[i] 1"));
    assertTrue(graph.add("[netty-1-2 tid=4];read 4"));
    assertEquals(
        Map.of(
            "[netty]: 50.0 %", "0.0,28 599.5",
            "read: 50.0 %", "0.0,43 599.5",
            "[replica]: 50.0 %", "600.0,28 599.5",
            "Replica.step: 50.0 %", "600.0,43 599.5",
            "Map.get: 37.5 %", "600.0,58 449.5"),
        frames(graph));
  }

  @Test
  void whatIsNoStackIsSaidToBeNone() {
    FlameGraph graph = new FlameGraph();
    assertFalse(graph.add("a;b"));
    assertFalse(graph.add(""));
    assertFalse(graph.add("a;b -1"));
  }
}

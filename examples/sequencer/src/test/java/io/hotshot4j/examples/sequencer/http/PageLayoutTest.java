package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class PageLayoutTest {
  private static final Path WEB = Path.of("src/main/resources/web");

  @Test
  void theTilesFillTheirRowsAtEveryWidth() throws IOException {
    String list = Files.readString(WEB.resolve("index.html")).split("class=\"tiles\"|</dl>")[1];
    int tiles = list.split("<dt>").length - 1;
    List<Integer> layouts =
        Pattern.compile("--columns: (\\d+)")
            .matcher(Files.readString(WEB.resolve("page.css")))
            .results()
            .map(rule -> Integer.valueOf(rule.group(1)))
            .toList();
    assertFalse(layouts.isEmpty(), "the browser chooses the number of columns");
    layouts.forEach(columns -> assertEquals(0, tiles % columns, columns + " columns"));
  }
}

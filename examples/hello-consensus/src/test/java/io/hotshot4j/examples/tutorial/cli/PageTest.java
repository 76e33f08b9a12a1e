package io.hotshot4j.examples.tutorial.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class PageTest {
  @Test
  void windowsLineEndsChangeNothing() throws IOException {
    List<String> lines = Files.readAllLines(Path.of("../../doc/rollups/tutorial.md"));
    assertEquals(Page.parse(String.join("\n", lines)), Page.parse(String.join("\r\n", lines)));
  }

  @Test
  void aPageWithoutStepsIsRefused() {
    assertThrows(IllegalStateException.class, () -> Page.parse("## A heading\n"));
  }
}

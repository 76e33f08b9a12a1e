package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every warning is explained to operators, and one that is not is found. */
class LogLinesTest {
  private static final Path ROOT = SourceTree.root();

  private static String page() {
    return SourceTree.text(ROOT.resolve(LogLines.PAGE));
  }

  @Test
  void thePageHasEveryWarning() {
    assertEquals(List.of(), LogLines.missing(ROOT, page()));
  }

  @Test
  void oneThatThePageLacksIsFound() {
    assertEquals(
        List.of("CdnConnection.java: lost the CDN server at"),
        LogLines.missing(ROOT, page().replace("lost the CDN server", "lost it")));
  }

  @Test
  void aWarningIsKnownByItsFirstWordsThatNeverVary() {
    String source =
        """
        LOG.warn("{} on the hard disk " + "(really) of {}", of(1), "x, or so I think");
        trouble.accept(name + " cannot be read: %s".formatted(why));
        LOG.info("nothing to worry about");
        """;
    assertEquals(List.of("on the hard disk", "cannot be read"), LogLines.warnings(source));
  }
}

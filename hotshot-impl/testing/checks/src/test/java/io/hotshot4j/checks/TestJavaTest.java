package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The script with which {@code .ci/tests} starts tests repeats what the poms give to Surefire. */
class TestJavaTest {
  private static final Pattern SETTINGS =
      Pattern.compile("(?s)<(environmentVariables|systemPropertyVariables)>(.*?)</\\1>");
  private static final Pattern ENTRY = Pattern.compile("<([\\w.]+)>([^<]*)</");

  @Test
  void itHasEveryVariableAndSystemProperty() {
    String script = SourceTree.text(SourceTree.root().resolve(".mvn/test-java"));
    for (Path pom : SourceTree.files(SourceTree.root(), "pom.xml")) {
      String text = SourceTree.text(pom);
      SETTINGS
          .matcher(text)
          .results()
          .flatMap(settings -> ENTRY.matcher(settings.group(2)).results())
          .map(entry -> entry.group(1) + "=" + entry.group(2))
          .forEach(setting ->
              assertTrue(
                  (script + text).replace("'", "").contains(setting),
                  pom + ": add " + setting + " to .mvn/test-java, or to test.exports"));
    }
  }
}

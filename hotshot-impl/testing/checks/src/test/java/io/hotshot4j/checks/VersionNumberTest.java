package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The parent pom sets the version. Files that users read or copy must repeat it exactly. */
class VersionNumberTest {
  private static final Path ROOT = SourceTree.root();
  private static final String VERSION = first("pom.xml", "<revision>([^<]+)<");

  /** A Maven dependency in either notation, or the archive of the JavaScript client. */
  private static final Pattern MENTION =
      Pattern.compile(
          "(?:io\\.hotshot4j</groupId>\\s*<artifactId>[\\w-]+</artifactId>\\s*<version>"
              + "|io\\.hotshot4j:[\\w-]+:|hotshot4j-client-)(\\d[\\w.-]*?)(?:[<`\\s]|\\.tgz)");

  @Test
  void theBooksAndTemplatesNameIt() {
    List<String> mentions =
        Stream.of(".md", "pom.xml")
            .flatMap(suffix -> SourceTree.files(ROOT, suffix).stream())
            .flatMap(file ->
                MENTION
                    .matcher(SourceTree.text(file))
                    .results()
                    .map(it -> ROOT.relativize(file) + " " + it.group(1)))
            .toList();
    assertTrue(mentions.contains("README.md " + VERSION), mentions::toString);
    assertEquals(List.of(), mentions.stream().filter(it -> !it.endsWith(" " + VERSION)).toList());
  }

  @Test
  void theChangelogTheUpgradePageAndTheJavaScriptClientHaveIt() {
    assertEquals(VERSION, first("CHANGELOG.md", "(?m)^## (\\S+)"));
    assertEquals(VERSION, first("doc/upgrading.md", "This is release \\d+, version `([^`]+)`"));
    assertEquals(VERSION, "0." + first("doc/upgrading.md", "This is release (\\d+)") + ".0");
    assertEquals(
        VERSION,
        first("hotshot-impl/programs/server/src/main/js/package.json", "\"version\": \"(.*)\""));
  }

  private static String first(String file, String pattern) {
    var matcher = Pattern.compile(pattern).matcher(SourceTree.text(ROOT.resolve(file)));
    return matcher.find() ? matcher.group(1) : "nothing in " + file;
  }
}

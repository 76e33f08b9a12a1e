package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Code that a published jar copies has its notices. {@code examples/guest/run} checks the jars. */
class ShadedNoticesTest {
  private static final Path ROOT = SourceTree.root();
  private static final Pattern SHADED =
      Pattern.compile("<include>((?!io\\.hotshot4j:)[^<]+:[^<]+)</include>");
  private static final String REVIEW =
      "read the library's notices and source headers, and update META-INF, examples/guest/run and this test";

  /** Jackson's jar has its own notices, which shading keeps. */
  @Test
  void onlyReviewedLibrariesAreShaded() {
    List<String> shaded =
        SourceTree.files(ROOT, "pom.xml").stream()
            .flatMap(pom ->
                SHADED
                    .matcher(SourceTree.text(pom))
                    .results()
                    .map(it -> pom.resolveSibling("").getFileName() + " " + it.group(1)))
            .toList();
    assertEquals(
        List.of(
            "runtime com.google.protobuf:*",
            "support tools.jackson.core:jackson-core",
            "netty io.netty:*"),
        shaded,
        REVIEW);
    assertFalse(
        Files.exists(notices("engine/support").resolve("NOTICE")), "it would hide Jackson's");
  }

  @Test
  void scannersAreToldTheVersionOfProtobuf() {
    String version =
        SourceTree.text(
                ROOT.resolve("hotshot-impl/engine/runtime/src/main/shaded/protobuf.properties"))
            .replaceFirst("(?s).*version=", "")
            .strip();
    assertTrue(
        SourceTree.text(ROOT.resolve("pom.xml")).contains("<protobuf.version>" + version + "<"));
  }

  /** Netty's other modules include more third-party code. */
  @Test
  void theNoticeNamesEveryModuleOfNetty() {
    String notice = SourceTree.text(notices("transport/netty").resolve("NOTICE"));
    Pattern.compile("<artifactId>(netty-[^<]+)<")
        .matcher(SourceTree.text(ROOT.resolve("hotshot-impl/transport/netty/pom.xml")))
        .results()
        .forEach(it -> assertTrue(notice.contains(it.group(1)), it.group(1) + ": " + REVIEW));
  }

  @ParameterizedTest
  @CsvSource({
    "engine/runtime, NOTICE, LICENSE.protobuf",
    "engine/runtime, LICENSE.protobuf, Google Inc.",
    "transport/netty, NOTICE, Copyright 2014 The Netty Project",
    "transport/netty, NOTICE, JCTools",
    "transport/netty, NOTICE, Apache Harmony",
    "transport/netty, NOTICE, LICENSE.slf4j",
    "transport/netty, LICENSE.slf4j, QOS.ch"
  })
  void everyAuthorIsCredited(String module, String file, String words) {
    assertTrue(SourceTree.text(notices(module).resolve(file)).contains(words));
  }

  private static Path notices(String module) {
    return ROOT.resolve("hotshot-impl/" + module + "/src/main/resources/META-INF");
  }
}

package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The bill of materials names every published module, and no other, at the parent's version. */
class BomTest {
  private static final Pattern ARTIFACT = Pattern.compile("<artifactId>([^<]+)</artifactId>");
  private static final Pattern VERSION = Pattern.compile("<revision>([^<]+)</revision>");
  private static final Pattern PLUGIN =
      Pattern.compile("<artifactId>([a-z-]+-plugin)</artifactId>\\s*<version>([^<]+)</version>");
  private static final Path BOM = SourceTree.root().resolve("hotshot-impl/bom/pom.xml");

  @Test
  void namesEveryPublishedModule() {
    assumeTrue(Files.exists(BOM), "there is no bill of materials yet");
    Set<String> listed = new TreeSet<>();
    String managed =
        SourceTree.text(BOM)
            .replaceFirst("(?s).*<dependencyManagement>(.*)</dependencyMan.*", "$1");
    Matcher matcher = ARTIFACT.matcher(managed);
    while (matcher.find()) {
      listed.add(matcher.group(1));
    }
    Set<String> published = new TreeSet<>(Set.of("hotshot4j"));
    for (Part part : Part.values()) {
      if (part.isPresent()) {
        published.add(part.artifact());
      }
    }
    assertEquals(published, listed);
  }

  @Test
  void hasTheVersionOfTheParent() {
    assumeTrue(Files.exists(BOM), "there is no bill of materials yet");
    assertEquals(
        first(SourceTree.text(SourceTree.root().resolve("pom.xml"))), first(SourceTree.text(BOM)));
  }

  /** The two independent projects show what a user writes, so they name the default version. */
  @Test
  void onePropertySetsTheVersionOfEveryModule() {
    String standard = first(SourceTree.text(BOM));
    for (Path file : SourceTree.files(SourceTree.root(), "pom.xml")) {
      String pom = SourceTree.text(file);
      boolean isIndependent = pom.contains("<groupId>org.example</groupId>");
      assertEquals(isIndependent, pom.contains("<version>" + standard + "<"), file::toString);
      assertEquals(!isIndependent, pom.contains("<version>${revision}<"), file::toString);
    }
  }

  /** It has no parent to take them from, and a plugin of another version may publish otherwise. */
  @Test
  void hasThePluginsOfTheParent() {
    List<String> parents = plugins(SourceTree.text(SourceTree.root().resolve("pom.xml")));
    List<String> own = plugins(SourceTree.text(BOM));
    assertEquals(List.of(), own.stream().filter(plugin -> !parents.contains(plugin)).toList());
    assertTrue(own.size() > 1, own::toString);
  }

  /** Either may be the last module to be deployed, and each deployment writes metadata. */
  @Test
  void bothPomsRemoveTheMetadataFromABundleForMavenCentral() {
    for (Path pom : List.of(BOM, SourceTree.root().resolve("pom.xml"))) {
      String profile =
          SourceTree.text(pom).replaceFirst("(?s).*<id>central</id>(.*?)</profile>.*", "$1");
      assertTrue(
          profile.matches(
              "(?s).*maven-clean-plugin.*<phase>deploy<.*/target/staged<.*"
                  + Pattern.quote("<include>**/maven-metadata*.xml*</include>")
                  + ".*"),
          pom::toString);
    }
  }

  private static List<String> plugins(String pom) {
    return PLUGIN
        .matcher(pom)
        .results()
        .map(plugin -> plugin.group(1) + " " + plugin.group(2))
        .toList();
  }

  private static String first(String pom) {
    Matcher matcher = VERSION.matcher(pom);
    return matcher.find() ? matcher.group(1) : "none";
  }
}

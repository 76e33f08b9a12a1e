package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the poms of the published modules bring into an embedder's build. */
class DependenciesTest {
  private static final Pattern DEPENDENCY = Pattern.compile("(?s)<dependency>.*?</dependency>");
  private static final Map<String, String> POMS = poms();

  /** Each library is a version that an embedder has to reconcile with its own. */
  @ParameterizedTest
  @EnumSource(
      names = {"SUPPORT", "ETHEREUM_SUPPORT", "L1", "NODE", "SETTLEMENT", "ROLLUP", "ADAPTOR"})
  void needsOnlySlf4jBouncyCastleAndOurModules(Part part) {
    Set<String> libraries = declared(POMS.getOrDefault(part.artifact(), ""));
    libraries.removeAll(POMS.keySet());
    libraries.removeAll(List.of("slf4j-api", "bcprov-jdk18on"));
    assertEquals(Set.of(), libraries);
  }

  /** The embedder chooses a transport, and whether to query and to settle. */
  @Test
  void aNodeNeedsNoDatabaseNetworkTransportOrSettlement() {
    Set<String> needed = needed(Part.NODE.artifact(), POMS);
    assertTrue(needed.contains(Part.CORE.artifact()), needed::toString);
    needed.removeIf(name -> !name.matches(".*(query|settlement|nats|netty|sqlite|Hikari).*"));
    assertEquals(Set.of(), needed);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"PROGRAM_SUPPORT", "SERVER"},
      mode = EnumSource.Mode.EXCLUDE)
  void onlyProgramsBringAWebServerALoggerOrLibsecp256k1(Part part) {
    Set<String> needed = needed(part.artifact(), POMS);
    needed.removeIf(
        name -> !name.matches(".*(server|javalin|jetty|logback|picocli|databind|secp256k1).*"));
    assertEquals(Set.of(), needed);
  }

  @Test
  void theStarterBringsNoSettlement() {
    Set<String> needed = needed("hotshot4j", allPoms());
    assertTrue(needed.contains(Part.NODE.artifact()), needed::toString);
    needed.removeIf(name -> !name.matches(".*(settlement|rollup)"));
    assertEquals(Set.of(), needed);
  }

  /** Spring applications and tests are built with a tool that resolves their dependencies. */
  @Test
  void targetLibHasEveryPublishedModuleThatAProgramNeeds() {
    Set<String> missing = new TreeSet<>(POMS.keySet());
    missing.removeAll(needed("hotshot-lib", allPoms()));
    assertEquals(
        Set.of("hotshot-spring-boot", "hotshot-testkit", "hotshot-sim", "hotshot-runtime-sim"),
        missing);
  }

  /** A direct dependency's scope wins, so Maven would leave the jar out of the program's lib. */
  @Test
  void noProgramGivesTheTestScopeToAJarThatItNeedsAtRunTime() {
    Map<String, String> poms = allPoms();
    Set<String> hidden = new TreeSet<>();
    poms.forEach((artifact, pom) -> {
      if (pom.contains("<goal>copy-dependencies<")) {
        hiddenByTestScope(artifact, poms).forEach(jar -> hidden.add(artifact + ": " + jar));
      }
    });
    assertEquals(Set.of(), hidden, "remove these dependencies; the tests get them anyway");
  }

  private static Set<String> hiddenByTestScope(String artifact, Map<String, String> poms) {
    Set<String> hidden =
        declared(
            poms.getOrDefault(artifact, ""),
            it -> it.contains("<scope>test<") && !it.contains("<type>test-jar<"));
    hidden.retainAll(needed(artifact, poms));
    return hidden;
  }

  /** Includes the modules that are not published. A pom names itself after its parent. */
  private static Map<String, String> allPoms() {
    Map<String, String> poms = new TreeMap<>();
    for (Path file : SourceTree.files(SourceTree.root(), "pom.xml")) {
      String pom = SourceTree.text(file);
      if (pom.contains("<parent>")) {
        poms.put(pom.split("</?artifactId>", 5)[3], pom);
      }
    }
    return poms;
  }

  @ParameterizedTest
  @EnumSource
  void noModuleBringsOneOfAHigherLayer(Part part) {
    Set<String> needed = needed(part.artifact(), POMS);
    for (Part other : Part.values()) {
      assertFalse(
          other.layer().isAbove(part.layer()) && needed.contains(other.artifact()),
          other::directory);
    }
  }

  @Test
  void theSequencerNeedsNoStateMachineOrRollup() {
    Set<String> needed = needed("hotshot-sequencer", allPoms());
    assertTrue(needed.contains(Part.CORE.artifact()), needed::toString);
    needed.retainAll(Set.of(Part.STATE.artifact(), Part.ROLLUP.artifact()));
    assertEquals(Set.of(), needed);
  }

  @Test
  void indirectDependenciesCountButTestOptionalAndRelocatedOnesDoNot() {
    String dependency = "<dependency><artifactId>%s</artifactId>%s</dependency>";
    Map<String, String> poms =
        Map.of(
            "a",
            dependency.formatted("b", "") + dependency.formatted("c", "<scope>test</scope>"),
            "b",
            dependency.formatted("d", "<scope>runtime</scope>")
                + dependency.formatted("f", "<optional>true</optional>")
                + dependency.formatted("e", "<optional>${copied}</optional>"));
    assertEquals(Set.of("b", "d"), needed("a", poms));
  }

  private static Set<String> needed(String artifact, Map<String, String> poms) {
    Set<String> all = new TreeSet<>();
    String pom = poms.getOrDefault(artifact, "");
    Set<String> passedOn = declared(pom);
    passedOn.removeAll(declared(pom, it -> it.contains("<optional>true<")));
    for (String direct : passedOn) {
      all.add(direct);
      all.addAll(needed(direct, poms));
    }
    return all;
  }

  private static Set<String> declared(String pom) {
    return declared(
        pom, it -> !it.contains("<scope>test<") && !it.contains("<optional>${copied}<"));
  }

  private static Set<String> declared(String pom, Predicate<String> filter) {
    Set<String> artifacts = new TreeSet<>();
    DEPENDENCY
        .matcher(pom)
        .results()
        .map(MatchResult::group)
        .filter(filter)
        .forEach(it -> artifacts.add(it.split("</?artifactId>", 3)[1]));
    return artifacts;
  }

  private static Map<String, String> poms() {
    Map<String, String> poms = new TreeMap<>();
    for (Part part : Part.values()) {
      poms.put(
          part.artifact(),
          SourceTree.text(SourceTree.root().resolve(part.directory()).resolve("pom.xml")));
    }
    return poms;
  }
}

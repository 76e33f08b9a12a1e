package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Footprint;
import io.hotshot4j.core.Homecoming;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs written for a release keep working, and the API grows only where it can. */
@Tag("slow")
class ReleasedApiTest {
  private static final String LATEST = "ef7e4bd84";

  @ParameterizedTest
  @ValueSource(
      strings = {"8ff7183", "c486f2dc", "1a0ed743", "a8d39cef", "6de4c083", "9797db719", LATEST})
  void everythingAProgramCouldCallIsThere(String release) throws IOException {
    assertEquals("", ReleasedApi.broken(released(release), ReleasedApi.jar(library())));
  }

  @Test
  void whatIsMissingIsFound() throws IOException {
    Map<String, byte[]> library = library();
    library.remove("io/hotshot4j/api/HotShotNode.class");
    String complaint = ReleasedApi.broken(released(LATEST), ReleasedApi.jar(library));
    assertTrue(complaint.contains("REMOVED INTERFACE"), complaint);
  }

  @Test
  void frozenTypesDoNotGrow() throws IOException {
    assertEquals(List.of(), FrozenApi.growth(ReleasedApi.unpack(released(LATEST)), library()));
  }

  @Test
  void growthOfFrozenTypesIsFound() throws IOException {
    Map<String, byte[]> earlier = ReleasedApi.unpack(released("8ff7183"));
    List<String> growth = FrozenApi.growth(earlier, library());
    assertTrue(growth.stream().anyMatch(line -> line.contains("Footprint has a new component")));
    assertTrue(growth.stream().anyMatch(line -> line.contains("Effect$Redeliver is a new type")));
  }

  @Test
  @SuppressWarnings("deprecation")
  void constructorsOfThenLeaveWhatIsNewEmpty() {
    assertEquals(
        new Footprint(1, 2, 3, 4, 5, 6, 7, 8, 9, 0), new Footprint(1, 2, 3, 4, 5, 6, 7, 8, 9));
    Optional<View> floor = Optional.of(View.GENESIS);
    assertEquals(
        new Homecoming(List.of(7), List.of(), 1, 2, 3, floor),
        new Homecoming(List.of(7), 1, 2, 3, floor));
  }

  /** The release's example of four nodes, as it was compiled then. */
  @Test
  void aProgramOfThenRuns() throws Exception {
    URL program = ReleasedApiTest.class.getResource("/released/program.jar");
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream before = System.out;
    try (URLClassLoader classes = new URLClassLoader(new URL[] {program});
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8)) {
      System.setOut(out);
      classes
          .loadClass("io.hotshot4j.examples.hello.HelloConsensus")
          .getMethod("main", String[].class)
          .invoke(null, (Object) new String[0]);
    } finally {
      System.setOut(before);
    }
    assertEquals(
        "hello, consensus\n".repeat(4), printed.toString(StandardCharsets.UTF_8).replace("\r", ""));
  }

  private static byte[] released(String release) throws IOException {
    try (InputStream jar =
        ReleasedApiTest.class.getResourceAsStream("/released/api-" + release + ".jar")) {
      return jar.readAllBytes();
    }
  }

  private static Map<String, byte[]> library() throws IOException {
    Map<String, byte[]> classes = new TreeMap<>();
    for (Part part : Part.values()) {
      if (part.isPresent()) {
        Path module = SourceTree.root().resolve(part.directory());
        classes.putAll(ReleasedApi.read(module.resolve("target/classes")));
      }
    }
    return classes;
  }
}

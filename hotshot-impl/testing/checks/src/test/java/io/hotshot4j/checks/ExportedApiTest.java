package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Nothing is exported by accident, since it has to stay. {@code -Dgolden.update=true} writes the
 * lists anew.
 */
class ExportedApiTest {
  private static final Path LISTS =
      SourceTree.root().resolve("hotshot-impl/testing/checks/src/test/resources/api");

  static Stream<Path> published() {
    String bom = SourceTree.text(SourceTree.root().resolve("hotshot-impl/bom/pom.xml"));
    return Stream.of(Part.values())
        .map(Part::directory)
        .filter(directory -> bom.contains(">" + directory.replace("-impl/", "-") + "<"))
        .map(SourceTree.root()::resolve);
  }

  @ParameterizedTest
  @MethodSource("published")
  void isAModuleThatExportsNothingInternal(Path module) throws IOException {
    assertEquals(
        List.of(),
        ExportedApi.packages(module.resolve("target/classes")).stream()
            .filter(name -> (name + ".").contains(".internal."))
            .toList());
  }

  @ParameterizedTest
  @MethodSource("published")
  void exportsWhatIsListed(Path module) throws Exception {
    Path list = LISTS.resolve(module.getFileName() + ".txt");
    List<String> exported = ExportedApi.lines(module.resolve("target/classes"));
    if (Boolean.getBoolean("golden.update")) {
      Files.writeString(list, String.join("\n", exported) + "\n");
    }
    List<String> listed = Files.exists(list) ? Files.readAllLines(list) : List.of();
    assertEquals(
        "",
        onlyIn(listed, exported, "- ") + onlyIn(exported, listed, "+ "),
        () -> list + ": if that is meant, -Dgolden.update=true");
  }

  private static String onlyIn(List<String> these, List<String> others, String sign) {
    Set<String> only = withTypes(these);
    only.removeAll(withTypes(others));
    return String.join("", only.stream().map(line -> "\n" + sign + line).toList());
  }

  /** Each member behind the name of its type, so that a line can be read alone. */
  private static Set<String> withTypes(List<String> lines) {
    Set<String> named = new TreeSet<>();
    String type = "";
    for (String line : lines) {
      if (line.startsWith(" ")) {
        named.add(type + line);
      } else {
        type = line.replaceFirst(":.*", "");
        named.add(line);
      }
    }
    return named;
  }
}

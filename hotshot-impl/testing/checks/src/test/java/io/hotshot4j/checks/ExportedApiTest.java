package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Nothing is exported by accident, since it has to stay. {@code -Dgolden.update=true} writes the
 * lists anew.
 */
class ExportedApiTest {
  private static final Path LISTS =
      SourceTree.root().resolve("hotshot-impl/testing/checks/src/test/resources/api");

  private static Path classes(Part part) {
    return SourceTree.root().resolve(part.directory()).resolve("target/classes");
  }

  @ParameterizedTest
  @EnumSource(Part.class)
  void isAModuleThatExportsNothingInternal(Part part) throws IOException {
    assertEquals(
        List.of(),
        ExportedApi.packages(classes(part)).stream()
            .filter(name -> (name + ".").contains(".internal."))
            .toList());
  }

  @ParameterizedTest
  @EnumSource(Part.class)
  void exportsWhatIsListed(Part part) throws Exception {
    Path list = LISTS.resolve(part.artifact().replaceFirst("^hotshot-(?!api)", "") + ".txt");
    List<String> exported = ExportedApi.lines(classes(part));
    if (Boolean.getBoolean("golden.update")) {
      Files.write(list, exported);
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

  /**
   * Kotlin would take the result of a stage of plain {@code Void} for a value that is never null.
   */
  @ParameterizedTest
  @EnumSource(Part.class)
  void promisesNoValueOfVoid(Part part) throws Exception {
    List<Method> promising = new ArrayList<>();
    for (String line : withTypes(ExportedApi.lines(classes(part)))) {
      if (line.contains("<Void> ")) {
        Stream.of(Class.forName(line.split(" ", -1)[0]).getDeclaredMethods())
            .filter(method ->
                Modifier.isPublic(method.getModifiers())
                    && !method.isAnnotationPresent(NullUnmarked.class))
            .filter(
                method -> method.getAnnotatedReturnType().toString().contains("<java.lang.Void>"))
            .forEach(promising::add);
      }
    }
    assertEquals(
        List.of(), promising, "use @Nullable Void, or @NullUnmarked if users implement the method");
  }
}
